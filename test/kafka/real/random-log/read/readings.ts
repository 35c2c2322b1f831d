/** Chooses where a voter's files are read, and gives them the form that they had at that time. */
import { must } from '../../../../../src/base/assert.ts';
import { offset } from '../../../../../src/base/ids.ts';
import type { DiskReader } from '../../../../../src/engine/storage/disk.ts';
import {
  LOG_DIRECTORY,
  META_PROPERTIES,
  QUORUM_STATE,
  segmentPath,
  snapshotPath,
} from '../../../../../src/engine/storage/layout.ts';
import { NodeDisk } from '../../../../../src/engine/storage/node-disk.ts';
import { listSnapshots } from '../../../../../src/engine/storage/snapshot-files.ts';
import { checkedBatchesOf, firstSegmentFor, segmentBases } from '../../../../../src/migration/follower/kafka-log.ts';
import { MemoryDisk } from '../../../../engine/storage/memory-disk.ts';

/** The whole log is compared after this many batches. */
const BATCHES_PER_POINT = 25;

/** A snapshot, or none, and the log after it. */
export interface Reading {
  readonly directory: string;
  /** The path of the snapshot in the directory. */
  readonly snapshot: string | null;
  /** The offset at which the snapshot ends. */
  readonly start: number;
  /** The offsets at which the states are compared, ascending. */
  readonly ends: readonly number[];
}

/**
 * One reading of the whole log, with many ends. And one for each snapshot, which ends there, at the next snapshot,
 * and at the one after it. `extraEnd`: one more end for the whole log.
 */
export function readingsOf(directory: string, extraEnd: number): readonly Reading[] {
  const disk = new NodeDisk(directory);
  const batchEnds = segmentBases(disk).flatMap((base) => batchesIn(disk, segmentPath(base)).map(({ end }) => end));
  const snapshots = listSnapshots(disk).toSorted((a, b) => a.offset - b.offset);
  const stops = [...snapshots.map((id) => id.offset).filter((at) => at > 0), ...batchEnds.slice(-1)];
  const regular = batchEnds.filter((_, index) => index % BATCHES_PER_POINT === BATCHES_PER_POINT - 1);
  const formatted = snapshots.find((id) => id.offset === 0);
  // A voter that has fetched the leader's snapshot has no log before it.
  const logStart = segmentBases(disk)[0] ?? 0;
  const first =
    logStart === 0
      ? formatted
      : must(
          snapshots.find((id) => id.offset >= logStart),
          'a snapshot begins the log',
        );
  const start = first?.offset ?? 0;
  return [
    {
      ...{ directory, snapshot: first === undefined ? null : snapshotPath(first), start },
      ends: ascending([...regular, ...stops, extraEnd].filter((end) => end >= start)),
    },
    ...snapshots
      .filter((id) => id.offset > 0 && id.offset >= logStart)
      .map((id) => ({
        ...{ directory, snapshot: snapshotPath(id), start: id.offset },
        ends: ascending(stops.filter((end) => end >= id.offset).slice(0, 3)),
      })),
  ];
}

/** A copy of the files with the reading's snapshot as the newest, and with the log from that segment up to `end`. */
export function filesUpTo({ directory, snapshot, start }: Reading, end: number): MemoryDisk {
  const [disk, copy] = [new NodeDisk(directory), new MemoryDisk()];
  const add = (path: string, size = disk.size(path) ?? 0): void =>
    copy.runSync([{ kind: 'write', path, position: 0, chunks: [disk.readSync(path, 0, size)] }]);
  copy.runSync([{ kind: 'makeDirectory', path: LOG_DIRECTORY }]);
  for (const path of [META_PROPERTIES, QUORUM_STATE, ...(snapshot === null ? [] : [snapshot])]) add(path);
  const bases = segmentBases(disk).filter((base) => base < end);
  for (const base of bases.slice(firstSegmentFor(bases, start))) {
    const path = segmentPath(offset(base));
    if (base !== bases.at(-1)) add(path);
    else add(path, batchesIn(disk, path).findLast((batch) => batch.end <= end)?.endPosition);
  }
  return copy;
}

function batchesIn(disk: DiskReader, path: string): { readonly end: number; readonly endPosition: number }[] {
  return Array.from(checkedBatchesOf(disk, path), (found) =>
    'batch' in found ? [{ end: found.batch.endOffset, endPosition: found.position + found.batch.bytes.length }] : [],
  ).flat();
}

function ascending(offsets: readonly number[]): number[] {
  return [...new Set(offsets)].sort((a, b) => a - b);
}
