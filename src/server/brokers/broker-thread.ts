/**
 * The thread that asks Kafka's brokers. It starts with the first question, and ends when nobody has asked for a minute. Its questions
 * have a time limit, and its memory is limited. If it fails, the next question starts another one.
 */
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { ERROR_NUMBERS, type ErrorCode, QuorateError } from '../../base/error.ts';
import { packageFile } from '../../base/package-files.ts';
import type { Answered, Asked, BrokerLogin, BrokerQuestion, Readers } from './broker-questions.ts';

/** Built by `tools/program.config.mjs`. */
const PROGRAM = fileURLToPath(packageFile('dist/program/broker-worker.js'));
const IDLE_MS = 60_000;
const PATIENCE_MS = 8_000;
const MAX_QUESTIONS = 20;
const MAX_HEAP_MB = 256;

interface Waiting {
  readonly resolve: (answer: unknown) => void;
  readonly reject: (why: QuorateError) => void;
  readonly timer: NodeJS.Timeout;
}

export class BrokerThread {
  readonly #waiting = new Map<number, Waiting>();
  #worker: Worker | null = null;
  #idle: NodeJS.Timeout | undefined;
  #last = 0;
  #answeredMs = 0;

  /** `stopped`: settles when the controller stops. The thread then ends, too. */
  constructor(stopped: Promise<unknown>) {
    void stopped.finally(() => this.#end('the controller is stopping'));
  }

  /** Rejects with errors of the brokers, by Kafka's name if Quorate has it too, and with REQUEST_TIMED_OUT, OVERLOADED or UNREACHABLE. */
  ask<K extends BrokerQuestion>(
    login: BrokerLogin,
    question: K,
    asked: Parameters<Readers[K]>[0],
  ): ReturnType<Readers[K]> {
    const answer = new Promise<unknown>((resolve, reject) => {
      if (this.#waiting.size >= MAX_QUESTIONS)
        throw new QuorateError('OVERLOADED', `the brokers are being asked ${MAX_QUESTIONS} questions; try again`);
      const id = ++this.#last;
      const askedMs = performance.now();
      const timer = setTimeout(() => this.#giveUp(id, askedMs), PATIENCE_MS);
      this.#waiting.set(id, { resolve, reject, timer });
      this.#started().postMessage({ id, login, question, asked } satisfies Asked<K>);
    });
    return answer as ReturnType<Readers[K]>;
  }

  #started(): Worker {
    clearTimeout(this.#idle);
    this.#idle = setTimeout(() => this.#end('nobody asks'), IDLE_MS).unref();
    if (this.#worker !== null) return this.#worker;
    const worker = new Worker(PROGRAM, { resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MB }, execArgv: [] });
    worker.on('message', (answered: Answered) => this.#hear(answered));
    worker.on('error', (error) => this.#end(error.message, worker));
    // A listener for messages keeps the process alive again, so this comes last.
    worker.unref();
    this.#worker = worker;
    return worker;
  }

  #hear(answered: Answered): void {
    this.#answeredMs = performance.now();
    const waiting = this.#taken(answered.id);
    if ('answer' in answered) waiting?.resolve(answered.answer);
    else waiting?.reject(errorOf(answered.failure));
  }

  /** Ends the thread if it has not answered anything since: it may be stuck. */
  #giveUp(id: number, askedMs: number): void {
    const why = `the brokers did not answer within ${PATIENCE_MS / 1_000} s: see the page Brokers`;
    this.#taken(id)?.reject(new QuorateError('REQUEST_TIMED_OUT', why));
    if (this.#answeredMs < askedMs) this.#end('it has answered nothing for too long');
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
      this.#taken(id)?.reject(new QuorateError('UNREACHABLE', `the thread that asks the brokers has ended: ${why}`));
  }
}

/** Messages that say what to do, in place of the brokers' own. */
const WORDS: Readonly<Partial<Record<string, string>>> = {
  SASL_AUTHENTICATION_FAILED:
    'the brokers reject the user and the password with which you have logged in to the console: create the user with quorate users add',
  TOPIC_AUTHORIZATION_FAILED: 'you have no right to read this topic: an ACL has to allow it (see the page Access)',
  GROUP_AUTHORIZATION_FAILED: 'you have no right to see this group: an ACL has to allow it (see the page Access)',
  CLUSTER_AUTHORIZATION_FAILED: 'you have no right to see this: an ACL has to allow Describe on the cluster',
};

function errorOf({ code, message }: { readonly code: string | null; readonly message: string }): QuorateError {
  const text = WORDS[code ?? ''] ?? message;
  if (code === 'SASL_AUTHENTICATION_FAILED') return new QuorateError('CLUSTER_AUTHORIZATION_FAILED', text);
  const isKnown = code !== null && Object.hasOwn(ERROR_NUMBERS, code);
  return new QuorateError(isKnown ? (code as ErrorCode) : 'BROKER_NOT_AVAILABLE', text);
}
