/**
 * Decides when the driver works: schedules its turns, and keeps the callbacks that must wait for one.
 *
 * Invariants
 * 1. At most one turn is scheduled, however many are requested.
 * 2. A callback never runs within the call that adds it.
 * 3. After `stop`, no turn and no guarded work runs.
 */
import { InvariantError } from '../../base/assert.ts';
import type { Scheduler } from './ports.ts';

export class Turns {
  readonly #scheduler: Scheduler;
  readonly #turn: () => void;
  readonly #onError: (error: Error) => void;
  #callbacks: (() => void)[] = [];
  #isRequested = false;
  #isStopped = false;

  /** `onError` gets what a turn or other guarded work throws. */
  constructor(scheduler: Scheduler, turn: () => void, onError: (error: Error) => void) {
    this.#scheduler = scheduler;
    this.#turn = turn;
    this.#onError = onError;
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  get hasCallbacks(): boolean {
    return this.#callbacks.length > 0;
  }

  /** Requests a turn after the events that are already queued. */
  readonly request = (): void => {
    if (this.#isRequested || this.#isStopped) return;
    this.#isRequested = true;
    this.#scheduler.defer(() => {
      this.#isRequested = false;
      this.guard(this.#turn);
    });
  };

  /** Requests a turn at this time of the monotonic clock. Replaces the time of an earlier call. */
  requestAt(atMs: number): void {
    this.#scheduler.wakeAt(atMs, this.request);
  }

  /** Runs `callback` in the next turn at the latest. If there are no more turns, runs `ifStopped` soon instead. */
  addCallback(callback: () => void, ifStopped: () => void = callback): void {
    if (this.#isStopped) {
      this.#scheduler.defer(ifStopped);
      return;
    }
    this.#callbacks.push(callback);
    this.request();
  }

  /** Runs the waiting callbacks. Those that they add wait for the next call. */
  runCallbacks(): void {
    const callbacks = this.#callbacks;
    this.#callbacks = [];
    for (const callback of callbacks) callback();
  }

  /** Runs `work` unless the turns have stopped, and passes what it throws to `onError`. */
  guard(work: () => void): void {
    if (this.#isStopped) return;
    try {
      work();
    } catch (error) {
      this.#onError(error instanceof Error ? error : new Error(String(error)));
    }
  }

  /**
   * Runs a call from outside, also after the turns have stopped. A broken invariant goes to `onError`. It must not
   * reach only the caller, which would end a client's connection and go on.
   */
  enter<T>(call: () => T): T {
    try {
      return call();
    } catch (error) {
      if (error instanceof InvariantError) this.#onError(error);
      throw error;
    }
  }

  /** Ends the turns and cancels the timer. Waiting callbacks stay, for a last `runCallbacks`. */
  stop(): void {
    this.#isStopped = true;
    this.#scheduler.wakeAt(Number.POSITIVE_INFINITY, () => {});
  }
}
