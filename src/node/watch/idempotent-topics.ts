/**
 * Finds the topics that only idempotent producers write to, from the headers of the newest batches in a running
 * broker's logs. The calls block, so they belong in a thread of their own.
 *
 * Invariants:
 * 1. Missing evidence is no evidence: a topic is left out if nobody has written to it lately, or a log is unreadable.
 * 2. One batch without a producer id, in any partition, excludes the topic.
 * 3. The more partitions there are, the less is read of each.
 * 4. All logs of a topic are read in the same round.
 */
import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { systemCodeOf } from '../../base/error.ts';
import { HEADER_BYTES } from '../../net/kafka/log/batch.ts';
import { batchSize, hasProducerId } from '../../net/kafka/log/checked-batch.ts';

/** Other folders end with words such as "-delete". */
const PARTITION_FOLDER = /^(.+)-\d+$/;
const SEGMENT = /^\d{20}\.log$/;
const RECENT_MS = 600_000;
/** How many entries of its index to go back in a log. Kafka adds one for about every 4 KiB, or every larger batch. */
const ENTRIES = { min: 4, max: 1_024, ofAllLogs: 16_384 };
const ENTRY_BYTES = 8;
const CHUNK_BYTES = 4_096 + HEADER_BYTES;
/** An index that is far behind its log must not make the thread read gigabytes. */
const MAX_READS_PER_ENTRY = 64;
/** Looking into thousands of folders takes seconds on a busy machine. So this many get a round of their own. */
const FIRST_LOGS = 200;

interface Partition {
  readonly topic: string;
  readonly folder: string;
}

interface Segment {
  readonly path: string;
  readonly size: number;
}

/** Yields all topics that it has found so far, after each round. `busyTopics`: the busiest first. */
export function* findIdempotentTopics(
  dirs: readonly string[],
  busyTopics: readonly string[],
  nowTimestampMs: number,
): Generator<readonly string[]> {
  const partitions = dirs.flatMap(partitionsIn);
  const first = firstTopics(partitions, partitions.length > FIRST_LOGS ? busyTopics : []);
  const round = (isFirst: boolean): readonly string[] =>
    idempotentAmong(
      partitions.filter(({ topic }) => first.has(topic) === isFirst),
      nowTimestampMs,
    );
  const found = round(true);
  if (found.length > 0) yield found;
  yield [...found, ...round(false)];
}

function firstTopics(partitions: readonly Partition[], busyTopics: readonly string[]): ReadonlySet<string> {
  const counts = new Map<string, number>();
  for (const { topic } of partitions) counts.set(topic, (counts.get(topic) ?? 0) + 1);
  const first = new Set<string>();
  let left = FIRST_LOGS;
  for (const topic of busyTopics) {
    const count = counts.get(topic) ?? 0;
    if (count > left) continue; // invariant 4
    left -= count;
    first.add(topic);
  }
  return first;
}

function idempotentAmong(partitions: readonly Partition[], nowTimestampMs: number): readonly string[] {
  const logs = partitions
    .map(({ topic, folder }) => ({
      topic,
      segments: unlessGone(() => recentSegments(folder, nowTimestampMs - RECENT_MS)),
    }))
    .filter(({ segments }) => segments?.length !== 0);
  const entries = Math.min(ENTRIES.max, Math.max(ENTRIES.min, Math.floor(ENTRIES.ofAllLogs / logs.length)));
  const topics = new Set(logs.map(({ topic }) => topic));
  for (const { topic, segments } of logs) {
    if (!topics.has(topic)) continue;
    if (segments === null || unlessGone(() => endsIdempotently(segments, entries)) !== true) topics.delete(topic);
  }
  return [...topics];
}

/** null: Kafka has just deleted or renamed the file. */
function unlessGone<T>(read: () => T): T | null {
  try {
    return read();
  } catch (thrown) {
    if (systemCodeOf(thrown) === 'ENOENT') return null;
    throw thrown;
  }
}

function partitionsIn(dir: string): readonly Partition[] {
  return readdirSync(dir, { withFileTypes: true }).flatMap((entry) => {
    const topic = entry.isFile() ? undefined : PARTITION_FOLDER.exec(entry.name)?.[1];
    return topic === undefined ? [] : [{ topic, folder: join(dir, entry.name) }];
  });
}

/** The last two, the newest first, because the last one may have only just begun. */
function recentSegments(folder: string, sinceTimestampMs: number): readonly Segment[] {
  const names = readdirSync(folder).filter((name) => SEGMENT.test(name));
  return names
    .sort()
    .slice(-2)
    .reverse()
    .flatMap((name) => {
      const path = join(folder, name);
      const { size, mtimeMs } = statSync(path);
      return size >= HEADER_BYTES && mtimeMs >= sinceTimestampMs ? [{ path, size }] : [];
    });
}

function endsIdempotently([segment, ...older]: readonly Segment[], entries: number): boolean {
  if (segment === undefined || entries === 0) return true;
  const start = withFile(segment.path.replace(/log$/, 'index'), (index) => goBack(index, segment.size, entries));
  const maxReads = entries * MAX_READS_PER_ENTRY;
  const isIdempotent = withFile(segment.path, (log) => haveProducerIds(log, start.position, segment.size, maxReads));
  return isIdempotent && endsIdempotently(older, start.entriesLeft);
}

/** The position in the log that lies so many entries before its end. The index of the last segment ends with zeros. */
function goBack(index: number, logSize: number, entries: number): { position: number; entriesLeft: number } {
  const entry = Buffer.allocUnsafe(ENTRY_BYTES);
  const positionAt = (at: number): number =>
    readSync(index, entry, 0, ENTRY_BYTES, at * ENTRY_BYTES) === ENTRY_BYTES ? entry.readInt32BE(4) : 0;
  const isUsed = (position: number): boolean => position > 0 && position < logSize;
  // Reading far into the unused part would fill the page cache with zeros.
  let [used, unused] = [0, 1];
  while (isUsed(positionAt(unused))) [used, unused] = [unused + 1, 2 * unused];
  while (used < unused) {
    const middle = (used + unused) >>> 1;
    if (isUsed(positionAt(middle))) used = middle + 1;
    else unused = middle;
  }
  return used < entries
    ? { position: 0, entriesLeft: entries - used }
    : { position: positionAt(used - entries), entriesLeft: 0 };
}

/** Whether all batches between the positions have a producer id. The broker may still be writing the last one. */
function haveProducerIds(log: number, from: number, to: number, maxReads: number): boolean {
  const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
  let unread = chunk.subarray(0, 0);
  for (let position = from, reads = 0; position + HEADER_BYTES <= to; ) {
    if (unread.length < HEADER_BYTES) {
      if (reads++ === maxReads) return false;
      unread = chunk.subarray(0, readSync(log, chunk, 0, CHUNK_BYTES, position));
    }
    const size = batchSize(unread) ?? 0;
    if (size < HEADER_BYTES || !hasProducerId(unread)) return false;
    position += size;
    unread = unread.subarray(size);
  }
  return true;
}

function withFile<T>(path: string, use: (fd: number) => T): T {
  const fd = openSync(path, 'r');
  try {
    return use(fd);
  } finally {
    closeSync(fd);
  }
}
