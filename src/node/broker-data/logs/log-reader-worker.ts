/**
 * The process of `log-reader.ts`. Its arguments are the directories. With several, it has a thread for each, so
 * that one that hangs blocks no other. A single one needs no thread, which saves nearly half of the memory.
 */

import { parentPort, Worker } from 'node:worker_threads';
import { must } from '../../../base/assert.ts';
import { messageOf } from '../../../base/error.ts';
import { surviveDiagnosticSignals } from '../../../jvm/diagnostic-signals.ts';
import type { ReaderRequest, ReaderResponse } from './log-queries.ts';
import { type KnownLogs, queryDirectory } from './query-directory.ts';

/** Results are sent this often. That shows progress, and a read that hangs holds back only the last ones. */
const SEND_INTERVAL_MS = 10;

/** Each thread reads one directory. */
const known: KnownLogs = new Map();

type Reader = (request: ReaderRequest) => void;

function runProcess([program, ...dirs]: readonly string[]): void {
  surviveDiagnosticSignals();
  const start = (): Reader => (dirs.length === 1 ? inMainThread() : inThread(must(program, 'a process has a program')));
  const readers = new Map(dirs.map((dir) => [dir, start()]));
  process.on('message', (request: ReaderRequest) => readers.get(request.dir)?.(request));
  process.on('disconnect', die).on('error', die);
  if (!process.connected) die();
}

/** An exit would wait for a thread that is stuck. */
function die(): void {
  process.kill(process.pid, 'SIGKILL');
}

function inThread(program: string): Reader {
  const thread = new Worker(program, { execArgv: [] });
  thread.on('error', die).on('message', (response: ReaderResponse) => process.send?.(response));
  return (request) => thread.postMessage(request);
}

/** Each response must have left before the next read, which may hang. */
function inMainThread(): Reader {
  let queue = Promise.resolve();
  return (request) => {
    queue = queue.then(async () => {
      for (const response of responsesTo(request))
        await new Promise<void>((sent) => process.send?.(response, (error: Error | null) => (error ? die() : sent())));
    });
  };
}

function* responsesTo({ id, dir, topics }: ReaderRequest): Generator<ReaderResponse> {
  const plainTopics: string[] = [];
  let error: string | null = null;
  let sentMs = 0;
  const response = (isLast: boolean): ReaderResponse => {
    sentMs = performance.now();
    return { id, dir, plainTopics: plainTopics.splice(0), isLast, error };
  };
  yield response(false);
  try {
    for (const result of queryDirectory(dir, topics, known)) {
      if (result.kind === 'plain') plainTopics.push(result.topic);
      if (result.kind === 'failed') error ??= result.error;
      if (performance.now() - sentMs >= SEND_INTERVAL_MS) yield response(false);
    }
  } catch (thrown) {
    error = messageOf(thrown);
  }
  yield response(true);
}

if (parentPort === null) runProcess(process.argv.slice(1));
else
  parentPort.on('message', (request: ReaderRequest) => {
    for (const response of responsesTo(request)) parentPort?.postMessage(response);
  });
