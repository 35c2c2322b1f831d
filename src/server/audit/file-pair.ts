/**
 * Two files of audit entries that take turns: when the newer one is full, the older one is replaced.
 *
 * Invariants:
 * 1. Only one write runs at a time. If it fails, this is logged once, the entries stay in memory, and the write is
 *    repeated.
 * 2. `sinceMs` is never earlier than an entry that was dropped or found damaged.
 * 3. Entries that are carried over fill half of the new file at most.
 */
import { messageOf } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { Disk } from '../../engine/storage/disk.ts';
import { CORRUPT_SUFFIX } from '../../engine/storage/layout.ts';
import type { AuditEntry } from '../../schema/audit.ts';
import { AuditFile, type PathOf } from './audit-file.ts';

/** The gap after a write, so that a busy controller writes many entries at once. */
const WRITE_GAP_MS = 50;
const RETRY_MS = 5_000;

export interface FilePairOptions {
  readonly disk: Disk;
  readonly log: Log;
  readonly wallMs: () => number;
  readonly pathOf: PathOf;
  /** How far back the entries reach if there are no files yet. */
  readonly beginMs: number;
  /** Which entries of the replaced file move into the new one, the most deserving first. Default: none. */
  readonly carryOver?: (replaced: readonly AuditEntry[], staying: readonly AuditEntry[]) => readonly AuditEntry[];
}

export class FilePair {
  readonly #options: FilePairOptions;
  #previous: AuditFile | null;
  #current: AuditFile;
  #gap: NodeJS.Timeout | null = null;
  #isWriting = false;
  #hasFailed = false;
  /** Resolves `close`; null: the files are open. */
  #closed: (() => void) | null = null;

  /** Loads the entries of earlier runs. Blocks while it reads. */
  constructor(options: FilePairOptions) {
    this.#options = options;
    const found = [this.#load(0), this.#load(1)];
    const [newest, older] = found
      .filter((file) => file instanceof AuditFile)
      .sort((a, b) => b.header.sequence - a.header.sequence);
    if (newest === undefined || found.includes('lost')) {
      const sequence = (newest?.header.sequence ?? -1) + 1;
      const sinceMs = found.includes('lost') ? options.wallMs() : options.beginMs;
      this.#previous = newest ?? null;
      this.#current = new AuditFile(options.pathOf, { sequence, sinceMs, continues: false });
    } else {
      this.#previous = older ?? null;
      this.#current = newest;
    }
  }

  /** In the order in which they were added to the files. */
  entries(): readonly AuditEntry[] {
    return [...(this.#previous?.entries ?? []), ...this.#current.entries];
  }

  /** No entry from this time on is missing. */
  get sinceMs(): number {
    const [previous, { header, intactSinceMs }] = [this.#previous, this.#current];
    if (intactSinceMs !== null) return intactSinceMs;
    if (!header.continues || previous?.header.sequence !== header.sequence - 1) return header.sinceMs;
    return previous.intactSinceMs ?? previous.header.sinceMs;
  }

  /** Returns the size of the entry in bytes. */
  append(entry: AuditEntry): number {
    for (;;) {
      const bytes = this.#current.tryAdd(entry);
      if (bytes !== null) return bytes;
      // Entries of the same millisecond may be in the full file, which is dropped first (invariant 2).
      this.#beginFile(entry.wallMs + 1);
    }
  }

  /** Begins to write what is new. Files that would say no more than their absence are not created. */
  write(): void {
    if (this.#isWriting || this.#gap !== null) return;
    const file = this.#previous?.isWritten === false ? this.#previous : this.#current;
    if (file.isWritten || (file.entries.length === 0 && file.header.sinceMs === 0)) {
      this.#closed?.();
      return;
    }
    this.#isWriting = true;
    file.write(this.#options.disk, (problem) => {
      this.#isWriting = false;
      if (problem !== null && !this.#hasFailed) this.#warn(file.path, `it is not written: ${problem}`);
      this.#hasFailed = problem !== null;
      if (this.#closed === null) this.#writeAfter(problem === null ? WRITE_GAP_MS : RETRY_MS);
      else if (problem === null) this.write();
      else this.#closed();
    });
  }

  /** Writes what is left. Resolves when that is done or has failed. */
  close(): Promise<void> {
    if (this.#gap !== null) clearTimeout(this.#gap);
    this.#gap = null;
    return new Promise((resolve) => {
      this.#closed = resolve;
      this.write();
    });
  }

  #beginFile(sinceMs: number): void {
    const { pathOf, carryOver } = this.#options;
    const [replaced, full] = [this.#previous, this.#current];
    this.#previous = full;
    this.#current = new AuditFile(pathOf, { sequence: full.header.sequence + 1, sinceMs, continues: true });
    for (const entry of carryOver?.(replaced?.entries ?? [], full.entries) ?? []) {
      if (this.#current.isHalfFull) break; // invariant 3
      this.#current.tryAdd(entry);
    }
  }

  #writeAfter(ms: number): void {
    this.#gap = setTimeout(() => {
      this.#gap = null;
      this.write();
    }, ms).unref();
  }

  /** null: there is no such file. */
  #load(sequence: number): AuditFile | 'lost' | null {
    const { disk, wallMs, pathOf } = this.#options;
    const path = pathOf(sequence);
    try {
      const file = AuditFile.read(disk, pathOf, sequence, wallMs());
      if (typeof file !== 'string') {
        if (file !== null && file.intactSinceMs !== null) this.#warn(path, 'damaged lines were skipped');
        return file;
      }
      disk.runSync([{ kind: 'rename', from: path, to: `${path}${CORRUPT_SUFFIX}` }]);
      this.#warn(path, `${file}; it was renamed to ${path}${CORRUPT_SUFFIX}`);
    } catch (thrown) {
      this.#warn(path, messageOf(thrown));
    }
    return 'lost';
  }

  #warn(file: string, reason: string): void {
    this.#options.log('warn', 'audit-log-failed', { file, reason });
  }
}
