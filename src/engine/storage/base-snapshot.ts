/**
 * Base snapshots: one snapshot with which a quorum starts again, after a recovery or from a saved file.
 * Its id is above every offset and epoch that the old quorum can have used, so that no position in the old log is valid
 * in the new one.
 */
import { epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { MIN_EPOCH_INCREASE, restoredState } from '../../metadata/partitions/restored-partitions.ts';
import { snapshotContent } from '../../metadata/snapshot-content.ts';
import type { VoterSet } from '../../raft/membership/voters.ts';
import { encodeSnapshot, type SnapshotHead } from '../../schema/bytes/snapshot.ts';
import type { Disk } from './disk.ts';
import { FLUSH_LOG_DIRECTORY, PART_SUFFIX, snapshotPath } from './layout.ts';
import { type TailRecord, writeTail } from './log/log-tail.ts';
import { writeRestorePoint } from './restore-point.ts';

/** Number of offsets that the lost part of the log may have had. */
const OFFSET_MARGIN = 2 ** 20;
/**
 * Number of producer ids that the lost part may have allocated: a block of 1000 with each record. None of them may be
 * allocated again.
 */
const PRODUCER_ID_MARGIN = OFFSET_MARGIN * 1000;
/** Number of elections that this node may have missed. */
export const EPOCH_MARGIN = 1000;

/** The control records of a snapshot with which a quorum starts. From kraft.version 1 on, the voters are in the log. */
export function firstVoters(voters: VoterSet): Pick<SnapshotHead, 'kraftVersion' | 'voters'> {
  return { kraftVersion: { kind: 'KRaftVersion', kraftVersion: 1 }, voters: { kind: 'Voters', voters, removed: [] } };
}

/** The id of a base snapshot for a log that is known to have reached each of these positions. */
export function baseSnapshotId(...seen: readonly OffsetAndEpoch[]): OffsetAndEpoch {
  const end = Math.max(...seen.map((position) => position.offset));
  const newestEpoch = Math.max(...seen.map((position) => position.epoch));
  return { offset: offset(end + OFFSET_MARGIN), epoch: epoch(newestEpoch + EPOCH_MARGIN) };
}

/** Metadata that may be older than what the lost quorum had committed. */
export interface Restore {
  /** The end of the metadata, in the log of the lost quorum. */
  readonly from: OffsetAndEpoch;
  /** Keep leaders, ISRs and replicas. Otherwise the replicas' logs decide who leads. */
  readonly trustIsr: boolean;
}

/**
 * The state with which a quorum starts at `id` after a restore. Each election that it may have missed raises the epochs
 * of partitions.
 */
export function stateAfterRestore(
  state: MetadataState,
  id: OffsetAndEpoch,
  { from, trustIsr }: Restore,
): MetadataState {
  const margins = Math.max(1, (id.epoch - from.epoch) / EPOCH_MARGIN);
  return restoredState(state, { epochIncrease: Math.round(margins * MIN_EPOCH_INCREASE), trustIsr });
}

export interface BaseSnapshot {
  readonly id: OffsetAndEpoch;
  readonly voters: VoterSet;
  /** When the last batch in the snapshot was appended, wall clock, milliseconds. */
  readonly lastContainedLogTimestampMs: number;
  readonly state: MetadataState;
  /** The log behind the snapshot, where it is known. A quorum may still cut it, as any log that was not committed. */
  readonly tail?: Iterable<TailRecord>;
  /** Left out if the state and its tail are everything that the old quorum had. */
  readonly restore?: Restore;
}

/** Writes the file, which gets its name once it is complete and durable. Returns its size in bytes. */
export function writeBaseSnapshot(disk: Disk, base: BaseSnapshot): number {
  const { id, tail, restore } = base;
  if (restore !== undefined) writeRestorePoint(disk, { from: restore.from, base: id });
  const state = restore === undefined ? base.state : stateAfterRestore(base.state, id, restore);
  const path = snapshotPath(id);
  const part = `${path}${PART_SUFFIX}`;
  disk.runSync([{ kind: 'remove', path: part }]);
  let position = 0;
  for (const bytes of snapshotBytes({ ...base, state })) {
    disk.runSync([{ kind: 'write', path: part, position, chunks: [bytes] }]);
    position += bytes.length;
  }
  disk.runSync([{ kind: 'flush', path: part }, { kind: 'rename', from: part, to: path }, FLUSH_LOG_DIRECTORY]);
  if (tail !== undefined) writeTail(disk, id.offset, tail);
  return position;
}

function* snapshotBytes({ id, voters, state, lastContainedLogTimestampMs, tail }: BaseSnapshot): Generator<Uint8Array> {
  const { metadataVersion } = state.features;
  const head = { epoch: id.epoch, endOffset: id.offset, metadataVersion, lastContainedLogTimestampMs };
  const frozen = state.freeze();
  const nextProducerId = (frozen.producerIds.nextProducerId ?? 0) + PRODUCER_ID_MARGIN;
  // Without a tail, the old log may have gone on after this state.
  const producerIds = tail === undefined ? { nextProducerId } : frozen.producerIds;
  yield* encodeSnapshot({ ...head, ...firstVoters(voters) }, snapshotContent({ ...frozen, producerIds }));
  frozen.release();
}
