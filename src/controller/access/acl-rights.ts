/**
 * Decides by the cluster's ACLs.
 *
 * Invariants:
 * 1. Super users may do everything.
 * 2. The role `broker` counts as the right to do what brokers do. An ACL that denies an operation wins over that role,
 *    and over a right on the cluster that Kafka accepts for topics.
 * 3. The role `controller` counts as that right too, unless an ACL denies it ClusterAction. It holds the whole log, and
 *    must see every topic to say whether a node may stop.
 * 4. A node that has not caught up allows nothing by an ACL.
 */
import type { Failure } from '../../base/error.ts';
import { denyingAcl, hasAclForAnyResource, verdictOn } from '../../metadata/security/authorize.ts';
import type { AclPermissionType } from '../../metadata/security/security-records.ts';
import type { Command } from '../../schema/commands/commands.ts';
import { type Need, onCluster, onTopic } from '../../schema/commands/needs.ts';
import type { AccessState, Client, Denial } from './client.ts';
import { listsTopics } from './hidden-topics.ts';
import { notCaughtUp, type Rights } from './rights.ts';

const MEMBER_OPERATIONS: readonly Need['operation'][] = ['CLUSTER_ACTION', 'DESCRIBE', 'DESCRIBE_CONFIGS'];
const CLUSTER_ACTION = onCluster('CLUSTER_ACTION');
/** No resource has this name, and no prefix fits it. So only the ACLs for all resources of a type apply to it. */
const UNNAMED = '';
/** Kafka's replies to these name every topic to a client that has the right on the cluster. */
const LISTED_BY_KAFKA: readonly Command['kind'][] = ['ListPartitionReassignments', 'ElectLeaders'];

/** In the order of Kafka's class StandardAcl. */
const ACL_FIELDS = [
  'resourceType',
  'resourceName',
  'patternType',
  'principal',
  'host',
  'operation',
  'permissionType',
] as const;

export class AclRights implements Rights {
  readonly reason = 'no ACL allows it, or one denies it (see quorate acls list)';
  readonly retry: Failure | null;
  readonly #client: Client;
  readonly #state: AccessState;
  readonly #allowsIfNoAcl: boolean;

  constructor(client: Client, state: AccessState, allowsIfNoAcl: boolean) {
    this.#client = client;
    this.#state = state;
    this.#allowsIfNoAcl = allowsIfNoAcl;
    // Super users have every role.
    this.retry = state.lag === null || client.principal.roles.has('controller') ? null : notCaughtUp(state.lag);
  }

  allows(need: Need): boolean {
    const { principal, orRole } = this.#client;
    if (principal.isSuper) return true;
    const isOfMember = MEMBER_OPERATIONS.includes(need.operation);
    if (isOfMember && this.isController()) return true;
    if (this.#state.lag !== null) return false; // invariant 4
    const verdict = this.aclVerdict(need);
    if (verdict !== null) return verdict === 'ALLOW';
    if (isOfMember && principal.roles.has('broker')) return true;
    if (orRole !== undefined && principal.roles.has(orRole)) return true;
    const { resourceType, resourceName, orOnCluster = false } = need;
    const { index } = this.#state.acls;
    if (this.#allowsIfNoAcl && (resourceName === null || !index.hasAny(resourceType, resourceName))) return true;
    return orOnCluster && this.allows(onCluster(need.operation));
  }

  denies(need: Need): boolean {
    if (need.resourceName !== null) return !this.allows(need);
    const { principal } = this.#client;
    const isOfMember = MEMBER_OPERATIONS.includes(need.operation);
    if (principal.isSuper || (isOfMember && this.isController())) return false;
    const isAllowedOnAll =
      this.aclVerdict({ ...need, resourceName: UNNAMED }) === 'ALLOW' || (isOfMember && principal.roles.has('broker'));
    return !isAllowedOnAll || this.#hasDenial(need);
  }

  /** Whether an ACL denies the operation on any resource of the type. */
  #hasDenial({ operation, resourceType }: Need): boolean {
    const { principal, host } = this.#client;
    const attempt = { principal: principal.name ?? '', host, operation, resourceType };
    return hasAclForAnyResource(this.#state.acls.index, attempt, 'DENY');
  }

  allowsQuietly(need: Need): boolean {
    return this.allows(need);
  }

  /** Invariant 3. An old denial must not keep a controller from the log that has deleted it. */
  isController(): boolean {
    const { roles, isSuper } = this.#client.principal;
    if (!roles.has('controller')) return false;
    return isSuper || this.#state.lag !== null || this.aclVerdict(CLUSTER_ACTION) !== 'DENY';
  }

  /** The rights if the ACLs of this state were known to be current. */
  withOldAcls(): AclRights {
    return new AclRights(this.#client, { ...this.#state, lag: null }, this.#allowsIfNoAcl);
  }

  /** What the ACLs of this state say by themselves, however old they are; null: none applies. */
  aclVerdict({ operation, resourceType, resourceName }: Need): AclPermissionType | null {
    const { principal, host } = this.#client;
    if (principal.name === null) return null;
    const { index } = this.#state.acls;
    if (resourceName !== null)
      return verdictOn(index, { principal: principal.name, host, operation, resourceType, resourceName });
    const attempt = { principal: principal.name, host, operation, resourceType };
    return hasAclForAnyResource(index, attempt, 'ALLOW') ? 'ALLOW' : null;
  }

  relevant(needs: readonly Need[]): readonly Need[] {
    return needs;
  }

  visibleTopics(kind: Command['kind']): ((topic: string) => boolean) | null {
    const ofAll = onTopic('DESCRIBE', null);
    if (!listsTopics(kind) || !this.denies(ofAll)) return null;
    if (!LISTED_BY_KAFKA.includes(kind)) return this.topicsWith('DESCRIBE');
    return this.#hasDenial(ofAll) ? (topic) => this.aclVerdict(onTopic('DESCRIBE', topic)) !== 'DENY' : null;
  }

  topicsWith(operation: Need['operation']): (topic: string) => boolean {
    return (topic) => this.allows(onTopic(operation, topic));
  }

  ruleAgainst(denial: Omit<Denial, 'rule'>): string {
    const acl = denyingAcl(this.#state.acls.index, denial);
    if (acl === null) return 'DefaultDeny';
    return `MatchingAcl(acl=StandardAcl[${ACL_FIELDS.map((field) => `${field}=${acl[field]}`).join(', ')}])`;
  }
}
