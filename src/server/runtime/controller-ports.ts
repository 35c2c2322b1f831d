/**
 * Opens the ports of a controller as configured. The first port, that of QUORATE, speaks gRPC and Kafka's protocol. The
 * others are for Kafka's brokers and speak only Kafka's protocol. Owns the ports and the certificates. At every start,
 * it logs a warning for each port that is open to everybody.
 */

import type { Server, Socket } from 'node:net';
import { must } from '../../base/assert.ts';
import type { Log } from '../../base/log.ts';
import { type Address, addressText, isWildcardHost } from '../../config/address.ts';
import { asksForCertificate, type NodeConfig, type PortConfig, QUORATE } from '../../config/config.ts';
import type { StoredConfigs } from '../../config/kafka/stored/stored-stores.ts';
import { securityAt } from '../../config/listeners.ts';
import { sharedJvm } from '../../jvm/plugin-jvm.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { ConnectionBudget } from '../../net/budget/connection-budget.ts';
import { budgetLimits } from '../../net/budget/process-limits.ts';
import { nameLookups } from '../../net/channel/name-lookups.ts';
import { type VerifiedLogin, withLogin } from '../../net/port/client-identity.ts';
import { type Arrival, type ConnectionHandler, Port, type PortOptions } from '../../net/port/port.ts';
import type { TokenSource } from '../../net/sasl/known-tokens.ts';
import type { CredentialSource, NeedsOldPassword } from '../../net/sasl/known-users.ts';
import type { Expiry } from '../../net/tls/chains.ts';
import type { TlsSource } from '../../net/tls/tls-source.ts';
import { Authorizer } from '../access/authorizer.ts';
import { AccessPlugins } from '../access/plugins/access-plugins.ts';
import type { AuthorizedState } from '../access/plugins/java-authorizer.ts';
import { Admission, isFromThisMachine } from '../admission/admission.ts';
import type { LimitMetadata } from '../admission/current-limits.ts';
import type { GrpcServer } from '../grpc/server.ts';
import type { HttpListener } from '../http/http-listener.ts';
import type { Login } from '../http/request-senders.ts';
import type { KafkaListener } from '../kafka/listener.ts';
import { RefusalLog } from '../kafka/refusal-log.ts';
import { JavaLogins } from './java-logins.ts';
import { Logins, loginOptionsOf } from './logins.ts';
import { onTick } from './loop/shared-tick.ts';
import { ListenerStores } from './stores/listener-stores.ts';

/** A port of the configuration, and how it is protected. */
interface Listener {
  readonly port: PortConfig;
  /** Certificate, key and the authorities for client certificates; null: plain text. */
  readonly tls: TlsSource | null;
  /** Owns `tls`. */
  readonly stores: ListenerStores | null;
  /** A client's certificate names it. */
  readonly mutual: boolean;
  /** Clients without a certificate must log in with a password. */
  readonly hasPasswords: boolean;
  /** False: everybody may do everything. */
  readonly isGuarded: boolean;
}

/** The newest metadata of the node, with the ACLs, users and tokens. */
export interface NodeMetadata extends LimitMetadata {
  readonly state: () => Pick<ReadonlyState, 'acls' | 'brokers' | 'clientQuotas' | 'configs' | 'partitions' | 'topics'> &
    CredentialSource &
    TokenSource;
  /** Left out: the node serves no brokers. */
  readonly needsOldPassword?: NeedsOldPassword;
}

/** The servers that take the connections. */
export interface Servers {
  readonly grpc: GrpcServer;
  readonly kafka: KafkaListener;
  readonly http: HttpListener;
  /** Called while the logins or the rights of brokers cannot be checked. */
  readonly onLoginOutage?: () => void;
}

/** Returns the server that has bound this `host:port` for the controller; null: none has. */
export type TakeBoundPort = (address: string) => Server | null;

const EITHER_WANTED =
  'Use a certificate from a CA that this listener trusts, or a user and a password (security.listeners of the controllers)';
