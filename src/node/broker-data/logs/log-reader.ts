/**
 * Reads a running broker's logs from its files, so that it works while the broker hangs. That runs in a process of its
 * own, because a thread that is stuck on a disk would keep the node from ending. The process starts at once:
 * a fail-over has no time for that, and the disk with the program may hang by then.
 *
 * Invariants:
 * 1. A query ends when each directory has finished or is silent. It is complete only if all have succeeded.
 * 2. A silent directory gets no further requests until it responds again.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { messageOf } from '../../../base/error.ts';
import type { Log } from '../../../base/log.ts';
import { packageFile } from '../../../base/package-files.ts';
import type { LogReading } from '../../../schema/commands/reports/log-reading.ts';
import type { ReaderRequest, ReaderResponse } from './log-queries.ts';

/** Built by `tools/program.config.mjs`. */
const PROGRAM = fileURLToPath(packageFile('dist/program/log-reader-worker.js'));
/** Silence is counted in steps, so that a pause of the node does not count against a disk. */
const STEP_MS = 50;
/** A directory is silent after this time without a response. */
const TIMEOUTS_MS = { read: 500, start: 10_000 };
/** A reader that cannot run is not started for every query. */
const RESTART_MS = 1_000;

interface Directory {
  /** The ids of the requests that it has not finished. */
  readonly open: Set<number>;
  hasResponded: boolean;
  silentMs: number;
}

interface RunningQuery {
  readonly plainTopics: Set<string>;
  /** How many directories have finished without an error. */
  finished: number;
  resolve(reading: LogReading): void;
}

/** It has a process, so a node should have only one. */
export class LogReader {
  readonly #paths: readonly string[];
  readonly #log: Log;
  readonly #queries = new Map<number, RunningQuery>();
  /** Empty while no process runs. */
  readonly #dirs = new Map<string, Directory>();
  /** The last error that was logged for each directory, and under null for the process. */
  readonly #errors = new Map<string | null, string>();
  #child: ChildProcess | null = null;
  #timer: NodeJS.Timeout | null = null;
  #lastId = 0;
  #restartDueMs = 0;

  constructor(dirs: readonly string[], log: Log) {
    this.#paths = dirs;
    this.#log = log;
    this.#startIfDue();
  }

  /** `topics` null: all. Calls may overlap, and never reject. */
  read(topics: readonly string[] | null): Promise<LogReading> {
    this.#startIfDue();
    const id = ++this.#lastId;
    for (const [dir, state] of this.#dirs) {
      if (isSilent(state)) continue; // invariant 2
      state.open.add(id);
      this.#child?.send({ id, dir, topics } satisfies ReaderRequest);
    }
    return new Promise((resolve) => {
      this.#queries.set(id, { plainTopics: new Set(), finished: 0, resolve });
      this.#settle();
    });
  }

  close(): void {
    this.#restartDueMs = Number.POSITIVE_INFINITY;
    this.#kill();
  }

  #startIfDue(): void {
    if (this.#child !== null || this.#paths.length === 0 || performance.now() < this.#restartDueMs) return;
    this.#restartDueMs = performance.now() + RESTART_MS;
    try {
      const child = fork(PROGRAM, this.#paths, {
        cwd: '/',
        detached: true,
        env: { ...process.env, NODE_OPTIONS: '' },
        execArgv: ['--max-semi-space-size=1', '--v8-pool-size=1'],
        serialization: 'advanced',
        stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      });
      this.#watch(child);
    } catch (thrown) {
      this.#logError(null, `the reader of logs cannot run: ${messageOf(thrown)}`);
    }
  }

  #watch(child: ChildProcess): void {
    const fail = (how: string): void => {
      if (child !== this.#child) return;
      this.#logError(null, `the reader of logs ${how}`);
      this.#kill();
    };
    this.#child = child;
    child.on('error', ({ message }) => fail(`cannot run: ${message}`));
    child.on('exit', (code, signal) => fail(`has ended with ${signal ?? `exit code ${code}`}`));
    child.on('message', (response: ReaderResponse) => this.#receive(response));
    child.unref();
    child.channel?.unref();
    if (!child.connected) return;
    for (const dir of this.#paths) this.#dirs.set(dir, { open: new Set(), hasResponded: false, silentMs: 0 });
  }

  #kill(): void {
    // A process that could not be created has no id.
    if (this.#child?.pid !== undefined) this.#child.kill('SIGKILL');
    this.#child = null;
    this.#dirs.clear();
    this.#settle();
  }

  #receive({ id, dir, plainTopics, isLast, error }: ReaderResponse): void {
    const state = this.#dirs.get(dir);
    if (state?.open.has(id) !== true) return;
    state.hasResponded = true;
    state.silentMs = 0;
    if (isLast) state.open.delete(id);
    if (error !== null) this.#logError(dir, error);
    const query = this.#queries.get(id);
    for (const topic of plainTopics) query?.plainTopics.add(topic);
    if (query !== undefined && isLast && error === null) query.finished++;
    this.#settle();
  }

  #step(): void {
    this.#timer = null;
    for (const state of this.#dirs.values()) if (state.open.size > 0) state.silentMs += STEP_MS;
    this.#settle();
  }

  /** Invariant 1. */
  #settle(): void {
    for (const [id, { plainTopics, finished, resolve }] of this.#queries) {
      const awaited = [...this.#dirs].filter(([, { open }]) => open.has(id));
      if (awaited.some(([, state]) => !isSilent(state))) continue;
      for (const [dir] of awaited) this.#logError(dir, 'a read of its logs does not return');
      this.#queries.delete(id);
      resolve({ plainTopics: [...plainTopics], isComplete: finished === this.#paths.length });
    }
    if ([...this.#dirs.values()].some(({ open, silentMs }) => open.size > 0 && silentMs < TIMEOUTS_MS.start))
      this.#timer ??= setTimeout(() => this.#step(), STEP_MS);
  }

  #logError(dir: string | null, error: string): void {
    if (this.#errors.get(dir) !== error) this.#log('warn', 'logs-not-read', { ...(dir && { dir }), error });
    this.#errors.set(dir, error);
  }
}

function isSilent({ hasResponded, silentMs }: Directory): boolean {
  return silentMs >= TIMEOUTS_MS[hasResponded ? 'read' : 'start'];
}
