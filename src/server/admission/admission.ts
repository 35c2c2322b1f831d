/**
 * Applies Kafka's limits for connections to all listeners of a node.
 *
 * 1. No limit applies to a node's connection, which comes from the address of a node and from one of its programs.
 *    Every other connection is counted before anything serves it.
 * 2. The addresses of nodes are those of this machine and of the controllers. So is each address from which a broker or
 *    a controller has been served, unless the limits exclude it.
 * 3. A connection from any other address is refused or waits before its TLS handshake.
 * 4. The addresses that wait at a listener take turns (`waiting-connections.ts`).
 * 5. A change of the limits closes no connection, as in Kafka. But one that came in before the node knew the limits is
 *    closed if they exclude its address.
 */
import type { Socket } from 'node:net';
import { must } from '../../base/assert.ts';
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import type { Log } from '../../base/log.ts';
import {
  ADDRESS_OVERRIDES,
  keyOfListener,
  limitOf,
  MAX_IDLE,
  MAX_LOGIN_SIZE,
} from '../../base/settings/connection-keys.ts';
import type { NodeConfig } from '../../config/config.ts';
import { type Account, accountOf } from '../../net/budget/connection-budget.ts';
import type { Names } from '../../net/channel/name-lookups.ts';
import { clientOf } from '../../net/port/client-identity.ts';
import { firstBytesOf } from '../../net/port/detect-protocol.ts';
import type { ConnectionChecks } from '../../net/port/port.ts';
import { MAX_MESSAGE_BYTES } from '../../net/sasl/java-exchange.ts';
import { RefusalLog } from '../kafka/refusal-log.ts';
import { ConnectionCounts, type ReachedLimit, type Route } from './connection-counts.ts';
import { canonicalAddress } from './connection-limits.ts';
import { CurrentLimits, type LimitMetadata } from './current-limits.ts';
import { IdleWatch } from './idle-watch.ts';
import { FIRST_BYTES, isOfNodeProgram } from './node-program.ts';
import { WaitingConnections } from './waiting-connections.ts';

export interface AdmissionOptions {
  readonly config: Pick<NodeConfig, 'nodeId' | 'controllers' | 'connectionLimits' | 'limits' | 'timers'>;
  readonly listeners: readonly string[];
  readonly metadata: LimitMetadata;
  readonly names: Names;
  readonly log: Log;
  readonly nowMs: () => number;
}

interface Connection extends Route {
  /** The one that was accepted, below any TLS. */
  readonly socket: Socket;
  readonly account: Account;
  /** False until its first bytes have come. */
  isOfNodeProgram: boolean;
}

/** Kafka's default for `connections.max.idle.ms`. */
const DEFAULT_MAX_IDLE_MS = 600_000;
const LOOK_UP_INTERVAL_MS = 1_000;
const MAX_SERVED_NODES = 10_000;
const LOOPBACK: readonly string[] = ['127.0.0.1', canonicalAddress('::1')];

export class Admission {
  readonly #nowMs: () => number;
  readonly #current: CurrentLimits;
  readonly #counts: ConnectionCounts;
  /** null: idle connections stay. */
  readonly #idle: IdleWatch | null;
  readonly #lines: RefusalLog;
  readonly #counted = new Set<Connection>();
  /** By listener. */
  readonly #waiting = new Map<string, WaitingConnections<Connection>>();
  /** Those that came in before the node knew the limits. */
  readonly #early = new Set<Connection>();
  readonly #servedNodes = new BoundedMap<string, true>(MAX_SERVED_NODES);
  #hasLimited = false;
  #nextLookUpMs = 0;

  constructor(options: AdmissionOptions) {
    const { config, listeners, log, nowMs } = options;
    this.#nowMs = nowMs;
    this.#counts = new ConnectionCounts({ count: config.limits.quotaWindows, sizeMs: config.timers.quotaWindowMs });
    this.#current = new CurrentLimits({ ...options, changed: () => this.#applyChange() });
    const { values, ignored } = this.#current.file;
    const maxIdleMs = limitOf(values[MAX_IDLE], Number.NEGATIVE_INFINITY) ?? DEFAULT_MAX_IDLE_MS;
    this.#idle = maxIdleMs < 0 || ignored.includes(MAX_IDLE) ? null : new IdleWatch(maxIdleMs);
    this.#lines = new RefusalLog((peer, message) => log('warn', 'connection-limited', { peer, message }), nowMs);
    for (const listener of listeners) this.#waiting.set(listener, new WaitingConnections());
    this.#current.readMetadata();
  }

