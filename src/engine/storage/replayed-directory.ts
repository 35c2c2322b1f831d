/**
 * Reads the metadata of a node's directory without a running node: in the same way as a start, but without changes on
 * disk.
 */
import { assert } from '../../base/assert.ts';
import { type Epoch, epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { StateReplayer } from '../../metadata/state-replayer.ts';
import { transactionMarkOf } from '../../metadata/transaction-filter.ts';
import type { VoterSet } from '../../raft/membership/voters.ts';
import { BATCH_HEADER_BYTES, decodeMetadataBatch, readBatchHeader } from '../../schema/bytes/batch.ts';
import { ChunkedFile } from './chunked-file.ts';
import type { Disk } from './disk.ts';
import { readFormatted } from './format.ts';
import { resolveLogOptions } from './log/log-options.ts';
import { type RecoveredLog, type RecoveryReport, recoverLog } from './log/recovery.ts';
import type { MetaProperties } from './meta-properties.ts';
import { loadQuorumState } from './quorum-state-file.ts';
import { readSnapshot } from './snapshot-files.ts';

const OPTIONS = resolveLogOptions({});

export interface ReplayedDirectory {
  readonly metaProperties: MetaProperties;
  readonly report: RecoveryReport;
  /** The state from the snapshot and the log, committed or not, without a transaction that is open at the end. */
  readonly state: MetadataState;
  /** The end of the log, exclusive, and the epoch of its last record. */
  readonly end: OffsetAndEpoch;
  /** When that record was appended, wall clock, milliseconds; null: not known. */
  readonly lastAppendMs: number | null;
  /** Number of offsets at the end that belong to an unfinished transaction, and are not in the state. */
  readonly openTransactionOffsets: number;
  /** The newest epoch that this node knows. */
  readonly newestEpoch: Epoch;
  readonly voters: VoterSet;
}

/** Throws STORAGE_STATE for a directory that is not formatted, CORRUPT for bad bytes. */
export function replayDirectory(writable: Disk): ReplayedDirectory {
  const disk = readOnly(writable);
  const { metaProperties, bootstrapVoters } = readFormatted(disk);
  const recovered = recoverLog(disk, OPTIONS);
  const replayer = new StateReplayer();
  const { snapshotId } = recovered;
  let lastAppendMs = snapshotId === null ? null : replaySnapshot(disk, snapshotId, replayer);
  for (const bytes of batchesAfter(disk, recovered)) {
    const batch = decodeMetadataBatch(bytes);
    replayer.batch(batch);
    lastAppendMs = batch.appendTimeMs;
  }
  const lastEpoch = recovered.epochs.at(-1)?.epoch ?? snapshotId?.epoch ?? epoch(0);
  const voters = recovered.controlRecords.flatMap(({ record }) => (record.kind === 'Voters' ? [record.voters] : []));
  return {
    metaProperties,
    report: recovered.report,
    state: replayer.state,
    end: { offset: recovered.endOffset, epoch: lastEpoch },
    lastAppendMs,
    openTransactionOffsets: replayer.inTransaction ? recovered.endOffset - replayer.state.appliedEndOffset : 0,
    newestEpoch: epoch(Math.max(lastEpoch, loadQuorumState(disk)?.leaderEpoch ?? 0)),
    voters: voters.at(-1) ?? bootstrapVoters ?? [],
  };
}

/** A log in two parts. */
export interface SplitLog {
  /** Where the second part begins. */
  readonly start: OffsetAndEpoch;
  /** The state at the end of the first part; null: there is no first part. */
  readonly state: MetadataState | null;
  /** When the last record of the first part was appended, wall clock, milliseconds. */
  readonly lastAppendMs: number;
  /** The second part, as it is stored. */
  readonly batches: Iterable<Uint8Array>;
}

/**
 * Splits the log of a stopped controller after its newest snapshot, but never right before a transaction: Kafka's
 * controllers cannot read one that directly follows a snapshot. Throws STORAGE_STATE or CORRUPT.
 */
export function splitLog(writable: Disk): SplitLog {
  const disk = readOnly(writable);
  const recovered = recoverLog(disk, OPTIONS);
  const batches = batchesAfter(disk, recovered);
  const { snapshotId } = recovered;
  if (snapshotId === null)
    return { start: { offset: offset(0), epoch: epoch(0) }, state: null, lastAppendMs: 0, batches };
  const replayer = new StateReplayer();
  let [start, lastAppendMs] = [snapshotId, replaySnapshot(disk, snapshotId, replayer)];
  let next = batches.next();
  for (; next.done !== true; next = batches.next()) {
    const batch = decodeMetadataBatch(next.value);
    if (!replayer.inTransaction && transactionMarkOf(batch.records) !== 'begin') break;
    replayer.batch(batch);
    [start, lastAppendMs] = [{ offset: batch.endOffset, epoch: epoch(batch.epoch) }, batch.appendTimeMs];
  }
  return { start, state: replayer.state, lastAppendMs, batches: startingWith(next, batches) };
}

/** Applies a snapshot. Returns when its last record was appended. */
function replaySnapshot(disk: Disk, id: OffsetAndEpoch, replayer: StateReplayer): number {
  const head = readSnapshot(disk, id, OPTIONS.recoveryChunkBytes, (records) =>
    replayer.snapshotRecords(records, id.offset),
  );
  replayer.snapshotEnd(id.offset);
  return head.lastContainedLogTimestampMs;
}

function* startingWith(first: IteratorResult<Uint8Array, void>, others: Iterable<Uint8Array>): Generator<Uint8Array> {
  if (first.done === true) return;
  yield first.value;
  yield* others;
}

/** The batches after the newest snapshot, as they are stored. */
function* batchesAfter(disk: Disk, { segments, snapshotId }: RecoveredLog): Generator<Uint8Array, void> {
  const from = snapshotId?.offset ?? 0;
  for (const segment of segments) {
    if (segment.endOffset <= from) continue;
    const file = new ChunkedFile(disk, segment.path, OPTIONS.recoveryChunkBytes);
    for (let position = 0; position < segment.size;) {
      const header = readBatchHeader(file.at(position, BATCH_HEADER_BYTES));
      if (header.baseOffset >= from) yield file.at(position, header.length);
      position += header.length;
    }
  }
}

/**
 * A disk that can be read but not changed, for tools that open a directory as its node would. Repairs of recovery are
 * made in memory only.
 */
function readOnly(disk: Disk): Disk {
  return {
    run: () => assert(false, 'cannot write to a disk that was opened read-only'),
    runSync: () => undefined,
    read: (path, position, length, done) => disk.read(path, position, length, done),
    list: (directory) => disk.list(directory),
    size: (path) => disk.size(path),
    readSync: (path, position, length) => disk.readSync(path, position, length),
  };
}
