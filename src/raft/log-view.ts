/**
 * What consensus knows about the local log: its bounds, epochs and voters. The storage has the bytes.
 *
 * Invariants:
 * 1. start <= durable end <= end.
 * 2. A flush counts only in the generation in which it began. Every truncation begins a new generation.
 */

import { assert, broken, must } from '../base/assert.ts';
import { sometimes } from '../base/coverage.ts';
import { type Epoch, type Offset, type OffsetAndEpoch, ZERO_EPOCH, ZERO_OFFSET } from '../base/ids.ts';
import { EpochHistory, type EpochStart } from './epoch-history.ts';
import type { BatchToAppend, QuorumState } from './events.ts';
import type { LostRecords } from './identity/lost-records.ts';
import { type PlacedControlRecord, VoterHistory } from './membership/voter-history.ts';
import { type ControlRecord, MAX_FIRST_RECORDS } from './records.ts';

/** What recovery found on disk. All of it is durable. */
export interface RestoredLog {
  readonly quorumState: QuorumState;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  /**
   * Every epoch of the log with its start offset, in order. If the log starts after 0 and no snapshot ends exactly
   * there, include the epoch of the record before the start. Otherwise followers at that offset are sent a snapshot.
   */
  readonly epochs: readonly EpochStart[];
  /** The newest snapshot that can be served, or null. The bootstrap snapshot is never served. */
  readonly latestSnapshotId: OffsetAndEpoch | null;
  /**
   * Everything before this is known to be committed, because a snapshot holds only committed records. null: not known.
   */
  readonly committedOffset: Offset | null;
  /** A former process has noted that everything before this is committed. */
  readonly committedMark?: Offset;
  /** Why a former process was held back. */
  readonly lostRecords?: LostRecords | null;
  /**
   * KRaftVersion and Voters records of the snapshot and the log, in log order. Those of the bootstrap snapshot have
   * offset -1.
   */
  readonly controlRecords: readonly PlacedControlRecord[];
}

/** How a replica's position (its offset, and the epoch of the record before it) compares to the leader's log. */
export type FetchVerdict =
  | { readonly kind: 'valid' }
  | { readonly kind: 'diverging'; readonly endOffset: OffsetAndEpoch }
  | { readonly kind: 'snapshot'; readonly snapshotId: OffsetAndEpoch };

/** The log's shape, without its bytes. */
export class LogView {
  #start: Offset;
  #end: Offset;
  #durableEnd: Offset;
  #generation = 0;
  #snapshotId: OffsetAndEpoch | null;
  #epochs: EpochHistory;
  readonly history: VoterHistory;
  /** See {@link RestoredLog.committedMark}. */
  readonly committedMark: Offset;

  constructor(restored: RestoredLog) {
    const { logStartOffset: start, logEndOffset: end, latestSnapshotId: snapshot, epochs } = restored;
    assert(start <= end, `log-view invariant 1: the log start ${start} is past its end ${end}`);
    this.#start = start;
    this.#end = end;
    this.#durableEnd = end;
    this.#snapshotId = snapshot !== null && snapshot.offset > 0 ? snapshot : null;
    this.#epochs = new EpochHistory(start === 0 ? ZERO_EPOCH : null, []);
    if (start > 0 && snapshot?.offset === start) this.#epochs = new EpochHistory(snapshot.epoch, []);
    for (const entry of epochs) {
      if (entry.startOffset >= start) this.#epochs.noteAppend(entry.epoch, entry.startOffset);
      else this.#epochs = new EpochHistory(entry.epoch, []);
    }
    this.history = new VoterHistory(restored.controlRecords);
    this.committedMark = restored.committedMark ?? ZERO_OFFSET;
  }

  get start(): Offset {
    return this.#start;
  }

  get end(): Offset {
    return this.#end;
  }

  get durableEnd(): Offset {
    return this.#durableEnd;
  }

  get generation(): number {
    return this.#generation;
  }

  get snapshotId(): OffsetAndEpoch | null {
    return this.#snapshotId;
  }

  get lastEpoch(): Epoch {
    return this.#epochs.lastEpoch;
  }

