/**
 * The saved tails in one of the broker's directories.
 *
 * Invariants:
 * 1. One call to the disk is in progress at a time, so a disk that hangs takes one thread of libuv's pool.
 * 2. A file gets its name only after its fsync, and is replaced only by a longer one.
 * 3. A tail that cannot be written leaves a marker. That stays in memory until the disk takes it.
 */
import { open, readdir, rename, rm, stat, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf, systemCodeOf } from '../../../base/error.ts';
import type { Log } from '../../../base/log.ts';
import { folderOf, type Tail } from '../logs/log-queries.ts';
import { StoredAges } from '../stored-ages.ts';
import { CAUSES, type Cause, isSavedName, markerName, markerText, savedName, UNFINISHED } from './tail-files.ts';
import type { TailLimits } from './tail-limits.ts';

/** Each file counts as at least this large, which limits their number. */
const MIN_FILE_BYTES = 64 * 1024;
const MAX_MARKERS = 10_000;
const OWNER_ONLY = 0o600;
const AGES_FILE = 'quorate-tails.ages';

interface FileFacts {
  readonly size: number;
}

export class TailDirectory {
  readonly path: string;
  readonly #limits: TailLimits;
  readonly #log: Log;
  readonly #onChange: () => void;
  readonly #saved = new Map<string, FileFacts>();
  /** null: it has not been written yet. */
  readonly #markers = new Map<string, FileFacts | null>();
  /** The tails in memory, by the names that their files will get. */
  readonly #waiting = new Map<string, Uint8Array>();
  readonly #ages: StoredAges;
  #waitingBytes = 0;
  #work: Promise<void> = Promise.resolve();
  #isScanQueued = false;
  #lastError: string | null = null;

  constructor(path: string, limits: TailLimits, log: Log, onChange: () => void) {
    this.path = path;
    this.#limits = limits;
    this.#log = log;
    this.#onChange = onChange;
    this.#ages = new StoredAges(join(path, AGES_FILE), () => performance.now());
    this.#enqueue(() => this.#ages.load());
  }

