/**
 * The Kafka listener of a controller: to unmodified Kafka brokers it looks like one of their controllers. Owns the
 * connections that it gets, not the port.
 */

import type { Socket } from 'node:net';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import type { Log } from '../../base/log.ts';
import { ConnectedBroker } from '../../engine/driver/connected-broker.ts';
import { followedWithoutSecrets } from '../../engine/driver/follow-without-secrets.ts';
import type { ControllerService } from '../../engine/driver/ports.ts';
import { accountOf } from '../../net/budget/connection-budget.ts';
import type { Containment } from '../../net/budget/containment.ts';
import { givingWay } from '../../net/budget/fair-share.ts';
import { type ClientIdentity, type VerifiedLogin, withoutCertificate } from '../../net/port/client-identity.ts';
import { GREETINGS, greetingOf } from '../../net/port/detect-protocol.ts';
import type { Caller } from '../access/caller.ts';
import { containedService } from '../access/contained-service.ts';
import { BrokerFollower } from './broker-follower.ts';
import { BrokerPositions } from './broker-positions.ts';
import { KafkaConnection } from './connection.ts';
import { EncodedBatches } from './encoded-batches.ts';
import { type ClientLog, FrameHandler } from './frame-handler.ts';
import type { OwnNode } from './own-node.ts';
import { RefusalLog } from './refusal-log.ts';
import { type LoginOptions, SaslSession } from './sasl-session.ts';
import type { Context, Interceptor } from './serving.ts';
import { SessionWatch } from './session-watch.ts';
import { containedTurns, PROCESS_TURNS } from './turns.ts';

export interface KafkaListenerOptions {
  readonly service: ControllerService;
  readonly node: OwnNode;
  /** The listener name under which Kafka's brokers look up controllers. */
  readonly listenerName: string;
  readonly maxRequestBytes: number;
  readonly log: Log;
  readonly admitFetch?: Context['admitFetch'];
  readonly checkPosition?: Context['checkPosition'];
  readonly noteEpoch?: Context['noteEpoch'];
  /** Gets the address of each client that has failed to log in. */
  readonly noteFailedLogin?: (host: string) => void;
  /** Creates the interceptor of a connection. */
  readonly intercept?: (socket: Socket, entry: Entry) => Interceptor;
  /** Maximum number of connections (default 10,000); an idle one is closed for each further one. */
  readonly maxConnections?: number;
  /** Timeout for the rest of a request, and for reading a response (default 30,000). */
  readonly timeoutMs?: number;
}

/** Where a client has come in, and as whom. */
export interface Entry {
  /** The listener that it has reached, whose name determines which controller addresses it gets. */
  readonly via: string;
  /** Before any login. */
  readonly identity: ClientIdentity;
}

/** The login on a listener with passwords. */
export interface SaslArrival {
  readonly login: LoginOptions;
  /** The client has logged in, and uses gRPC from here on. */
  readonly inGrpc: (socket: Socket, user: VerifiedLogin) => void;
}

type OfConnection = Pick<
  Context,
  'turns' | 'sasl' | 'listenerName' | 'refused' | 'isSecure' | 'interceptor' | 'noteKafkaController'
>;

const MAX_CONNECTIONS = 10_000;
/** Far more than a quorum has. */
const MAX_KAFKA_CONTROLLERS = 100;
const TIMEOUT_MS = 30_000;
/** Size of the newest part of the log in Kafka's format, cached for all brokers. */
const CACHE_BYTES = 32 * 1024 * 1024;
const READERS_CACHE_BYTES = 1024 * 1024;

export class KafkaListener {
  readonly #options: KafkaListenerOptions;
  readonly #encoded: EncodedBatches;
  readonly #encodedForReaders: EncodedBatches;
  readonly #limiter: Limiter;
  readonly #positions = new BrokerPositions(() => Date.now());
  readonly #connections = new Set<KafkaConnection>();
  readonly #sessions = new SessionWatch();
  readonly #refusals: RefusalLog;
  readonly #failures: RefusalLog;
  /** The ids of Kafka's controllers that have been logged. */
  readonly #kafkaControllers = new Set<number>();

  constructor(options: KafkaListenerOptions) {
    this.#options = options;
    this.#limiter = new Limiter('kafka_connections', options.maxConnections ?? MAX_CONNECTIONS);
    this.#refusals = new RefusalLog((peer, message) => options.log('warn', 'kafka-request-refused', { peer, message }));
    const leftOut = (records: readonly string[]): void => options.log('warn', 'kafka-records-left-out', { records });
    this.#encoded = new EncodedBatches(CACHE_BYTES, PROCESS_TURNS, leftOut);
    this.#encodedForReaders = new EncodedBatches(READERS_CACHE_BYTES, PROCESS_TURNS, leftOut);
    this.#failures = new RefusalLog((peer, message) => options.log('warn', 'authentication-failed', { peer, message }));
  }

