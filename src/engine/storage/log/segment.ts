/**
 * One file of the log: batches from its base offset on, then zeros up to the reserved size. Has a sparse index, so that
 * memory does not grow with every batch.
 *
 * Invariants:
 * 1. Batches fill [0, size) without a gap and contain the offsets [baseOffset, endOffset).
 * 2. The index ascends in offset and position and begins with (baseOffset, 0) unless the segment is empty. Each entry
 *    has the checksum of its batch, so that a read can tell whether it found the right one.
 */
import { broken } from '../../../base/assert.ts';
import type { Offset } from '../../../base/ids.ts';
import { segmentPath } from '../layout.ts';

/** A batch with an entry in the index. */
export interface IndexedBatch {
  readonly offset: number;
  readonly position: number;
  readonly bodyCrc: number;
}

/** One file of the log, with the batches that were passed to the disk. */
export class Segment {
  readonly path: string;
  readonly baseOffset: Offset;
  #endOffset: Offset;
  #size = 0;
  /** Size of the file, including reserved zeros. Writes must stay below it. */
  allocated: number;
  /** Another program has removed or emptied the file. Nothing more is written to it. */
  isGone = false;
  /** The approximate number of bytes between two entries of the index. */
  readonly indexInterval: number;
  #offsets: number[] = [];
  #positions: number[] = [];
  #bodyCrcs: number[] = [];

  constructor(baseOffset: Offset, allocated: number, indexIntervalBytes: number) {
    this.path = segmentPath(baseOffset);
    this.baseOffset = baseOffset;
    this.#endOffset = baseOffset;
    this.allocated = allocated;
    this.indexInterval = indexIntervalBytes;
  }

  get endOffset(): Offset {
    return this.#endOffset;
  }

  /** Size of all batches. */
  get size(): number {
    return this.#size;
  }

  /** Adds the next batch to the index; returns its position. */
  add(baseOffset: Offset, endOffset: Offset, bytes: number, bodyCrc: number): number {
    if (baseOffset !== this.#endOffset)
      broken(`segment invariant 1: a batch at ${baseOffset} does not follow ${this.#endOffset}`);
    const position = this.#size;
    const lastIndexed = this.#positions.at(-1);
    if (lastIndexed === undefined || position - lastIndexed >= this.indexInterval) {
      this.#offsets.push(baseOffset);
      this.#positions.push(position);
      this.#bodyCrcs.push(bodyCrc);
    }
    this.#endOffset = endOffset;
    this.#size += bytes;
    return position;
  }

  /** Removes everything at or after `endOffset`, which is at `position`. */
  cut(endOffset: Offset, position: number): void {
    while ((this.#offsets.at(-1) ?? -1) >= endOffset) {
      this.#offsets.pop();
      this.#positions.pop();
      this.#bodyCrcs.pop();
    }
    this.#endOffset = endOffset;
    this.#size = position;
  }

  /** The last indexed batch at or before `offset`, at most one index interval before it. */
  floor(offset: number): IndexedBatch {
    let low = 0;
    let high = this.#offsets.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#offsets[middle] as number) <= offset) low = middle + 1;
      else high = middle;
    }
    const found = Math.max(0, low - 1);
    return {
      offset: this.#offsets[found] ?? this.baseOffset,
      position: this.#positions[found] ?? 0,
      bodyCrc: this.#bodyCrcs[found] ?? 0,
    };
  }
}
