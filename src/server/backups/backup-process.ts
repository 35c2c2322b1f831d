/**
 * The process that does one task in the backup directory. It is a process and not a thread: a thread that is stuck on a
 * file server would keep the controller from ending.
 */

import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { packageFile } from '../../base/package-files.ts';
import { IS_WINDOWS } from '../../base/platform.ts';
import type { WorkerInput, WorkerOutput, WorkerProgress, WorkerTask } from './worker-messages.ts';

/** Built by `tools/program.config.mjs`. */
const PROGRAM = fileURLToPath(packageFile('dist/program/backup-worker.js'));
/** How much of the error output of a crashed process is reported. */
const MAX_ERROR_LENGTH = 2_000;

export class BackupProcess {
  #settle: (problem: string | null) => void = () => {};
  /** Why the task has failed; null: it is done. This does not wait for the end of the process. */
  readonly outcome = new Promise<string | null>((resolve) => {
    this.#settle = resolve;
  });
  readonly #child: ChildProcess;
  readonly #timeout: NodeJS.Timeout;
  #hasOutcome = false;

  /** Throws if the system cannot start a process. */
  constructor(task: WorkerTask, timeoutMs: number, onProgress: (progress: WorkerProgress) => void = () => {}) {
    // `detached`: Ctrl-C in a terminal is for the controller, which then ends this process.
    this.#child = fork(PROGRAM, {
      cwd: '/',
      // Windows would open a window for it.
      detached: !IS_WINDOWS,
      execArgv: [],
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    const late = `the work in ${task.dir} has not finished within ${timeoutMs} ms: check its disk or file server`;
    this.#timeout = setTimeout(() => this.end(late), timeoutMs);
    let errors = '';
    this.#child.stderr?.on('data', (chunk: Buffer) => {
      errors = (errors + chunk.toString()).slice(0, MAX_ERROR_LENGTH);
    });
    this.#child.on('error', (error) => this.end(`the backup process cannot run: ${error.message}`));
    this.#child.on('close', (code, signal) =>
      this.end(`the backup process has ended with ${signal ?? `exit code ${code}`} ${errors}`.trim()),
    );
    this.#child.on('message', (output: WorkerOutput) => {
      if (output.kind === 'ended') this.end(output.problem);
      else if (!this.#hasOutcome) onProgress(output);
    });
    this.send(task);
  }

  get hasOutcome(): boolean {
    return this.#hasOutcome;
  }

  /** A process that waits for a disk may outlive its kill. */
  get isAlive(): boolean {
    const { pid, exitCode, signalCode } = this.#child;
    return pid !== undefined && exitCode === null && signalCode === null;
  }

  /** Calls back when the system has taken the message. If it cannot, the process has ended, and `outcome` says how. */
  send(message: WorkerTask | WorkerInput, sent: () => void = () => {}): void {
    if (this.#hasOutcome || !this.#child.connected) return;
    this.#child.send(message, (error) => {
      if (error === null) sent();
    });
  }

  /** Sets the outcome, unless there is one, and kills the process. Nothing waits for its end. */
  end(problem: string | null): void {
    if (this.#hasOutcome) return;
    this.#hasOutcome = true;
    clearTimeout(this.#timeout);
    if (this.isAlive) this.#child.kill('SIGKILL');
    this.#child.stderr?.destroy();
    this.#child.channel?.unref();
    this.#child.unref();
    this.#settle(problem);
  }
}
