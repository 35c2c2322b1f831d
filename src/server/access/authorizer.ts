/**
 * Finds out who the clients of a listener are, whatever protocol they use, and which rules decide about them.
 *
 * 1. The rights of a client depend only on its certificate, or on the user that it has logged in as. A Kafka broker
 *    forwards requests of its clients; then the client that the broker names needs the right.
 * 2. A refusal is logged once for the same caller and reason, whatever the number of attempts. The memory for that is
 *    limited.
 */

import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { REJECTED_CLIENT } from '../../base/common-errors.ts';
import { type Failure, failure } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { ROLES } from '../../base/roles.ts';
import { excerptOf } from '../../base/text/excerpt.ts';
import type { AccessState, Client, Principal, Rules } from '../../controller/access/client.ts';
import { MetadataState } from '../../metadata/metadata-state.ts';
import type { ClientIdentity } from '../../net/port/client-identity.ts';
import { NO_CERTIFICATE } from '../../net/tls/peer-verdict.ts';
import { type Caller, refusing } from './caller.ts';
import { logDenial } from './denial.ts';
import type { ListenerPlugins } from './plugins/access-plugins.ts';
import { type PluginCallerOptions, pluginCaller } from './plugins/plugin-caller.ts';
import { PrincipalCaller } from './principal-caller.ts';
import { type AccessRules, Principals } from './principals.ts';

/** The connection of a caller, which is the same for all principals that a broker names on it. */
type Connection = Required<Pick<ClientIdentity, 'peer' | 'isCurrent'>> & Pick<Client, 'password' | 'provedUser'>;

/** Number of refusals that are remembered as logged. */
const MAX_LOGGED = 1000;
/** A broker forwards whatever name its client has. */
const MAX_KEY_LETTERS = 500;
/** The reason has the names in a client's certificate, which the client can choose. */
const MAX_REASONS_OF_HOST = 10;
const RULES =
  "Use another certificate, or add a rule to ssl.principal.mapping.rules in the controllers' server.properties";

/** How access is decided, if not only by roles. */
export interface AuthorizerOptions {
  /** ACLs decide instead of roles. `allowsIfNoAcl`: everybody may use resources without ACLs. */
  readonly acls: { readonly allowsIfNoAcl: boolean } | null;
  /** The newest metadata of this node. Roles do not need it. */
  readonly state?: () => AccessState;
  /** The principal of clients that have not authenticated; null: they are refused. */
  readonly anonymous: string | null;
  /** A certificate alone gives a client no principal. */
  readonly needsLogin?: boolean;
  /** What other clients must present. Default: a certificate. */
  readonly wanted?: string;
  readonly plugins?: ListenerPlugins | null;
}

const CERTIFICATE =
  'Use a certificate from a CA that the controllers trust: ssl.truststore.location in their server.properties, or caFile in a cluster.yaml';

export class Authorizer {
  readonly #principals: Principals;
  readonly #log: Log;
  readonly #options: AuthorizerOptions;
  readonly #rules: Rules;
  readonly #state: () => AccessState;
  readonly #logged = new BoundedMap<string, true>(MAX_LOGGED);
  /** For clients without a principal. */
  readonly #reasonsOfHosts = new BoundedMap<string, number>(MAX_LOGGED);
  #isInTrial = false;

  constructor(rules: AccessRules, log: Log, options: AuthorizerOptions = { acls: null, anonymous: null }) {
    this.#principals = new Principals(rules);
    this.#log = log;
    this.#options = options;
    this.#rules = options.acls === null ? { kind: 'roles' } : { kind: 'acls', ...options.acls };
    this.#state = options.state ?? noMetadata();
  }

  callerOf(connected: ClientIdentity): Caller {
    const usual = this.#withoutPlugins(connected);
    const { plugins = null } = this.#options;
    if (plugins === null || !usual.isKnown) return usual;
    const connection = connectionOf(connected);
    const { peer } = connection;
    const options: PluginCallerOptions = {
      plugins,
      connected,
      builtIn: (name, host) => this.#known(connection, host, this.#built(name)),
      withVerdicts: (name, host, verdicts) =>
        this.#known(connection, host, withoutRoles(name), false, { kind: 'plugin', verdicts }),
      inTrial: (check) => this.#inTrial(check),
      refuse: (name, what, message) => this.#refuse(peer, name === null ? null : { name, subject: '' }, what, message),
    };
    return pluginCaller(options, hostOf(peer), usual);
  }

