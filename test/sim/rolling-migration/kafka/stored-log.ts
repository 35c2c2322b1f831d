/** Reads the files of Kafka's metadata log by the rules of Kafka's start. It shares no rule with the product. */
import { epoch, offset } from '../../../../src/base/ids.ts';
import type { DiskReader } from '../../../../src/engine/storage/disk.ts';
import {
  LOG_DIRECTORY,
  QUORUM_STATE,
  segmentBaseOffset,
  snapshotIdOf,
  snapshotPath,
} from '../../../../src/engine/storage/layout.ts';
import { die } from '../../kafka/broker-death.ts';
import { type Batch, isBehind, type Position, sizeOf, validBatches } from './batches.ts';

export interface Segment {
  readonly baseOffset: number;
  readonly batches: Batch[];
}

export interface Snapshot {
  readonly id: Position;
  readonly batches: readonly Batch[];
}

export interface StoredLog {
  /** The oldest first. */
  readonly snapshots: readonly Snapshot[];
  /** Up to the first damaged batch. Empty if the newest snapshot is ahead of them. */
  readonly segments: readonly Segment[];
}

/** The content of the file `quorum-state`. -1 means none. */
export interface Election {
  readonly leaderEpoch: number;
  readonly leaderId: number;
  readonly votedId: number;
}

export function snapshotFile(id: Position): string {
  return snapshotPath({ offset: offset(id.endOffset), epoch: epoch(id.epoch) });
}

/** Throws BrokerDeath if Kafka would not start. */
export function readStoredLog(disk: DiskReader): StoredLog {
  const snapshots = disk.list(LOG_DIRECTORY).flatMap((name): Snapshot[] => {
    const id = snapshotIdOf(name);
    if (id === null) return [];
    const batches = validBatches(contentOf(disk, `${LOG_DIRECTORY}/${name}`));
    if (batches.at(-1)?.records.at(-1)?.name !== 'SnapshotFooterRecord') die(`the snapshot ${name} is incomplete`);
    return [{ id: { endOffset: id.offset, epoch: id.epoch }, batches }];
  });
  const segments = readSegments(disk);
  const newest = snapshots.at(-1)?.id ?? { endOffset: 0, epoch: 0 };
  const start = segments[0]?.baseOffset ?? 0;
  if (start > newest.endOffset) die(`the log starts at ${start}, but the snapshot ends at ${newest.endOffset}`);
  const last = segments.findLast(({ batches }) => batches.length > 0)?.batches.at(-1);
  if (last === undefined || isBehind(last, newest)) return { snapshots: snapshots.slice(-1), segments: [] };
  for (const [index, { baseOffset }] of segments.entries()) {
    const before = segments[index - 1];
    if (before !== undefined && baseOffset !== (before.batches.at(-1)?.endOffset ?? before.baseOffset))
      die(`the log has a gap or an overlap before offset ${baseOffset}`);
  }
  return { snapshots, segments };
}

function readSegments(disk: DiskReader): Segment[] {
  const segments: Segment[] = [];
  for (const name of disk.list(LOG_DIRECTORY)) {
    const baseOffset = segmentBaseOffset(name);
    if (baseOffset === null) continue;
    const bytes = contentOf(disk, `${LOG_DIRECTORY}/${name}`);
    const batches = validBatches(bytes);
    if (batches.some((batch, index) => batch.baseOffset !== (batches[index - 1]?.endOffset ?? baseOffset)))
      die(`the offsets in ${name} do not follow each other`);
    segments.push({ baseOffset, batches });
    if (sizeOf(batches) < bytes.length) break;
  }
  return segments;
}

export function readElection(disk: DiskReader): Election {
  if (disk.size(QUORUM_STATE) === null) return { leaderEpoch: 0, leaderId: -1, votedId: -1 };
  const fields = JSON.parse(new TextDecoder().decode(contentOf(disk, QUORUM_STATE))) as Record<string, unknown>;
  const own = fields.data_version === 0 ? ['appliedOffset', 'currentVoters'] : ['votedDirectoryId'];
  const missing = ['data_version', 'leaderEpoch', 'leaderId', 'votedId', ...own].find((key) => !(key in fields));
  if (missing !== undefined) die(`quorum-state has no ${missing}`);
  return fields as unknown as Election;
}

function contentOf(disk: DiskReader, path: string): Uint8Array {
  return disk.readSync(path, 0, disk.size(path) ?? 0);
}
