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
import { COMMANDS, type Command } from '../../schema/commands/commands.ts';
import type { Need } from '../../schema/commands/needs.ts';
import type { AclJudge } from './acl-judge.ts';
import { type AllowedPart, allowedPart, codeOf, divided, wholeOf, withoutHidden } from './allowed-part.ts';
import { type AccessRules, type Principal, Principals } from './principals.ts';
import { isOwnAffair } from './requester.ts';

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
  readonly isToldSecrets: boolean;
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
  refusalOf(what: string, role: Role | undefined, need?: Need | null): Failure | null;
  /** Whether ACLs allow it, without logging; always true if roles decide, which are not as detailed. */
  isAllowed(need: Need): boolean;
  /** The principal of this name, for which this caller sends requests; `host`: the address of that client. */
  onBehalfOf(name: string, host: string): Caller;
}

/** Facts about a connection that hold for all its principals. */
type Client = Required<Pick<Connected, 'peer' | 'isCurrent'>> & { readonly certificateProblem: string };

const TOLD_SECRETS: readonly Role[] = ['controller', 'broker', 'admin'];

/** Number of refusals that are remembered as logged. */
const MAX_LOGGED = 1000;

/** How a gate decides, if not only by roles. */
export interface GateOptions {
  /** ACLs decide instead of roles. */
  readonly judge: AclJudge | null;
  /** The principal of clients that have not authenticated; null: they are refused. */
  readonly anonymous: string | null;
  /** What other clients must present. Default: a certificate. */
  readonly wanted?: string;
}

const CERTIFICATE = 'Show one of an authority of this listener (caFile in security.listeners of the controllers)';

export class Gate {
  readonly #principals: Principals;
  readonly #log: DriverObserver['log'];
  readonly #options: GateOptions;
  readonly #logged = new Set<string>();

  constructor(rules: AccessRules, log: DriverObserver['log'], options: GateOptions = { judge: null, anonymous: null }) {
    this.#principals = new Principals(rules);
    this.#log = log;
    this.#options = options;
  }

  callerOf({ peer, certificate, certificateProblem, user = null, isCurrent = () => true }: Connected): Caller {
    const name = user === null ? this.#options.anonymous : `User:${user}`;
    const unnamed = name === null ? null : this.#principals.named(name);
    const principal = certificate === null || user !== null ? unnamed : this.#principals.of(certificate);
    const isAnonymous = certificate === null && user === null;
    const client = { peer, certificateProblem: certificateProblem ?? 'it showed no certificate', isCurrent };
    return this.#caller(client, hostOf(peer), principal, isAnonymous);
  }

