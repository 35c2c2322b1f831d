/**
 * Decides by the cluster's ACLs. Super users may do everything. Principals with the role `controller` or `broker` are
 * members of the cluster: they may do what brokers do, and see everything.
 */
import type { Role } from '../../base/roles.ts';
import type { ReadonlyAclIndex } from '../../metadata/security/acl-index.ts';
import { hasAclForAnyResource, verdictOn } from '../../metadata/security/authorize.ts';
import { COMMANDS, type Command, declarationOf } from '../../schema/commands/commands.ts';
import { type KnownTopics, type Need, onCluster, onTopics } from '../../schema/commands/needs.ts';
import { aclRule, type Denial } from './denial.ts';
import type { Principal } from './principals.ts';

/** The present ACLs in this controller's metadata. */
export interface AclSource {
  readonly acls: { readonly index: ReadonlyAclIndex };
  readonly topics: KnownTopics;
}

const CLUSTER_MEMBER_OPERATIONS: readonly Need['operation'][] = ['CLUSTER_ACTION', 'DESCRIBE', 'DESCRIBE_CONFIGS'];

export class AclAuthorizer {
  readonly #source: () => AclSource;
  readonly #allowsIfNoAcl: boolean;

  /** `allowsIfNoAcl`: everybody may use resources without ACLs. */
  constructor(source: () => AclSource, allowsIfNoAcl: boolean = false) {
    this.#source = source;
    this.#allowsIfNoAcl = allowsIfNoAcl;
  }

  /** An authorizer that keeps the present ACLs, for many commands in a row. */
  now(): AclAuthorizer {
    const source = this.#source();
    return new AclAuthorizer(() => source, this.#allowsIfNoAcl);
  }

  /** Why a principal may not execute a command; null: it may. `orRole`: a role that is sufficient too. */
  whyCommandDenied(principal: Principal, host: string, command: Command, orRole?: Role | undefined): string | null {
    if (orRole !== undefined && principal.roles.has(orRole)) return null;
    const { acls, topics } = this.#source();
    const needs = declarationOf(command.kind).needs(command, topics);
    const missing = needs.find((need) => !this.#mayDo(acls.index, principal, host, need));
    return missing === undefined ? null : aclDenialText(principal, host, missing);
  }

  /** What Kafka would log about a command that is denied, in whole or in part. */
  commandDenials(principal: Principal, host: string, command: Command): readonly Denial[] {
    const { topics } = this.#source();
    const needs =
      command.kind === 'DeleteTopics'
        ? [...onTopics('DESCRIBE', command.topics, topics), ...onTopics('DELETE', command.topics, topics)]
        : declarationOf(command.kind).needs(command, topics);
    const denials = this.denials(principal, host, command.kind, needs);
    // Kafka checks only the cluster for these.
    const isOfCluster = command.kind === 'ElectLeaders' || command.kind === 'AlterPartitionReassignments';
    return isOfCluster && denials[0]?.resourceType === 'CLUSTER' ? denials.slice(0, 1) : denials;
  }

  /** Those of the needs of a request that are denied. */
  denials(principal: Principal, host: string, request: string, needs: readonly Need[]): readonly Denial[] {
    const acls = this.#source().acls.index;
    return needs.flatMap((need) => {
      const { operation, resourceType, resourceName } = need;
      if (resourceName === null || this.#mayDo(acls, principal, host, need)) return [];
      const attempt = { principal: principal.name ?? principal.subject, host, operation, resourceType, resourceName };
      return { ...attempt, request, rule: aclRule(acls, attempt) };
    });
  }

  /** Whether a principal may perform an operation. */
  allows(principal: Principal, host: string, need: Need): boolean {
    return this.#mayDo(this.#source().acls.index, principal, host, need);
  }

  /** Which topics a principal may see in a list; null: all. */
  visibleTopics(principal: Principal, host: string): ((topic: string) => boolean) | null {
    const acls = this.#source().acls.index;
    const seesOthers = this.#mayDo(acls, principal, host, onCluster('DESCRIBE'));
    const attempt = { principal: principal.name ?? '', host, operation: 'DESCRIBE', resourceType: 'TOPIC' } as const;
    const takesPart = principal.isSuper || principal.roles.has('broker') || principal.roles.has('controller');
    if (takesPart || (seesOthers && !hasAclForAnyResource(acls, attempt, 'DENY'))) return null;
    const { operation, resourceType } = attempt;
    return seesOthers
      ? (resourceName) => verdictOn(acls, { ...attempt, resourceName }) !== 'DENY'
      : (resourceName) => this.#mayDo(acls, principal, host, { operation, resourceType, resourceName });
  }

  /** Whether a principal is a member of the cluster, which may read all metadata. */
  takesPart(principal: Principal, host: string): boolean {
    return this.allows(principal, host, onCluster('CLUSTER_ACTION'));
  }

  /** Why a principal may not send a request that is not a command; null: it may. `need`: see `Caller`. */
  whyRequestDenied(
    principal: Principal,
    host: string,
    what: string,
    role: Role,
    need: Need | null = defaultNeed(what, role),
  ): string | null {
    if (need === null || this.allows(principal, host, need)) return null;
    return aclDenialText(principal, host, need);
  }

  #mayDo(acls: ReadonlyAclIndex, principal: Principal, host: string, need: Need): boolean {
    const { name, roles, isSuper } = principal;
    const { operation, resourceType, resourceName, orOnCluster = false } = need;
    if (isSuper) return true;
    const takesPart = roles.has('broker') || roles.has('controller');
    if (takesPart && CLUSTER_MEMBER_OPERATIONS.includes(operation)) return true;
    if (name !== null) {
      const attempt = { principal: name, host, operation, resourceType };
      const verdict =
        resourceName !== null
          ? verdictOn(acls, { ...attempt, resourceName })
          : hasAclForAnyResource(acls, attempt, 'ALLOW')
            ? 'ALLOW'
            : null;
      if (verdict !== null) return verdict === 'ALLOW';
    }
    if (this.#allowsIfNoAcl && (resourceName === null || !acls.hasAny(resourceType, resourceName))) return true;
    return orOnCluster && this.#mayDo(acls, principal, host, onCluster(operation));
  }
}

/** The sentence for the client, without the reason. */
export function denialText(who: string, host: string, { operation, resourceType, resourceName }: Need): string {
  const what = resourceName === null ? `any ${resourceType}` : `${resourceType} ${resourceName}`;
  return `${who} at ${host} is not allowed the operation ${operation} on ${what}`;
}

function aclDenialText({ name, subject }: Principal, host: string, need: Need): string {
  const who = name ?? `the certificate of ${subject}, which matches no principal rule,`;
  return `${denialText(who, host, need)}: no ACL allows it, or one denies it (see quorate acls list)`;
}

/**
 * The need for a role, if the request is not a command. null: it only contains commands, which are checked one by one.
 */
function needOfRole(what: string, role: Role): Need | null {
  if (what === 'Commands' || what === 'Session') return null;
  // Only members of the cluster may read the whole metadata.
  if (role === 'broker' || ['Follow', 'Fetch', 'FetchSnapshot'].includes(what)) return onCluster('CLUSTER_ACTION');
  return onCluster(role === 'admin' ? 'ALTER' : 'DESCRIBE');
}

/** A command needs nothing here, because it is authorized by its content. */
export function defaultNeed(what: string, role: Role): Need | null {
  return what in COMMANDS ? null : needOfRole(what, role);
}
