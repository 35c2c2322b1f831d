/**
 * Runs long scans in short slices, in turn, between the other work of this process. Other work waits for one slice at
 * most, however many scans are running.
 */
const SLICE_MS = 2;

/** Takes one step. Returns true when the scan has ended. */
type Walk = () => boolean;

export class Slices {
  readonly #walks: Walk[] = [];

  /** `steps` must yield at least every few tenths of a millisecond. */
  run<T>(steps: Generator<void, T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const step = (): boolean => {
        try {
          const { done, value } = steps.next();
          if (done === true) resolve(value);
          return done === true;
        } catch (thrown) {
          reject(thrown);
          return true;
        }
      };
      if (this.#walks.push(step) === 1) setImmediate(() => this.#work());
    });
  }

  #work(): void {
    const walk = this.#walks.shift();
    if (walk === undefined) return;
    const endMs = performance.now() + SLICE_MS;
    let isOver = walk();
    while (!isOver && performance.now() < endMs) isOver = walk();
    if (!isOver) this.#walks.push(walk);
    if (this.#walks.length > 0) setImmediate(() => this.#work());
  }
}
