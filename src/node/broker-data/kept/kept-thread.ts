/** Runs the jobs on kept files in a thread, which exists only while there is work, unless it is told to stay. */
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { messageOf, systemCodeOf } from '../../../base/error.ts';
import { packageFile } from '../../../base/package-files.ts';
import type { JobRequest, JobResponse, JobRunner, Jobs } from './kept-jobs.ts';

/** Built by `tools/program.config.mjs`. */
const PROGRAM = fileURLToPath(packageFile('dist/program/kept-worker.js'));
const IDLE_MS = 5_000;

export class KeptThread implements JobRunner {
  /** The callers that wait, in the order of their requests. */
  readonly #waiting: ((response: JobResponse) => void)[] = [];
  #worker: Worker | null = null;
  #idleTimer: NodeJS.Timeout | undefined;
  #mustStay = false;
  #hasFailed = false;

  /** Whether the last thread could not be started, or has ended with an error. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /** Starts the thread now, and keeps it. A job then runs even if the node has reached a limit of threads. */
  stay(): void {
    this.#mustStay = true;
    clearTimeout(this.#idleTimer);
    this.#worker ??= this.#start();
  }

  run<N extends keyof Jobs>(name: N, ...args: Parameters<Jobs[N]>): Promise<ReturnType<Jobs[N]>> {
    return new Promise((resolve, reject) => {
      clearTimeout(this.#idleTimer);
      this.#worker ??= this.#start();
      this.#worker.postMessage({ name, args } satisfies JobRequest);
      this.#waiting.push((response) =>
        'error' in response ? reject(new Error(response.error)) : resolve(response.result as ReturnType<Jobs[N]>),
      );
    });
  }

  async close(why = 'the node is stopping'): Promise<void> {
    clearTimeout(this.#idleTimer);
    const ended = this.#worker?.terminate();
    this.#worker = null;
    for (const settle of this.#waiting.splice(0)) settle({ error: why });
    await ended;
  }

  #start(): Worker {
    const worker = this.#newWorker();
    this.#hasFailed = false;
    worker.on('error', (thrown) => {
      if (worker !== this.#worker) return;
      this.#hasFailed = true;
      void this.close(messageOf(thrown));
    });
    worker.on('message', (response: JobResponse) => {
      if (worker !== this.#worker) return;
      this.#waiting.shift()?.(response);
      if (this.#waiting.length === 0 && !this.#mustStay)
        this.#idleTimer = setTimeout(() => this.close(), IDLE_MS).unref();
    });
    worker.unref();
    return worker;
  }

  #newWorker(): Worker {
    try {
      return new Worker(PROGRAM, { execArgv: [] });
    } catch (thrown) {
      this.#hasFailed = true;
      if (systemCodeOf(thrown) !== 'ERR_WORKER_INIT_FAILED') throw thrown;
      const todo = 'raise its limit of processes and threads (LimitNPROC, TasksMax, or that of the container)';
      throw new Error(`the node cannot start a thread (${messageOf(thrown)}): ${todo}`);
    }
  }
}
