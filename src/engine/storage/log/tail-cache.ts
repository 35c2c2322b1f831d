/**
 * Keeps the newest batches in memory: all that are not durable yet, and as many durable ones before them as the limits
 * allow.
 *
 * Invariants:
 * 1. Batches are contiguous and end at the log end.
 * 2. A batch that is not durable is never dropped, whatever the limit.
 */
import { assert } from '../../../base/assert.ts';
import { Queue } from '../../../base/collections/queue.ts';
import type { Offset } from '../../../base/ids.ts';

/**
 * The number of batches is limited too. The objects around a no-op take several times its bytes, and an idle cluster
 * would collect half a million of them. The minimum exceeds the commands that may wait by default.
 */
const BATCH_LIMIT = { min: 16_384, bytesPerBatch: 2_048 };

/** A batch in memory. */
export interface CachedBatch {
  readonly baseOffset: Offset;
  /** Exclusive. */
  readonly endOffset: Offset;
  readonly bodyCrc: number;
  readonly bytes: Uint8Array;
}

/** The newest batches. */
export class TailCache {
  readonly #maxBytes: number;
  readonly #maxBatches: number;
  #batches = new Queue<CachedBatch>();
  #bytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
    this.#maxBatches = Math.max(BATCH_LIMIT.min, maxBytes / BATCH_LIMIT.bytesPerBatch);
  }

  /** The first offset in memory; null: empty. */
  get startOffset(): Offset | null {
    return this.#batches.first?.baseOffset ?? null;
  }

  add(batch: CachedBatch): void {
    const { last } = this.#batches;
    assert(
      last === undefined || last.endOffset === batch.baseOffset,
      'tail-cache invariant 1: batches must be contiguous',
    );
    this.#batches.push(batch);
    this.#bytes += batch.bytes.length;
  }

  /** Drops the oldest batches while a limit is exceeded, but only those below `durableEndOffset`. */
  trim(durableEndOffset: Offset): void {
    while (this.#bytes > this.#maxBytes || this.#batches.size > this.#maxBatches) {
      const oldest = this.#batches.first;
      if (oldest === undefined || oldest.endOffset > durableEndOffset) break;
      this.#bytes -= oldest.bytes.length;
      this.#batches.shift();
    }
  }

  /** Drops everything at or after `endOffset`, which is the end of a batch. */
  cut(endOffset: Offset): void {
    for (let last = this.#batches.last; last !== undefined && last.baseOffset >= endOffset; last = this.#batches.last) {
      this.#bytes -= last.bytes.length;
      this.#batches.pop();
    }
    assert((this.#batches.last?.endOffset ?? 0) <= endOffset, `${endOffset} is not the end of a batch`);
  }

  clear(): void {
    this.#batches = new Queue();
    this.#bytes = 0;
  }

  /** The batch that contains `offset`; null: not in memory. */
  find(offset: number): CachedBatch | null {
    const index = this.#indexOf(offset);
    return index === null ? null : (this.#batches.at(index) ?? null);
  }

  /**
   * Returns complete batches: from the one that contains `fromOffset`, none beyond `endOffset`, at least one, and about
   * `maxBytes` in total; null: the first is not in memory.
   */
  read(fromOffset: Offset, endOffset: Offset, maxBytes: number): Uint8Array[] | null {
    const start = this.#indexOf(fromOffset);
    if (start === null) return null;
    const found: Uint8Array[] = [];
    let bytes = 0;
    for (let i = start; i < this.#batches.size; i++) {
      const batch = this.#batches.at(i) as CachedBatch;
      if (batch.endOffset > endOffset || (found.length > 0 && bytes + batch.bytes.length > maxBytes)) break;
      found.push(batch.bytes);
      bytes += batch.bytes.length;
    }
    return found;
  }

  #indexOf(offset: number): number | null {
    let low = 0;
    let high = this.#batches.size;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#batches.at(middle) as CachedBatch).endOffset <= offset) low = middle + 1;
      else high = middle;
    }
    const batch = this.#batches.at(low);
    return batch !== undefined && batch.baseOffset <= offset ? low : null;
  }
}
