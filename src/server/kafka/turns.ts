/** Time and scheduling of this process, or of the simulator. */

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
