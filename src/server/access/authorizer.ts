/**
 * Decides what clients may do on a listener, whatever protocol they use: by roles with mtls, or by ACLs.
 *
 * 1. The rights of a client depend only on its certificate, or on the user that it has logged in as. A Kafka broker
 *    forwards requests of its clients; then the client that the broker names needs the right.
 * 2. A refusal is logged once for the same caller and reason, whatever the number of attempts. The memory for that is
 *    limited.
 */

import type { Socket } from 'node:net';
import type { PeerCertificate } from 'node:tls';
import { type Failure, failure } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { SaslLogin } from '../../base/sasl-login.ts';
import { BoundedMap } from '../../net/bounded-map.ts';
import type { AclAuthorizer } from './acl-authorizer.ts';
import type { Caller } from './caller.ts';
import { logDenial } from './denial.ts';
import { PrincipalCaller } from './principal-caller.ts';
import { type AccessRules, type Principal, Principals } from './principals.ts';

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
  /** How that user has logged in. */
  readonly login?: SaslLogin | undefined;
  /** For a principal builder, which can read the TLS session. */
  readonly socket?: Socket | undefined;
  /** Whether that password is still valid. If left out, it is. */
  readonly isCurrent?: () => boolean;
}

/** The connection of a caller, which is the same for all principals that a broker names on it. */
type Connection = Required<Pick<Connected, 'peer' | 'isCurrent'>>;

/** Number of refusals that are remembered as logged. */
const MAX_LOGGED = 1000;

/** How access is decided, if not only by roles. */
export interface AuthorizerOptions {
  /** ACLs decide instead of roles. */
  readonly aclAuthorizer: AclAuthorizer | null;
  /** The principal of clients that have not authenticated; null: they are refused. */
  readonly anonymous: string | null;
  /** A certificate alone gives a client no principal. */
  readonly needsLogin?: boolean;
  /** What other clients must present. Default: a certificate. */
  readonly wanted?: string;
}

const CERTIFICATE =
  'Use a certificate from an authority of this listener (caFile in security.listeners of the controllers)';

export class Authorizer {
  readonly #principals: Principals;
  readonly #log: Log;
  readonly #options: AuthorizerOptions;
  readonly #logged = new BoundedMap<string, true>(MAX_LOGGED);

  constructor(rules: AccessRules, log: Log, options: AuthorizerOptions = { aclAuthorizer: null, anonymous: null }) {
    this.#principals = new Principals(rules);
    this.#log = log;
    this.#options = options;
  }

  callerOf({ peer, certificate, certificateProblem, user = null, login, isCurrent = () => true }: Connected): Caller {
    const connection = { peer, isCurrent };
    const host = hostOf(peer);
    const { anonymous } = this.#options;
    if (user !== null)
      return this.#known(connection, host, this.#principals.named(login?.principal?.name ?? `User:${user}`));
    if (certificate !== null && this.#options.needsLogin !== true)
      return this.#known(connection, host, this.#principals.of(certificate));
    if (anonymous !== null) return this.#known(connection, host, this.#principals.named(anonymous), true);
    return this.#unauthenticated(connection, certificateProblem ?? 'it presented no certificate');
  }

  /** A client without a principal: all its requests are refused. */
  #unauthenticated(connection: Connection, problem: string): Caller {
    const why = `this client is rejected: ${problem}. ${this.#options.wanted ?? CERTIFICATE}`;
    const refused = (): Failure => this.#refuse(connection.peer, null, problem, why);
    return {
      name: null,
      isKnown: false,
      isAnonymous: true,
      canReadSecrets: false,
      isSuper: false,
      authorizeParts: refused,
      authorizeRequest: refused,
      aclsAllow: () => this.#options.aclAuthorizer === null,
      onBehalfOf: (name, from) => this.#known(connection, from, this.#principals.named(name)),
    };
  }

  #known(connection: Connection, host: string, principal: Principal, isAnonymous = false): Caller {
    return new PrincipalCaller(principal, {
      host,
      isAnonymous,
      isCurrent: connection.isCurrent,
      aclAuthorizer: this.#options.aclAuthorizer,
      allowsAnonymous: this.#options.anonymous !== null,
      logDenials: (denials) => {
        for (const denial of denials) logDenial(this.#log, denial);
      },
      refuse: (what, message) => this.#refuse(connection.peer, principal, what, message),
      onBehalfOf: (name, from) => this.#known(connection, from, this.#principals.named(name)),
    });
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
