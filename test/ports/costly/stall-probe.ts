/**
 * The node loads this before its own code. It prints how much processor time the main thread has spent between two
 * turns of a timer, which does not depend on what else the machine does.
 */
import { writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';

const INTERVAL_MS = 2;
const MIN_PRINTED_MS = 10;

function usedMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

let lastMs = usedMs();
if (isMainThread)
  setInterval(() => {
    const nowMs = usedMs();
    if (nowMs - lastMs >= MIN_PRINTED_MS) writeSync(2, `stall of ${Math.round(nowMs - lastMs)} ms\n`);
    lastMs = nowMs;
  }, INTERVAL_MS).unref();
