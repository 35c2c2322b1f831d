/**
 * Keeps the small files of a directory current: the mark of what is committed, the note of lost records, and the files
 * that format has written, apart from meta.properties. All of them are in memory, so they can be written again.
 *
 * Invariants:
 * 1. Files that are gone come back in an order in which no crash leaves a directory that looks like a new one: the mark
 *    first, and the quorum state last.
 * 2. One write runs at a time. After a lack of space it is tried again.
 */
import type { Raft } from '../../../raft/raft.ts';
import { replaceFileOps } from '../../storage/atomic-file.ts';
import { createMarkOps, raiseMarkOps } from '../../storage/committed-mark.ts';
import type { DiskOp } from '../../storage/disk.ts';
import { BOOTSTRAP_SNAPSHOT } from '../../storage/format.ts';
import { BOOTSTRAP_CHECKPOINT, COMMITTED_MARK, LOG_DIRECTORY, QUORUM_STATE } from '../../storage/layout.ts';
import { lostRecordsOps } from '../../storage/lost-records-file.ts';
import { RESTORE_POINT_FILE } from '../../storage/restore-point.ts';
import type { DriverContext } from '../context.ts';

export interface SmallFilesDependencies
  extends Pick<DriverContext, 'clock' | 'disk' | 'fatal' | 'log' | 'quorumState' | 'restored' | 'wake'> {
  readonly raft: Pick<Raft, 'committedEndOffset' | 'lostRecords'>;
}

/** The mark is raised at most this often. */
const MARK_INTERVAL_MS = 1_000;
const FORMATTED_FILES = [BOOTSTRAP_CHECKPOINT, BOOTSTRAP_SNAPSHOT, RESTORE_POINT_FILE];

export class SmallFiles {
  readonly #context: SmallFilesDependencies;
  readonly #formatted = new Map<string, Uint8Array>();
  /** The mark in the file; 0: there is no file. */
  #mark: number;
  #hasNotedLoss: boolean;
  #gone: readonly string[] = [];
  #isWriting = false;
  #notBeforeMs: number;
  #afterWrite: (() => void) | null = null;

  constructor(context: SmallFilesDependencies) {
    const { disk, restored, raft } = context;
    this.#context = context;
    this.#notBeforeMs = context.clock.monotonicMs();
    this.#mark = restored.committedMark ?? 0;
    this.#hasNotedLoss = raft.lostRecords !== null;
    for (const path of FORMATTED_FILES) {
      const size = disk.size(path);
      if (size !== null) this.#formatted.set(path, disk.readSync(path, 0, size));
    }
  }

  /** The files that must exist. An operator may remove the note of lost records. */
  get paths(): readonly string[] {
    return [...this.#formatted.keys(), QUORUM_STATE, ...(this.#mark > 0 ? [COMMITTED_MARK] : [])];
  }

  get areWhole(): boolean {
    return this.#gone.length === 0 && !this.#context.quorumState.isWriting;
  }

  get nextDeadlineMs(): number {
    return this.#isWriting || !this.#isOutdated() ? Number.POSITIVE_INFINITY : this.#notBeforeMs;
  }

  noteGone(paths: readonly string[]): void {
    this.#gone = [...new Set([...this.#gone, ...paths])];
    this.writeSoon();
  }

  writeSoon(): void {
    this.#notBeforeMs = this.#context.clock.monotonicMs();
  }

  run(nowMs: number): void {
    if (nowMs >= this.nextDeadlineMs) this.#write();
  }

  /** Writes what is outdated, and calls back. */
  close(done: () => void): void {
    if (this.#isWriting) this.#afterWrite = () => this.close(done);
    else if (this.#isOutdated()) {
      this.#afterWrite = done;
      this.#write();
    } else done();
  }

  #isOutdated(): boolean {
    const hasNewLoss = !this.#hasNotedLoss && this.#context.raft.lostRecords !== null;
    return hasNewLoss || this.#gone.length > 0 || this.#currentMark() > this.#mark;
  }

  #currentMark(): number {
    return Math.min(this.#context.raft.committedEndOffset, this.#context.log.durableEndOffset);
  }

  #write(): void {
    const { clock, disk, fatal, quorumState, raft, wake } = this.#context;
    const [mark, gone, { lostRecords }] = [this.#currentMark(), this.#gone, raft];
    const isNoteDue = lostRecords !== null && (!this.#hasNotedLoss || gone.length > 0);
    const ops = [
      ...this.#markOps(mark),
      ...(isNoteDue ? lostRecordsOps(lostRecords) : []),
      ...[...this.#formatted].flatMap(([path, bytes]) => (gone.includes(path) ? replaceFileOps(path, bytes) : [])),
    ];
    this.#isWriting = true;
    this.#notBeforeMs = clock.monotonicMs() + MARK_INTERVAL_MS;
    disk.run('snapshot', ops, (error) => {
      this.#isWriting = false;
      if (error === null) {
        this.#mark = mark;
        this.#hasNotedLoss = lostRecords !== null;
        if (this.#gone === gone) this.#gone = [];
        if (gone.includes(QUORUM_STATE)) quorumState.writeAgain();
      } else if (error.code !== 'NO_SPACE' && disk.list(LOG_DIRECTORY).length > 0) {
        // If the directory is gone, the check of the files notices that.
        fatal(new Error(`the disk failed: ${error.message}`));
        return;
      }
      const next = this.#afterWrite ?? wake;
      this.#afterWrite = null;
      next();
    });
  }

  #markOps(mark: number): readonly DiskOp[] {
    if (mark === 0) return [];
    return this.#mark === 0 || this.#gone.length > 0 ? createMarkOps(mark) : raiseMarkOps(mark);
  }
}
