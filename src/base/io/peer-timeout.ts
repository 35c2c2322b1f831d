/**
 * A timeout for something that another process must do. A pause of this process does not count against that one.
 *
 * Invariants:
 * 1. The time passes in steps, and a pause of any length uses up only one of them.
 * 2. What has arrived by the end is read first, so that it can still cancel the timeout.
 */

const STEPS = 4;

export class PeerTimeout {
  #timer: NodeJS.Timeout;
  #end: NodeJS.Immediate | undefined;

  constructor(timeoutMs: number, onTimeout: () => void) {
    let steps = 0;
    this.#timer = setInterval(
      () => {
        if (++steps < STEPS) return;
        clearInterval(this.#timer);
        // The event loop reads its sockets between its timers and its immediates.
        this.#end = setImmediate(onTimeout);
      },
      Math.ceil(timeoutMs / STEPS),
    );
  }

  /** The wait does not keep the process alive. */
  unref(): this {
    this.#timer.unref();
    return this;
  }

  cancel(): void {
    clearInterval(this.#timer);
    clearImmediate(this.#end);
  }
}
