/**
 * Saves a controller's backups on a schedule. The files in the directory say when the next one is due, so a restart
 * changes nothing.
 *
 * Invariants:
 * 1. The controller's process never touches the directory, and never waits for the process that does.
 * 2. At most one such process is alive.
 * 3. The age is that of a file that was read back. It counts from before the leader confirmed the metadata.
 */
import { assertNever } from '../../base/assert.ts';
import { messageOf } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { BackupStatus } from '../metrics/scrape.ts';
import { BackupProcess } from './backup-process.ts';
import { type MetadataSource, sendMetadata } from './send-metadata.ts';
import type { BackupTask, WorkerProgress } from './worker-messages.ts';

/** The pause after a failure, and how long a backup waits for a leader. Neither is longer than the interval. */
const RETRY_MS = 60_000;
const LEADER_TIMEOUT_MS = 30_000;
/** The pause if a backup takes longer than the interval. */
const MIN_PAUSE_MS = 500;

export interface BackupScheduleParts extends MetadataSource {
  readonly task: BackupTask;
  readonly timeoutMs: number;
  readonly log: Log;
}

export class BackupSchedule {
  readonly #parts: BackupScheduleParts;
  #worker: BackupProcess | null = null;
  #timer: NodeJS.Timeout | undefined;
  #savedMs: number | null = null;
  #failures = 0;
  #problem: string | null = null;
  #isClosed = false;

  constructor(parts: BackupScheduleParts) {
    this.#parts = parts;
  }

  start(): void {
    this.#runAfter(0);
  }

  /** Why the last attempt has failed; null: it has not. */
  get problem(): string | null {
    return this.#problem;
  }

  status(): BackupStatus {
    const { clock, task } = this.#parts;
    const ageMs = this.#savedMs === null ? Number.POSITIVE_INFINITY : Math.max(0, clock.wallMs() - this.#savedMs);
    return { ageMs, intervalMs: task.intervalMs, failures: this.#failures };
  }

  /** Abandons a backup that is being saved. The next start saves it. */
  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#worker?.end('the controller is stopping');
  }

  #runAfter(pauseMs: number): void {
    this.#timer = setTimeout(() => void this.#run(), pauseMs).unref();
  }

  async #run(): Promise<void> {
    const { task, log } = this.#parts;
    const reason = await this.#attempt().catch(messageOf);
    if (this.#isClosed) return;
    this.#problem = reason;
    if (reason === null) {
      this.#runAfter(Math.max(MIN_PAUSE_MS, task.intervalMs - this.status().ageMs));
      return;
    }
    this.#failures++;
    const retryMs = Math.min(RETRY_MS, task.intervalMs);
    log('warn', 'backup-failed', { dir: task.dir, reason, retryMs });
    this.#runAfter(retryMs);
  }

  /** Returns why it has failed; null: it has not. */
  async #attempt(): Promise<string | null> {
    const { task, timeoutMs } = this.#parts;
    if (this.#worker?.isAlive === true)
      return `the process of the last backup still waits for ${task.dir}: check its disk or file server`;
    const worker: BackupProcess = new BackupProcess(task, timeoutMs, (progress) => this.#onProgress(worker, progress));
    this.#worker = worker;
    return worker.outcome;
  }

  #onProgress(worker: BackupProcess, progress: WorkerProgress): void {
    const { task, log } = this.#parts;
    switch (progress.kind) {
      case 'found':
        this.#savedMs = progress.savedMs;
        return;
      case 'damaged':
        log('warn', 'backup-damaged', { file: progress.file, reason: progress.reason });
        return;
      case 'due':
        sendMetadata(this.#parts, worker, Math.min(LEADER_TIMEOUT_MS, task.intervalMs)).catch((thrown: unknown) =>
          worker.end(messageOf(thrown)),
        );
        return;
      case 'saved': {
        const { savedMs, file, endOffset, sizeBytes } = progress;
        this.#savedMs = savedMs;
        log('info', 'backup-saved', { file, endOffset, sizeBytes });
        return;
      }
      default:
        assertNever(progress);
    }
  }
}
