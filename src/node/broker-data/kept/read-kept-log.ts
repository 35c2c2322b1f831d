/**
 * Reads where a kept log starts and ends, and what its broker knew about its producers. The calls block.
 *
 * Invariants:
 * 1. A log starts within a segment only if the broker's checkpoint has said so. The first leader epoch moves along with
 *    the start, but its file is only a cache, and can begin later. So it gives the latest possible start.
 */
import { closeSync, fstatSync, readFileSync, readSync, statSync } from 'node:fs';
import { messageOf } from '../../../base/error.ts';
import type { Uuid } from '../../../base/uuid.ts';
import { HEADER_BYTES, MAGIC } from '../../../net/kafka/log/batch.ts';
import { MAGIC_AT } from '../../../net/kafka/log/checked-batch.ts';
import { type DataBatch, readDataBatch } from '../../../net/kafka/log/data-batch.ts';
import { ProducerState } from '../../../net/kafka/log/producer-state.ts';
import type { KeptLog } from '../../../schema/commands/reports/kept-reports.ts';
import { baseOffsetOf, openToRead, type Segment } from '../logs/segments.ts';
import { type LinkedLog, linkPath, type Manifest } from './kept-files.ts';
import { type EpochStart, epochsIn } from './leader-epochs.ts';
import { abortedChecksumOf, LEADER_EPOCHS } from './link-folders.ts';
import { newestIndexedTime } from './segment-indexes.ts';

const CHUNK_BYTES = 8_192;

export interface ReadLog {
  readonly summary: KeptLog;
  /** The oldest first. */
  readonly segments: readonly Segment[];
  /** The first ones may be missing, or all. */
  readonly epochs: readonly EpochStart[];
  /** At the end of the log. */
  readonly producers: ProducerState;
}

/**
 * A log that cannot be read is left out, and its error is returned. Another log of that partition then counts as
 * damaged, because it may be an unfinished copy between the disks.
 */
export function inspectLogs({ topic, logs }: Manifest): { logs: readonly KeptLog[]; error: string | null } {
  let error: string | null = null;
  const unread = new Set<number>();
  const summaries = logs.flatMap((log): KeptLog | [] => {
    try {
      const { summary, segments } = readKeptLog(topic.topicId, log);
      const oldestAgeMs = oldestAgeMsOf(segments, summary.startOffset);
      return oldestAgeMs === null ? summary : { ...summary, oldestAgeMs };
    } catch (thrown) {
      error = messageOf(thrown);
      unread.add(log.partition);
      return [];
    }
  });
  return { logs: summaries.map((log) => (unread.has(log.partition) ? { ...log, isDamaged: true } : log)), error };
}

export function readKeptLog(topicId: Uuid, log: LinkedLog): ReadLog {
  const pathOf = (file: string): string => linkPath(topicId, log, file);
  const withEnding = (ending: string): readonly Segment[] =>
    log.files
      .filter((file) => file.endsWith(ending))
      .map((file) => ({ path: pathOf(file), baseOffset: baseOffsetOf(file) }));
  const segments = withEnding('.log');
  const [firstOffset, lastBase] = [segments[0]?.baseOffset ?? 0, segments.at(-1)?.baseOffset ?? 0];
  const { offset: snapshotOffset, producers } = newestSnapshot(withEnding('.snapshot'), lastBase);
  let last: DataBatch | undefined;
  let lastSegmentBytes = 0;
  for (const [at, segment] of segments.entries()) {
    if ((segments[at + 1]?.baseOffset ?? Number.POSITIVE_INFINITY) <= snapshotOffset) continue;
    lastSegmentBytes = 0;
    for (const { batch } of batchesForwards(segment)) {
      if (batch.baseOffset >= snapshotOffset) producers.add(batch);
      last = batch;
      lastSegmentBytes += batch.size;
    }
  }
  const endOffset = Math.max(last?.endOffset ?? 0, lastBase);
  const cached = log.files.includes(LEADER_EPOCHS) ? epochsIn(pathOf(LEADER_EPOCHS)) : [];
  const epochs = (cached.at(-1)?.epoch ?? 0) >= (last?.epoch ?? 0) ? cached : [];
  const latest = Math.min(epochs[0]?.startOffset ?? endOffset, endOffset);
  const startOffset = Math.min(Math.max(log.statedStart ?? 0, firstOffset), latest); // invariant 1
  const summary: KeptLog = {
    partition: log.partition,
    directoryId: log.directoryId,
    startOffset,
    latestStartOffset: hasBatchBetween(segments, startOffset, latest) ? latest : startOffset,
    firstOffset,
    endOffset,
    endEpoch: last?.epoch ?? epochs.findLast((each) => each.startOffset < endOffset)?.epoch ?? 0,
    openTransactions: producers.open.map(({ producerId, epoch }) => ({ producerId, producerEpoch: epoch })),
    ...(!isIntact(topicId, log, segments, lastSegmentBytes) && { isDamaged: true }),
  };
  return { summary, segments, epochs, producers };
}

