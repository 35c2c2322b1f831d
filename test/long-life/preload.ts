/** Runs in each node before the program. It measures the heap, and skips the pause before a broker's restart. */
import { ChildProcess } from 'node:child_process';
import { writeHeapSnapshot } from 'node:v8';

export type PreloadRequest =
  | { readonly kind: 'heapBytes' }
  | { readonly kind: 'processorMs' }
  | { readonly kind: 'heapSnapshot'; readonly file: string };

function respondTo(request: PreloadRequest): number {
  if (request.kind === 'processorMs') {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1_000;
  }
  if (request.kind === 'heapSnapshot') writeHeapSnapshot(request.file);
  if (gc === undefined) throw new Error('start Node with --expose-gc');
  // The second collection waits until the buffers of the first are freed.
  gc();
  gc();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Runs `work`, and lets the last timer that it sets fire at once. */
function skipLastTimer<T>(work: () => T): T {
  const real = setTimeout;
  let skip = (): void => {};
  globalThis.setTimeout = new Proxy(real, {
    apply(_, __, args: Parameters<typeof setTimeout<[]>>) {
      const timer = real(...args);
      skip = () => {
        clearTimeout(timer);
        real(args[0]);
      };
      return timer;
    },
  });
  try {
    return work();
  } finally {
    globalThis.setTimeout = real;
    skip();
  }
}

// The supervisor's pause grows to a minute, so that a thousand restarts would take most of a day.
ChildProcess.prototype.emit = new Proxy(ChildProcess.prototype.emit, {
  apply(emit, child: ChildProcess, args) {
    const isBrokerEnd = args[0] === 'close' && child.spawnargs.some((arg) => arg.endsWith('kafka-server-start.sh'));
    return isBrokerEnd ? skipLastTimer(() => Reflect.apply(emit, child, args)) : Reflect.apply(emit, child, args);
  },
});

process.on('message', (request: PreloadRequest) => process.send?.(respondTo(request)));
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
process.channel?.unref();
