/**
 * Searches the newest batches of the logs in one of the broker's directories for one without a producer id. The calls
 * block.
 *
 * Invariants:
 * 1. The last batches of every log are read, however old they are.
 * 2. A busy producer must not hide a rare one. So the last minute of each log in use is read too, as far as a limited
 *    time allows. These logs share that time equally.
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

/** What one search of one log has shown. `deeper`: it has stopped within the last minute. */
export type LogResult =
  | { readonly kind: 'plain' | 'idempotent' | 'deeper'; readonly topic: string }
  | { readonly kind: 'failed'; readonly error: string };

interface Log {
  readonly topic: string;
  readonly folder: string;
}

/** `topics` null: all. It yields after each log, so that the caller can show progress. */
export function* queryDirectory(dir: string, topics: readonly string[] | null): Generator<LogResult> {
  const plainTopics = new Set<string>();
  const inUse: Log[] = [];
  const noted = (result: LogResult): LogResult => {
    if (result.kind === 'plain') plainTopics.add(result.topic);
    return result;
  };
  for (const log of logsIn(dir, topics && new Set(topics))) {
    if (plainTopics.has(log.topic)) continue;
    const result = noted(search(log, 0)); // invariant 1
    if (result.kind === 'deeper') inUse.push(log);
    yield result;
  }
  const endMs = performance.now() + DEEP_SEARCH_MS;
  for (const [index, log] of inUse.entries()) {
    const nowMs = performance.now();
    if (nowMs >= endMs) return;
    if (!plainTopics.has(log.topic)) yield noted(search(log, nowMs + (endMs - nowMs) / (inUse.length - index))); // invariant 2
  }
}

function logsIn(dir: string, topics: ReadonlySet<string> | null): readonly Log[] {
  return readdirSync(dir, { withFileTypes: true }).flatMap((entry) => {
    const topic = entry.isFile() ? null : topicOfFolder(entry.name);
    const isWanted = topic !== null && topic !== LOG_TOPIC && (topics?.has(topic) ?? true);
    return isWanted ? [{ topic, folder: join(dir, entry.name) }] : [];
  });
}

/** Goes beyond the last batches only until `untilMs`. */
function search({ topic, folder }: Log, untilMs: number): LogResult {
  try {
    const segments = segmentsIn(folder);
    let count = 0;
    let newestMs: number | undefined;
    for (const { header } of batchesBackwards(segments)) {
      if (!header.hasProducerId) return { kind: 'plain', topic };
      // Producers choose the timestamps, so they are compared only with each other.
      newestMs ??= header.maxTimestampMs;
      if (++count % LAST_BATCHES !== 0) continue;
      if (Math.abs(newestMs - header.maxTimestampMs) > RECENT_MS) break;
      if (performance.now() >= untilMs) return { kind: isInUse(segments) ? 'deeper' : 'idempotent', topic };
    }
    return { kind: 'idempotent', topic };
  } catch (thrown) {
    return { kind: 'failed', error: messageOf(thrown) };
  }
}

function isInUse([newest]: readonly Segment[]): boolean {
  return newest !== undefined && Date.now() - statSync(newest.path).mtimeMs < RECENT_MS;
}
