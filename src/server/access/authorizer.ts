/**
 * Decides what clients may do on a listener, whatever protocol they use: by roles with mtls, or by ACLs.
 *
 * 1. The rights of a client depend only on its certificate, or on the user that it has logged in as. A Kafka broker
 *    forwards requests of its clients; then the client that the broker names needs the right.
 * 2. A refusal is logged once for the same caller and reason, whatever the number of attempts. The memory for that is
 *    limited.
 */
import type { PeerCertificate } from 'node:tls';
import { type Failure, failure } from '../../base/error.ts';
import type { Role } from '../../base/roles.ts';
import type { DriverObserver } from '../../engine/driver/options.ts';
import { BoundedMap } from '../../net/bounded-map.ts';
import { COMMANDS, type Command } from '../../schema/commands/commands.ts';
import type { Need } from '../../schema/commands/needs.ts';
import type { AclAuthorizer } from './acl-authorizer.ts';
import { type AllowedPart, allowedPart, codeOf, divided, wholeOf, withoutHidden } from './allowed-part.ts';
import { type AccessRules, type Principal, Principals } from './principals.ts';
import { managesOwnTokens } from './requester.ts';

/** The client of a connection. */
export interface Connected {
  /** `address:port` */
  readonly peer: string;
  /** The certificate, if TLS has verified it; null: there is none. */
  readonly certificate: PeerCertificate | null;
  /** Why there is none, as the end of a sentence that begins with "it". */
  readonly certificateProblem: string | null;
  /** The user that has logged in, without `User:`; left out: none. Takes precedence over the certificate. */
  readonly user?: string | null;
  /** Whether that password is still valid. If left out, it is. */
  readonly isCurrent?: () => boolean;
}

/** The rights of a client. */
export interface Caller {
  /** `User:name`; null: the client has not authenticated, or no rule names it. */
  readonly name: string | null;
  /** The client has authenticated, by a trusted certificate or a password. */
  readonly isKnown: boolean;
  /** Not authenticated; `name` is the one that all such clients share. */
  readonly isAnonymous: boolean;
  /** The client may do more than read, and so gets the secrets in the metadata too. */
  readonly canReadSecrets: boolean;
  /** One of the super users. */
  readonly isSuper: boolean;
  /** Why a command is refused; null: it is allowed. `orRole`: a role that is sufficient too. */
  refusal(command: Command, orRole?: Role | undefined): Failure | null;
  /** The part of a command that the client may execute, or why it may execute nothing. With ACLs, topics and resources are refused one by one. */
  allowed(command: Command, orRole?: Role | undefined): AllowedPart | Failure;
  /**
   * Why a request that is not a command is refused; `what` names it in the message. `need`: what ACLs must allow; null:
   * nothing; left out: the need that corresponds to the role.
   */
  refusalOf(what: string, role: Role, need?: Need | null): Failure | null;
  /** Whether ACLs allow it, without logging; always true if roles decide, which are not as detailed. */
  isAllowed(need: Need): boolean;
  /** The principal of this name, for which this caller sends requests; `host`: the address of that client. */
  onBehalfOf(name: string, host: string): Caller;
}

/** The connection of a caller, which is the same for all principals that a broker names on it. */
type Connection = Required<Pick<Connected, 'peer' | 'isCurrent'>>;

const ROLES_THAT_READ_SECRETS: readonly Role[] = ['controller', 'broker', 'admin'];

/** Number of refusals that are remembered as logged. */
const MAX_LOGGED = 1000;

/** How a gate decides, if not only by roles. */
export interface AuthorizerOptions {
  /** ACLs decide instead of roles. */
  readonly aclAuthorizer: AclAuthorizer | null;
  /** The principal of clients that have not authenticated; null: they are refused. */
  readonly anonymous: string | null;
  /** What other clients must present. Default: a certificate. */
  readonly wanted?: string;
}

const OUTDATED = 'the user of this connection was removed, or has another password now; log in again';
const CERTIFICATE = 'Show one of an authority of this listener (caFile in security.listeners of the controllers)';

export class Authorizer {
  readonly #principals: Principals;
  readonly #log: DriverObserver['log'];
  readonly #options: AuthorizerOptions;
  readonly #logged = new BoundedMap<string, true>(MAX_LOGGED);

  constructor(
    rules: AccessRules,
    log: DriverObserver['log'],
    options: AuthorizerOptions = { aclAuthorizer: null, anonymous: null },
  ) {
    this.#principals = new Principals(rules);
    this.#log = log;
    this.#options = options;
  }

  callerOf({ peer, certificate, certificateProblem, user = null, isCurrent = () => true }: Connected): Caller {
    const connection = { peer, isCurrent };
    const host = hostOf(peer);
    const { anonymous } = this.#options;
    if (user !== null) return this.#known(connection, host, this.#principals.named(`User:${user}`));
    if (certificate !== null) return this.#known(connection, host, this.#principals.of(certificate));
    if (anonymous !== null) return this.#known(connection, host, this.#principals.named(anonymous), true);
    return this.#unauthenticated(connection, certificateProblem ?? 'it showed no certificate');
  }

