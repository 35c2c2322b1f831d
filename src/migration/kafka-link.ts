/**
 * Real connections to the controllers of Kafka's quorum.
 *
 * 1. A connection carries one request at a time, so a fetch that the leader holds delays nothing else.
 * 2. Only ApiVersions is sent to Quorate's controller.
 * 3. After a failure, or when another program answers, no older connection to that address is used again.
 */
import { messageOf, QuorateError, systemCodeOf } from '../base/error.ts';
import { PeerTimeout } from '../base/io/peer-timeout.ts';
import { isJavaLogin } from '../base/sasl.ts';
import { type Address, addressText } from '../config/address.ts';
import type { ChannelTls } from '../net/channel/channel-tls.ts';
import { OutgoingConnection } from '../net/kafka/outgoing-connection.ts';
import { BLOCKED_FEATURE, type PeerProgram } from '../net/kafka/peer-program.ts';
import type { ApiName, KnownApiName, RequestFields, ResponseBody } from '../net/kafka/wire/apis.ts';
import { prepareLogin } from '../net/sasl/prepare-login.ts';
import { UntrustedServerError } from '../net/tls/tls-client.ts';

/** Why there is no response. */
export interface LinkFailure {
  /**
   * `closed`: nothing accepts connections there. `silent`: a connection broke, or no response came in time.
   * `rejected`: TLS or the login failed. `quorate`: Quorate's controller runs there, so the request was not sent.
   */
  readonly failure: 'closed' | 'silent' | 'rejected' | 'quorate';
  readonly message: string;
}

export interface ProbeResult {
  readonly program: PeerProgram;
  /** It is a stand-in, and something keeps it from taking over. */
  readonly isBlocked?: true;
}

/** Connections to the controllers of Kafka's quorum. Each function calls back exactly once, later. */
export interface KafkaLink {
  /** Sends the newest version that both sides have. It sends nothing to Quorate's controller. */
  request<A extends ApiName>(
    to: Address,
    api: A,
    body: RequestFields<A>,
    timeoutMs: number,
    done: (result: { readonly body: ResponseBody<A> } | LinkFailure) => void,
  ): void;
  /** Asks what runs at an address now. It does not wait behind requests. */
  probe(to: Address, timeoutMs: number, done: (result: ProbeResult | LinkFailure) => void): void;
}

/** Limits for one address. */
const MAX_IDLE = 3;
const MAX_BUSY = 32;

interface Line {
  readonly connection: OutgoingConnection;
  /** Ends the connection. */
  readonly abort: AbortController;
}

interface Pool {
  idle: Line[];
  readonly busy: Set<AbortController>;
}

export class KafkaConnections implements KafkaLink {
  readonly #tls: ChannelTls;
  readonly #clientId: string;
  readonly #pools = new Map<string, Pool>();
  #isClosed = false;

  /** `tls`: the certificates and the login, of a node or of a client. */
  constructor(tls: ChannelTls, clientId = 'quorate') {
    this.#tls = tls;
    this.#clientId = clientId;
  }