const PASSWORD_WANTED =
  'Use a user and a password. The controllers accept the mechanisms of sasl.enabled.mechanisms in their ' +
  'server.properties, or of sasl under security.listeners in a cluster.yaml';

const CONSOLE_NEEDS_LOGIN =
  "without a login, other machines get only metrics and probes. Open the console on the controller's machine or " +
  'through a tunnel, or require certificates or passwords on the controller listener. To give the console to ' +
  'everybody who reaches this port, set quorate.console.allowAnonymous=true';

export class ControllerPorts {
  readonly budget: ConnectionBudget;
  readonly javaLogins: JavaLogins;
  readonly #config: NodeConfig;
  readonly #log: Log;
  readonly #takeBound: TakeBoundPort;
  readonly #listeners: Listener[] = [];
  /** null: the configuration has none. */
  readonly #plugins: AccessPlugins | null;
  readonly #open: Port[] = [];
  /** Who takes new connections; null: the ports have not been opened. */
  #serving: { readonly servers: Servers; readonly metadata: NodeMetadata } | null = null;
  #address: string | null = null;
  #stopAdmission: () => void = () => {};

  /**
   * Reads the certificates. If one cannot be used, throws INVALID_ARGUMENT that names the file. `stored`: the node's
   * configs at the end of its own log.
   */
  constructor(config: NodeConfig, log: Log, takeBound: TakeBoundPort = () => null, stored: StoredConfigs = new Map()) {
    this.#takeBound = takeBound;
    this.budget = new ConnectionBudget(budgetLimits(config.limits.maxRequestBytes));
    this.javaLogins = new JavaLogins(config, () => this.#serving?.servers.onLoginOutage?.());
    this.#config = config;
    this.#log = log;
    this.#plugins = config.security.plugins === undefined ? null : new AccessPlugins(config, sharedJvm(), log);
    try {
      for (const port of config.ports) this.#listeners.push(createListener(port, config, stored, log));
    } catch (thrown) {
      this.close();
      throw thrown;
    }
  }

  /** The first port. The controller uses its certificate for HTTP and for connections to other controllers, too. */
  get first(): Listener {
    return must(this.#listeners[0], 'the controller has no port');
  }

  /** Whether a new connection depends on Java. */
  get hasPlugins(): boolean {
    return this.#plugins !== null;
  }

  /** The earliest date in the chain of each listener's certificate, if it has one. */
  get certificates(): readonly (Expiry & { readonly listener: string })[] {
    return this.#listeners.flatMap(({ port, tls }) => {
      const first = tls?.certificate?.authority ?? tls?.certificate ?? null;
      return first === null
        ? []
        : port.names.map((listener) => ({ listener, subject: first.subject, validTo: first.validTo }));
    });
  }

  /** A line for each listener that cannot use the stores that are stored for it. */
  get storeProblems(): readonly string[] {
    return this.#listeners.flatMap(({ stores }) => stores?.problem ?? []);
  }

