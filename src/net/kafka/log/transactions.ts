/**
 * Holds the batches of a metadata transaction back until its end is known. Kafka brokers do not drop the records of an
 * aborted transaction, so these are sent as no-ops, one for each offset, including the markers.
 *
 * Invariants:
 * 1. All batches are released in log order, each once.
 * 2. A transaction is recognised by the flag in the header: a reader that starts in the middle of one sees no begin
 *    marker.
 */
import { readBatchHeader } from '../../../schema/bytes/batch.ts';
import { transactionMark } from '../../../schema/bytes/transaction-mark.ts';

/** A stored batch that may be sent. */
export interface ReleasedBatch {
  readonly bytes: Uint8Array;
  /** The batch belongs to an aborted transaction. */
  readonly asNoOps: boolean;
}

export class TransactionHold {
  #held: { readonly bytes: Uint8Array; readonly transactional: boolean }[] = [];
  #heldBytes = 0;

  /** Number of bytes that are held back: the size of the transaction's batches in the stored log. */
  get heldBytes(): number {
    return this.#heldBytes;
  }

  /** Takes the next stored batch; returns those that may be sent now. */
  push(bytes: Uint8Array): readonly ReleasedBatch[] {
    const { transactional } = readBatchHeader(bytes);
    if (!transactional && this.#held.length === 0) return [{ bytes, asNoOps: false }];
    // Control batches can come between those of a transaction. They keep their place and content.
    this.#held.push({ bytes, transactional });
    this.#heldBytes += bytes.length;
    const mark = transactionMark(bytes);
    if (mark !== 'end' && mark !== 'abort') return [];
    const released = this.#held.map((batch) => ({
      bytes: batch.bytes,
      asNoOps: mark === 'abort' && batch.transactional,
    }));
    this.#held = [];
    this.#heldBytes = 0;
    return released;
  }
}