  request<A extends KnownApiName>(
    to: Address,
    api: A,
    body: RequestFields<A>,
    timeoutMs: number,
    done: (result: { readonly body: ResponseBody<A> } | LinkFailure) => void,
  ): void {
    const send = async (connection: OutgoingConnection): Promise<{ body: ResponseBody<A> } | LinkFailure> =>
      connection.program === 'quorate'
        ? { failure: 'quorate', message: `Quorate's controller runs at ${addressText(to)}` }
        : { body: await connection.request(api, body) };
    callBack(this.#use(addressText(to), timeoutMs, send), done);
  }

  probe(to: Address, timeoutMs: number, done: (result: ProbeResult | LinkFailure) => void): void {
    const address = addressText(to);
    const probe = async (connection: OutgoingConnection, isNew: boolean): Promise<ProbeResult> => {
      if (!isNew) await connection.refreshVersions();
      const isBlocked = connection.versions.supportedFeatures.some(({ name }) => name === BLOCKED_FEATURE.name);
      return { program: connection.program, ...(isBlocked && { isBlocked }) };
    };
    callBack(this.#use(address, timeoutMs, probe), done);
  }

  /** Ends all connections. Requests that wait, and later ones, fail as `silent`. */
  close(): void {
    this.#isClosed = true;
    for (const pool of this.#pools.values()) {
      dropIdle(pool);
      for (const abort of pool.busy) abort.abort(new QuorateError('UNREACHABLE', 'the connection was closed'));
    }
  }

  async #use<T>(
    address: string,
    timeoutMs: number,
    work: (connection: OutgoingConnection, isNew: boolean) => Promise<T>,
  ): Promise<T | LinkFailure> {
    try {
      if (isJavaLogin(this.#tls.user)) await prepareLogin(this.#tls.user);
    } catch (thrown) {
      return failureOf(address, thrown);
    }
    if (this.#isClosed) return { failure: 'silent', message: `${address}: the connection was closed` };
    const pool = this.#pools.get(address) ?? { idle: [], busy: new Set() };
    this.#pools.set(address, pool);
    if (pool.busy.size >= MAX_BUSY) return { failure: 'silent', message: `${address}: too many requests are waiting` };
    const idle = takeIdle(pool);
    const abort = idle?.abort ?? new AbortController();
    const late = (): void => abort.abort(new QuorateError('UNREACHABLE', `no response within ${timeoutMs} ms`));
    const timer = new PeerTimeout(timeoutMs, late);
    pool.busy.add(abort);
    try {
      const connection =
        idle?.connection ?? (await OutgoingConnection.open(this.#tls, address, this.#clientId, abort.signal));
      const result = await work(connection, idle === null);
      if (pool.idle.some((other) => other.connection.program !== connection.program)) dropIdle(pool);
      if (this.#isClosed || pool.idle.length >= MAX_IDLE) connection.close();
      else pool.idle.push({ connection, abort });
      return result;
    } catch (thrown) {
      abort.abort(thrown);
      dropIdle(pool);
      return failureOf(address, thrown);
    } finally {
      timer.cancel();
      pool.busy.delete(abort);
    }
  }
}

/** Calls back outside of the promise, so that what `done` throws is an uncaught exception as in any callback. */
function callBack<T>(result: Promise<T>, done: (result: T) => void): void {
  void result.then((value) => queueMicrotask(() => done(value)));
}

function takeIdle(pool: Pool): Line | null {
  for (let line = pool.idle.pop(); line !== undefined; line = pool.idle.pop()) {
    if (line.connection.isUsable) return line;
    line.connection.close();
  }
  return null;
}

function dropIdle(pool: Pool): void {
  for (const { connection } of pool.idle.splice(0)) connection.close();
}

/** Follows the address in the message of a failed handshake. */
export const TLS_FAILED = 'TLS failed: ';

/** Names the cause of what an {@link OutgoingConnection} to `address` has thrown. */
export function failureOf(address: string, thrown: unknown): LinkFailure {
  if (thrown instanceof UntrustedServerError)
    return { failure: 'rejected', message: `${address}: ${TLS_FAILED}${thrown.message}` };
  if (thrown instanceof QuorateError) {
    const why =
      thrown.code === 'CLUSTER_AUTHORIZATION_FAILED' ? `the authentication failed: ${thrown.message}` : thrown.message;
    return { failure: thrown.code === 'UNREACHABLE' ? 'silent' : 'rejected', message: `${address}: ${why}` };
  }
  const code = systemCodeOf(thrown) ?? '';
  if (code === 'ECONNREFUSED') return { failure: 'closed', message: `${address}: nothing accepts connections there` };
  return /^EPROTO$|TLS|SSL/.test(code)
    ? { failure: 'rejected', message: `${address}: ${TLS_FAILED}${messageOf(thrown).trim()}` }
    : { failure: 'silent', message: `${address}: ${messageOf(thrown) || code}` };
}
