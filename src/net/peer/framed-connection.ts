/**
 * One attempt to connect to a controller without gRPC, and the resulting connection. If the other side closes the
 * connection instead of returning the greeting, as a proxy for gRPC does, `unknown` is called.
 */
import type { Socket } from 'node:net';
import { ERROR_NUMBERS, type ErrorCode, type Failure, failure, messageOf } from '../../base/error.ts';
import { PeerTimeout } from '../../base/io/peer-timeout.ts';
import { type ChannelTls, connectFailureOf, type OpenedSocket } from '../channel/channel-tls.ts';
import { type PeerOptions, PROGRESS_INTERVAL_MS } from '../channel/options.ts';
import type { Greeting } from '../port/detect-protocol.ts';
import { type FramedStreamName, type FrameKind, PeerFrames, STILL_RECEIVING } from './peer-frames.ts';

const NOTHING = new Uint8Array(0);
/** A server that has begun a login is alive, and its check may be slow. Kafka's controllers wait as long. */
const LOGIN_TIMEOUT_MS = 10_000;
/** The part of a login's lifetime after which its connection should be replaced. */
const USED_LIFETIME = 0.75;
/** A new login may get the same token again, with less and less time left. */
const MIN_USE_MS = 200;
/** The longest time that a timer can wait. */
const MAX_USE_MS = 2 ** 31 - 1;

/** The reasons with which an attempt times out. */
export const NO_RESPONSE = 'no response in time';
export const LOGIN_TOO_SLOW = 'the authentication takes too long';

/** What a connection reports to its owner. */
export interface FramedConnectionEvents {
  ready(): void;
  /** Throws if the frame is invalid: the connection ends. */
  frame(stream: FramedStreamName, bytes: Buffer): void;
  /**
   * The connection failed or broke. `wasAccepted`: the other side had accepted this node, and has not refused it since.
   * `reason` is for the log. `why` has the code with which the other side has refused the login or the connection, or
   * else UNREACHABLE.
   */
  ended(wasAccepted: boolean, reason: string, why: Failure): void;
  /** The other side does not accept frames. */
  unknown(): void;
  /** More bytes of a slowly arriving frame have been received. The other side is notified too. */
  arriving?(): void;
  /** The login ends soon, and the connection with it. Until then it works as before. Called only after `ready`. */
  expiring?(): void;
}

/** When a silent connection counts as broken. */
export interface FramedTimes extends Pick<PeerOptions, 'keepaliveIntervalMs' | 'keepaliveTimeoutMs'> {
  /**
   * How long the other side may take to answer the greeting before it counts as `unknown`. Left out: as long as the
   * whole attempt.
   */
  readonly greetingTimeoutMs?: number;
}

export class FramedConnection {
  readonly #events: FramedConnectionEvents;
  readonly #greeting: Greeting;
  readonly #times: FramedTimes;
  readonly #opening = new AbortController();
  #frames: PeerFrames | null = null;
  /** For the attempt, and later for a ping; null: nothing is awaited. */
  #timeout: PeerTimeout | null = null;
  #probeTimer: NodeJS.Timeout | undefined;
  #expiryTimer: NodeJS.Timeout | undefined;
  #heardMs = 0;
  /** When the incomplete frame began, or was last reported; null: there is none. */
  #progressMs: number | null = null;
  #accepted = false;
  #closed = false;

