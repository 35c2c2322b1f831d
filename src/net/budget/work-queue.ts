/**
 * Shares the event loop among connections. Work runs at once until a slice of time is used up. The rest continues in
 * later turns, first for the connections that have used the least time.
 */
import type { Containment } from './containment.ts';

export const SLICE_MS = 5;
/** How long one connection runs while others wait. */
export const QUANTUM_MS = 1;
/**
 * How many turns in a row may be left to new connections, and for how long. Turns count, and not only time, because the
 * driver's work on the last slice fills the first ones.
 */
const MAX_POSTPONED = { turns: 32, ms: 50 };

/** Does a small piece of work, and returns whether there is more. */
export type Step = () => boolean;

/** The owner of work. It is not served again before others that wait with an earlier `dueMs`. */
export interface Worker {
  dueMs: number;
  readonly containment: Containment;
}

/** Repeats `step` at least once, and until `untilMs`. Returns whether it has more to do. */
export function repeatUntil({ containment }: Pick<Worker, 'containment'>, step: Step, untilMs: number): boolean {
  while (containment.run(step) === true) if (performance.now() >= untilMs) return true;
  return false;
}

export class WorkQueue {
  /** Each step waits only once, however often it is submitted. */
  readonly #waiting = new Map<Step, Worker>();
  #spentMs = 0;
  /** When the running work must yield; null: none is running. */
  #yieldAtMs: number | null = null;
  #isScheduled = false;
  #sliceEndMs = 0;
  #isPostponed = false;
  #skippedTurns = 0;

  /** Skips the next slice, so that the next turn comes sooner. Waiting work still gets a part of the time. */
  postpone(): void {
    this.#isPostponed = this.#isScheduled;
  }

  /** Repeats `step` until it returns false: now, or in later turns. */
  run(worker: Worker, step: Step): void {
    if (this.#waiting.has(step)) return;
    if (this.#yieldAtMs !== null) {
      // Work within work is timed as a part of it.
      if (repeatUntil(worker, step, this.#yieldAtMs)) this.enqueue(worker, step);
    } else if (this.#isScheduled || this.#spentMs >= SLICE_MS || this.#runQuantum(worker, step))
      this.enqueue(worker, step);
  }

  #runQuantum(worker: Worker, step: Step): boolean {
    const startMs = performance.now();
    this.#yieldAtMs = startMs + QUANTUM_MS;
    try {
      return repeatUntil(worker, step, this.#yieldAtMs);
    } finally {
      this.#yieldAtMs = null;
      const ms = performance.now() - startMs;
      this.#spentMs += ms;
      worker.dueMs = startMs + ms * (1 + this.#waiting.size);
    }
  }

  /** Like {@link run}, but only in a later turn. */
  enqueue(worker: Worker, step: Step): void {
    worker.dueMs = Math.max(worker.dueMs, performance.now());
    this.#waiting.set(step, worker);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => this.#runSlice());
  }

  #runSlice(): void {
    const mayWait = this.#skippedTurns < MAX_POSTPONED.turns && performance.now() < this.#sliceEndMs + MAX_POSTPONED.ms;
    const isSkipped = this.#isPostponed && mayWait;
    this.#isPostponed = false;
    this.#skippedTurns = isSkipped ? this.#skippedTurns + 1 : 0;
    if (isSkipped) {
      setImmediate(() => this.#runSlice());
      return;
    }
    this.#spentMs = 0;
    for (const [step, worker] of [...this.#waiting].sort(([, a], [, b]) => a.dueMs - b.dueMs)) {
      if (this.#spentMs >= SLICE_MS) break;
      this.#waiting.delete(step);
      if (this.#runQuantum(worker, step)) this.enqueue(worker, step);
    }
    this.#sliceEndMs = performance.now();
    this.#isScheduled = false;
    if (this.#waiting.size > 0) this.#schedule();
  }
}