  /** For a socket that the port of this listener has just accepted. */
  checksFor(listener: string, socket: Socket): ConnectionChecks {
    this.#current.readMetadata();
    const account = accountOf(socket);
    const connection: Connection = { socket, account, listener, address: addressOf(socket), isOfNodeProgram: false };
    if (!this.#current.isSettled) this.#early.add(connection);
    account.onMember = () => this.#noteNode(connection.address);
    socket.once('close', () => this.#forget(connection));
    return {
      beforeHandshake: (proceed) => {
        if (this.#current.isLimited && this.#isFromNode(connection)) proceed();
        else this.#admit(connection, socket, proceed);
      },
      beforeServing: (decrypted, proceed) => {
        connection.isOfNodeProgram = isOfNodeProgram(firstBytesOf(decrypted, FIRST_BYTES));
        const isOfNode = this.#isOfNode(connection);
        account.maxLoginBytes = this.#maxLoginBytes(listener, isOfNode);
        if (isOfNode) this.#uncount(connection);
        if (isOfNode || this.#counted.has(connection)) proceed();
        else this.#admit(connection, decrypted, proceed);
      },
    };
  }

  /** Why an HTTP client may not use the console; null: it may. */
  consoleRefusal(socket: Socket): string | null {
    this.#current.readMetadata();
    const address = addressOf(socket);
    if (!this.#counts.isExcluded(address) || this.#isFromController({ socket, address })) return null;
    const message = `the console is not served to ${address}, because that address may have no connection to the controller; see ${ADDRESS_OVERRIDES} and the quotas of addresses`;
    this.#lines.note(address, clientOf(socket), 'console', message);
    return message;
  }

  /** Call this several times a second. */
  check(): void {
    const nowMs = this.#nowMs();
    this.#current.readMetadata();
    this.#current.readVoters();
    this.#closeEarly();
    for (const { account } of this.#idle?.findIdle(this.#counted, nowMs) ?? []) account.close();
    for (const waiting of this.#waiting.values()) waiting.closeOverdue(nowMs);
    this.#admitWaiting();
    if (!this.#hasLimited || nowMs < this.#nextLookUpMs) return;
    this.#hasLimited = false;
    this.#nextLookUpMs = nowMs + LOOK_UP_INTERVAL_MS;
    this.#current.lookUpAgain();
  }

  #isFromController({ socket, address }: Pick<Connection, 'socket' | 'address'>): boolean {
    return this.#current.isOfController(address) || isFromThisMachine(socket, address);
  }

  /** Invariant 2. */
  #isFromNode(connection: Connection): boolean {
    const { address } = connection;
    return (this.#servedNodes.has(address) && !this.#counts.isExcluded(address)) || this.#isFromController(connection);
  }

  #isOfNode(connection: Connection): boolean {
    return connection.isOfNodeProgram && this.#isFromNode(connection);
  }

  #noteNode(address: string): void {
    const isNew = !this.#servedNodes.has(address);
    this.#servedNodes.set(address, true);
    if (!isNew) return;
    for (const each of this.#counted) if (each.address === address && this.#isOfNode(each)) this.#uncount(each);
  }

  #applyChange(): void {
    this.#counts.limits = this.#current.limits;
    for (const connection of this.#counted) if (this.#isOfNode(connection)) this.#uncount(connection);
  }

  #maxLoginBytes(listener: string, isOfNode: boolean): number | null {
    const { values } = this.#current.file;
    const limit = limitOf(values[keyOfListener(listener, MAX_LOGIN_SIZE)] ?? values[MAX_LOGIN_SIZE]);
    return limit !== null && isOfNode ? Math.max(limit, MAX_MESSAGE_BYTES) : limit;
  }

  /** `reader`: the socket from which the next step reads. */
  #admit(connection: Connection, reader: Socket, proceed: () => void): void {
    const nowMs = this.#nowMs();
    if (this.#refuseAtLimit(connection, nowMs)) return;
    const waiting = must(this.#waiting.get(connection.listener), 'each listener has a queue');
    const reached = this.#counts.reasonToWait(connection.listener, nowMs);
    if (reached !== null) this.#report(connection, 'has to wait', reached);
    if (reached === null && waiting.isEmpty) this.#count(connection, proceed, nowMs);
    else waiting.add(connection, reader, proceed, nowMs); // invariant 4
  }

  #admitWaiting(): void {
    for (const [listener, waiting] of this.#waiting) {
      while (!waiting.isEmpty) {
        const nowMs = this.#nowMs();
        if (this.#counts.reasonToWait(listener, nowMs) !== null) break;
        const { connection, proceed } = waiting.takeNext();
        if (connection.account.isOpen && !this.#refuseAtLimit(connection, nowMs))
          this.#count(connection, connection.account.containment.around(proceed), nowMs);
      }
    }
  }

  /** Returns whether it has closed the connection. */
  #refuseAtLimit(connection: Connection, nowMs: number): boolean {
    const reached = this.#counts.reasonToRefuse(connection.address, nowMs);
    if (reached === null) return false;
    this.#report(connection, 'is closed', reached);
    connection.account.close();
    return true;
  }

  #report({ address, socket }: Connection, what: string, { key, value }: ReachedLimit): void {
    this.#hasLimited = true;
    const message = `a connection from ${address} ${what}, because the limit of ${key} is ${value}`;
    this.#lines.note(address, clientOf(socket), key, message);
  }

  #count(connection: Connection, proceed: () => void, nowMs: number): void {
    this.#counted.add(connection);
    this.#counts.add(connection, nowMs);
    proceed();
  }

  #uncount(connection: Connection): void {
    if (this.#counted.delete(connection)) this.#counts.remove(connection);
  }

  #forget(connection: Connection): void {
    this.#early.delete(connection);
    this.#waiting.get(connection.listener)?.delete(connection);
    this.#uncount(connection);
    this.#admitWaiting();
  }

  /** Invariant 5. */
  #closeEarly(): void {
    if (this.#early.size === 0 || !this.#current.isSettled) return;
    for (const connection of this.#early) {
      // One from a controller's address may not have sent its first bytes yet. Then it is checked when they come.
      const mayStay = !this.#counted.has(connection) && this.#isFromController(connection);
      if (!mayStay && this.#counts.isExcluded(connection.address)) this.#refuseAtLimit(connection, this.#nowMs());
    }
    this.#early.clear();
  }
}

function addressOf({ remoteAddress = 'unknown' }: Socket): string {
  return canonicalAddress(remoteAddress);
}

export function isFromThisMachine(socket: Socket, address: string = addressOf(socket)): boolean {
  if (LOOPBACK.includes(address)) return true;
  return socket.localAddress !== undefined && address === canonicalAddress(socket.localAddress);
}
