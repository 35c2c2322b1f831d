/**
 * Remembers two of the broker's checkpoints, because a deletion destroys what they say: where each log started, and how
 * far the coordinators' logs had got.
 *
 * Invariants:
 * 1. A start belongs to the topic whose id was in the folder when the start was read.
 * 2. The marks are from before a moment at which the node knew of all deletions. So each deletion that it hears of
 *    later has its records after them.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { systemCodeOf } from '../../../base/error.ts';
import type { Uuid } from '../../../base/uuid.ts';
import type { Marks } from './kept-files.ts';
import { PARTITION_METADATA, topicIdOf } from './link-folders.ts';

/** It has only the logs that start within a segment, or in remote storage. */
const LOG_STARTS = 'log-start-offset-checkpoint';
const HIGH_WATERMARKS = 'replication-offset-checkpoint';
const ENTRY = /^(\S+) (\d+) (\d+)$/gm;
/** A broker that was down at a deletion may have to recover its logs before it gives up the folders. */
const STARTS_REMEMBERED_MS = 30 * 60_000;
/** Older marks would include offsets that were deleted for other reasons. */
export const MARKS_VALID_MS = 5 * 60_000;

interface Readings {
  /** The last two contents of {@link HIGH_WATERMARKS}. A leader that was just deposed may not know of a deletion. */
  readonly older: string;
  readonly newer: string;
  /** By line of {@link LOG_STARTS}: the id in its folder. */
  readonly topicIds: ReadonlyMap<string, string | null>;
}

export class BrokerCheckpoints {
  readonly #dirCount: number;
  /** By directory. */
  readonly #readings = new Map<string, Readings>();
  /** By topic id and partition. */
  readonly #starts = new Map<string, { readonly offset: number; readonly seenMs: number }>();
  #safe: { readonly texts: readonly string[]; readonly atMs: number; marks?: Marks } | null = null;

  constructor(dirCount: number) {
    this.#dirCount = dirCount;
  }

  /** Rejects if the directory has failed. It then counts as empty, or as unchanged. */
  async read(dir: string, nowMs: number): Promise<void> {
    const before = this.#readings.get(dir);
    try {
      const newer = await textOf(join(dir, HIGH_WATERMARKS));
      const topicIds = new Map<string, string | null>();
      for (const [line, topic, partition, offset] of (await textOf(join(dir, LOG_STARTS))).matchAll(ENTRY)) {
        const metadata = join(dir, `${topic}-${partition}`, PARTITION_METADATA);
        const topicId = before?.topicIds.get(line) ?? topicIdOf(await textOf(metadata)); // invariant 1
        topicIds.set(line, topicId);
        if (topicId !== null) this.#starts.set(`${topicId} ${partition}`, { offset: Number(offset), seenMs: nowMs });
      }
      this.#readings.set(dir, { older: before?.newer ?? newer, newer, topicIds });
    } finally {
      if (!this.#readings.has(dir)) this.#readings.set(dir, { older: '', newer: '', topicIds: new Map() });
      for (const [key, { seenMs }] of this.#starts) if (nowMs - seenMs > STARTS_REMEMBERED_MS) this.#starts.delete(key);
    }
  }

  startOf(topicId: Uuid, partition: number): number | undefined {
    return this.#starts.get(`${topicId} ${partition}`)?.offset;
  }

  /** Call it when the controller has said that the node knows of all deletions (invariant 2). */
  noteUpToDate(atMs: number): void {
    if (this.#readings.size === this.#dirCount)
      this.#safe = { texts: Array.from(this.#readings.values(), ({ older }) => older), atMs };
  }

  /** For the deletions that the node hears of now; null: they may be older than all that it has read. */
  marksAt(nowMs: number): Marks | null {
    const safe = this.#safe;
    if (safe === null || nowMs - safe.atMs > MARKS_VALID_MS) return null;
    safe.marks ??= {
      offsets: offsetsIn(safe.texts, '__consumer_offsets'),
      transactions: offsetsIn(safe.texts, '__transaction_state'),
    };
    return safe.marks;
  }
}

/** By partition; 0: it has no entry. */
function offsetsIn(texts: readonly string[], topic: string): readonly number[] {
  const offsets: (number | undefined)[] = [];
  for (const [, partition, offset] of texts.join('\n').matchAll(new RegExp(`^${topic} (\\d{1,5}) (\\d{1,15})$`, 'gm')))
    offsets[Number(partition)] = Number(offset);
  return Array.from(offsets, (offset) => offset ?? 0);
}

/** Empty: the file does not exist. */
async function textOf(path: string): Promise<string> {
  try {
    return await readFile(path, 'latin1');
  } catch (thrown) {
    if (systemCodeOf(thrown) === 'ENOENT') return '';
    throw thrown;
  }
}
