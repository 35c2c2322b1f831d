/**
 * One process of a node. All calls of the node's code go through `run`. After the process has died, nothing reaches the
 * code. While it is paused (by a signal, or a long garbage collection), everything waits in order.
 */
import type { Timeline } from './timeline.ts';

export class SimProcess {
  readonly nodeId: number;
  /** The number of this start of the node, from 1. */
  readonly incarnation: number;
  /** It runs the former release. */
  readonly isFormer: boolean;
  readonly #timeline: Timeline;
  readonly #onThrow: (error: unknown) => void;
  readonly #waiting: (() => void)[] = [];
  #alive = true;
  #pausedUntilMs = 0;
  #acted = true;

  constructor(timeline: Timeline, nodeId: number, incarnation: number, onThrow = rethrow, isFormer = false) {
    this.#timeline = timeline;
    this.nodeId = nodeId;
    this.incarnation = incarnation;
    this.isFormer = isFormer;
    this.#onThrow = onThrow;
  }

  get alive(): boolean {
    return this.#alive;
  }

  get paused(): boolean {
    return this.#pausedUntilMs > this.#timeline.nowMs;
  }

  /** The end of the last or present pause; 0: there was none. */
  get pausedUntilMs(): number {
    return this.#pausedUntilMs;
  }

  /** Whether its code has run since the last call, or since its start. */
  takeActed(): boolean {
    const acted = this.#acted;
    this.#acted = false;
    return acted;
  }

  /** From now on, its code has no effect: ports ignore it, and nothing is delivered to it. */
  die(): void {
    this.#alive = false;
    this.#waiting.length = 0;
  }

  pauseFor(durationMs: number): void {
    const until = this.#timeline.nowMs + durationMs;
    if (until <= this.#pausedUntilMs) return;
    this.#pausedUntilMs = until;
    this.#timeline.at(until, 'resume', this.nodeId, () => this.#resume());
  }

  /** Runs the node's code now, or after the pause. */
  run(code: () => void): void {
    if (!this.#alive) return;
    if (this.paused || this.#waiting.length > 0) {
      this.#waiting.push(code);
      return;
    }
    this.#call(code);
  }

  #resume(): void {
    if (this.paused) return;
    for (;;) {
      const code = this.#waiting.shift();
      if (code === undefined) return;
      this.#call(code);
      if (!this.#alive) return;
    }
  }

  #call(code: () => void): void {
    this.#acted = true;
    try {
      code();
    } catch (error) {
      // A dead process may get errors from its disconnected ports. Only errors of a living one count.
      if (this.#alive) this.#onThrow(error);
    }
  }
}

function rethrow(error: unknown): void {
  throw error;
}
