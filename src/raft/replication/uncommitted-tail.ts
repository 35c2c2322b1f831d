/** Counts the bytes of records that this leader appended and that are not committed yet. */

import { Queue } from '../../base/collections/queue.ts';
import type { Offset } from '../../base/ids.ts';

export class UncommittedTail {
  readonly #batches = new Queue<{ readonly endOffset: Offset; readonly bytes: number }>();
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  add(endOffset: Offset, bytes: number): void {
    this.#batches.push({ endOffset, bytes });
    this.#bytes += bytes;
  }

  /** Releases everything before `highWatermark`, which is committed. */
  release(highWatermark: Offset): void {
    for (let batch = this.#batches.first; batch !== undefined; batch = this.#batches.first) {
      if (batch.endOffset > highWatermark) return;
      this.#bytes -= batch.bytes;
      this.#batches.shift();
    }
  }
}