  /**
   * Serves a client whose first bytes are still to be read. `caller`: its rights before it logs in; null: it may do
   * everything. `sasl`: left out if there is no login.
   */
  take(
    socket: Socket,
    caller: Caller | null,
    sasl?: SaslArrival,
    entry: Entry = { via: this.#options.listenerName, identity: withoutCertificate(socket) },
  ): void {
    const log = this.#clientLog(socket);
    this.#enforceConnectionLimit(log);
    const account = accountOf(socket);
    const { containment } = account;
    const turns = containedTurns(containment);
    const events = {
      refused: log.loginFailed,
      failed: containment.fail,
      loggedIn: (principal: string) => account.notePrincipal(principal),
    };
    const session = sasl && caller ? new SaslSession(sasl.login, caller, turns, events) : null;
    if (session !== null) this.#sessions.add(socket, () => containment.run(() => session.checkLogin()) ?? false);
    const context = this.#contextOf(log.peer, caller, containment, {
      turns,
      sasl: session,
      listenerName: entry.via,
      interceptor: this.#options.intercept?.(socket, entry),
      noteKafkaController: (id) => this.#logKafkaController(id, log.peer),
      refused: log.refused,
      isSecure: 'encrypted' in socket,
    });
    const handler = new FrameHandler(context, account, this.#options.maxRequestBytes, log);
    const timeoutMs = this.#options.timeoutMs ?? TIMEOUT_MS;
    const cancelLoginTimeout = turns.after(timeoutMs, () => {
      if (session === null || session.caller.isKnown) return;
      log.loginFailed('a client took too long to authenticate');
      connection.close();
    });
    const connection = new KafkaConnection(socket, {
      timeoutMs,
      serve: (frame, respond) => handler.serve(frame, respond),
      admit: (bytes) => handler.admit(bytes),
      tooSlow: (what) => log.refuse(what, `a client has not ${what} in time`),
      leave: (left) => handler.switchToGrpc(greetingOf(left) === GREETINGS.peer, (user) => sasl?.inGrpc(left, user)),
      closed: () => {
        cancelLoginTimeout();
        session?.close();
        context.close();
        this.#connections.delete(connection);
      },
    });
    this.#connections.add(connection);
  }

  #clientLog({ remoteAddress: address = 'unknown', remotePort }: Socket): ClientLog {
    const peer = `${address}:${remotePort}`;
    const refuse = (kind: string, message: string): void => this.#refusals.note(address, peer, kind, message);
    return {
      peer,
      refuse,
      refused: (message) => refuse(message.replaceAll(/\d+/g, '#'), message),
      loginFailed: (message) => {
        this.#failures.note(address, peer, message, message);
        this.#options.noteFailedLogin?.(address);
      },
    };
  }

  #logKafkaController(id: number, peer: string): void {
    if (this.#kafkaControllers.has(id) || this.#kafkaControllers.size >= MAX_KAFKA_CONTROLLERS) return;
    this.#kafkaControllers.add(id);
    const message = `node ${id} still runs Kafka's controller, which has no vote any more; stop Kafka there, run \`quorate adopt --rolling\`, and start \`quorate server\``;
    this.#options.log('warn', 'kafka-controller-left-over', { controllerId: id, peer, message });
  }

  /** At the limit, closes an idle connection in favour of the new one. */
  #enforceConnectionLimit(log: ClientLog): void {
    if (this.#limiter.tryAdmit(this.#connections.size)) return;
    log.refuse('connections', `the limit of ${this.#limiter.limit} connections is reached`);
    const open = [...this.#connections].map(({ account }) => account).filter(({ isOpen }) => isOpen);
    for (const idle of givingWay(open)) idle.close();
  }

  /** The context for all requests of a connection. `caller`: the client's rights before it logs in. */
  #contextOf(
    peer: string,
    caller: Caller | null,
    containment: Containment,
    own: OfConnection,
  ): Context & { close(): void } {
    const service = containedService(this.#options.service, containment);
    const callerNow = (): Caller | null => own.sasl?.caller ?? caller;
    const broker = new ConnectedBroker(service);
    let isOver = false;
    // Created on demand, because the client is not known before. Clients that may only read get batches of their own,
    // which have other bytes at the same offsets.
    let follower: BrokerFollower | null = null;
    const newFollower = (): BrokerFollower =>
      callerNow()?.canReadSecrets === false
        ? new BrokerFollower(
            followedWithoutSecrets(service),
            this.#encodedForReaders.containedBy(containment),
            `kafka ${peer}`,
          )
        : new BrokerFollower(service, this.#encoded.containedBy(containment), `kafka ${peer}`);
    return {
      ...own,
      service,
      node: this.#options.node,
      failed: containment.fail,
      admitFetch: this.#options.admitFetch,
      checkPosition: this.#options.checkPosition,
      noteEpoch: this.#options.noteEpoch,
      positions: this.#positions,
      broker,
      client: { software: { name: '', version: '' } },
      get isTokenAuthenticated() {
        return own.sasl?.isByToken ?? false;
      },
      get caller() {
        return callerNow();
      },
      get origin() {
        return { principal: callerNow()?.name ?? null, address: peer };
      },
      get follower() {
        follower ??= newFollower();
        return follower;
      },
      isOver: () => isOver,
      close: () => {
        isOver = true;
        own.interceptor?.close();
        broker.close();
        follower?.close();
      },
    };
  }

  /** The brokers that fetch the log here. */
  observerIds(): readonly number[] {
    return this.#positions.all().map(({ replicaId }) => replicaId);
  }

  bounds(): readonly BoundUse[] {
    return [this.#limiter.use(this.#connections.size)];
  }

  close(): void {
    for (const connection of this.#connections) connection.close();
  }
}
