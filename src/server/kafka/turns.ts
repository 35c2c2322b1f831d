/** Time and scheduling of this process, or of the simulator. */
import type { Containment } from '../../net/budget/containment.ts';

export interface Turns {
  /** Monotonic. */
  nowMs(): number;
  /** Calls back soon, after the events that are already queued. */
  defer(callback: () => void): void;
  /** Calls back once, unless the returned function is called first. */
  after(ms: number, callback: () => void): () => void;
}

export const PROCESS_TURNS: Turns = {
  nowMs: () => performance.now(),
  defer: (callback) => void setImmediate(callback),
  after(ms, callback): () => void {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  },
};

/** The turns of one connection. An exception in a callback ends only that connection. */
export function containedTurns(containment: Containment): Turns {
  return {
    nowMs: () => PROCESS_TURNS.nowMs(),
    defer: (callback) => PROCESS_TURNS.defer(containment.around(callback)),
    after: (ms, callback) => PROCESS_TURNS.after(ms, containment.around(callback)),
  };
}
