/**
 * Deletes the files in which release 0.9 has saved the ends of logs, when the node has had them for seven days. They
 * have users' messages, so they must neither go sooner nor stay for good.
 */
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { StoredAges } from './stored-ages.ts';

const RETENTION_MS = 7 * 24 * 3_600_000;
const SCAN_INTERVAL_MS = 60_000;
const AGES_FILE = 'quorate-tails.ages';
/** A saved tail, the marker of one that could not be saved, or one whose write was interrupted. */
const TAIL_FILE = /^(\d{20}\..+\.tail\.(log|unsaved)|\.quorate-tail)$/;

/** For one of the broker's directories. */
export class OldTails {
  readonly #dir: string;
  readonly #log: Log;
  readonly #monotonicMs: () => number;
  #ages: StoredAges | null = null;
  #dueMs = 0;
  #lastError: string | null = null;

  constructor(dir: string, log: Log, monotonicMs: () => number = () => performance.now()) {
    this.#dir = dir;
    this.#log = log;
    this.#monotonicMs = monotonicMs;
  }

  /** Does nothing while a scan waits for the disk, and for good once no file is left. Never rejects. */
  async tick(): Promise<void> {
    if (this.#monotonicMs() < this.#dueMs) return;
    this.#dueMs = Number.POSITIVE_INFINITY;
    try {
      if ((await this.#expire()) === 0) return;
    } catch (thrown) {
      const error = messageOf(thrown);
      if (error !== this.#lastError) this.#log('warn', 'tail-scan-failed', { dir: this.#dir, error });
      this.#lastError = error;
    }
    this.#dueMs = this.#monotonicMs() + SCAN_INTERVAL_MS;
  }

  /** Returns how many files are left. */
  async #expire(): Promise<number> {
    const ages = this.#ages ?? new StoredAges(join(this.#dir, AGES_FILE), this.#monotonicMs);
    if (this.#ages === null) await ages.load();
    this.#ages = ages;
    const names = new Set((await readdir(this.#dir)).filter((name) => TAIL_FILE.test(name)));
    for (const name of names) {
      if (ages.ageMsOf(name) < RETENTION_MS) continue;
      await rm(join(this.#dir, name), { force: true });
      names.delete(name);
      this.#log('warn', 'tail-expired', { file: join(this.#dir, name) });
    }
    await ages.save((name) => names.has(name));
    return names.size;
  }
}
