/**
 * Probes one registration of a broker at one listener.
 *
 * Invariants:
 * 1. A broker whose address has never responded has no sighting, and is tried more and more rarely.
 * 2. A broker that rejects this node's TLS is alive. It has no sighting, and is tried more and more rarely, because it
 *    counts each attempt as a failed login.
 * 3. While a probe waits, fresh connections are tried beside it, because TCP retries too rarely to show a mended link.
 *    The old connection stays, because on a slow link it is the one that gets a response.
 * 4. No probe waits for a name to be looked up, once the name has had an address.
 * 5. A broker is unreachable only from a connection that fails until one that is accepted.
 * 6. TLS handshakes swamp a slow broker. So a fresh connection begins one only if no other is in use, or if it is the
 *    first that is accepted after the broker was unreachable. The others only show that the link works.
 * 7. After a slow response, a fresh connection gets more time. Otherwise a slow link would look like a lost machine.
 *    While responses stay slow, probes are as rare, because they would slow the link further.
 */
import { MAY_BE_LOCKED_OUT_MS, PROBE_GAP_MS, SLOW_PROBE_MS } from '../../base/brokers/watch-times.ts';
import type { PingEnding } from '../../brokers/probe/ping-connection.ts';
import { hasTls } from '../../brokers/probe/probe-port.ts';
import { addressText } from '../../config/address.ts';
import type { BrokerListener } from '../../metadata/records.ts';
import type { BrokerSighting } from '../../schema/commands/node-reports.ts';
import { DelayMeter } from './delay-meter.ts';
import type { ProbeContext } from './probe-context.ts';
import type { ProbeConnection, ProbeNetwork } from './probe-network.ts';

/**
 * A second connection is opened after `PROBE_GAP_MS`, and replaced as often while it is not accepted. After a slow
 * response, that takes this long instead, because the queue of a slow link grows by seconds between two probes
 * (invariant 7). An accepted second connection also stays this long, or the backlog of a frozen broker would fill up.
 */
const MAX_REDIAL_MS = 3_000;
/** The first connection is given up after this time without a response. */
const GIVE_UP_MS = 10_000;
/** The same during a TLS handshake. The broker would still do the work of one that is given up. */
const GIVE_UP_HANDSHAKE_MS = 120_000;
/** The gap after a failed attempt, as a share of the time since the last response. */
const BACKOFFS = {
  neverResponded: { share: 0.25, maxMs: 60_000 },
  unreachable: { share: 0.05, maxMs: PROBE_GAP_MS },
  // A broker logs each connection that it closes because of a limit.
  closed: { share: 0.05, maxMs: 5_000 },
};
const REJECTED_BACKOFF_MS = { first: 10_000, factor: 4, max: 3_600_000 };
const MAX_THROTTLE_MS = 30_000;
const LOOK_UP_MS = 5_000;

export interface ProbedBroker {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  readonly listener: BrokerListener;
  /** Whether an earlier registration has responded at this address. */
  readonly isKnown: boolean;
  /** The gap after a response. */
  readonly gapMs: number;
}

export interface BrokerProbeContext extends ProbeContext {
  readonly network: ProbeNetwork;
}

interface Attempt {
  readonly connection: ProbeConnection;
  /** When the request that waits was sent; null: none waits. */
  sentMs: number | null;
  /** It has begun a TLS handshake, and has had no response yet. */
  isInHandshake: boolean;
}

export class BrokerProbe {
  readonly broker: ProbedBroker;
  readonly address: string;
  readonly #context: BrokerProbeContext;
  readonly #meter = new DelayMeter(SLOW_PROBE_MS);
  /** The oldest first. */
  #attempts: readonly Attempt[] = [];
  /** The first one is used. */
  #ips: readonly string[] = [];
  #lookUpDueMs = 0;
  #isKnown: boolean;
  #hasResponded = false;
  #isUnreachable = false;
  /** Whether the last connection was refused. It counts only while the broker is unreachable. */
  #isRefused = false;
  /** When the broker last responded, or else when this probe began. */
  #heardMs: number;
  #dueMs = 0;
  /** Since when the broker has closed every connection; null: it did not close the last one. */
  #closesSinceMs: number | null = null;
  /** Since the last response. */
  #rejections = 0;
  #redialMs = PROBE_GAP_MS;
  #staysSlow = false;

