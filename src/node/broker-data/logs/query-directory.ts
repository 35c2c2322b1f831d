/**
 * Searches the newest batches of the logs in one of the broker's directories for one without a producer id. The calls
 * block.
 *
 * Invariants:
 * 1. The last batches of every log are read, however old they are.
 * 2. A busy producer must not hide a rare one. So the last minute of each log in use is read too, as far as a limited
 *    time allows. These logs share that time equally.
 * 3. A log that has not changed since the last query is not read again. So the query under a lock-out is quick.
 */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../../base/error.ts';
import { LOG_TOPIC } from '../../../net/kafka/log/metadata-partition.ts';
import { topicOfFolder } from './log-queries.ts';
import { batchesBackwards, type Segment, segmentsIn } from './segments.ts';

const LAST_BATCHES = 16;
const RECENT_MS = 60_000;
const DEEP_SEARCH_MS = 250;

/** What one search of one log has shown. */
export type LogResult =
  | { readonly kind: 'plain' | 'idempotent'; readonly topic: string }
  | { readonly kind: 'failed'; readonly error: string };

interface Log {
  readonly topic: string;
  readonly folder: string;
}

/** By folder: how the newest segment was when the last query found no such batch. */
export type KnownLogs = Map<string, string>;

/** `topics` null: all. It yields after each log, so that the caller can show progress. It replaces what is `known`. */
export function* queryDirectory(dir: string, topics: readonly string[] | null, known: KnownLogs): Generator<LogResult> {
  const before = new Map(known);
  const plainTopics = new Set<string>();
  const inUse: Log[] = [];
  const visit = (log: Log, untilMs: number | null): LogResult => {
    const { topic, folder } = log;
    known.delete(folder);
    try {
      const segments = segmentsIn(folder);
      const { ino, size, mtimeMs } = statSync(segments[0]?.path ?? folder);
      const version = `${ino} ${size} ${mtimeMs}`;
      const kind = before.get(folder) === version ? 'idempotent' : search(segments, untilMs ?? 0); // invariant 3
      if (kind === 'plain') plainTopics.add(topic);
      else known.set(folder, version);
      if (kind === 'stopped' && untilMs === null && Date.now() - mtimeMs < RECENT_MS) inUse.push(log);
      return { kind: kind === 'plain' ? kind : 'idempotent', topic };
    } catch (thrown) {
      return { kind: 'failed', error: messageOf(thrown) };
    }
  };
  known.clear();
  for (const log of logsIn(dir, topics && new Set(topics))) if (!plainTopics.has(log.topic)) yield visit(log, null); // invariant 1
  const endMs = performance.now() + DEEP_SEARCH_MS;
  for (const [index, log] of inUse.entries()) {
    const nowMs = performance.now();
    if (nowMs >= endMs) return;
    if (!plainTopics.has(log.topic)) yield visit(log, nowMs + (endMs - nowMs) / (inUse.length - index)); // invariant 2
  }
}

function logsIn(dir: string, topics: ReadonlySet<string> | null): readonly Log[] {
  return readdirSync(dir, { withFileTypes: true }).flatMap((entry) => {
    const topic = entry.isFile() ? null : topicOfFolder(entry.name);
    const isWanted = topic !== null && topic !== LOG_TOPIC && (topics?.has(topic) ?? true);
    return isWanted ? [{ topic, folder: join(dir, entry.name) }] : [];
  });
}

/** Goes beyond the last batches only until `untilMs`. `stopped`: it has not reached the end of the last minute. */
function search(segments: readonly Segment[], untilMs: number): 'plain' | 'idempotent' | 'stopped' {
  let count = 0;
  let newestMs: number | undefined;
  for (const { header } of batchesBackwards(segments)) {
    if (!header.hasProducerId) return 'plain';
    // Producers choose the timestamps, so they are compared only with each other.
    newestMs ??= header.maxTimestampMs;
    if (++count % LAST_BATCHES !== 0) continue;
    if (Math.abs(newestMs - header.maxTimestampMs) > RECENT_MS) break;
    if (performance.now() >= untilMs) return 'stopped';
  }
  return 'idempotent';
}
