/** Checks the requests of a client that has a principal: against its roles, or against the ACLs. */
import { type Failure, failure } from '../../base/error.ts';
import type { Role } from '../../base/roles.ts';
import { COMMANDS, type Command } from '../../schema/commands/commands.ts';
import type { Need } from '../../schema/commands/needs.ts';
import { type AclAuthorizer, defaultNeed } from './acl-authorizer.ts';
import { type AllowedPart, allowedPart, codeOf, divided, wholeOf, withoutHidden } from './allowed-part.ts';
import type { Caller } from './caller.ts';
import type { Denial } from './denial.ts';
import type { Principal } from './principals.ts';
import { managesOwnTokens } from './requester.ts';

/** What a caller needs to know about its connection and its listener. */
export interface CallerOptions {
  /** The client's address, which ACLs can name. */
  readonly host: string;
  readonly isAnonymous: boolean;
  /** Whether the password that the client has logged in with is still valid. */
  readonly isCurrent: () => boolean;
  /** null: roles decide. */
  readonly aclAuthorizer: AclAuthorizer | null;
  /** The listener accepts clients that have not authenticated. */
  readonly allowsAnonymous: boolean;
  /** Logs that the request `what` is rejected, and returns the failure. */
  readonly refuse: (what: string, message: string) => Failure;
  readonly logDenials: (denials: readonly Denial[]) => void;
  readonly onBehalfOf: Caller['onBehalfOf'];
}

const ROLES_WITH_SECRETS: readonly Role[] = ['controller', 'broker', 'admin'];
export const OUTDATED = 'the user of this connection was removed, or its password has changed; log in again';

export class PrincipalCaller implements Caller {
  readonly name: string | null;
  readonly isKnown = true;
  readonly isAnonymous: boolean;
  readonly isSuper: boolean;
  readonly #principal: Principal;
  readonly #options: CallerOptions;

  constructor(principal: Principal, options: CallerOptions) {
    this.name = principal.name;
    this.isAnonymous = options.isAnonymous;
    this.isSuper = principal.isSuper;
    this.#principal = principal;
    this.#options = options;
  }

  get canReadSecrets(): boolean {
    const { aclAuthorizer, host } = this.#options;
    const principal = this.#principal;
    return aclAuthorizer?.takesPart(principal, host) ?? ROLES_WITH_SECRETS.some((role) => principal.roles.has(role));
  }

  authorizeParts(command: Command, orRole?: Role): AllowedPart | Failure {
    const { isCurrent, aclAuthorizer, refuse } = this.#options;
    if (!isCurrent()) return refuse(command.kind, OUTDATED);
    const denied = this.#maybeRefuse(command.kind, this.#whyDenied(command, orRole, aclAuthorizer));
    if (aclAuthorizer === null) return denied ?? wholeOf(command);
    if (denied === null) return this.#hidingTopics(command, aclAuthorizer.now());
    const present = aclAuthorizer.now();
    this.#options.logDenials(present.commandDenials(this.#principal, this.#options.host, command));
    return this.#allowedItems(command, orRole, present) ?? denied;
  }

  authorizeRequest(what: string, role: Role, need: Need | null = defaultNeed(what, role)): Failure | null {
    const { isCurrent, aclAuthorizer, host, allowsAnonymous } = this.#options;
    const principal = this.#principal;
    if (!isCurrent()) return this.#maybeRefuse(what, OUTDATED);
    // The console of one controller collects the logs of the others, after it has checked its own user.
    if (what === 'DescribeAuditLog' && principal.roles.has('controller')) return null;
    if (aclAuthorizer === null) return this.#maybeRefuse(what, missingRole(principal, what, role));
    if (role !== 'controller') {
      const reason = aclAuthorizer.whyRequestDenied(principal, host, what, role, need);
      if (reason !== null && need !== null)
        this.#options.logDenials(aclAuthorizer.denials(principal, host, what, [need]));
      return this.#maybeRefuse(what, reason);
    }
    // ACLs need a quorum, so they cannot decide who joins it. If clients need not authenticate, every controller may.
    return allowsAnonymous ? null : this.#maybeRefuse(what, missingRole(principal, what, role));
  }