  constructor(broker: ProbedBroker, context: BrokerProbeContext) {
    this.broker = broker;
    this.address = addressText(broker.listener);
    this.#context = context;
    this.#isKnown = broker.isKnown;
    this.#heardMs = context.clock.nowMs();
  }

  /** Whether this or an earlier registration has responded at this address. */
  get isKnown(): boolean {
    return this.#isKnown;
  }

  /** Whether the last response was slow, and not the only slow one of late (invariant 7). */
  get staysSlow(): boolean {
    return this.#staysSlow;
  }

  /** Whether a probe has begun, and has not succeeded yet. */
  get isWaiting(): boolean {
    return this.#meter.isWaiting;
  }

  /** null: the address says nothing about the broker (invariants 1 and 2). */
  sighting(nowMs: number): BrokerSighting | null {
    if (!this.#isKnown) return null;
    const { brokerId, brokerEpoch } = this.broker;
    const delay = this.#meter.delay(nowMs);
    const sighting = { brokerId, brokerEpoch, address: this.address, hasResponded: this.#hasResponded, ...delay };
    if (this.#isDialOverdue(nowMs)) return { ...sighting, isUnreachable: true };
    if (!this.#isUnreachable) return sighting;
    return { ...sighting, isUnreachable: true, ...(this.#isRefused && { isRefused: true }) };
  }

  tick(nowMs: number): void {
    if (this.#isDialOverdue(nowMs)) {
      this.#isUnreachable = true;
      this.#isRefused = false;
    }
    if (nowMs < this.#dueMs) return;
    const [first] = this.#attempts;
    const newest = this.#attempts.at(-1);
    if (first === undefined || newest === undefined) this.#connect(nowMs);
    else if (first.sentMs === null || (first.connection.isConnected && !this.#hasUsedConnection)) {
      first.sentMs = nowMs;
      this.#meter.noteStart(nowMs);
      this.#ping(first);
    } else if (nowMs - first.sentMs >= (first.isInHandshake ? GIVE_UP_HANDSHAKE_MS : GIVE_UP_MS))
      this.#noteEnd(first, 'unreachable');
    else if (this.#isKnown && this.#isOverdue(newest, nowMs)) {
      if (newest !== first && !newest.isInHandshake) this.#drop(newest);
      this.#connect(nowMs);
    }
  }

  close(): void {
    for (const attempt of this.#attempts) this.#drop(attempt);
  }

  get #hasUsedConnection(): boolean {
    return this.#attempts.some(({ connection }) => connection.isUsed);
  }

  #isDialOverdue(nowMs: number): boolean {
    const newest = this.#attempts.at(-1);
    return newest !== undefined && !newest.connection.isConnected && this.#isOverdue(newest, nowMs);
  }

  /** Whether the newest attempt has waited for so long that another one is due (invariant 3). */
  #isOverdue(newest: Attempt, nowMs: number): boolean {
    const isAcceptedSecond = newest !== this.#attempts[0] && newest.connection.isConnected;
    return waitedMs(newest, nowMs) >= (isAcceptedSecond ? MAX_REDIAL_MS : this.#redialMs);
  }

  #connect(nowMs: number): void {
    if (nowMs >= this.#lookUpDueMs) this.#lookUp();
    const [ip] = this.#ips;
    if (ip === undefined) return;
    this.#meter.noteStart(nowMs);
    const connection = this.#context.network.connect(this.broker.listener, ip, {
      accepted: () => this.#noteAccepted(attempt),
      responded: (throttleMs) => this.#noteResponse(attempt, ip, throttleMs),
      ended: (how) => this.#noteEnd(attempt, how),
    });
    const attempt: Attempt = { connection, sentMs: nowMs, isInHandshake: false };
    this.#attempts = [...this.#attempts, attempt];
    // The broker may listen at only one address of its name.
    if (!this.#hasResponded) this.#ips = [...this.#ips.slice(1), ip];
  }

  /** Invariant 6. */
  #noteAccepted(attempt: Attempt): void {
    const isMended = this.#isUnreachable;
    this.#isUnreachable = false;
    if (hasTls(this.broker.listener) && this.#hasUsedConnection && !isMended) return;
    // The link has failed since those in between were made.
    for (const other of this.#attempts.slice(1, this.#attempts.indexOf(attempt))) this.#drop(other);
    this.#ping(attempt);
  }

  #ping(attempt: Attempt): void {
    attempt.isInHandshake = hasTls(this.broker.listener) && !attempt.connection.isUsed;
    attempt.connection.ping();
  }

  #lookUp(): void {
    this.#lookUpDueMs = Number.POSITIVE_INFINITY;
    this.#context.network.lookUp(this.broker.listener.host, (found) => this.#noteAddresses(found));
  }

  #noteAddresses(found: readonly string[]): void {
    const kept = this.#ips.filter((ip) => found.includes(ip));
    if (found.length > 0) this.#ips = [...new Set([...kept, ...found])];
    const nowMs = this.#context.clock.nowMs();
    this.#lookUpDueMs = nowMs + Math.max(LOOK_UP_MS, this.#backoffMs(nowMs, 'neverResponded'));
  }

  #noteResponse(attempt: Attempt, ip: string, throttleMs: number): void {
    for (const other of this.#attempts) if (other !== attempt) this.#drop(other);
    this.#heardMs = this.#context.clock.nowMs();
    const isSlow = waitedMs(attempt, this.#heardMs) > SLOW_PROBE_MS;
    this.#redialMs = isSlow ? MAX_REDIAL_MS : PROBE_GAP_MS;
    attempt.sentMs = null;
    attempt.isInHandshake = false;
    this.#closesSinceMs = null;
    if (this.#ips[0] !== ip && this.#ips.includes(ip)) this.#ips = [...new Set([ip, ...this.#ips])];
    // The time until the first response belongs to the broker's start.
    if (!this.#hasResponded) this.#meter.reset();
    this.#rejections = 0;
    this.#isKnown = true;
    this.#hasResponded = true;
    this.#isUnreachable = false;
    this.#staysSlow = isSlow && this.#meter.delay(this.#heardMs).slowForMs > 0;
    const gapMs = this.#staysSlow ? MAX_REDIAL_MS : this.broker.gapMs;
    this.#dueMs = this.#heardMs + Math.max(gapMs, Math.min(throttleMs, MAX_THROTTLE_MS));
    this.#context.noteSuccess(this.#meter);
  }

  #noteEnd(attempt: Attempt, how: PingEnding): void {
    this.#isUnreachable ||= attempt === this.#attempts.at(-1) && !attempt.connection.isConnected;
    this.#isRefused = how === 'refused';
    this.#drop(attempt);
    const nowMs = this.#context.clock.nowMs();
    this.#closesSinceMs = how === 'closed' ? (this.#closesSinceMs ?? nowMs) : null;
    const mayBeLockedOut = this.#closesSinceMs !== null && nowMs - this.#closesSinceMs < MAY_BE_LOCKED_OUT_MS;
    if (how === 'rejected') this.#noteRejection(nowMs);
    else if (!this.#isKnown) this.#dueMs = nowMs + this.#backoffMs(nowMs, 'neverResponded');
    else this.#dueMs = nowMs + this.#backoffMs(nowMs, how === 'closed' && !mayBeLockedOut ? 'closed' : 'unreachable');
  }

  #noteRejection(nowMs: number): void {
    this.close();
    this.#isKnown = false;
    this.#hasResponded = false;
    const { first, factor, max } = REJECTED_BACKOFF_MS;
    this.#dueMs = nowMs + Math.min(first * factor ** this.#rejections, max);
    if (this.#rejections++ > 0) return;
    const error = "the listener does not accept this node's TLS, or is not a broker's";
    this.#context.log('warn', 'probe-failed', { brokerId: this.broker.brokerId, address: this.address, error });
  }

  #backoffMs(nowMs: number, after: keyof typeof BACKOFFS): number {
    const { share, maxMs } = BACKOFFS[after];
    return Math.min((nowMs - this.#heardMs) * share, maxMs);
  }

  #drop(attempt: Attempt): void {
    attempt.connection.close();
    this.#attempts = this.#attempts.filter((other) => other !== attempt);
  }
}

function waitedMs({ sentMs }: Attempt, nowMs: number): number {
  return nowMs - (sentMs ?? nowMs);
}
