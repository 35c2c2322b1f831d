/**
 * Runs in a controller or a command before the program. It measures in processor time, so that other work on the
 * machine changes the figures little. A controller responds to messages. A command writes its usage when it ends, to
 * the file that the parameter `usage` of this module's URL names.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import type { Session } from 'node:inspector/promises';
import { isMainThread } from 'node:worker_threads';

export interface Usage {
  readonly processorMs: number;
  readonly peakBytes: number;
}

/** Since the last `reset`, or else since the start of the process. */
export interface ControllerUsage extends Usage {
  readonly longestStallMs: number;
}

export type ProbeRequest =
  { readonly kind: 'read' | 'reset' | 'startProfile' } | { readonly kind: 'saveProfile'; readonly file: string };

/** A stall is the processor time that the main thread uses between two calls of a timer with this interval. */
const TICK_MS = 10;
/** Written to /proc/self/clear_refs, this makes Linux forget the peak of resident memory. */
const RESET_PEAK = '5';

let [resetAtMs, tickAtMs, longestStallMs] = [0, 0, 0];
let profiler: Session | null = null;

function totalMs({ user, system }: NodeJS.CpuUsage): number {
  return (user + system) / 1000;
}

function usage(): Usage {
  const peakBytes = 1024 * Number(/VmHWM:\s+(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]);
  return { processorMs: totalMs(process.cpuUsage()) - resetAtMs, peakBytes };
}

function tick(): void {
  const nowMs = totalMs(process.threadCpuUsage());
  longestStallMs = Math.max(longestStallMs, nowMs - tickAtMs);
  tickAtMs = nowMs;
}

async function respondTo(request: ProbeRequest): Promise<ControllerUsage> {
  tick();
  if (request.kind === 'reset') {
    [resetAtMs, longestStallMs] = [totalMs(process.cpuUsage()), 0];
    writeFileSync('/proc/self/clear_refs', RESET_PEAK);
  } else if (request.kind === 'startProfile') {
    profiler = new (await import('node:inspector/promises')).Session();
    profiler.connect();
    await profiler.post('Profiler.enable');
    await profiler.post('Profiler.start');
  } else if (request.kind === 'saveProfile' && profiler !== null) {
    writeFileSync(request.file, JSON.stringify((await profiler.post('Profiler.stop')).profile));
    profiler.disconnect();
    profiler = null;
  }
  return { ...usage(), longestStallMs };
}

const usageFile = new URL(import.meta.url).searchParams.get('usage');
if (isMainThread && usageFile !== null) process.on('exit', () => writeFileSync(usageFile, JSON.stringify(usage())));
else if (isMainThread) {
  setInterval(tick, TICK_MS).unref();
  process.on('message', async (request: ProbeRequest) => process.send?.(await respondTo(request)));
  process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
  process.channel?.unref();
}