  /** A client without a principal: all its requests are refused. */
  #unauthenticated(connection: Connection, problem: string): Caller {
    const why = `this client is not let in: ${problem}. ${this.#options.wanted ?? CERTIFICATE}`;
    const refused = (): Failure => this.#refuse(connection.peer, null, problem, why);
    return {
      name: null,
      isKnown: false,
      isAnonymous: true,
      canReadSecrets: false,
      isSuper: false,
      refusal: refused,
      allowed: refused,
      refusalOf: refused,
      isAllowed: () => this.#options.aclAuthorizer === null,
      onBehalfOf: (name, from) => this.#known(connection, from, this.#principals.named(name)),
    };
  }

  #known(connection: Connection, host: string, principal: Principal, isAnonymous = false): Caller {
    const { peer, isCurrent } = connection;
    const { aclAuthorizer, anonymous } = this.#options;
    const refused = (what: string, why: string | null): Failure | null =>
      why === null ? null : this.#refuse(peer, principal, what, why);
    const whyNot = (command: Command, orRole: Role | undefined, by = aclAuthorizer): string | null =>
      (by === null ? missingRoleFor(principal, command, orRole) : by.refusal(principal, host, command, orRole)) ??
      wrongBroker(principal, command);
    const refusal: Caller['refusal'] = (command, orRole) =>
      refused(command.kind, isCurrent() ? whyNot(command, orRole) : OUTDATED);
    return {
      name: principal.name,
      isKnown: true,
      isAnonymous,
      get canReadSecrets() {
        return (
          aclAuthorizer?.takesPart(principal, host) ?? ROLES_THAT_READ_SECRETS.some((role) => principal.roles.has(role))
        );
      },
      isSuper: principal.isSuper,
      refusal,
      allowed: (command, orRole) => {
        if (!isCurrent()) return this.#refuse(peer, principal, command.kind, OUTDATED);
        const whole = refused(command.kind, whyNot(command, orRole));
        if (aclAuthorizer === null) return whole ?? wholeOf(command);
        const currentAcls = aclAuthorizer.now();
        const parts = divided(command);
        if (whole === null) {
          const maySee = parts === null ? currentAcls.visibleTopics(principal, host) : null;
          if (maySee === null) return wholeOf(command);
          return { command, completion: () => (reply) => withoutHidden(reply, maySee) };
        }
        if (parts === null || whyNot(parts.rest, orRole, currentAcls) !== null) return whole;
        const items = parts.items();
        const verdicts = items.map((item) => {
          const message = whyNot(item, orRole, currentAcls);
          return message === null ? null : failure(codeOf(item), message);
        });
        return allowedPart(command, items, verdicts);
      },
      refusalOf: (what, role, need) => {
        if (!isCurrent()) return refused(what, OUTDATED);
        if (aclAuthorizer === null) return refused(what, missingRole(principal, what, role));
        if (role !== 'controller') return refused(what, aclAuthorizer.refusalOf(principal, host, what, role, need));
        // ACLs need a quorum, so they cannot decide who joins it. If clients need not authenticate, every controller may.
        return anonymous === null ? refused(what, missingRole(principal, what, role)) : null;
      },
      isAllowed: (need) => aclAuthorizer === null || aclAuthorizer.allows(principal, host, need),
      onBehalfOf: (name, from) => this.#known(connection, from, this.#principals.named(name)),
    };
  }

  /** Logs a refusal, once for each client and `what`, and returns it. */
  #refuse(peer: string, principal: Principal | null, what: string, message: string): Failure {
    const who = principal === null ? hostOf(peer) : `${principal.subject} ${principal.name}`;
    const key = `${who} ${what}`;
    if (!this.#logged.has(key)) {
      this.#logged.set(key, true);
      const { name = null, subject = null } = principal ?? {};
      this.#log('warn', 'access-refused', { peer, principal: name, subject, message });
    }
    return failure('CLUSTER_AUTHORIZATION_FAILED', message);
  }
}

/** The host of `address:port`. */
function hostOf(peer: string): string {
  return peer.slice(0, peer.lastIndexOf(':'));
}

/** Why the roles of a principal do not allow a command; null: they do. */
function missingRoleFor(principal: Principal, command: Command, orRole: Role | undefined): string | null {
  return managesOwnTokens(command) ? null : missingRole(principal, command.kind, COMMANDS[command.kind].role, orRole);
}

/** Why a principal may not do `what`, which requires `role` or else `orRole`; null: it may. */
function missingRole({ name, subject, roles }: Principal, what: string, role: Role, orRole?: Role): string | null {
  const fits = (one: Role): boolean => roles.has(one) || (one === 'readOnly' && roles.size > 0);
  if (fits(role) || (orRole !== undefined && fits(orRole))) return null;
  const whose = subject === '' ? 'a certificate without a subject' : `the certificate of ${subject}`;
  const who = name === null ? `${whose}, which no principal rule names,` : name;
  const has = roles.size === 0 ? 'has no role' : `has the role ${[...roles].join(', ')}`;
  return `${who} ${has}, and ${what} needs ${role} (security.roles of the controllers)`;
}

/** Why a broker's certificate does not match the broker in a command. */
function wrongBroker({ name, brokerId: boundId }: Principal, command: Command): string | null {
  switch (command.kind) {
    case 'RegisterBroker':
    case 'BrokerHeartbeat':
    case 'AlterPartition':
    case 'AllocateProducerIds':
    case 'AssignReplicasToDirs':
      if (boundId === null || boundId === command.brokerId) return null;
      return `${name} speaks for broker ${boundId}, not for broker ${command.brokerId} (security.roles.broker of the controllers)`;
    default:
      return null;
  }
}
