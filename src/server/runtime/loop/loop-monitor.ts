/** Measures how long this process's event loop is blocked, and its use of memory and CPU. */

import { createHistogram, type RecordableHistogram } from 'node:perf_hooks';
import { TICK_MS } from '../../../base/brokers/watch-times.ts';
import type { Histogram } from '../../metrics/histogram.ts';
import { onTick } from './shared-tick.ts';

/**
 * The sampling intervals. A stall may be underestimated by up to one interval. Each sample wakes the process, so an
 * idle one takes few.
 */
const BUSY_INTERVAL_MS = 10;
const IDLE_INTERVAL_MS = TICK_MS;
/**
 * The process is busy if its event loop works for this share of the time, and for BUSY_FOR_MS afterwards. Waits for a
 * processor count as work, so an idle process beside a busy broker often reaches a tenth.
 */
const BUSY_SHARE = 0.3;
const BUSY_FOR_MS = 1_000;

/** How long the event loop has been busy since the process started. */
export function busyMs(): number {
  return performance.eventLoopUtilization().active;
}

/** Figures of the process since the last call of `take`. */
export interface Diagnostics {
  /** The longest time for which the event loop was blocked. */
  readonly maxStallMs: number;
  readonly p99StallMs: number;
  readonly rssBytes: number;
  readonly heapUsedBytes: number;
  readonly arrayBuffersBytes: number;
  readonly cpuUserMs: number;
  readonly cpuSystemMs: number;
}

/** Samples the event loop for warnings, diagnostics and metrics. */
export class LoopMonitor {
  readonly #metric: Histogram;
  /** Stalls since the last `take`, in microseconds. */
  readonly #stalls: RecordableHistogram = createHistogram();
  #longestMs = 0;
  #cpu: NodeJS.CpuUsage = process.cpuUsage();
  /** Only while the process is busy. */
  #busyTimer: NodeJS.Timeout | undefined;
  /** Empty unless it runs. */
  readonly #stops: (() => void)[] = [];
  #dueMs = 0;
  /** The start of the period for which the load is measured. */
  #since = { atMs: performance.now(), busyMs: busyMs() };
  #busyUntilMs = 0;

  constructor(metric: Histogram) {
    this.#metric = metric;
  }

  start(): void {
    this.#schedule(performance.now());
    this.every(IDLE_INTERVAL_MS, () => {
      if (this.#busyTimer === undefined) this.#sample();
    });
  }

  /** Repeats `run` on the shared tick, until `stop`. */
  every(intervalMs: number, run: () => void): void {
    this.#stops.push(onTick(run, { intervalMs }));
  }

  /** Returns the figures since the last call. */
  take(): Diagnostics {
    // A request for figures usually starts a measurement.
    this.#busyUntilMs = performance.now() + BUSY_FOR_MS;
    if (this.#stops.length > 0) this.#sample();
    const memory = process.memoryUsage();
    const cpu = process.cpuUsage(this.#cpu);
    this.#cpu = process.cpuUsage();
    const diagnostics: Diagnostics = {
      maxStallMs: Math.round(this.#stalls.max / 100) / 10,
      p99StallMs: Math.round(this.#stalls.percentile(99) / 100) / 10,
      rssBytes: memory.rss,
      heapUsedBytes: memory.heapUsed,
      arrayBuffersBytes: memory.arrayBuffers,
      cpuUserMs: Math.round(cpu.user / 1000),
      cpuSystemMs: Math.round(cpu.system / 1000),
    };
    this.#stalls.reset();
    return diagnostics;
  }

  /** Returns the longest stall since the last call. */
  takeLongestMs(): number {
    const longestMs = this.#longestMs;
    this.#longestMs = 0;
    return longestMs;
  }

  stop(): void {
    clearInterval(this.#busyTimer);
    for (const stop of this.#stops.splice(0)) stop();
  }

  #sample(): void {
    const nowMs = performance.now();
    const stallMs = Math.max(0, Math.round((nowMs - this.#dueMs) * 10) / 10);
    this.#metric.observe(stallMs);
    this.#longestMs = Math.max(this.#longestMs, stallMs);
    this.#stalls.record(Math.max(1, Math.round(stallMs * 1000)));
    const before = this.#since;
    if (nowMs - before.atMs >= IDLE_INTERVAL_MS) {
      this.#since = { atMs: nowMs, busyMs: busyMs() };
      const share = (this.#since.busyMs - before.busyMs) / (nowMs - before.atMs);
      if (share > BUSY_SHARE) this.#busyUntilMs = nowMs + BUSY_FOR_MS;
    }
    this.#schedule(nowMs);
  }

  #schedule(nowMs: number): void {
    const isBusy = nowMs < this.#busyUntilMs;
    this.#dueMs = nowMs + (isBusy ? BUSY_INTERVAL_MS : IDLE_INTERVAL_MS);
    if (isBusy) {
      this.#busyTimer = this.#busyTimer?.refresh() ?? setInterval(() => this.#sample(), BUSY_INTERVAL_MS).unref();
    } else {
      clearInterval(this.#busyTimer);
      this.#busyTimer = undefined;
    }
  }
}
