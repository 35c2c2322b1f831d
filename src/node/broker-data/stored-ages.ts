/**
 * Counts how long a node has had each of its kept topics or saved tails, so that no wall clock decides when they go.
 *
 * Invariants:
 * 1. No age is too high. Only the time in which the node runs counts, and a lost or damaged file makes the ages zero.
 */
import { readFile, rename, rm, writeFile } from 'node:fs/promises';
import { systemCodeOf } from '../../base/error.ts';

const SAVE_INTERVAL_MS = 60_000;
const OWNER_ONLY = 0o600;
/** An age, and its key. The age comes first, so that a line which is cut off has no wrong one. */
const LINE = /^(\d{1,15}) (.+)\n/gm;

export class StoredAges {
  readonly #path: string;
  readonly #monotonicMs: () => number;
  /** By key: the time on the monotonic clock at which its age was zero. */
  readonly #sinceMs = new Map<string, number>();
  #savedMs: number;
  #mayHaveFile = false;

  constructor(path: string, monotonicMs: () => number) {
    this.#path = path;
    this.#monotonicMs = monotonicMs;
    this.#savedMs = monotonicMs();
  }

  /** Call it once, before the first age is needed. */
  async load(): Promise<void> {
    try {
      const text = await readFile(this.#path, 'utf8');
      this.#mayHaveFile = true;
      for (const [, ageMs, key = ''] of text.matchAll(LINE))
        this.#sinceMs.set(key, this.#monotonicMs() - Number(ageMs));
    } catch (thrown) {
      if (systemCodeOf(thrown) !== 'ENOENT') throw thrown;
    }
  }

  /** The first call for a new key begins to count. */
  ageMsOf(key: string): number {
    const nowMs = this.#monotonicMs();
    const sinceMs = this.#sinceMs.get(key) ?? nowMs;
    this.#sinceMs.set(key, sinceMs);
    return Math.floor(nowMs - sinceMs);
  }

  /** Forgets the keys that are not in use. Writes the others once a minute, or removes the file if none is left. */
  async save(isInUse: (key: string) => boolean): Promise<void> {
    for (const key of this.#sinceMs.keys()) if (!isInUse(key)) this.#sinceMs.delete(key);
    if (this.#sinceMs.size === 0) {
      if (this.#mayHaveFile) await rm(this.#path, { force: true });
      this.#mayHaveFile = false;
      this.#savedMs = this.#monotonicMs();
    } else if (this.#monotonicMs() - this.#savedMs >= SAVE_INTERVAL_MS) {
      this.#savedMs = this.#monotonicMs();
      this.#mayHaveFile = true;
      const lines = Array.from(this.#sinceMs.keys(), (key) => `${this.ageMsOf(key)} ${key}\n`);
      await writeFile(`${this.#path}.new`, lines.join(''), { mode: OWNER_ONLY });
      await rename(`${this.#path}.new`, this.#path);
    }
  }
}