/** Throws if a segment is missing. It does not read the messages, so it does not find a wrong checksum. */
function isIntact(topicId: Uuid, log: LinkedLog, segments: readonly Segment[], lastSegmentBytes: number): boolean {
  const bytes = segments.reduce((sum, { path }) => sum + statSync(path).size, 0);
  const checksum = abortedChecksumOf(topicId, log);
  if (bytes !== log.bytes || checksum !== (log.abortedChecksum ?? checksum)) return false;
  return segments.every((segment, at) => {
    const next = segments[at + 1];
    // The rest of a preallocated segment has zeros.
    if (next === undefined) return headerAt(segment, lastSegmentBytes).every((byte) => byte === 0);
    const header = headerAt(segment, 0);
    if (header.length === 0) return true;
    if (header.length <= MAGIC_AT || header.readUint8(MAGIC_AT) > MAGIC || header.readInt32BE(8) <= 0) return false;
    return header.readBigUint64BE(0) < next.baseOffset;
  });
}

/** Shorter if the file ends before. */
function headerAt({ path }: Segment, position: number): Buffer {
  const [fd, header] = [openToRead(path), Buffer.alloc(HEADER_BYTES)];
  try {
    return header.subarray(0, readSync(fd, header, 0, header.length, position));
  } finally {
    closeSync(fd);
  }
}

/** Compaction may have removed all messages between the two offsets. */
function hasBatchBetween(segments: readonly Segment[], fromOffset: number, toOffset: number): boolean {
  if (fromOffset >= toOffset) return false;
  for (const batch of batchesFrom(segments, fromOffset)) return batch.baseOffset < toOffset;
  return false;
}

/** A broker deletes segments from the first one on, by their newest timestamp. null: there is no message. */
function oldestAgeMsOf(segments: readonly Segment[], startOffset: number): number | null {
  const first = segments.find(
    ({ path }, at) =>
      (segments[at + 1]?.baseOffset ?? Number.POSITIVE_INFINITY) > startOffset && statSync(path).size > 0,
  );
  if (first === undefined) return null;
  let newestMs = newestIndexedTime(first);
  if (newestMs === null)
    for (const { batch } of batchesForwards(first))
      if (batch.endOffset > startOffset) newestMs = Math.max(newestMs ?? -1, batch.maxTimestamp);
  if (newestMs === null) return null;
  // The broker compares with the clock of this machine too.
  return Math.max(0, Math.floor(Date.now() - (newestMs >= 0 ? newestMs : statSync(first.path).mtimeMs)));
}

/** The batches that have this offset or later ones. */
export function* batchesFrom(segments: readonly Segment[], offset: number): Generator<DataBatch> {
  for (const [at, segment] of segments.entries()) {
    if ((segments[at + 1]?.baseOffset ?? Number.POSITIVE_INFINITY) <= offset) continue;
    for (const { batch } of batchesForwards(segment)) if (batch.endOffset > offset) yield batch;
  }
}

/** Ends before a batch that is incomplete, and before the zeros of a preallocated segment. */
export function* batchesForwards({ path }: Segment): Generator<{ batch: DataBatch; position: number }> {
  const fd = openToRead(path);
  try {
    const { size } = fstatSync(fd);
    const chunk = Buffer.alloc(CHUNK_BYTES);
    let [chunkStart, bytes] = [0, chunk.subarray(0, 0)];
    for (let position = 0; position + HEADER_BYTES <= size;) {
      if (position + HEADER_BYTES > chunkStart + bytes.length)
        [chunkStart, bytes] = [position, chunk.subarray(0, readSync(fd, chunk, 0, chunk.length, position))];
      const batch = readDataBatch(bytes, position - chunkStart);
      if (batch === null || position + batch.size > size) return;
      yield { batch, position };
      position += batch.size;
    }
  } finally {
    closeSync(fd);
  }
}

/** A snapshot inside the last segment may be ahead of a log that has lost its end, so it is not used. */
function newestSnapshot(files: readonly Segment[], maxOffset: number): { offset: number; producers: ProducerState } {
  for (const { path, baseOffset } of files.toReversed()) {
    const producers = baseOffset <= maxOffset ? ProducerState.decode(readFileSync(path)) : null;
    if (producers !== null) return { offset: baseOffset, producers };
  }
  return { offset: 0, producers: new ProducerState() };
}
