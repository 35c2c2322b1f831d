/** The time for which this process has run. It stands still while the process is paused or its event loop stalls. */
import { MAX_CLOCK_STEP_MS, TICK_MS } from '../../base/brokers/watch-times.ts';

export class RunningClock {
  readonly #monotonicMs: () => number;
  #tickedMs: number;
  #ranMs = 0;

  constructor(monotonicMs: () => number) {
    this.#monotonicMs = monotonicMs;
    this.#tickedMs = monotonicMs();
  }

  nowMs(): number {
    return this.#ranMs + Math.min(this.#monotonicMs() - this.#tickedMs, MAX_CLOCK_STEP_MS);
  }

  /** Call this every `TICK_MS`. Returns by how many milliseconds the call is late. */
  tick(): number {
    const nowMs = this.#monotonicMs();
    const gapMs = nowMs - this.#tickedMs;
    this.#ranMs += Math.min(gapMs, MAX_CLOCK_STEP_MS);
    this.#tickedMs = nowMs;
    return Math.max(0, gapMs - TICK_MS);
  }
}
