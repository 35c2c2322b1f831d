/**
 * Builds a state from a snapshot and the batches after it, in one go. For tools. Only complete transactions are
 * applied; one that is still open at the end is left out.
 */
import { type Offset, ZERO_OFFSET } from '../base/ids.ts';
import { MetadataState } from './metadata-state.ts';
import { type MetadataRecord, offsetSpan, type RecordBatch } from './records.ts';
import { TransactionFilter, transactionMarkOf } from './transaction-filter.ts';

export class StateReplayer {
  readonly state: MetadataState = new MetadataState();
  #filter = new TransactionFilter<RecordBatch>(ZERO_OFFSET);

  /** Whether the last batch is within a transaction. */
  get inTransaction(): boolean {
    return this.#filter.inTransaction;
  }

  /** Adds records of a snapshot that ends at `endOffset`. They must come first. */
  snapshotRecords(records: readonly MetadataRecord[], endOffset: Offset): void {
    for (const record of records) this.state.applySnapshotRecord(record, endOffset);
  }

  /** Ends the snapshot. */
  snapshotEnd(endOffset: Offset): void {
    this.state.advanceTo(endOffset);
    this.#filter = new TransactionFilter<RecordBatch>(endOffset);
  }

  /** Adds the next batch. Batches of consensus have no records here. */
  batch(batch: RecordBatch): void {
    for (const whole of this.#filter.push(batch, batch.endOffset, transactionMarkOf(batch.records))) {
      let at: number = whole.baseOffset;
      for (const record of whole.records) {
        this.state.apply(record, at);
        at += offsetSpan(record);
      }
    }
    const stable = this.#filter.stableEndOffset;
    this.state.advanceTo(stable);
    this.state.releaseStable(stable);
  }
}
