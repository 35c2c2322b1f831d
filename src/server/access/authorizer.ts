/**
 * Decides what clients may do on a listener, whatever protocol they use: by roles, by ACLs, or by a plug-in.
 *
 * 1. The rights of a client depend only on its certificate, or on the user that it has logged in as. A Kafka broker
 *    forwards requests of its clients; then the client that the broker names needs the right.
 * 2. A refusal is logged once for the same caller and reason, whatever the number of attempts. The memory for that is
 *    limited.
 */

import { type Failure, failure } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { ROLES } from '../../base/roles.ts';
import { BoundedMap } from '../../net/bounded-map.ts';
import type { AclAuthorizer } from './acl-authorizer.ts';
import type { Caller, Connected } from './caller.ts';
import { logDenial } from './denial.ts';
import type { ListenerPlugins } from './plugins/access-plugins.ts';
import { type PluginCallerOptions, pluginCaller } from './plugins/plugin-caller.ts';
import { PrincipalCaller } from './principal-caller.ts';
import { type AccessRules, type Principal, Principals } from './principals.ts';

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
  readonly plugins?: ListenerPlugins | null;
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

  get hasPlugins(): boolean {
    return Boolean(this.#options.plugins);
  }

  callerOf(connected: Connected): Caller {
    const usual = this.#withoutPlugins(connected);
    const { plugins = null } = this.#options;
    if (plugins === null || !usual.isKnown) return usual;
    const { peer, isCurrent = () => true } = connected;
    const options: PluginCallerOptions = {
      plugins,
      connected,
      log: this.#log,
      builtIn: (name, host) => this.#known({ peer, isCurrent }, host, this.#built(name)),
      refuse: (name, what, message) => this.#refuse(peer, name === null ? null : { name, subject: '' }, what, message),
    };
    return pluginCaller(options, hostOf(peer), usual);
  }

  /** The principal that a builder has named. Without an authorizer, Kafka allows it everything. */
  #built(name: string): Principal {
    const { aclAuthorizer, anonymous } = this.#options;
    const principal = this.#principals.named(name);
    if (aclAuthorizer !== null) return principal;
    return { ...principal, roles: new Set(ROLES), isSuper: principal.isSuper || anonymous !== null };
  }

  #withoutPlugins({
    peer,
    certificate,
    certificateProblem,
    user = null,
    login,
    isCurrent = () => true,
  }: Connected): Caller {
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
  #refuse(peer: string, principal: Pick<Principal, 'name' | 'subject'> | null, what: string, message: string): Failure {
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
