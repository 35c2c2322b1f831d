/** Looks for the partitions that a running broker has set aside. It lists one directory at a time: a disk may hang. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf, systemCodeOf } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { MAX_STRAY_NAMES, type StrayPartitions } from '../../schema/commands/reports/stray-partitions.ts';
import { PARTITION_METADATA, topicIdOf } from './kept/link-folders.ts';

const INTERVAL_MS = 50_000;
const STRAY_FOLDER = /^(.+-\d+)\.[^.]+-stray$/;

interface Stray {
  /** Such as `orders-0`. */
  readonly name: string;
  /** null: the folder has none. */
  readonly topicId: string | null;
}

export class StrayScan {
  readonly #dirs: readonly string[];
  readonly #log: Log;
  readonly #loggedDirs = new Set<string>();
  readonly #isDeleted: (topicId: string) => boolean;
  #found: StrayPartitions | null = null;
  #topicIds: readonly (string | null)[] = [];
  #brokerEpoch: number | null = null;
  #dueMs = 0;
  #isBusy = false;

  constructor(dirs: readonly string[], log: Log, isDeleted: (topicId: string) => boolean) {
    this.#isDeleted = isDeleted;
    this.#dirs = dirs;
    this.#log = log;
  }

  /** null: the last scan found none. */
  get found(): StrayPartitions | null {
    // A node that was down learns of the deletions only after the scan.
    const areDeleted = this.#topicIds.every((topicId) => topicId !== null && this.#isDeleted(topicId));
    return this.#found !== null && areDeleted ? { ...this.#found, areOfDeletedTopics: true } : this.#found;
  }

  /** Scans after each start of the broker, and then at intervals. `brokerEpoch` null: it is down. Never rejects. */
  async tick(nowMs: number, brokerEpoch: number | null): Promise<void> {
    if (this.#isBusy || brokerEpoch === null || (brokerEpoch === this.#brokerEpoch && nowMs < this.#dueMs)) return;
    this.#isBusy = true;
    this.#brokerEpoch = brokerEpoch;
    this.#dueMs = nowMs + INTERVAL_MS;
    const strays: Stray[] = [];
    for (const dir of this.#dirs) for (const stray of await this.#straysIn(dir)) strays.push(stray);
    const names = new Set(strays.map(({ name }) => name));
    this.#topicIds = [...new Set(strays.map(({ topicId }) => topicId))];
    this.#found = names.size === 0 ? null : { count: names.size, names: [...names].sort().slice(0, MAX_STRAY_NAMES) };
    this.#isBusy = false;
  }

  async #straysIn(dir: string): Promise<readonly Stray[]> {
    try {
      const strays: Stray[] = [];
      for (const folder of await readdir(dir)) {
        const name = STRAY_FOLDER.exec(folder)?.[1];
        if (name !== undefined) strays.push({ name, topicId: await readTopicId(join(dir, folder)) });
      }
      return strays;
    } catch (thrown) {
      if (!this.#loggedDirs.has(dir)) this.#log('warn', 'probe-failed', { dir, error: messageOf(thrown) });
      this.#loggedDirs.add(dir);
      return [];
    }
  }
}

async function readTopicId(folder: string): Promise<string | null> {
  try {
    return topicIdOf(await readFile(join(folder, PARTITION_METADATA), 'latin1'));
  } catch (thrown) {
    // The folder is still a stray one, only of an unknown topic.
    if (systemCodeOf(thrown) === null) throw thrown;
    return null;
  }
}
