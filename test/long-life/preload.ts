/** Runs in each node before the program. It measures the heap, and skips the pause before a broker's restart. */
import { statSync } from 'node:fs';
import { Session } from 'node:inspector';
import { writeHeapSnapshot } from 'node:v8';

export type PreloadRequest =
  | { readonly kind: 'heapBytes' }
  | { readonly kind: 'processorMs' }
  | { readonly kind: 'skippedPauses' }
  | { readonly kind: 'heapSnapshot'; readonly file: string };

let skippedPauses = 0;

function respondTo(request: PreloadRequest): number {
  if (request.kind === 'skippedPauses') return skippedPauses;
  if (request.kind === 'processorMs') {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1_000;
  }
  if (request.kind === 'heapSnapshot') return saveHeap(request.file);
  if (gc === undefined) throw new Error('start Node with --expose-gc');
  // The second collection waits until the buffers of the first are freed.
  gc();
  gc();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Returns the size of the file. */
function saveHeap(file: string): number {
  // This makes V8 index the lines of each script. On Node 20 it would otherwise count them for each function.
  const session = new Session();
  session.connect();
  session.post('Debugger.enable');
  session.disconnect();
  return statSync(writeHeapSnapshot(file)).size;
}

// The supervisor's pause grows to a minute, so that a thousand restarts would take most of a day.
globalThis.setTimeout = new Proxy(setTimeout, {
  apply(real, _, args: Parameters<typeof setTimeout<[]>>) {
    if (!String(args[0]).includes('#onceDisksRespond')) return real(...args);
    skippedPauses++;
    return real(args[0]);
  },
});

process.on('message', (request: PreloadRequest) => process.send?.(respondTo(request)));
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
process.channel?.unref();