  aclsAllow(need: Need): boolean {
    const { aclAuthorizer, host } = this.#options;
    return aclAuthorizer === null || aclAuthorizer.allows(this.#principal, host, need);
  }

  onBehalfOf(name: string, host: string): Caller {
    return this.#options.onBehalfOf(name, host);
  }

  /** The whole command. Its result leaves out the topics that the client may not see. */
  #hidingTopics(command: Command, aclAuthorizer: AclAuthorizer): AllowedPart {
    const maySee = divided(command) === null ? aclAuthorizer.visibleTopics(this.#principal, this.#options.host) : null;
    if (maySee === null) return wholeOf(command);
    return { command, completion: () => (reply) => withoutHidden(reply, maySee) };
  }

  /** The topics or resources of a command that the ACLs allow; null: the command is denied as a whole. */
  #allowedItems(command: Command, orRole: Role | undefined, aclAuthorizer: AclAuthorizer): AllowedPart | null {
    const parts = divided(command);
    if (parts === null || this.#whyDenied(parts.rest, orRole, aclAuthorizer) !== null) return null;
    const items = parts.items();
    const verdicts = items.map((item) => {
      const message = this.#whyDenied(item, orRole, aclAuthorizer);
      return message === null ? null : failure(codeOf(item), message);
    });
    return allowedPart(command, items, verdicts);
  }

  /** Why the client may not run a command; null: it may. */
  #whyDenied(command: Command, orRole: Role | undefined, aclAuthorizer: AclAuthorizer | null): string | null {
    const principal = this.#principal;
    const reason =
      aclAuthorizer === null
        ? missingRoleFor(principal, command, orRole)
        : aclAuthorizer.whyCommandDenied(principal, this.#options.host, command, orRole);
    return reason ?? wrongBroker(principal, command);
  }

  #maybeRefuse(what: string, reason: string | null): Failure | null {
    return reason === null ? null : this.#options.refuse(what, reason);
  }
}

/** Why the roles of a principal do not allow a command; null: they do. */
function missingRoleFor(principal: Principal, command: Command, orRole: Role | undefined): string | null {
  // A node that has a controller reports with the login of that controller.
  if (command.kind === 'ReportNode' && principal.roles.has('controller')) return null;
  return managesOwnTokens(command) ? null : missingRole(principal, command.kind, COMMANDS[command.kind].role, orRole);
}

/** Why a principal may not do `what`, which requires `role` or else `orRole`; null: it may. */
function missingRole({ name, subject, roles }: Principal, what: string, role: Role, orRole?: Role): string | null {
  const fits = (one: Role): boolean => roles.has(one) || (one === 'readOnly' && roles.size > 0);
  if (fits(role) || (orRole !== undefined && fits(orRole))) return null;
  const whose = subject === '' ? 'a certificate without a subject' : `the certificate of ${subject}`;
  const who = name === null ? `${whose}, which matches no principal rule,` : name;
  const has = roles.size === 0 ? 'has no role' : `has the role ${[...roles].join(', ')}`;
  return `${who} ${has}, but ${what} needs ${role} (security.roles of the controllers)`;
}

/** Why a broker's certificate does not match the broker in a command. */
function wrongBroker({ name, brokerId: boundId }: Principal, command: Command): string | null {
  const brokerId = actingBroker(command);
  if (boundId === null || brokerId === null || boundId === brokerId) return null;
  return `${name} may act only for broker ${boundId}, not for broker ${brokerId} (security.roles.broker of the controllers)`;
}

/** The broker for which a command speaks; null: none. */
function actingBroker(command: Command): number | null {
  switch (command.kind) {
    case 'RegisterBroker':
    case 'BrokerHeartbeat':
    case 'AlterPartition':
    case 'AllocateProducerIds':
    case 'AssignReplicasToDirs':
      return command.brokerId;
    case 'ReportNode':
      return command.nodeId;
    default:
      return null;
  }
}
