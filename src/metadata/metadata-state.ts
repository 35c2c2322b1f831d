/**
 * The metadata state: the result of applying the records of the log in order. The active controller, standbys, brokers'
 * clients and recovery all use it.
 *
 * Invariants:
 * 1. Records change the state only through `apply`.
 * 2. A rejected record has changed nothing.
 * 3. `rollbackTo(n)` restores the state after the records below n.
 */
import { assert } from '../base/assert.ts';
import { applyRecord } from './apply/apply-record.ts';
import { ReplayError } from './apply/replay-error.ts';
import { undoFrom } from './apply/undo.ts';
import { type MetadataRecord, offsetSpan } from './records.ts';
import { StateParts } from './state-parts.ts';
import type { FrozenState, StateView } from './state-view.ts';

/** How many removed topics one step frees. */
const MAX_FREED_TOPICS = 2_000;

export class MetadataState extends StateParts implements StateView {
  #appliedEndOffset = 0;
  #changes = 0;

  /** Changes whenever the state may have changed. No-op records do not change it. */
  get changes(): number {
    return this.#changes;
  }

  /** The state contains every record below this offset. */
  get appliedEndOffset(): number {
    return this.#appliedEndOffset;
  }

  /**
   * Applies one record whose (first) offset is `offset`. For a bulk record, applies all records that it contains.
   * Throws {@link ReplayError}, without changing anything, if the record is not valid in this state.
   */
  apply(record: MetadataRecord, offset: number): void {
    if (offset < this.#appliedEndOffset) {
      throw new ReplayError(record.kind, offset, `everything below ${this.#appliedEndOffset} is applied already`);
    }
    applyRecord(this, record, offset);
    if (record.kind !== 'NoOp') this.#changes++;
    this.#appliedEndOffset = offset + offsetSpan(record);
  }

  /** Skips offsets whose records are not metadata (control records). */
  advanceTo(endOffset: number): void {
    assert(
      endOffset >= this.#appliedEndOffset,
      'metadata-state invariant 1: only a rollback may lower the applied offset',
    );
    this.#appliedEndOffset = endOffset;
  }

  /**
   * Applies a record of a snapshot that ends at `endOffset`. After the last one, call {@link advanceTo} with the end.
   * Brokers count as registered by the last record of the snapshot, which is a safe bound for unfencing.
   */
  applySnapshotRecord(record: MetadataRecord, endOffset: number): void {
    assert(
      this.#appliedEndOffset === 0 && !this.undo.enabled,
      'metadata-state invariant 1: a snapshot must be loaded into an empty state',
    );
    applyRecord(this, record, Math.max(0, endOffset - 1));
  }

  /** This node became the active controller: keep undo entries from now on. */
  enableUndo(): void {
    this.undo.enable();
  }

  /** This node follows again, so what it applies is stable. Roll back first. */
  disableUndo(): void {
    this.undo.disable(this.openTransactionOffset);
  }

  /** Undoes every record at or after `endOffset`, which must be the end of a batch and not below the stable offset. */
  rollbackTo(endOffset: number): void {
    assert(this.undo.enabled, 'metadata-state invariant 3: cannot roll back without an undo log');
    if (endOffset >= this.#appliedEndOffset) return;
    undoFrom(this, endOffset);
    this.#changes++;
    this.#appliedEndOffset = endOffset;
  }

  /**
   * Everything below `stableOffset` is final: drops its undo entries, and frees the rows of topics that were removed
   * there. After a large deletion, later calls free the rest. An open transaction is not stable, whatever the caller
   * passes.
   */
  releaseStable(stableOffset: number): void {
    const stable = Math.min(stableOffset, this.openTransactionOffset ?? stableOffset);
    this.undo.forget(stable);
    let freed = 0;
    for (const { offset, topic } of this.pendingRemovals) {
      if (offset >= stable || freed === MAX_FREED_TOPICS) break;
      for (const extent of topic.extents) this.partitions.release(extent.firstRow, extent.count);
      this.topics.releaseNumber(topic.number);
      freed++;
    }
    if (freed > 0) this.pendingRemovals.splice(0, freed);
  }

  /** An immutable view of the present state. Only between batches and outside of transactions. */
  freeze(): FrozenState {
    assert(this.openTransactionOffset === null, 'metadata-state: cannot take a snapshot inside a transaction');
    const frozen = this.partitions.freeze();
    return {
      appliedEndOffset: this.#appliedEndOffset,
      features: this.features.freeze(),
      brokers: this.brokers.freeze(),
      topics: this.topics.freeze(),
      partitions: frozen.rows,
      configs: this.configs.freeze(),
      producerIds: { nextProducerId: this.producerIds.nextProducerId },
      acls: this.acls.freeze(),
      clientQuotas: this.clientQuotas.freeze(),
      scramCredentials: this.scramCredentials.freeze(),
      delegationTokens: this.delegationTokens.freeze(),
      moveJobs: this.moveJobs.freeze(),
      plannedMoves: this.plannedMoves.freeze(),
      decommissionedBrokers: this.decommissionedBrokers.freeze(),
      demotedBrokers: this.demotedBrokers.freeze(),
      restartJobs: this.restartJobs.freeze(),
      release: frozen.release,
    };
  }
}
