/**
 * The thread in which the console reads messages and groups. It starts with the first query, and ends after a minute
 * without one. Its memory is limited, because messages may be huge. If it fails, the next query starts another one.
 */
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { errorOf, messageOf, QuorateError } from '../../base/error.ts';
import { packageFile } from '../../base/package-files.ts';
import { isJavaLogin } from '../../base/sasl.ts';
import { prepareLogin } from '../../net/sasl/prepare-login.ts';
import type { BrokerLogin } from '../broker-login.ts';
import { RunningQueries } from '../running-queries.ts';
import type { BrokerReader } from './broker-reader.ts';
import { serveLogin } from './thread-login.ts';
import type { ConsoleQuery, WorkerRequest, WorkerResult } from './thread-messages.ts';

/** Built by `tools/program.config.mjs`. */
const PROGRAM = fileURLToPath(packageFile('dist/program/broker-worker.js'));
const IDLE_MS = 60_000;
const MAX_HEAP_MB = 256;

export class BrokerThread {
  readonly #running = new RunningQueries();
  readonly #waiting = new Map<number, (result: WorkerResult) => void>();
  #worker: Worker | null = null;
  #idle: NodeJS.Timeout | undefined;
  #lastId = 0;
  #lastResponseMs = 0;

  /** `stopped`: settles when the controller stops. The thread then ends, too. */
  constructor(stopped: Promise<unknown>) {
    void stopped.finally(() => this.#end('the controller is stopping'));
  }

  /** Rejects with the same errors as `BrokerQueries.ask`. */
  async ask<K extends ConsoleQuery>(
    login: BrokerLogin,
    query: K,
    args: Parameters<BrokerReader[K]>[0],
  ): Promise<Awaited<ReturnType<BrokerReader[K]>>> {
    for (const user of login.users.filter(isJavaLogin)) await prepareLogin(user);
    const response = await this.#exchange(login, { id: ++this.#lastId, query, args });
    if ('failure' in response) throw errorOf(response.failure);
    return response.result as Awaited<ReturnType<BrokerReader[K]>>;
  }

  async #exchange(login: BrokerLogin, request: Omit<WorkerRequest, 'login'>): Promise<WorkerResult> {
    const askedMs = performance.now();
    const send = (resolve: (result: WorkerResult) => void): void => {
      this.#waiting.set(request.id, resolve);
      const users = login.users.map((user) => (isJavaLogin(user) ? serveLogin(user) : user));
      const ports = users.flatMap((user) => ('port' in user ? [user.port] : []));
      this.#start().postMessage({ ...request, login: { ...login, users } } satisfies WorkerRequest, ports);
    };
    try {
      return await this.#running.run(() => new Promise(send));
    } catch (thrown) {
      const isLate = thrown instanceof QuorateError && thrown.code === 'REQUEST_TIMED_OUT';
      // A thread that has responded to nothing since then may be stuck.
      if (isLate && this.#lastResponseMs < askedMs) this.#end('it has not responded for too long');
      throw thrown;
    } finally {
      this.#waiting.delete(request.id);
    }
  }

  #start(): Worker {
    clearTimeout(this.#idle);
    this.#idle = setTimeout(() => this.#end('it is idle'), IDLE_MS).unref();
    if (this.#worker !== null) return this.#worker;
    const worker = new Worker(PROGRAM, { resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MB }, execArgv: [] });
    worker.on('message', (result: WorkerResult) => {
      this.#lastResponseMs = performance.now();
      this.#waiting.get(result.id)?.(result);
    });
    worker.on('error', (error) => this.#end(messageOf(error), worker));
    // A listener for messages keeps the process alive again, so this comes last.
    worker.unref();
    this.#worker = worker;
    return worker;
  }

  #end(why: string, worker: Worker | null = this.#worker): void {
    if (worker !== this.#worker) return;
    this.#worker = null;
    void worker?.terminate();
    this.#running.failAll(`the thread that queries the brokers has ended: ${why}`);
  }
}