  /** The principal that a builder has named. Without an authorizer, Kafka allows it everything. */
  #built(name: string): Principal {
    const { acls, anonymous } = this.#options;
    const principal = this.#principals.named(name);
    if (acls !== null) return principal;
    return { ...principal, roles: new Set(ROLES), isSuper: principal.isSuper || anonymous !== null };
  }

  #withoutPlugins(connected: ClientIdentity): Caller {
    const { peer, certificate, certificateProblem, user, login } = connected;
    const connection = connectionOf(connected);
    const host = hostOf(peer);
    const { anonymous } = this.#options;
    if (user !== undefined)
      return this.#known(connection, host, this.#principals.named(login?.principal?.name ?? `User:${user}`));
    if (certificate !== null && this.#options.needsLogin !== true) {
      const principal = this.#principals.of(certificate);
      // With plug-ins, a Java class names the client.
      const lacksName = principal.name === null && this.#principals.needsName && !this.#options.plugins;
      if (!lacksName) return this.#known(connection, host, principal);
      const problem = `its certificate (${principal.subject}) matches no principal rule`;
      return this.#unauthenticated(connection, problem, RULES);
    }
    if (anonymous !== null) return this.#known(connection, host, this.#principals.named(anonymous), true);
    const problem = this.#options.needsLogin === true ? 'it is not authenticated' : certificateProblem;
    return this.#unauthenticated(connection, problem ?? NO_CERTIFICATE);
  }

  /** A client without a principal: all its requests are refused. */
  #unauthenticated(connection: Connection, problem: string, advice = this.#options.wanted ?? CERTIFICATE): Caller {
    const why = `${REJECTED_CLIENT}${problem}. ${advice}`;
    const refused = (): Failure => this.#refuse(connection.peer, null, problem, why);
    return {
      name: null,
      isKnown: false,
      isAnonymous: true,
      canReadSecrets: false,
      isSuper: false,
      ...refusing(refused),
      aclsAllow: () => this.#options.acls === null,
      atConsole: () => this.#unauthenticated(connection, problem, advice),
      onBehalfOf: (name, from) => this.#known(connection, from, this.#principals.named(name)),
    };
  }

  #known(connection: Connection, host: string, principal: Principal, isAnonymous = false, rules = this.#rules): Caller {
    const client: Client = {
      principal,
      host,
      rules,
      isOnOpenListener: this.#options.anonymous !== null,
      isCurrent: connection.isCurrent,
      password: connection.password,
      provedUser: connection.provedUser,
      onRefusal: ({ request, message, denials }) => {
        if (this.#isInTrial) return;
        for (const denial of denials) logDenial(this.#log, denial);
        this.#refuse(connection.peer, principal, request, message);
      },
    };
    return new PrincipalCaller(client, {
      isAnonymous,
      state: this.#state,
      onBehalfOf: (name, from) => this.#known(connection, from, this.#principals.named(name)),
    });
  }

  /** Runs a check whose refusals are not logged. */
  #inTrial(check: () => unknown): void {
    this.#isInTrial = true;
    try {
      check();
    } finally {
      this.#isInTrial = false;
    }
  }

  /** Logs a refusal, once for each client and `what`, and returns it. */
  #refuse(peer: string, principal: Pick<Principal, 'name' | 'subject'> | null, what: string, message: string): Failure {
    const who = principal === null ? hostOf(peer) : `${principal.subject} ${principal.name}`;
    const key = `${excerptOf(who, MAX_KEY_LETTERS)} ${excerptOf(what, MAX_KEY_LETTERS)}`;
    const reasons = principal === null ? (this.#reasonsOfHosts.get(who) ?? 0) : 0;
    if (!this.#isInTrial && !this.#logged.has(key) && reasons < MAX_REASONS_OF_HOST) {
      if (principal === null) this.#reasonsOfHosts.set(who, reasons + 1);
      this.#logged.set(key, true);
      const { name = null, subject = null } = principal ?? {};
      this.#log('warn', 'access-refused', { peer, principal: name, subject, message });
    }
    return failure('CLUSTER_AUTHORIZATION_FAILED', message);
  }
}

function connectionOf({ peer, isCurrent = () => true, user: name, login }: ClientIdentity): Connection {
  const isConfigured = name !== undefined && login !== undefined && !login.isByToken && login.password === undefined;
  const provedUser = isConfigured ? { name, mechanism: login.mechanism } : undefined;
  return { peer, isCurrent, password: login?.password, provedUser };
}

/** Only the authorizer decides about it. */
function withoutRoles(name: string): Principal {
  return { name, subject: '', roles: new Set(), isSuper: false, brokerId: null };
}

/** A state on which no ACL allows anything. */
function noMetadata(): () => AccessState {
  const { acls, topics } = new MetadataState();
  return () => ({ acls, topics, lag: null });
}

/** The host of `address:port`. */
function hostOf(peer: string): string {
  return peer.slice(0, peer.lastIndexOf(':'));
}
