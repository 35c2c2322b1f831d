/** Runs the driver's turns and timers on Node's event loop. Nothing runs before `start`. */
import type { Scheduler } from '../../engine/driver/ports.ts';

/** The maximum delay of setTimeout. */
const LONGEST_MS = 2 ** 31 - 1;

export class NodeScheduler implements Scheduler {
  #timer: NodeJS.Timeout | null = null;
  /** When the timer fires. */
  #firesAtMs = Number.POSITIVE_INFINITY;
  #wanted: { readonly atMs: number; readonly callback: () => void } | null = null;
  /** Callbacks that wait for `start`; null: started. */
  #held: (() => void)[] | null = [];

  start(): void {
    const held = this.#held ?? [];
    this.#held = null;
    for (const callback of held) setImmediate(callback);
  }

  /**
   * The driver asks for another time at the end of each turn, usually a later one. A new timer in each turn would cost
   * too much, and so would a timer that wakes the process for nothing. So the old one is kept as long as it covers half
   * of the wait.
   */
  wakeAt(atMs: number, callback: () => void): void {
    if (atMs === Number.POSITIVE_INFINITY) {
      this.#wanted = null;
      this.#stop();
      return;
    }
    this.#wanted = { atMs, callback };
    if (atMs < this.#firesAtMs || atMs - this.#firesAtMs > this.#firesAtMs - performance.now()) this.#fireAt(atMs);
  }

  defer(callback: () => void): void {
    if (this.#held === null) setImmediate(callback);
    else this.#held.push(callback);
  }

  #fireAt(atMs: number): void {
    this.#stop();
    const delayMs = Math.min(Math.max(0, atMs - performance.now()), LONGEST_MS);
    this.#firesAtMs = atMs;
    this.#timer = setTimeout(() => this.#fired(), Math.ceil(delayMs));
  }

  #fired(): void {
    this.#timer = null;
    this.#firesAtMs = Number.POSITIVE_INFINITY;
    const wanted = this.#wanted;
    if (wanted === null) return;
    if (performance.now() < wanted.atMs) {
      this.#fireAt(wanted.atMs);
      return;
    }
    this.#wanted = null;
    wanted.callback();
  }

  #stop(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    this.#firesAtMs = Number.POSITIVE_INFINITY;
  }
}
