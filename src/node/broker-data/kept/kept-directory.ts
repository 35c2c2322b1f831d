/**
 * Looks after one of the broker's directories: frees space, removes the files that nobody wants, and reads the broker's
 * checkpoints.
 *
 * Invariants:
 * 1. One call to the disk is in progress at a time, so a disk that hangs holds up no other.
 * 2. It needs no controller, and waits for no other work on kept files.
 */
import { link, rm, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { DiskSize } from '../../../base/disk-reserve.ts';
import { messageOf, systemCodeOf } from '../../../base/error.ts';
import type { Uuid } from '../../../base/uuid.ts';
import type { BrokerCheckpoints } from './broker-checkpoints.ts';
import { type KeptFile, sweep, TRIAL_LINK } from './kept-files.ts';

/** For the checkpoints, for the free space while nothing is kept, and for a removal that has failed. */
const SLOW_INTERVAL_MS = 10_000;

export interface DirectoryParts {
  readonly checkpoints: BrokerCheckpoints;
  diskSize(dir: string): Promise<DiskSize>;
  hasLinks(dir: string): boolean;
  /** Releases the topics that must make room. Returns whether the disk could keep another one. */
  onDiskSize(dir: string, disk: DiskSize): boolean;
  isWanted(dir: string, file: KeptFile): boolean;
  onSwept(): void;
  logError(during: string, thrown: unknown): void;
}

export class KeptDirectory {
  readonly path: string;
  readonly #parts: DirectoryParts;
  #isBusy = false;
  #slowDueMs = 0;
  #hasSpace = true;
  #hasHardLinks = false;
  #hasLooked = false;
  #sweeps = { wanted: 0, done: 0 };
  /** Of the last sweep: by topic id, or for the whole directory. */
  #errors: ReadonlyMap<Uuid, string> | string = new Map();

  constructor(path: string, parts: DirectoryParts) {
    this.path = path;
    this.#parts = parts;
  }

  get cannotKeep(): boolean {
    return this.#hasLooked && !(this.#hasSpace && this.#hasHardLinks);
  }

  get isSwept(): boolean {
    return this.#sweeps.done === this.#sweeps.wanted;
  }

  /** Why the last sweep may have left files of this topic; null: it has not. */
  errorOf(topicId: Uuid): string | null {
    return typeof this.#errors === 'string' ? this.#errors : (this.#errors.get(topicId) ?? null);
  }

  sweepSoon(): Promise<void> {
    this.#sweeps.wanted++;
    return this.#work(async () => {});
  }

  tick(nowMs: number): Promise<void> {
    return this.#work(async () => {
      const { path } = this;
      const { checkpoints, diskSize, hasLinks, onDiskSize } = this.#parts;
      const isSlowDue = nowMs >= this.#slowDueMs;
      if (isSlowDue) {
        this.#slowDueMs = nowMs + SLOW_INTERVAL_MS;
        if (typeof this.#errors === 'string' || this.#errors.size > 0) this.#sweeps.wanted++;
        await this.#attempt("the reading of the broker's checkpoints", () => checkpoints.read(path, nowMs));
        if (!this.#hasHardLinks) await this.#attempt('a trial of hard links', () => this.#tryHardLink());
      }
      if (isSlowDue || hasLinks(path)) this.#hasSpace = onDiskSize(path, await diskSize(path));
      this.#hasLooked = true;
    });
  }

  /** Invariant 1. The sweeps that are wanted meanwhile follow. */
  async #work(first: () => Promise<void>): Promise<void> {
    if (this.#isBusy) return;
    this.#isBusy = true;
    await this.#attempt('the look at the free space', first);
    while (!this.isSwept) {
      const { wanted } = this.#sweeps;
      this.#errors = await sweep(this.path, (file) => this.#parts.isWanted(this.path, file)).catch((thrown) =>
        systemCodeOf(thrown) === 'ENOENT' ? new Map() : messageOf(thrown),
      );
      this.#sweeps.done = wanted;
      const [error] = typeof this.#errors === 'string' ? [this.#errors] : this.#errors.values();
      if (error !== undefined) this.#parts.logError('the removal of kept files', error);
      this.#parts.onSwept();
    }
    this.#isBusy = false;
  }

  #attempt(during: string, work: () => Promise<void>): Promise<void> {
    return work().catch((thrown: unknown) => this.#parts.logError(during, thrown));
  }

  async #tryHardLink(): Promise<void> {
    const [file, second] = [join(this.path, TRIAL_LINK), join(this.path, `${TRIAL_LINK}.link`)];
    try {
      await rm(second, { force: true });
      await writeFile(file, '');
      await link(file, second);
      this.#hasHardLinks = true;
    } finally {
      for (const path of [second, file]) await rm(path, { force: true });
    }
  }
}

/** A disk that runs out of inodes counts as that full. Some file systems have no limit for them. */
export async function diskSize(dir: string): Promise<DiskSize> {
  const { bavail, blocks, bsize, ffree, files } = await statfs(dir);
  const freeBlocks = files > 0 ? Math.min(bavail, (blocks * ffree) / files) : bavail;
  return { totalBytes: blocks * bsize, freeBytes: freeBlocks * bsize };
}