  /**
   * Opens all ports and returns the address of the first. If a port cannot be opened, rejects with INVALID_ARGUMENT
   * that names the address. If they are open already, these servers take the new connections from now on.
   */
  async open(servers: Servers, metadata: NodeMetadata): Promise<string> {
    this.#serving = { servers, metadata };
    this.#address ??= await this.#bindAll({
      state: () => this.#current.metadata.state(),
      lag: () => this.#current.metadata.lag(),
      voterAddresses: () => this.#current.metadata.voterAddresses(),
      needsOldPassword: (user, mechanism) => this.#current.metadata.needsOldPassword?.(user, mechanism) ?? false,
    });
    return this.#address;
  }

  get #current(): { readonly servers: Servers; readonly metadata: NodeMetadata } {
    return must(this.#serving, 'an open port must have servers');
  }

  async #bindAll(metadata: NodeMetadata): Promise<string> {
    await this.#plugins?.start({
      service: () => this.#current.servers.grpc.service,
      state: () => accessState(metadata),
    });
    const admission = this.#startAdmission(metadata);
    const ownConfigs = (): StoredConfigs | null =>
      metadata.lag() === null ? metadata.state().configs.configsOf('BROKER', String(this.#config.nodeId)) : null;
    for (const { stores } of this.#listeners) await stores?.start(ownConfigs);
    const addresses: string[] = [];
    for (const listener of this.#listeners) {
      const isFirst = listener === this.first;
      const toGrpc = (arrival: Arrival): void =>
        isFirst ? this.#current.servers.grpc.take(arrival) : void arrival.socket.destroy();
      const { host } = listener.port;
      const port = await this.#bind(listener.port, listener, {
        handlers: { grpc: toGrpc, kafka: this.#kafkaHandler(listener, toGrpc, metadata) },
        checksFor: (accepted) => admission.checksFor(kafkaNameOf(listener.port), accepted),
      });
      const where = { host, port, tls: listener.tls !== null };
      if (isFirst) this.#log('info', 'grpc-listening', where);
      else this.#log('info', 'kafka-listening', where);
      addresses.push(addressText(where));
    }
    const { http: address } = this.#config;
    if (address !== null) {
      const port = await this.#bind(address, this.first, {
        handlers: { http: this.#httpHandler(metadata, admission) },
      });
      const host = isWildcardHost(address.host) ? 'localhost' : address.host;
      const url = `${this.first.tls === null ? 'http' : 'https'}://${addressText({ host, port })}/`;
      this.#log('info', 'http-listening', { url });
    }
    return addresses[0] ?? '';
  }

  #startAdmission(metadata: NodeMetadata): Admission {
    const [config, log] = [this.#config, this.#log];
    const listeners = config.ports.map(kafkaNameOf);
    const nowMs = (): number => performance.now();
    const admission = new Admission({ config, listeners, metadata, names: nameLookups, log, nowMs });
    this.#stopAdmission();
    this.#stopAdmission = onTick(() => admission.check());
    return admission;
  }

  /** A new authorizer for the clients of a port; null: everybody may do everything. */
  authorizerOf({ port, isGuarded, mutual, hasPasswords }: Listener, metadata: NodeMetadata): Authorizer | null {
    const plugins = this.#plugins?.at(port, () => this.#current.servers.onLoginOutage?.()) ?? null;
    if (!isGuarded && plugins === null) return null;
    const { security } = this.#config;
    return new Authorizer(securityAt(security, port.names), this.#log, {
      plugins,
      acls: security.authorizer === 'acls' ? { allowsIfNoAcl: security.allowEveryoneIfNoAclFound } : null,
      state: () => accessState(metadata),
      anonymous: mutual || hasPasswords ? null : security.anonymousPrincipal,
      ...(hasPasswords && { needsLogin: !mutual, wanted: mutual ? EITHER_WANTED : loginWanted(port) }),
    });
  }

  /** Returns the number of the port. */
  async #bind(
    { host, port }: Address,
    listener: Listener,
    serving: Pick<PortOptions, 'handlers' | 'checksFor'>,
  ): Promise<number> {
    const [tls, mutual] = [listener.tls, asksForCertificate(listener.port.security)];
    const bound = this.#takeBound(addressText({ host, port }));
    const opened = await Port.open({ host, port, bound, tls, mutual, ...serving, budget: this.budget, log: this.#log });
    this.#open.push(opened);
    return opened.number;
  }

  /** `toGrpc` takes clients that have logged in by Kafka's protocol and continue with gRPC. */
  #kafkaHandler(listener: Listener, toGrpc: ConnectionHandler, metadata: NodeMetadata): ConnectionHandler {
    const authorizer = this.authorizerOf(listener, metadata);
    const login = loginOptionsOf(
      listener.port,
      this.#config,
      authorizer,
      metadata.state,
      this.javaLogins,
      metadata.needsOldPassword,
    );
    const via = kafkaNameOf(listener.port);
    return ({ socket, identity }) => {
      const inGrpc = (left: Socket, verified: VerifiedLogin): void =>
        toGrpc({ socket: left, identity: withLogin(identity, verified) });
      const sasl = login === null ? undefined : { login: login(identity), inGrpc };
      this.#current.servers.kafka.take(socket, authorizer?.callerOf(identity) ?? null, sasl, { via, identity });
    };
  }

  /**
   * Takes browsers, Prometheus and probes, with the protection of the first port. That port may be safe only because
   * it is on the loopback, so a client on another machine gets the console only with a login.
   */
  #httpHandler(metadata: NodeMetadata, admission: Admission): ConnectionHandler {
    const authorizer = this.authorizerOf(this.first, metadata);
    const login = loginOptionsOf(
      this.first.port,
      this.#config,
      authorizer,
      metadata.state,
      this.javaLogins,
      metadata.needsOldPassword,
    );
    const failures = new RefusalLog((peer, message) => this.#log('warn', 'authentication-failed', { peer, message }));
    const logins = new Logins();
    const requiresLogin = this.first.mutual || this.first.hasPasswords;
    return ({ socket, identity }) => {
      const { peer } = identity;
      const failed = (message: string): void => failures.note(socket.remoteAddress ?? '', peer, message, message);
      const check: Login | null = login && ((name, password) => logins.login(login(identity), name, password, failed));
      const isUnknown = !requiresLogin && identity.certificate === null && !isFromThisMachine(socket);
      const isShutOut = isUnknown && !this.#config.console.allowAnonymous;
      this.#current.servers.http.take(socket, authorizer?.callerOf(identity) ?? null, check, () =>
        isShutOut ? CONSOLE_NEEDS_LOGIN : admission.consoleRefusal(socket),
      );
    };
  }

  /** Stops accepting connections and reloading certificates. */
  close(): void {
    this.#stopAdmission();
    this.#plugins?.close();
    for (const port of this.#open) port.close();
    this.javaLogins.close();
    for (const { stores } of this.#listeners) stores?.close();
  }
}

function kafkaNameOf({ names }: PortConfig): string {
  return names.find((name) => name !== QUORATE) ?? QUORATE;
}

function accessState({ state, lag }: NodeMetadata): AuthorizedState {
  const { acls, brokers, configs, partitions, topics } = state();
  return { acls, brokers, configs, partitions, topics, lag: lag() };
}

function loginWanted({ security: { sasl } }: PortConfig): string {
  if (sasl?.java === undefined) return PASSWORD_WANTED;
  return `Authenticate with ${[...sasl.mechanisms, ...sasl.java.mechanisms].join(' or ')}, as with --command-config`;
}

function createListener(port: PortConfig, config: NodeConfig, stored: StoredConfigs, log: Log): Listener {
  const { protocol, sasl } = port.security;
  const mutual = protocol === 'mtls';
  const hasPasswords = sasl !== null;
  const isGuarded = mutual || hasPasswords || config.security.authorizer === 'acls';
  if (!isGuarded) warnOpen(port, config, log);
  const stores = protocol === 'plaintext' ? null : new ListenerStores(config, port, stored, log);
  return { port, tls: stores?.source ?? null, stores, mutual, hasPasswords, isGuarded };
}

function warnOpen(port: PortConfig, config: NodeConfig, log: Log): void {
  const { protocol } = port.security;
  const [listener = ''] = port.names;
  const secrecy = protocol === 'plaintext' ? ', and others on the network can read and change the traffic' : '';
  const remedy =
    config.hasKafkaKey === undefined
      ? `set security.listeners.${listener}.protocol to mtls`
      : 'give this listener the protocol SSL in listener.security.protocol.map, and set ssl.client.auth=required';
  const risk = `every client that reaches this listener may do everything, even change the quorum${secrecy}`;
  log('warn', 'listener-open', {
    listener,
    address: addressText(port),
    protocol,
    principal: config.security.anonymousPrincipal,
    message: `${risk}; unless you trust the network, ${remedy}`,
  });
}
