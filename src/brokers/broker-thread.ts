/**
 * The thread that asks Kafka's brokers. It starts with the first request, and ends after a minute without one. Its
 * requests have a time limit, and its memory is limited. If it fails, the next request starts another one.
 */
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { ERROR_NUMBERS, type ErrorCode, QuorateError } from '../base/error.ts';
import { packageFile } from '../base/package-files.ts';
import type { BrokerLogin, BrokerQuery, Readers, WorkerRequest, WorkerResult } from './broker-queries.ts';

/** Built by `tools/program.config.mjs`. */
const PROGRAM = fileURLToPath(packageFile('dist/program/broker-worker.js'));
const IDLE_MS = 60_000;
const TIMEOUT_MS = 8_000;
const MAX_QUERIES = 20;
const MAX_HEAP_MB = 256;

interface Waiting {
  readonly resolve: (result: unknown) => void;
  readonly reject: (why: QuorateError) => void;
  readonly timer: NodeJS.Timeout;
}

export class BrokerThread {
  readonly #waiting = new Map<number, Waiting>();
  #worker: Worker | null = null;
  #idle: NodeJS.Timeout | undefined;
  #last = 0;
  #lastResponseMs = 0;

  /** `stopped`: settles when the controller stops. The thread then ends, too. */
  constructor(stopped: Promise<unknown>) {
    void stopped.finally(() => this.#end('the controller is stopping'));
  }

  /**
   * Rejects with errors of the brokers, by Kafka's name if Quorate has it too, and with REQUEST_TIMED_OUT, OVERLOADED
   * or UNREACHABLE.
   */
  ask<K extends BrokerQuery>(login: BrokerLogin, query: K, args: Parameters<Readers[K]>[0]): ReturnType<Readers[K]> {
    const result = new Promise<unknown>((resolve, reject) => {
      if (this.#waiting.size >= MAX_QUERIES)
        throw new QuorateError(
          'OVERLOADED',
          `${MAX_QUERIES} requests to the brokers are in progress already; try again`,
        );
      const id = ++this.#last;
      const askedMs = performance.now();
      const timer = setTimeout(() => this.#giveUp(id, askedMs), TIMEOUT_MS);
      this.#waiting.set(id, { resolve, reject, timer });
      this.#started().postMessage({ id, login, query, args } satisfies WorkerRequest<K>);
    });
    return result as ReturnType<Readers[K]>;
  }

  #started(): Worker {
    clearTimeout(this.#idle);
    this.#idle = setTimeout(() => this.#end('it is idle'), IDLE_MS).unref();
    if (this.#worker !== null) return this.#worker;
    const worker = new Worker(PROGRAM, { resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MB }, execArgv: [] });
    worker.on('message', (result: WorkerResult) => this.#onResult(result));
    worker.on('error', (error) => this.#end(error.message, worker));
    // A listener for messages keeps the process alive again, so this comes last.
    worker.unref();
    this.#worker = worker;
    return worker;
  }

  #onResult(result: WorkerResult): void {
    this.#lastResponseMs = performance.now();
    const waiting = this.#taken(result.id);
    if ('result' in result) waiting?.resolve(result.result);
    else waiting?.reject(errorOf(result.failure));
  }

  /** Ends the thread if it has not answered anything since: it may be stuck. */
  #giveUp(id: number, askedMs: number): void {
    const why = `the brokers did not respond within ${TIMEOUT_MS / 1_000} s: see the Brokers page`;
    this.#taken(id)?.reject(new QuorateError('REQUEST_TIMED_OUT', why));
    if (this.#lastResponseMs < askedMs) this.#end('it has not responded for too long');
  }

  #taken(id: number): Waiting | undefined {
    const waiting = this.#waiting.get(id);
    clearTimeout(waiting?.timer);
    this.#waiting.delete(id);
    return waiting;
  }

  #end(why: string, worker: Worker | null = this.#worker): void {
    if (worker !== this.#worker) return;
    this.#worker = null;
    void worker?.terminate();
    for (const id of [...this.#waiting.keys()])
      this.#taken(id)?.reject(new QuorateError('UNREACHABLE', `the thread that queries the brokers has ended: ${why}`));
  }
}

/** Messages that say what to do, in place of the brokers' own. */
const WORDS: Readonly<Partial<Record<string, string>>> = {
  SASL_AUTHENTICATION_FAILED:
    'the brokers reject the user name and password of your console login: create the user with quorate users add',
  TOPIC_AUTHORIZATION_FAILED: 'you are not allowed to read this topic: an ACL must allow it (see the Access page)',
  GROUP_AUTHORIZATION_FAILED: 'you are not allowed to see this group: an ACL must allow it (see the Access page)',
  CLUSTER_AUTHORIZATION_FAILED: 'you are not allowed to see this: an ACL must allow Describe on the cluster',
};

function errorOf({ code, message }: { readonly code: string | null; readonly message: string }): QuorateError {
  const text = WORDS[code ?? ''] ?? message;
  if (code === 'SASL_AUTHENTICATION_FAILED') return new QuorateError('CLUSTER_AUTHORIZATION_FAILED', text);
  const isKnown = code !== null && Object.hasOwn(ERROR_NUMBERS, code);
  return new QuorateError(isKnown ? (code as ErrorCode) : 'BROKER_NOT_AVAILABLE', text);
}
