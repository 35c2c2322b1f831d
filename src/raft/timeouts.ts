/**
 * The timeouts in effect. They grow while machines or links are slow, and shrink again afterwards. Kafka's are fixed,
 * and five times as long as our usual ones.
 *
 * Invariants:
 * 1. Only delays that have ended count. Silence does not, so a lost machine is noticed in the usual time.
 * 2. One delay changes nothing, however long it is. Delays that overlap count as one.
 * 3. Each further delay above half of the request timeout doubles the timeouts, up to `MAX_FACTOR`.
 * 4. They halve after each calm period, in which half of them would have been enough.
 * 5. With large metadata, they are at least doubled, unless the operator has configured long ones.
 */
import type { RaftOptions } from './options.ts';

const MAX_FACTOR = 128;
/** A second delay counts within this many usual fetch timeouts. */
const REPEATED_TIMEOUTS = 25;
/** The length of a calm period, in the same unit. An overloaded machine is often calm for ten seconds. */
const CALM_TIMEOUTS = 75;
/**
 * From this many partitions on, one garbage collection can stop a busy leader for longer than the default timeouts.
 * No earlier delay announces such a pause, so the timeouts would grow too late.
 */
const LARGE = { partitions: 100_000, fetchTimeoutMs: 800 };

/** A disk that needs longer for one flush is not slow, but hung. Nothing waits for it any more. */
export const HUNG_FLUSH_MS = 30_000;

type Usual = Pick<RaftOptions, 'fetchTimeoutMs' | 'requestTimeoutMs' | 'checkQuorumTimeoutMs'>;

export class Timeouts {
  readonly #usual: Usual;
  readonly #onChange: () => void;
  /** The factor is at least this. */
  #minFactor = 1;
  #factor = 1;
  /** When the last delay that counted has ended. */
  #delayEndMs = Number.NEGATIVE_INFINITY;
  #calmSinceMs = Number.NEGATIVE_INFINITY;

  constructor(usual: Usual, onChange: () => void) {
    this.#usual = usual;
    this.#onChange = onChange;
  }

  get factor(): number {
    return this.#factor;
  }

  get fetchMs(): number {
    return this.#factor * this.#usual.fetchTimeoutMs;
  }

  get requestMs(): number {
    return this.#factor * this.#usual.requestTimeoutMs;
  }

  get checkQuorumMs(): number {
    return this.#factor * this.#usual.checkQuorumTimeoutMs;
  }

  /** Shorter delays have no effect. */
  get negligibleMs(): number {
    return this.requestMs / 4;
  }

  /** Notes that something which was due at `dueMs` has happened now. */
  noteDelay(dueMs: number, nowMs: number): void {
    const delayMs = nowMs - dueMs;
    if (delayMs <= this.negligibleMs) return;
    this.#calmSinceMs = nowMs;
    if (delayMs <= this.requestMs / 2 || dueMs < this.#delayEndMs) return;
    const isRepeated =
      this.#factor > this.#minFactor || dueMs - this.#delayEndMs < REPEATED_TIMEOUTS * this.#usual.fetchTimeoutMs;
    this.#delayEndMs = nowMs;
    if (!isRepeated || this.#factor === MAX_FACTOR) return;
    this.#factor *= 2;
    this.#onChange();
  }

  /** Invariant 5. */
  noteSize(partitions: number): void {
    this.#minFactor = partitions >= LARGE.partitions && this.#usual.fetchTimeoutMs < LARGE.fetchTimeoutMs ? 2 : 1;
    if (this.#factor >= this.#minFactor) return;
    this.#factor = this.#minFactor;
    this.#onChange();
  }

  shrinkIfCalm(nowMs: number): void {
    if (this.#factor === this.#minFactor || nowMs - this.#calmSinceMs < this.#calmMs) return;
    this.#calmSinceMs = nowMs;
    this.#factor /= 2;
    this.#onChange();
  }

  /** The next delay must have time to end within it. */
  get #calmMs(): number {
    return Math.max(CALM_TIMEOUTS * this.#usual.fetchTimeoutMs, 2 * this.fetchMs);
  }
}
