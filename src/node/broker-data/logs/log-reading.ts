/** Has a thread read the ends of the broker's logs while the active controller asks for that. */

import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { messageOf } from '../../../base/error.ts';
import type { Log } from '../../../base/log.ts';
import { packageFile } from '../../../base/package-files.ts';
import type { RecentProducers } from './recent-producers.ts';

/** Built by `tools/program.config.mjs`. */
const PROGRAM = fileURLToPath(packageFile('dist/program/log-reading-worker.js'));
/** A result is used for this long. So the logs are not read more often, however many symptoms there are. */
const VALID_MS = 5_000;

export interface ReadingOrder {
  readonly dirs: readonly string[];
  readonly busyTopics: readonly string[];
}

export class LogReading {
  readonly #dirs: readonly string[];
  readonly #log: Log;
  readonly #onNews: () => void;
  #busyTopics: readonly string[] = [];
  #isWanted = false;
  #topics: RecentProducers | undefined;
  /** Infinite while a thread reads, so that a disk that hangs takes only one. */
  #dueMs = 0;

  /** `onNews` is called when there are topics to report. */
  constructor(dirs: readonly string[], log: Log, onNews: () => void) {
    this.#dirs = dirs;
    this.#log = log;
    this.#onNews = onNews;
  }

  /** The topics to report. */
  get topics(): RecentProducers | undefined {
    return this.#isWanted && performance.now() < this.#dueMs ? this.#topics : undefined;
  }

  /** `names`: the busiest first. */
  noteBusyTopics(names: readonly string[]): void {
    this.#busyTopics = names;
  }

  update(isWanted: boolean): void {
    const isNew = isWanted && !this.#isWanted;
    this.#isWanted = isWanted;
    if (isWanted && performance.now() >= this.#dueMs) this.#read();
    else if (isNew && this.topics !== undefined) this.#onNews();
  }

  #read(): void {
    const logError = (thrown: unknown): void => this.#log('warn', 'probe-failed', { error: messageOf(thrown) });
    const noteEnd = (): void => {
      this.#dueMs = performance.now() + VALID_MS;
    };
    this.#topics = undefined;
    this.#dueMs = Number.POSITIVE_INFINITY;
    const startMs = performance.now();
    const workerData: ReadingOrder = { dirs: this.#dirs, busyTopics: this.#busyTopics };
    try {
      const worker = new Worker(PROGRAM, { workerData, execArgv: [] });
      worker.on('error', logError).on('exit', noteEnd);
      worker.on('message', (topics: RecentProducers) => {
        this.#topics = topics;
        this.#onNews();
        this.#log('info', 'logs-read', {
          idempotentTopics: topics.idempotentTopics.length,
          tookMs: Math.round(performance.now() - startMs),
        });
      });
      worker.unref();
    } catch (thrown) {
      logError(thrown);
      noteEnd();
    }
  }
}