  /** End and last epoch. Elections compare them to find which log is more up to date. */
  get last(): OffsetAndEpoch {
    return { offset: this.#end, epoch: this.lastEpoch };
  }

  /**
   * Everything before this offset is committed, as the log itself shows: a leader appends nothing after its first
   * records until they are committed (invariant 4 of `leadership.ts`). For nodes that do not know the high watermark
   * yet.
   */
  get minCommittedOffset(): Offset {
    const start = this.#epochs.startOfLonger(MAX_FIRST_RECORDS, this.#end);
    if (start === null) return ZERO_OFFSET;
    return (start + (this.history.isWrittenOutAt(start + 1) ? MAX_FIRST_RECORDS : 1)) as Offset;
  }

  /** The epoch of the record before the durable end. */
  get durableEpoch(): Epoch {
    return this.#epochs.epochBefore(this.#durableEnd) ?? ZERO_EPOCH;
  }

  /** Notes a batch that is being appended to the log. */
  append(batch: BatchToAppend): void {
    if (batch.baseOffset !== this.#end)
      broken(`log: a batch at ${batch.baseOffset} does not follow the end ${this.#end}`);
    if (batch.endOffset <= batch.baseOffset) broken(`log: the batch at ${batch.baseOffset} is empty`);
    this.#epochs.noteAppend(batch.epoch, batch.baseOffset);
    const control = controlRecordsOf(batch);
    for (const [index, record] of control.entries()) this.history.noteAppend(batch.baseOffset + index, record);
    this.#end = batch.endOffset;
  }

  /** Notes a finished flush. Returns false if it says nothing new or is of an older generation (invariant 2). */
  notePersisted(generation: number, endOffset: Offset): boolean {
    if (generation !== this.#generation) {
      sometimes('raft: flush voided by a cut');
      return false;
    }
    if (endOffset <= this.#durableEnd) return false;
    if (endOffset > this.#end)
      broken(`log-view invariant 1: flushed up to ${endOffset}, but the log ends at ${this.#end}`);
    this.#durableEnd = endOffset;
    return true;
  }

  truncate(endOffset: Offset): void {
    assert(
      endOffset >= this.#start && endOffset < this.#end,
      `log-view invariant 1: cannot truncate ${this.#start}..${this.#end} to ${endOffset}`,
    );
    this.#epochs.truncate(endOffset);
    this.history.truncate(endOffset);
    this.#end = endOffset;
    this.#durableEnd = Math.min(this.#durableEnd, endOffset) as Offset;
    this.#generation++;
  }

  /** Whether the log already has everything that the snapshot contains. */
  holds(snapshotId: OffsetAndEpoch): boolean {
    if (snapshotId.offset > this.#end || snapshotId.offset < this.#start) return false;
    return this.#epochs.epochBefore(snapshotId.offset) === snapshotId.epoch;
  }

  /** Whether this log is known to have no record that ends at this position. */
  lacks({ offset, epoch }: OffsetAndEpoch): boolean {
    if (offset === 0 || this.#epochs.endOffsetFor(epoch, this.#end) === null) return false;
    if (offset > this.#end || epoch > this.lastEpoch) return true;
    return offset > this.#start && this.epochBefore(offset) !== epoch;
  }

  /** The epoch of the record before `offset`; null: it is not known. */
  epochBefore(offset: Offset): Epoch | null {
    return this.#epochs.epochBefore(offset);
  }

  /** The end of the records of this epoch and earlier ones. */
  endOfEpoch(epoch: Epoch): Offset {
    return this.#epochs.endOffsetFor(epoch, this.#end)?.offset ?? this.#start;
  }

  /** Replaces the log by a snapshot: it is then empty, and starts where the snapshot ends. */
  resetTo(snapshotId: OffsetAndEpoch, controlRecords: readonly PlacedControlRecord[]): void {
    this.#start = snapshotId.offset;
    this.#end = snapshotId.offset;
    this.#durableEnd = snapshotId.offset;
    this.#snapshotId = snapshotId;
    this.#epochs = new EpochHistory(snapshotId.epoch, []);
    this.history.reset(controlRecords);
    this.#generation++;
  }

  /** Notes that a snapshot of our own can be served, and that the log now begins at `logStartOffset`. */
  noteSnapshot(snapshotId: OffsetAndEpoch, logStartOffset: Offset): void {
    assert(
      logStartOffset <= snapshotId.offset,
      `log: the start ${logStartOffset} is past the end of its snapshot, ${snapshotId.offset}`,
    );
    assert(logStartOffset >= this.#start, `log: start ${this.#start} cannot go back to ${logStartOffset}`);
    this.#snapshotId = snapshotId;
    if (logStartOffset === this.#start) return;
    this.#epochs.trimStart(logStartOffset);
    this.#start = logStartOffset;
  }

  /**
   * The response for a replica that wants the records from `offset` on, and whose last record has `lastFetchedEpoch`.
   */
  validateFetch(offset: Offset, lastFetchedEpoch: Epoch): FetchVerdict {
    if (offset === 0 && this.#snapshotId !== null) return { kind: 'snapshot', snapshotId: this.#snapshotId };
    if (offset === 0 && this.#start === 0) return { kind: 'valid' };
    const end = this.#epochs.endOffsetFor(lastFetchedEpoch, this.#end);
    const before = offset < this.#start || (offset === this.#start && this.#epochs.baseEpoch !== lastFetchedEpoch);
    if (end === null || before) {
      const snapshotId = must(this.#snapshotId, `log: starts at ${this.#start}, but there is no snapshot to serve`);
      return { kind: 'snapshot', snapshotId };
    }
    if (end.epoch !== lastFetchedEpoch || end.offset < offset) return { kind: 'diverging', endOffset: end };
    return { kind: 'valid' };
  }

  /**
   * Where a follower has to truncate its log if the leader's log has `leaderEnd` as the end of that epoch; null: before
   * its start.
   */
  cutFor(leaderEnd: OffsetAndEpoch): Offset | null {
    const own = this.#epochs.endOffsetFor(leaderEnd.epoch, this.#end);
    if (own === null) return null;
    return own.epoch === leaderEnd.epoch ? (Math.min(own.offset, leaderEnd.offset) as Offset) : own.offset;
  }
}

function controlRecordsOf(batch: BatchToAppend): readonly ControlRecord[] {
  if (batch.kind === 'control') return batch.records;
  return batch.kind === 'stored' ? (batch.batch.control ?? []) : [];
}
