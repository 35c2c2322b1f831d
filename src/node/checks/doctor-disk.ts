/** Measures how long the disk takes to write and flush a small block. Every change of metadata waits for this. */
import { closeSync, fdatasyncSync, openSync, rmSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../base/error.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';

const WRITES = 200;
const WRITE_BYTES = 4096;
/** Stop after this time: it is enough to measure a slow disk. */
const ENOUGH_MS = 3_000;
/** Every change of metadata waits for a flush. Users notice slower ones. */
const SLOW_MS = 75;

/** Writes and flushes a temporary file in the directory, then removes it. */
export function examineDisk(dir: string, flushBoundMs: number, nowMs: () => number): Finding {
  try {
    return checkLatency(measure(dir, nowMs), flushBoundMs);
  } catch (thrown) {
    return problem('disk', `a file in ${dir} could not be written and flushed: ${messageOf(thrown)}`);
  }
}

/** Duration of each write and flush, in milliseconds. */
function measure(dir: string, nowMs: () => number): number[] {
  const path = join(dir, `.doctor-${process.pid}`);
  const bytes = new Uint8Array(WRITE_BYTES).fill(0x51);
  const file = openSync(path, 'wx');
  try {
    const startMs = nowMs();
    const took: number[] = [];
    for (let n = 0; n < WRITES && nowMs() - startMs < ENOUGH_MS; n++) {
      const beforeMs = nowMs();
      writeSync(file, bytes, 0, bytes.length, n * WRITE_BYTES);
      fdatasyncSync(file);
      took.push(nowMs() - beforeMs);
    }
    return took;
  } finally {
    closeSync(file);
    rmSync(path);
  }
}

/** Compares the latency with the limit at which a leader hands over leadership. */
export function checkLatency(tookMs: readonly number[], flushBoundMs: number): Finding {
  const sorted = [...tookMs].sort((a, b) => a - b);
  const [median, p99] = [at(sorted, 0.5), at(sorted, 0.99)];
  const what = `write and flush of 4 KiB: median ${median.toFixed(1)} ms, p99 ${p99.toFixed(1)} ms, ${sorted.length} samples`;
  const limit = `timers.flushBoundMs is ${flushBoundMs}`;
  if (p99 >= flushBoundMs) {
    return problem(
      'disk',
      `${what}; ${limit}, so a leader here would hand over leadership: use a faster disk, or raise that setting`,
    );
  }
  if (p99 >= flushBoundMs / 4) return warning('disk', `${what}; ${limit}, which is close`);
  if (p99 >= SLOW_MS) return warning('disk', `${what}: every change of metadata takes at least this long`);
  return ok('disk', `${what}; ${limit}`);
}

function at(sorted: readonly number[], quantile: number): number {
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * quantile))] ?? 0;
}
