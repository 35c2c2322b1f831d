/**
 * Finds damage in the files of a Kafka broker's copy of the metadata. An incomplete end of the log is no damage, and
 * neither is a bad index: Kafka mends both at each start.
 */
import { setImmediate } from 'node:timers/promises';
import { caught, QuorateError } from '../../../base/error.ts';
import { epoch, type OffsetAndEpoch, offset } from '../../../base/ids.ts';
import type { DiskReader } from '../../../engine/storage/disk.ts';
import { LOG_DIRECTORY, QUORUM_STATE, segmentPath, snapshotPath } from '../../../engine/storage/layout.ts';
import {
  batchesOf,
  checkedBatchesOf,
  firstSegmentFor,
  newestSnapshotId,
  segmentBases,
} from '../../../migration/follower/kafka-log.ts';
import { KafkaReplayer } from '../../../migration/follower/kafka-replayer.ts';
import { LATER_RELEASE } from '../../../migration/follower/unusable-records.ts';

export interface CopyFault {
  /** Relative to the broker's metadata.log.dir. */
  readonly path: string;
  readonly what: string;
}

/** The small files at which Kafka fails. The patterns are loose, so that a later version of a file passes too. */
const TEXT_FILES: Readonly<Record<string, RegExp>> = {
  [QUORUM_STATE]: /^\{[ -~]*"leaderEpoch"[ -~]*\}\s*$/,
  [`${LOG_DIRECTORY}/partition.metadata`]: /^version: \d+\s+topic_id: [\w-]{22}/,
  [`${LOG_DIRECTORY}/leader-epoch-checkpoint`]: /^(\d+\s+\d[\s -~]*)?$/,
};

/**
 * Damage with which the broker fails, or loads only a part of the metadata; null: there is none. It reads no segment,
 * because Kafka cuts its log at a damaged batch, and fetches the rest again.
 */
export async function startDamage(disk: DiskReader): Promise<CopyFault | null> {
  for (const [path, pattern] of Object.entries(TEXT_FILES)) {
    const size = disk.size(path);
    if (size !== null && !pattern.test(new TextDecoder().decode(disk.readSync(path, 0, size))))
      return { path, what: 'it does not have the text that Kafka writes' };
  }
  const [first] = segmentBases(disk);
  const snapshot = newestSnapshotId(disk);
  if (first !== undefined && first > (snapshot?.offset ?? 0))
    return { path: segmentPath(first), what: 'the snapshot with the records before it is missing' };
  return snapshot === null ? null : snapshotDamage(disk, snapshotPath(snapshot));
}

async function snapshotDamage(disk: DiskReader, path: string): Promise<CopyFault | null> {
  let hasFooter = false;
  for (const found of checkedBatchesOf(disk, path)) {
    if ('problem' in found) return { path, what: `at byte ${found.position}, ${found.problem}` };
    hasFooter = found.batch.control && found.position > 0;
    // A controller may share this thread.
    await setImmediate();
  }
  return hasFooter ? null : { path, what: 'its end is missing' };
}

/** Replays a copy without {@link startDamage}. Finds a bad batch, a gap, or records of two histories; null: none. */
export function logDamage(disk: DiskReader): CopyFault | null {
  const replayer = new KafkaReplayer();
  const snapshot = newestSnapshotId(disk);
  const from = snapshot?.offset ?? 0;
  if (snapshot !== null && from > 0) replayer.snapshot(snapshot, batchesOf(disk, snapshotPath(snapshot), false));
  // Records of a later release of Kafka are no damage, but the records after them cannot be checked.
  let isUnderstood = replayer.end().unusable === null;
  const bases = segmentBases(disk);
  for (const base of bases.slice(firstSegmentFor(bases, from))) {
    const path = segmentPath(base);
    const what = caught((): string | null => {
      for (const batch of batchesOf(disk, path, base === bases.at(-1), from)) {
        isUnderstood &&= batch.records.every(({ name }) => name !== 'Unreadable');
        replayer.batch(batch);
        const { unusable } = replayer.end();
        if (isUnderstood && unusable?.cure === LATER_RELEASE) return `it may join two histories: ${unusable.problem}`;
      }
      return null;
    });
    if (typeof what === 'string') return { path, what };
    if (!(what instanceof QuorateError)) continue;
    if (what.code !== 'CORRUPT') throw what;
    return { path, what: what.message.replace(`${path}, `, '') };
  }
  return null;
}

export interface CopyEnd extends OffsetAndEpoch {
  /** The file that reaches this position. */
  readonly path: string;
}

/** The highest position that the names of the files and the sound batches show. */
export async function copyEnd(disk: DiskReader): Promise<CopyEnd> {
  const snapshot = newestSnapshotId(disk);
  let end: CopyEnd =
    snapshot === null
      ? { offset: offset(0), epoch: epoch(0), path: LOG_DIRECTORY }
      : { ...snapshot, path: snapshotPath(snapshot) };
  const bases = segmentBases(disk);
  for (const base of bases.slice(firstSegmentFor(bases, end.offset))) {
    const path = segmentPath(base);
    if (base > end.offset) end = { offset: base, epoch: end.epoch, path };
    for (const found of checkedBatchesOf(disk, path)) {
      if ('batch' in found && found.batch.endOffset > end.offset)
        end = { offset: offset(found.batch.endOffset), epoch: epoch(found.batch.epoch), path };
      await setImmediate();
    }
  }
  return end;
}
