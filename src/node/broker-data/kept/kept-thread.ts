/** Runs the jobs on kept files in a thread, which exists only while there is work. */
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { messageOf } from '../../../base/error.ts';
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
    const worker = new Worker(PROGRAM, { execArgv: [] });
    worker.on('error', (thrown) => worker === this.#worker && this.close(messageOf(thrown)));
    worker.on('message', (response: JobResponse) => {
      if (worker !== this.#worker) return;
      this.#waiting.shift()?.(response);
      if (this.#waiting.length === 0) this.#idleTimer = setTimeout(() => this.close(), IDLE_MS).unref();
    });
    worker.unref();
    return worker;
  }
}
