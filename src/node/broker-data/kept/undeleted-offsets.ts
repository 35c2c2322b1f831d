/**
 * Finds the groups' offsets that Kafka has failed to delete with their topic. A coordinator tries that only once, so it
 * writes no tombstones if it is down or loading its log at that moment. The calls block.
 *
 * Such an offset can be anywhere in the log, and compaction keeps it. So a node looks for it only for a restore.
 */
import { closeSync, readSync } from 'node:fs';
import { ZERO_UUID } from '../../../base/uuid.ts';
import { offsetValueOf } from '../../../net/kafka/log/coordinator-records.ts';
import type { GroupOffset } from '../../../schema/commands/kept-topics.ts';
import type { DeletedTopic } from '../../../schema/commands/reports/kept-reports.ts';
import { openToRead, segmentsIn, unlessMissing } from '../logs/segments.ts';
import type { Marks } from './kept-files.ts';
import { foldersIn } from './link-folders.ts';
import { nameInKey, offsetRecordsBackwards } from './read-coordinators.ts';

const CHUNK_BYTES = 1 << 20;

export interface UndeletedOffsets {
  readonly offsets: readonly GroupOffset[];
  /** An offset may also belong to a later topic with this name, or to a transaction that has not ended. */
  readonly isInDoubt: boolean;
}

type Topic = Pick<DeletedTopic, 'name' | 'topicId'>;

/** Throws if a log cannot be read. */
export function findUndeletedOffsets(dirs: readonly string[], topic: Topic, marks: Marks): UndeletedOffsets {
  const name = nameInKey(topic.name);
  const found = dirs
    .flatMap((dir) => unlessMissing(() => foldersIn(dir)) ?? [])
    .filter((folder) => folder.kind === 'current' && folder.topic === '__consumer_offsets')
    .filter((folder) => segmentsIn(folder.path).some(({ path }) => hasBytes(path, name)))
    .map(({ path, partition }) => findInLog(path, topic, marks.offsets[partition] ?? 0));
  return { offsets: found.flatMap(({ offsets }) => offsets), isInDoubt: found.some(({ isInDoubt }) => isInDoubt) };
}

function findInLog(folder: string, topic: Topic, mark: number): UndeletedOffsets {
  const offsets: GroupOffset[] = [];
  const decided = new Set<string>();
  let isInDoubt = false;
  for (const { batch, key, value, isCommitted } of offsetRecordsBackwards(folder, [topic.name], () => false)) {
    if (key.topic !== topic.name || isCommitted === false) continue;
    const isAfterMark = batch.endOffset > mark;
    // This coordinator has deleted the topic's offsets.
    if (value === null && isAfterMark) return { offsets: [], isInDoubt: false };
    const { groupId, partition } = key;
    const name = `${partition} ${groupId}`;
    if (decided.has(name)) continue;
    decided.add(name);
    if (value === null) continue;
    const { offset, metadata, committedMs, topicId } = offsetValueOf(value);
    const isOwn = (topicId ?? ZERO_UUID) === ZERO_UUID ? !isAfterMark : topicId === topic.topicId;
    // The offset of a later topic may have replaced that of this one.
    if (!isOwn || isCommitted === undefined) isInDoubt ||= isOwn || isAfterMark;
    else if (offset >= 0) {
      const logOffset = batch.baseOffset;
      offsets.push({ groupId, partition, offset, metadata, committedMs: Math.max(0, committedMs), logOffset });
    }
  }
  return { offsets, isInDoubt };
}

/** This is many times as fast as reading the records, and most logs never name the topic. */
function hasBytes(path: string, wanted: Buffer): boolean {
  const [fd, chunk] = [openToRead(path), Buffer.allocUnsafe(CHUNK_BYTES)];
  try {
    for (let position = 0; ; position += CHUNK_BYTES - wanted.length) {
      const length = readSync(fd, chunk, 0, CHUNK_BYTES, position);
      if (chunk.subarray(0, length).includes(wanted)) return true;
      if (length < CHUNK_BYTES) return false;
    }
  } finally {
    closeSync(fd);
  }
}
