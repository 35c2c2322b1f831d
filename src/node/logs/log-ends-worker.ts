/** The process of `reader-process.ts`. Its arguments are the directories, and it has a thread for each. */
import { type MessagePort, parentPort, Worker } from 'node:worker_threads';
import { must } from '../../base/assert.ts';
import { messageOf } from '../../base/error.ts';
import type { LogResult, ReaderRequest, ReaderResponse } from './log-queries.ts';
import { queryDirectory } from './query-directory.ts';

/** Results are sent this often. That shows progress, and a read that hangs holds back only the last ones. */
const SEND_INTERVAL_MS = 10;

function runThreads([program, ...dirs]: readonly string[]): void {
  // An exit would wait for a thread that is stuck.
  const die = (): void => void process.kill(process.pid, 'SIGKILL');
  const threads = new Map(
    dirs.map((dir) => [dir, new Worker(must(program, 'a process has a program'), { execArgv: [] })]),
  );
  for (const thread of threads.values())
    thread.on('error', die).on('message', (response: ReaderResponse) => process.send?.(response));
  process.on('message', (request: ReaderRequest) => threads.get(request.dir)?.postMessage(request));
  process.on('disconnect', die).on('error', die);
  if (!process.connected) die();
}

function serve(port: MessagePort): void {
  port.on('message', ({ id, dir, query }: ReaderRequest) => {
    const results: LogResult[] = [];
    let sentMs = 0;
    const send = (isLast: boolean, error: string | null = null): void => {
      port.postMessage({ id, dir, results: results.splice(0), isLast, error } satisfies ReaderResponse);
      sentMs = performance.now();
    };
    send(false);
    try {
      for (const result of queryDirectory(dir, query)) {
        results.push(result);
        if (performance.now() - sentMs >= SEND_INTERVAL_MS) send(false);
      }
      send(true);
    } catch (thrown) {
      send(true, messageOf(thrown));
    }
  });
}

if (parentPort === null) runThreads(process.argv.slice(1));
else serve(parentPort);
