/**
 * Notices that files of a running controller were removed or emptied, as by a job that cleans up `*.log`, and has them
 * written again. The controller would not notice that otherwise, because it goes on writing to its open files.
 *
 * Invariants:
 * 1. A file counts as gone only if the controller needed it both before and after the look at it.
 * 2. The log continues in a new segment. The lost ones count as missing until a durable snapshot has their records.
 * 3. While all files are there, the check does not block the main thread.
 * 4. Nothing is written again without this controller's meta.properties. Its volume may be away, and whatever is
 *    written into the empty mount point is hidden when the volume returns. The open files are still the right ones.
 */
import { caught, QuorateError } from '../../../base/error.ts';
import { META_PROPERTIES, snapshotPath } from '../../storage/layout.ts';
import { loadMetaProperties } from '../../storage/meta-properties.ts';
import type { DriverContext } from '../context.ts';
import type { SnapshotStore } from '../snapshots/snapshot-store.ts';
import type { SmallFiles } from './small-files.ts';

export type FileWatchDependencies = Pick<
  DriverContext,
  'clock' | 'directoryId' | 'disk' | 'guard' | 'log' | 'report' | 'wake'
>;

export const FILE_CHECK_INTERVAL_MS = 5_000;
/** No file of a controller begins with this many zeros. One does that was emptied, and then written to. */
const HEAD_BYTES = 16;

export class FileWatch {
  readonly #context: FileWatchDependencies;
  readonly #small: SmallFiles;
  readonly #snapshots: SnapshotStore;
  #checkAtMs: number;
  #missing: readonly string[] = [];
  /** The directory does not have this controller's meta.properties (invariant 4). */
  #isAway = false;
  /** Files of the log that are gone. They are replaced once the small files are back. */
  #toReplace: readonly string[] = [];

  constructor(context: FileWatchDependencies, small: SmallFiles, snapshots: SnapshotStore) {
    this.#context = context;
    this.#small = small;
    this.#snapshots = snapshots;
    this.#checkAtMs = context.clock.monotonicMs() + FILE_CHECK_INTERVAL_MS;
  }

  /** The files that were gone, until all of their content is on disk again. */
  get missing(): readonly string[] {
    return this.#isAway ? [META_PROPERTIES, ...this.#missing] : this.#missing;
  }

  get nextDeadlineMs(): number {
    return this.#checkAtMs;
  }

  run(nowMs: number): void {
    if (nowMs >= this.#checkAtMs) this.#check();
    if (this.#missing.length > 0 && !this.#isAway && this.#small.areWhole) this.#mend();
  }

  #neededPaths(): readonly string[] {
    const snapshot = this.#snapshotPath();
    return [...this.#small.paths, ...this.#context.log.durablePaths(), ...(snapshot === null ? [] : [snapshot])];
  }

  #snapshotPath(): string | null {
    const { latest } = this.#snapshots;
    return latest && snapshotPath(latest.id);
  }

  #check(): void {
    const { clock, disk, guard, wake } = this.#context;
    const paths = [META_PROPERTIES, ...this.#neededPaths()];
    let left = paths.length;
    let isSuspicious = this.#isAway;
    this.#checkAtMs = Number.POSITIVE_INFINITY;
    for (const path of paths) {
      disk.read(path, 0, HEAD_BYTES, (head) => {
        isSuspicious ||= !(head instanceof Uint8Array) || isBlank(head);
        if (--left > 0) return;
        this.#checkAtMs = clock.monotonicMs() + FILE_CHECK_INTERVAL_MS;
        if (isSuspicious) guard(() => this.#findGone());
        wake();
      });
    }
  }

  /** The controller may have removed a file itself in the meantime, so this looks again (invariant 1). */
  #findGone(): void {
    const { disk, report } = this.#context;
    const gone = this.#neededPaths().filter((path) => !disk.size(path) || this.#hasBlankHead(path));
    this.#lookForDirectory();
    if (this.#isAway || gone.length === 0) return;
    const files = gone.filter((path) => !this.#missing.includes(path));
    if (files.length > 0) report('error', 'files-gone', { files });
    this.#missing = [...this.#missing, ...files];
    this.#toReplace = gone;
    this.#small.noteGone(gone);
  }

  #lookForDirectory(): void {
    const { directoryId, disk, report } = this.#context;
    const found = caught(() => loadMetaProperties(disk));
    // A file that does not open may still be the right one.
    if (found instanceof QuorateError && disk.size(META_PROPERTIES)) {
      report('warn', 'file-unreadable', { reason: found.message });
      return;
    }
    const isAway = found instanceof QuorateError || found?.directoryId !== directoryId;
    if (isAway && !this.#isAway) report('error', 'files-gone', { files: [META_PROPERTIES] });
    if (!isAway && this.#isAway) report('info', 'directory-is-back', {});
    this.#isAway = isAway;
  }

  /** A file may exist and still not open, as when the process has too many open files. That is no loss. */
  #hasBlankHead(path: string): boolean {
    try {
      return isBlank(this.#context.disk.readSync(path, 0, HEAD_BYTES));
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      this.#context.report('warn', 'file-unreadable', { reason: thrown.message });
      return false;
    }
  }

  #mend(): void {
    const { log, report } = this.#context;
    if (this.#toReplace.length > 0) {
      log.noteGone(this.#toReplace);
      this.#snapshots.noteGone(this.#toReplace);
      this.#toReplace = [];
    }
    if (log.goneEndOffset !== null || log.isRemovingFiles || this.#snapshots.latestIsBad) return;
    report('warn', 'files-written-again', { files: this.#missing });
    this.#missing = [];
  }
}

function isBlank(head: Uint8Array): boolean {
  return head.every((byte) => byte === 0);
}
