/**
 * Decides which committed batches may be applied. Outside a transaction they are released at once. Those of a
 * transaction are released together at its end, or never if it is aborted. Standby controllers and brokers use this.
 *
 * Invariants:
 * 1. Batches come out in log order, and those of a transaction all or none.
 * 2. Everything below `stableEndOffset` has come out, or belongs to an aborted transaction or to consensus itself.
 */
import { assertNever } from '../base/assert.ts';
import { type Offset, offset } from '../base/ids.ts';
import { ReplayError } from './apply/replay-error.ts';
import type { MetadataRecord } from './records.ts';

/** The role of a committed batch in a transaction. Markers are alone in their batch. */
export type TransactionMark = 'begin' | 'end' | 'abort' | 'none';

/** The mark of a batch with these records. */
export function transactionMarkOf(records: readonly MetadataRecord[]): TransactionMark {
  switch (records[0]?.kind) {
    case 'BeginTransaction':
      return 'begin';
    case 'EndTransaction':
      return 'end';
    case 'AbortTransaction':
      return 'abort';
    default:
      return 'none';
  }
}

export class TransactionFilter<T> {
  #stableEndOffset: Offset;
  /** The batches of the open transaction, starting with its begin marker; null: no transaction is open. */
  #open: T[] | null = null;

  constructor(startOffset: Offset) {
    this.#stableEndOffset = startOffset;
  }

  /** The end of the stable part: everything that went in, except an open transaction. */
  get stableEndOffset(): Offset {
    return this.#stableEndOffset;
  }

  get inTransaction(): boolean {
    return this.#open !== null;
  }

  /** Takes the next committed batch, and returns the batches that may be applied now. */
  push(batch: T, endOffset: number, mark: TransactionMark): readonly T[] {
    const open = this.#open;
    switch (mark) {
      case 'begin':
        if (open !== null) throw new ReplayError('BeginTransaction', endOffset - 1, 'a transaction is open already');
        this.#open = [batch];
        return [];
      case 'none':
        if (open !== null) {
          open.push(batch);
          return [];
        }
        this.#stableEndOffset = offset(endOffset);
        return [batch];
      case 'end':
        if (open === null) throw new ReplayError('EndTransaction', endOffset - 1, 'no transaction is open');
        this.#open = null;
        this.#stableEndOffset = offset(endOffset);
        return [...open, batch];
      case 'abort':
        if (open === null) throw new ReplayError('AbortTransaction', endOffset - 1, 'no transaction is open');
        this.#open = null;
        this.#stableEndOffset = offset(endOffset);
        return [];
      default:
        return assertNever(mark);
    }
  }

  /** Notes a committed batch without anything to apply (consensus' own records). */
  skip(endOffset: number): void {
    if (this.#open === null) this.#stableEndOffset = offset(endOffset);
  }
}
