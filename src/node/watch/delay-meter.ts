/**
 * Turns the starts and ends of the probes of one disk or broker into a `Delay`. Times are passed in.
 *
 * Invariants:
 * 1. `waitingMs` counts from the start of the first probe that has not succeeded. Further attempts do not restart it.
 *    A stall began at some time between the last success and that start. So once the probe is slow, half of that gap
 *    is added, up to a tick. `waitingMs` is never more than a tick longer than the stall.
 * 2. One slow probe, however long it takes, is a stall, and leaves `slowForMs` at 0.
 * 3. Slowness begins with the second slow probe among three, and lasts while two of the last five were slow.
 * 4. `slowForMs` grows only up to the end of the last slow probe, so that fast probes cannot make it count.
 */
import { TICK_MS } from '../../base/brokers/watch-times.ts';
import type { Delay } from '../../schema/commands/node-reports.ts';

const PROBES_TO_BEGIN = 3;
const PROBES_TO_LAST = 5;

export class DelayMeter {
  readonly #slowMs: number;
  /** null: no probe is waiting. */
  #startedMs: number | null = null;
  /** null: no probe has succeeded. */
  #succeededMs: number | null = null;
  /** Whether each of the last probes was slow, the oldest first. */
  #recent: readonly boolean[] = [];
  #slow: { readonly fromMs: number; readonly toMs: number } | null = null;

  /** `slowMs`: a probe that takes longer is slow. */
  constructor(slowMs: number) {
    this.#slowMs = slowMs;
  }

  get isWaiting(): boolean {
    return this.#startedMs !== null;
  }

  noteStart(nowMs: number): void {
    this.#startedMs ??= nowMs;
  }

  noteSuccess(nowMs: number): void {
    const isSlow = this.#waitingMs(nowMs) > this.#slowMs;
    const slow = this.#slowness(nowMs);
    this.#recent = [...this.#recent, isSlow].slice(-PROBES_TO_LAST);
    this.#slow = this.#recent.filter(Boolean).length >= 2 ? slow : null;
    this.#startedMs = null;
    this.#succeededMs = nowMs;
  }

  /** Forgets all probes. */
  reset(): void {
    this.#startedMs = null;
    this.#succeededMs = null;
    this.#recent = [];
    this.#slow = null;
  }

  delay(nowMs: number): Delay {
    const slow = this.#slowness(nowMs);
    const slowForMs = slow === null ? 0 : Math.round(slow.toMs - slow.fromMs);
    return { waitingMs: Math.round(this.#stalledForMs(nowMs)), slowForMs };
  }

  /** Invariant 1. */
  #stalledForMs(nowMs: number): number {
    const waitingMs = this.#waitingMs(nowMs);
    if (waitingMs <= this.#slowMs || this.#succeededMs === null) return waitingMs;
    const gapMs = nowMs - waitingMs - this.#succeededMs;
    return waitingMs + Math.min(gapMs / 2, TICK_MS);
  }

  #waitingMs(nowMs: number): number {
    return nowMs - (this.#startedMs ?? nowMs);
  }

  /** Includes the waiting probe, once that is slow. */
  #slowness(nowMs: number): { readonly fromMs: number; readonly toMs: number } | null {
    if (this.#startedMs === null || this.#waitingMs(nowMs) <= this.#slowMs) return this.#slow;
    if (this.#slow !== null) return { fromMs: this.#slow.fromMs, toMs: nowMs };
    return this.#recent.slice(1 - PROBES_TO_BEGIN).includes(true) ? { fromMs: this.#startedMs, toMs: nowMs } : null;
  }
}