  constructor(
    greeting: Greeting,
    address: string,
    tls: ChannelTls,
    timeoutMs: number,
    times: FramedTimes,
    events: FramedConnectionEvents,
  ) {
    this.#events = events;
    this.#greeting = greeting;
    this.#times = times;
    let lastError: string | null = null;
    this.#await(timeoutMs, () => this.#end(lastError ?? NO_RESPONSE));
    const waits = (why: string | null): void => {
      lastError = why;
    };
    const onLogin = (): void => {
      if (this.#closed || timeoutMs >= LOGIN_TIMEOUT_MS) return;
      this.#await(LOGIN_TIMEOUT_MS, () => this.#end(LOGIN_TOO_SLOW));
    };
    tls.open(address, this.#opening.signal, waits, onLogin).then(
      (opened) => this.#greet(opened),
      (error: unknown) => {
        const why = connectFailureOf(error);
        this.#end(why.message, why);
      },
    );
  }

  /** Call this only after `ready`. */
  send(stream: FramedStreamName, frame: Uint8Array): void {
    if (!this.#closed) this.#frames?.send(stream, frame);
  }

  /** Closes the connection; no event follows. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#timeout?.cancel();
    clearInterval(this.#probeTimer);
    clearTimeout(this.#expiryTimer);
    this.#opening.abort();
    this.#frames?.close();
  }

  #greet({ socket, lifetimeMs }: OpenedSocket): void {
    if (this.#closed) {
      socket.destroy();
      return;
    }
    const gone = (): void => {
      socket.off('readable', read);
      if (this.#closed) return;
      this.close();
      this.#events.unknown();
    };
    const read = (): void => {
      const greeting: Buffer | null = socket.read(this.#greeting.length);
      if (greeting === null) return;
      socket.off('readable', read).off('close', gone);
      if (greeting.toString('latin1') === this.#greeting) this.#begin(socket, lifetimeMs);
      else {
        socket.destroy();
        gone();
      }
    };
    this.#opening.signal.addEventListener('abort', () => socket.destroy());
    const { greetingTimeoutMs } = this.#times;
    if (greetingTimeoutMs !== undefined) this.#await(greetingTimeoutMs, gone);
    // An error is followed by `close`.
    socket.on('error', () => {});
    socket.on('readable', read).once('close', gone);
    socket.write(this.#greeting);
  }

  #begin(socket: Socket, lifetimeMs: number | null): void {
    this.#accepted = true;
    this.#noteHeard();
    this.#frames = new PeerFrames(socket, {
      frame: (kind, bytes) => this.#receive(kind, bytes),
      incomplete: () => this.#noteProgress(),
      closed: (reason) => this.#end(reason, failureIn(reason)),
    });
    this.#probeTimer = setInterval(() => this.#probe(), this.#times.keepaliveIntervalMs).unref();
    if (lifetimeMs !== null) {
      const useMs = Math.min(Math.max(lifetimeMs * USED_LIFETIME, MIN_USE_MS), MAX_USE_MS);
      this.#expiryTimer = setTimeout(() => this.#events.expiring?.(), useMs).unref();
    }
    this.#events.ready();
  }

  #receive(kind: FrameKind, bytes: Buffer): void {
    if (this.#closed) return;
    this.#noteHeard();
    this.#progressMs = null;
    try {
      if (kind === 'refused') throw new Error(bytes.toString());
      if (kind !== 'ping' && kind !== 'pong') this.#events.frame(kind, bytes);
    } catch (error) {
      // After a refusal or an invalid frame there is a pause, as if the other side could not be reached.
      this.#accepted = false;
      const reason = messageOf(error);
      this.#end(reason, failureIn(reason));
    }
  }

  /** Any bytes are a sign of life: over a slow link, one frame can take longer than all timeouts. */
  #noteProgress(): void {
    this.#noteHeard();
    this.#progressMs ??= this.#heardMs;
    if (this.#events.arriving === undefined || this.#heardMs - this.#progressMs < PROGRESS_INTERVAL_MS) return;
    this.#progressMs = this.#heardMs;
    this.#frames?.send('ping', STILL_RECEIVING);
    this.#events.arriving();
  }

  #noteHeard(): void {
    this.#heardMs = performance.now();
    this.#timeout?.cancel();
    this.#timeout = null;
  }

  #await(timeoutMs: number, onTimeout: () => void): PeerTimeout {
    this.#timeout?.cancel();
    this.#timeout = new PeerTimeout(timeoutMs, onTimeout);
    return this.#timeout;
  }

  /**
   * A connection is silent while there are no requests, or while this process is busy. So only a ping that stays
   * unanswered ends it. The ping gets at least an interval, and the silence lasts at least an interval and a timeout.
   */
  #probe(): void {
    const { keepaliveIntervalMs, keepaliveTimeoutMs } = this.#times;
    const silentMs = performance.now() - this.#heardMs;
    if (silentMs < keepaliveIntervalMs / 2) return;
    const timeoutMs = Math.max(keepaliveIntervalMs, keepaliveTimeoutMs + Math.max(0, keepaliveIntervalMs - silentMs));
    if (this.#timeout === null) this.#await(timeoutMs, () => this.#end('the peer does not respond to pings')).unref();
    this.#frames?.send('ping', NOTHING);
  }

  #end(reason: string, why: Failure = failure('UNREACHABLE', reason)): void {
    if (this.#closed) return;
    this.close();
    this.#events.ended(this.#accepted, reason, why);
  }
}

/** A refusal travels as `CODE: message`. Any other text means a broken connection. */
function failureIn(reason: string): Failure {
  const [, code = '', message = ''] = /^([A-Z_]+): (.*)$/s.exec(reason) ?? [];
  return code in ERROR_NUMBERS ? failure(code as ErrorCode, message) : failure('UNREACHABLE', reason);
}