  get files(): readonly string[] {
    return [...this.#saved.keys()].map((name) => join(this.path, name));
  }

  /** One clause for each tail that is not on the disk. */
  get unsaved(): readonly string[] {
    return [
      ...[...this.#markers.keys()].map((name) => `${markerText(name)} (${join(this.path, name)})`),
      ...[...this.#waiting.keys()].map((name) => `${join(this.path, name)}, which waits in memory for the disk`),
    ];
  }

  get waitingBytes(): number {
    return this.#waitingBytes;
  }

  /** Resolves when the work so far has ended. */
  get idle(): Promise<void> {
    return this.#work;
  }

  /** Notices the files that have come and gone, deletes the expired ones, and writes the markers. */
  scan(): void {
    if (this.#isScanQueued) return;
    this.#isScanQueued = true;
    this.#enqueue(async () => {
      this.#isScanQueued = false;
      await this.#list();
      await this.#expire();
      await this.#writeMarkers();
      await this.#ages.save((name) => this.#saved.has(name) || this.#markers.has(name));
    });
  }

  has(tail: Tail, bytes: Uint8Array): boolean {
    const name = savedName(tail, bytes);
    return (this.#waiting.get(name)?.length ?? this.#saved.get(name)?.size ?? 0) >= bytes.length;
  }

  add(tail: Tail, bytes: Uint8Array): void {
    const name = savedName(tail, bytes);
    this.#waiting.set(name, bytes);
    this.#waitingBytes += bytes.length;
    this.#enqueue(async () => {
      try {
        await this.#write(tail, name, bytes);
      } catch (thrown) {
        const isFull = ['ENOSPC', 'EDQUOT'].includes(systemCodeOf(thrown) ?? '');
        this.noteUnsaved(tail, isFull ? 'full' : 'unwritable', messageOf(thrown));
      }
      if (this.#waiting.get(name) === bytes) this.#waiting.delete(name);
      this.#waitingBytes -= bytes.length;
    });
    this.#onChange();
  }

  noteUnsaved(tail: Tail, cause: Cause, error: string = CAUSES[cause]): void {
    const name = markerName(tail, cause);
    if (this.#markers.has(name)) return;
    this.#log('error', 'tail-not-saved', { partition: folderOf(tail), fromOffset: tail.fromOffset, error });
    if (this.#markers.size < MAX_MARKERS) this.#markers.set(name, null);
    this.scan();
    this.#onChange();
  }

  #enqueue(work: () => Promise<void>): void {
    const logError = (thrown: unknown): void => {
      const error = messageOf(thrown);
      if (error !== this.#lastError) this.#log('warn', 'tail-scan-failed', { dir: this.path, error });
      this.#lastError = error;
    };
    this.#work = this.#work.then(work).catch(logError).then(this.#onChange);
  }

  async #write(tail: Tail, name: string, bytes: Uint8Array): Promise<void> {
    if ((this.#saved.get(name)?.size ?? 0) >= bytes.length) return; // invariant 2
    const cause = await this.#lackOfSpace(name, bytes.length);
    if (cause !== null) return this.noteUnsaved(tail, cause);
    const [unfinished, file] = [join(this.path, UNFINISHED), join(this.path, name)];
    await rm(unfinished, { force: true });
    await writeFile(unfinished, bytes, { mode: OWNER_ONLY, flag: 'wx', flush: true });
    await rename(unfinished, file);
    for (const word of Object.keys(CAUSES)) {
      const marker = markerName(tail, word);
      if (this.#markers.delete(marker)) await rm(join(this.path, marker), { force: true });
    }
    const dir = await open(this.path, 'r');
    await dir.sync().finally(() => dir.close());
    this.#saved.set(name, { size: bytes.length });
    this.#log('warn', 'tail-saved', {
      partition: folderOf(tail),
      fromOffset: tail.fromOffset,
      bytes: bytes.length,
      file,
    });
  }

  async #lackOfSpace(name: string, bytes: number): Promise<Cause | null> {
    const { maxDiskBytes, reserveBytes, reserveShare } = this.#limits;
    let total = bytes;
    for (const [other, { size }] of this.#saved) if (other !== name) total += Math.max(size, MIN_FILE_BYTES);
    if (total > maxDiskBytes) return 'limit';
    const { bavail, blocks, bsize } = await statfs(this.path);
    return bavail * bsize - bytes < Math.min(reserveBytes, reserveShare * blocks * bsize) ? 'full' : null;
  }

  async #list(): Promise<void> {
    const names = new Set(await readdir(this.path));
    for (const files of [this.#saved, this.#markers])
      for (const [name, facts] of files) if (facts !== null && !names.has(name)) files.delete(name);
    for (const name of names) {
      if (!isSavedName(name) && markerText(name) === null) continue;
      const files = isSavedName(name) ? this.#saved : this.#markers;
      if (!files.has(name)) files.set(name, await stat(join(this.path, name)));
    }
    if (names.has(UNFINISHED)) await rm(join(this.path, UNFINISHED));
  }

  async #expire(): Promise<void> {
    for (const files of [this.#saved, this.#markers]) {
      for (const [name, facts] of files) {
        if (facts === null || this.#ages.ageMsOf(name) < this.#limits.retentionMs) continue;
        await rm(join(this.path, name), { force: true });
        files.delete(name);
        this.#log('warn', 'tail-expired', { file: join(this.path, name) });
      }
    }
  }

  async #writeMarkers(): Promise<void> {
    for (const [name, facts] of this.#markers) {
      if (facts !== null) continue;
      await writeFile(join(this.path, name), '', { mode: OWNER_ONLY });
      this.#markers.set(name, { size: 0 });
    }
  }
}
