/**
 * Finds the topics that only idempotent producers write to, and those with transactions, from the headers of the newest
 * batches in a running broker's logs. The calls block, so they belong in a thread of their own.
 *
 * Invariants:
 * 1. Missing evidence is no evidence: a topic is not idempotent if nobody has written to it lately, or a log is
 *    unreadable. A topic with such a log may have transactions.
 * 2. One batch without a producer id, in any partition, excludes the topic.
 * 3. The more partitions there are, the less is read of each.
 * 4. All logs of a topic are read in the same round.
 */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { batchesBackwards, INDEX_INTERVAL_BYTES, type Segment, segmentsIn } from './segments.ts';

/** Other folders end with words such as "-delete". */
const PARTITION_FOLDER = /^(.+)-\d+$/;
const RECENT_MS = 600_000;
/** How many entries of its index to go back in a log. */
const ENTRIES = { min: 4, max: 1_024, ofAllLogs: 16_384 };
/** The same in a topic that is not idempotent, where only a transaction can still be news. */
const PLAIN_ENTRIES = 16;
/** Looking into thousands of folders takes seconds on a busy machine. So this many get a round of their own. */
const FIRST_LOGS = 200;

interface Partition {
  readonly topic: string;
  readonly folder: string;
}

export interface RecentProducers {
  readonly idempotentTopics: readonly string[];
  /** Left out: there is a further round. */
  readonly transactionalTopics?: readonly string[];
}

/** The kinds of batch that a topic's logs end with. */
interface Seen {
  hasIdempotent: boolean;
  hasPlain: boolean;
  hasTransaction: boolean;
}

type OnError = (thrown: unknown) => void;

/** Yields all topics that it has found so far, after each round. `busyTopics`: the busiest first. */
export function* findRecentProducers(
  dirs: readonly string[],
  busyTopics: readonly string[],
  nowTimestampMs: number,
  onError: OnError,
): Generator<RecentProducers> {
  const partitions = dirs.flatMap((dir) => unlessFailed(() => partitionsIn(dir), onError) ?? []);
  const first = firstTopics(partitions, partitions.length > FIRST_LOGS ? busyTopics : []);
  const round = (isFirst: boolean): readonly [string, Seen][] =>
    readTopics(
      partitions.filter(({ topic }) => first.has(topic) === isFirst),
      nowTimestampMs,
      onError,
    );
  const busy = round(true);
  if (busy.some(isIdempotent)) yield { idempotentTopics: busy.filter(isIdempotent).map(([topic]) => topic) };
  const all = [...busy, ...round(false)];
  yield {
    idempotentTopics: all.filter(isIdempotent).map(([topic]) => topic),
    transactionalTopics: all.filter(([, seen]) => seen.hasTransaction).map(([topic]) => topic),
  };
}

function isIdempotent([, { hasIdempotent, hasPlain }]: readonly [string, Seen]): boolean {
  return hasIdempotent && !hasPlain;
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

function readTopics(
  partitions: readonly Partition[],
  nowTimestampMs: number,
  onError: OnError,
): readonly [string, Seen][] {
  const logs = partitions
    .map(({ topic, folder }) => ({
      topic,
      segments: unlessFailed(() => recentSegments(folder, nowTimestampMs - RECENT_MS), onError),
    }))
    .filter(({ segments }) => segments?.length !== 0);
  const entries = Math.min(ENTRIES.max, Math.max(ENTRIES.min, Math.floor(ENTRIES.ofAllLogs / logs.length)));
  const topics = new Map<string, Seen>();
  for (const { topic, segments } of logs) {
    const seen = topics.get(topic) ?? { hasIdempotent: false, hasPlain: false, hasTransaction: false };
    topics.set(topic, seen);
    if (segments === null || unlessFailed(() => readEnd(segments, entries, seen), onError) === null) {
      seen.hasPlain = true; // invariant 1
      seen.hasTransaction = true;
    }
  }
  return [...topics];
}

/** One directory or log that cannot be read must not end the reading of the others. */
function unlessFailed<T>(read: () => T, onError: OnError): T | null {
  try {
    return read();
  } catch (thrown) {
    onError(thrown);
    return null;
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
  return segmentsIn(folder)
    .slice(0, 2)
    .filter(({ path }) => {
      const { size, mtimeMs } = statSync(path);
      return size > 0 && mtimeMs >= sinceTimestampMs;
    });
}

function readEnd(segments: readonly Segment[], entries: number, seen: Seen): void {
  let passed = 0;
  for (const { header } of batchesBackwards(segments)) {
    seen.hasIdempotent ||= header.hasProducerId;
    seen.hasPlain ||= !header.hasProducerId;
    seen.hasTransaction ||= header.isTransactional;
    passed += Math.min(1, header.size / INDEX_INTERVAL_BYTES);
    if (passed >= entries || (seen.hasPlain && (seen.hasTransaction || passed >= PLAIN_ENTRIES))) return;
  }
}
