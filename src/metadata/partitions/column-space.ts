/**
 * Reuses the memory for the columns of bulk records. Otherwise, writing a large state as a snapshot would create tens
 * of megabytes of short-lived arrays, and garbage collection would pause the process.
 *
 * Invariants:
 * 1. Arrays that were handed out since the last reset do not overlap. They are not zeroed.
 */

const FIRST_BYTES = 256 * 1024;
const ALIGNMENT = 4;

export class ColumnSpace {
  #memory = new ArrayBuffer(FIRST_BYTES);
  #used = 0;

  /** Everything handed out so far may be overwritten from now on. */
  reset(): void {
    this.#used = 0;
  }

  int32(length: number): Int32Array {
    const at = this.#take(4 * length);
    return new Int32Array(this.#memory, at, length);
  }

  uint16(length: number): Uint16Array {
    const at = this.#take(2 * length);
    return new Uint16Array(this.#memory, at, length);
  }

  uint8(length: number): Uint8Array {
    const at = this.#take(length);
    return new Uint8Array(this.#memory, at, length);
  }

  /**
   * The position of `bytes` free bytes in `#memory`. If there is not enough space, this allocates new memory, and
   * arrays in use keep the old one.
   */
  #take(bytes: number): number {
    if (this.#used + bytes > this.#memory.byteLength) {
      this.#memory = new ArrayBuffer(Math.max(2 * this.#memory.byteLength, bytes));
      this.#used = 0;
    }
    const at = this.#used;
    this.#used += Math.ceil(bytes / ALIGNMENT) * ALIGNMENT;
    return at;
  }
}