  #caller(client: Client, host: string, principal: Principal | null, isAnonymous = false): Caller {
    const { peer, certificateProblem, isCurrent } = client;
    const { judge, anonymous } = this.#options;
    const refused = (what: string, why: string | null): Failure | null => {
      if (why === null) return null;
      this.#note(peer, principal, principal === null ? certificateProblem : what, why);
      return failure('CLUSTER_AUTHORIZATION_FAILED', why);
    };
    const outdated = (): string | null =>
      isCurrent() ? null : 'the user of this connection was removed, or has another password now; log in again';
    const missing = (what: string, ...roles: readonly (Role | undefined)[]): string | null =>
      principal === null
        ? notLetIn(certificateProblem, this.#options.wanted ?? CERTIFICATE)
        : missingRole(principal, roles, what);
    const whyNot = (command: Command, others: readonly (Role | undefined)[], by = judge): string | null => {
      const why =
        by !== null && principal !== null
          ? by.refusal(principal, host, command, ...others)
          : principal !== null && isOwnAffair(command)
            ? null
            : missing(command.kind, COMMANDS[command.kind].role, ...others);
      return why ?? wrongBroker(principal, command);
    };
    return {
      name: principal?.name ?? null,
      isKnown: principal !== null,
      isAnonymous,
      get isToldSecrets() {
        if (principal === null) return false;
        return judge === null
          ? TOLD_SECRETS.some((role) => principal.roles.has(role))
          : judge.takesPart(principal, host);
      },
      isSuper: principal?.isSuper ?? false,
      refusal: (command, ...others) => refused(command.kind, outdated() ?? whyNot(command, others)),
      allowed: (command, ...others) => {
        const ended = refused(command.kind, outdated());
        if (ended !== null) return ended;
        const why = whyNot(command, others);
        if (judge === null || principal === null) return refused(command.kind, why) ?? wholeOf(command);
        const judgeNow = judge.now();
        const parts = divided(command);
        if (why === null) {
          const maySee = parts === null ? judgeNow.visibleTopics(principal, host) : null;
          return maySee === null
            ? wholeOf(command)
            : { command, completion: () => (reply) => withoutHidden(reply, maySee) };
        }
        if (parts === null || whyNot(parts.rest, others, judgeNow) !== null)
          return refused(command.kind, why) ?? wholeOf(command);
        this.#note(peer, principal, command.kind, why);
        const items = parts.items();
        const verdicts = items.map((item) => {
          const message = whyNot(item, others, judgeNow);
          return message === null ? null : failure(codeOf(item), message);
        });
        return allowedPart(command, items, verdicts);
      },
      refusalOf: (what, role, need) => {
        const ended = refused(what, outdated());
        if (ended !== null) return ended;
        if (judge === null || principal === null || role === undefined) return refused(what, missing(what, role));
        // ACLs need a quorum, so they cannot decide who joins it. If clients need not authenticate, every controller may.
        if (role === 'controller') return anonymous === null ? refused(what, missing(what, role)) : null;
        return refused(what, judge.refusalOf(principal, host, what, role, need));
      },
      isAllowed: (need) => judge === null || (principal !== null && judge.allows(principal, host, need)),
      onBehalfOf: (name, from) => this.#caller(client, from, this.#principals.named(name)),
    };
  }

  #note(peer: string, principal: Principal | null, what: string, message: string): void {
    const who = principal === null ? hostOf(peer) : `${principal.subject} ${principal.name}`;
    const key = `${who} ${what}`;
    if (this.#logged.has(key)) return;
    if (this.#logged.size >= MAX_LOGGED) this.#logged.delete(this.#logged.values().next().value ?? '');
    this.#logged.add(key);
    this.#log('warn', 'access-refused', {
      peer,
      principal: principal?.name ?? null,
      subject: principal?.subject ?? null,
      message,
    });
  }
}

/** The host of `address:port`. */
function hostOf(peer: string): string {
  return peer.slice(0, peer.lastIndexOf(':'));
}

function notLetIn(why: string, wanted: string): string {
  return `this client is not let in: ${why}. ${wanted}`;
}

/** Why a principal may not do what requires one of these roles; null: it may. */
function missingRole(
  { name, subject, roles }: Principal,
  needed: readonly (Role | undefined)[],
  what: string,
): string | null {
  const fits = (role: Role | undefined): boolean =>
    role !== undefined && (roles.has(role) || (role === 'readOnly' && roles.size > 0));
  if (needed.some(fits)) return null;
  const whose = subject === '' ? 'a certificate without a subject' : `the certificate of ${subject}`;
  const who = name === null ? `${whose}, which no principal rule names,` : name;
  const has = roles.size === 0 ? 'has no role' : `has the role ${[...roles].join(', ')}`;
  const [role = 'one that does not exist'] = needed;
  return `${who} ${has}, and ${what} needs ${role} (security.roles of the controllers)`;
}

/** Why a broker's certificate does not match the broker in a command. */
function wrongBroker(principal: Principal | null, command: Command): string | null {
  const bound = principal?.brokerId ?? null;
  switch (command.kind) {
    case 'RegisterBroker':
    case 'BrokerHeartbeat':
    case 'AlterPartition':
    case 'AllocateProducerIds':
    case 'AssignReplicasToDirs':
      if (bound === null || bound === command.brokerId) return null;
      return `${principal?.name} speaks for broker ${bound}, not for broker ${command.brokerId} (security.roles.broker of the controllers)`;
    default:
      return null;
  }
}
