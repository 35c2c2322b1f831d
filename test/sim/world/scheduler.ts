/** The Scheduler port: timers by the node's own clock, and turns. */
import type { Random } from '../../../src/base/random.ts';
import type { Scheduler } from '../../../src/engine/driver/ports.ts';
import type { SimClock } from './clock.ts';
import type { SimEvent } from './event-heap.ts';
import type { SimProcess } from './process.ts';
import { uniform } from './random-streams.ts';
import type { Timeline } from './timeline.ts';

/**
 * Converting to true time and back may lose the last bit. A timer that fires too early because of that would be set
 * again forever.
 */
const GRACE_MS = 0.001;

export class SimScheduler implements Scheduler {
  readonly #timeline: Timeline;
  readonly #process: SimProcess;
  readonly #clock: SimClock;
  readonly #random: Random;
  readonly #turnMs: () => number;
  #deadlineMs = Number.POSITIVE_INFINITY;
  #callback: (() => void) | null = null;
  #timer: SimEvent | null = null;

  /** `turnMs` is the maximum duration of a turn. Events gather during a turn. */
  constructor(timeline: Timeline, process: SimProcess, clock: SimClock, random: Random, turnMs: () => number) {
    this.#timeline = timeline;
    this.#process = process;
    this.#clock = clock;
    this.#random = random;
    this.#turnMs = turnMs;
  }

  wakeAt(atMonotonicMs: number, callback: () => void): void {
    this.#deadlineMs = atMonotonicMs;
    this.#callback = callback;
    if (atMonotonicMs === Number.POSITIVE_INFINITY) return;
    const at = Math.max(this.#clock.trueTimeOf(atMonotonicMs) + GRACE_MS, this.#timeline.nowMs);
    // Deadlines usually move away. Then keep the old timer, which checks the deadline again when it fires.
    if (this.#timer !== null && this.#timer.timeMs <= at) return;
    this.#arm(at);
  }

  defer(callback: () => void): void {
    const turnMs = this.#turnMs();
    const delayMs = turnMs === 0 ? 0 : uniform(this.#random, 0, turnMs);
    this.#timeline.after(delayMs, 'turn', this.#process.nodeId, () => this.#process.run(callback));
  }

  #arm(at: number): void {
    if (this.#timer !== null) this.#timer.cancelled = true;
    this.#timer = this.#timeline.at(at, 'timer', this.#process.nodeId, () => this.#fired());
  }

  #fired(): void {
    this.#timer = null;
    if (!this.#process.alive || this.#deadlineMs === Number.POSITIVE_INFINITY) return;
    const at = this.#clock.trueTimeOf(this.#deadlineMs);
    if (at > this.#timeline.nowMs) {
      this.#arm(at + GRACE_MS);
      return;
    }
    const callback = this.#callback;
    this.#deadlineMs = Number.POSITIVE_INFINITY;
    this.#callback = null;
    if (callback !== null) this.#process.run(callback);
  }
}
