/**
 * Finds the topics that get the most messages. Kafka writes the high watermarks of all replicas in a directory to one
 * file, every 5 s by default. This compares its versions. It reads one directory at a time, because a disk may hang.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf, systemCodeOf } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';

const INTERVAL_MS = 15_000;
const FILE = 'replication-offset-checkpoint';
const ENTRY = /^(\S+) \d+ (\d+)\r?$/gm;
/** Each reading keeps this share of the earlier traffic, so that a topic stays known through a pause. */
const DECAY = 0.75;
const MIN_TRAFFIC = 0.001;

interface Sum {
  replicas: number;
  offsets: number;
}

/** `traffic`: the recent messages for each replica. */
type Reading = Readonly<Sum> & { readonly traffic: number };

export class TopicTraffic {
  readonly #dirs: readonly string[];
  readonly #log: Log;
  readonly #onReading: (busiestFirst: readonly string[]) => void;
  readonly #loggedDirs = new Set<string>();
  #topics: ReadonlyMap<string, Reading> = new Map();
  #isReading = false;
  #dueMs = 0;

  constructor(dirs: readonly string[], log: Log, onReading: (busiestFirst: readonly string[]) => void) {
    this.#dirs = dirs;
    this.#log = log;
    this.#onReading = onReading;
  }

  tick(nowMs: number): void {
    if (nowMs < this.#dueMs) return;
    this.#dueMs = nowMs + INTERVAL_MS;
    void this.read();
  }

  /** Does nothing while the last call still waits for a disk. */
  async read(): Promise<void> {
    if (this.#isReading) return;
    this.#isReading = true;
    const sums = new Map<string, Sum>();
    for (const dir of this.#dirs) addUp(await this.#textIn(dir), sums);
    this.#topics = new Map([...sums].map(([topic, sum]) => [topic, readingOf(sum, this.#topics.get(topic))]));
    this.#isReading = false;
    const busy = [...this.#topics].filter(([, { traffic }]) => traffic >= MIN_TRAFFIC);
    this.#onReading(busy.sort(([, a], [, b]) => b.traffic - a.traffic).map(([topic]) => topic));
  }

  async #textIn(dir: string): Promise<string> {
    try {
      return await readFile(join(dir, FILE), 'latin1');
    } catch (thrown) {
      // A directory without partitions may have no such file.
      if (systemCodeOf(thrown) === 'ENOENT' || this.#loggedDirs.has(dir)) return '';
      this.#loggedDirs.add(dir);
      this.#log('warn', 'probe-failed', { dir, error: messageOf(thrown) });
      return '';
    }
  }
}

function addUp(text: string, sums: Map<string, Sum>): void {
  for (const [, topic = '', offset] of text.matchAll(ENTRY)) {
    const sum = sums.get(topic) ?? { replicas: 0, offsets: 0 };
    sum.replicas++;
    sum.offsets += Number(offset);
    sums.set(topic, sum);
  }
}

/** The messages that a new replica brings along are no traffic. */
function readingOf({ replicas, offsets }: Sum, before: Reading | undefined): Reading {
  const messages = before?.replicas === replicas ? Math.max(0, offsets - before.offsets) : 0;
  return { replicas, offsets, traffic: DECAY * (before?.traffic ?? 0) + messages / replicas };
}
