/**
 * Reads snapshot files outside of a node's directory, as made by `snapshot save`, and makes them the base of a new
 * quorum.
 */
import { QuorateError } from '../../base/error.ts';
import { epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { StateReplayer } from '../../metadata/state-replayer.ts';
import type { VoterSet } from '../../raft/membership/voters.ts';
import { type BaseSnapshot, baseSnapshotId } from './base-snapshot.ts';
import type { Disk } from './disk.ts';
import { readSnapshotAt } from './snapshot-files.ts';

/** Number of bytes that are read at once. */
const PIECE_BYTES = 4 * 1024 * 1024;

export interface SavedSnapshot {
  /** The snapshot contains everything below this offset. */
  readonly id: OffsetAndEpoch;
  /** null: an earlier release saved the file, or it is a controller's own snapshot. */
  readonly clusterId: string | null;
  readonly sizeBytes: number;
  readonly lastContainedLogTimestampMs: number;
  /** null: the file names no voters, like a saved one. */
  readonly voters: VoterSet | null;
  readonly state: MetadataState;
}

/** Reads and checks a whole file; throws CORRUPT with its name. */
export function readSavedSnapshot(disk: Disk, path: string): SavedSnapshot {
  const saved = readAnySnapshot(disk, path);
  if (saved.id.offset === 0) throw new QuorateError('CORRUPT', `${path} is not a saved snapshot: it has no end offset`);
  return saved;
}

/** Does the same for every file in this format, also for the initial metadata of a cluster, which ends at offset 0. */
export function readAnySnapshot(disk: Disk, path: string): SavedSnapshot {
  const sizeBytes = disk.size(path);
  if (sizeBytes === null) throw new QuorateError('INVALID_ARGUMENT', `there is no file ${path}`);
  const replayer = new StateReplayer();
  const head = readSnapshotAt(disk, path, PIECE_BYTES, (records, { endOffset }) =>
    replayer.snapshotRecords(records, offset(endOffset)),
  );
  const end = offset(head.endOffset);
  replayer.snapshotEnd(end);
  return {
    id: { offset: end, epoch: head.epoch },
    clusterId: head.clusterId ?? null,
    sizeBytes,
    lastContainedLogTimestampMs: head.lastContainedLogTimestampMs,
    voters: head.voters?.voters ?? null,
    state: replayer.state,
  };
}

/**
 * The snapshot with which a new quorum starts. `seen`: the last known position of the old quorum, if it was used after
 * the file was saved.
 */
export function baseOf(
  saved: Pick<SavedSnapshot, 'id' | 'state' | 'lastContainedLogTimestampMs'>,
  seen: OffsetAndEpoch | null,
  trustIsr = false,
): Omit<BaseSnapshot, 'voters'> {
  const { id, state, lastContainedLogTimestampMs } = saved;
  const above = baseSnapshotId(id, seen ?? id);
  // Snapshots with the same id must have the same bytes. If only some voters trust the ISRs, the others win the
  // election.
  const baseId = trustIsr ? { offset: offset(above.offset - 1), epoch: epoch(above.epoch - 1) } : above;
  return { id: baseId, state, lastContainedLogTimestampMs, restore: { from: id, trustIsr } };
}
