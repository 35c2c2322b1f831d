/**
 * The end of a log that nothing proves to be durable: the batches that no later batch names as durable, so at most the
 * last group that was written. Its flush may have failed. Linux then treats the bytes as written and still returns them
 * on reads, and the next flush does nothing. Writing them again lets the next flush make them durable.
 */
import type { Offset } from '../../../base/ids.ts';
import type { BatchHeader } from '../../../schema/bytes/batch.ts';
import type { DiskOp } from '../disk.ts';

interface FoundBatch {
  readonly endOffset: Offset;
  readonly position: number;
  readonly bytes: Uint8Array;
}

export class UnprovenTail {
  #path = '';
  /** The highest offset that the batches name as durable. */
  #proven = 0 as Offset;
  #batches: FoundBatch[] = [];

  /** Takes the next batch of one segment; `bytes` must not change any more. */
  add(path: string, position: number, { endOffset, durableEndOffset }: BatchHeader, bytes: Uint8Array): void {
    if (durableEndOffset > this.#proven) {
      this.#proven = durableEndOffset;
      this.#batches = this.#batches.filter((batch) => batch.endOffset > durableEndOffset);
    }
    this.#path = path;
    this.#batches.push({ endOffset, position, bytes });
  }

  /**
   * Writes the checked bytes to the same place again. They are not read again, because a second read may return others.
   */
  writeAgain(): DiskOp[] {
    const [first] = this.#batches;
    if (first === undefined) return [];
    const chunks = this.#batches.map(({ bytes }) => bytes);
    return [{ kind: 'write', path: this.#path, position: first.position, chunks }];
  }
}
