/** Measures how long this process's event loop is blocked, and its use of memory and CPU. */
import { createHistogram, type RecordableHistogram } from 'node:perf_hooks';
import type { Histogram } from '../metrics/histogram.ts';

/**
 * The sampling intervals. A stall may be underestimated by up to one interval. Each sample wakes the process, so an
 * idle one takes few.
 */
const BUSY_INTERVAL_MS = 10;
const IDLE_INTERVAL_MS = 200;
/** The process is busy if its event loop works for this share of the time, and for BUSY_FOR_MS afterwards. */
const BUSY_SHARE = 0.1;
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

/** Samples the event loop with one timer, for warnings, diagnostics and metrics. */
export class LoopMonitor {
  readonly #metric: Histogram;
  /** Stalls since the last `take`, in microseconds. */
  readonly #stalls: RecordableHistogram = createHistogram();
  #longestMs = 0;
  #cpu: NodeJS.CpuUsage = process.cpuUsage();
  #timer: NodeJS.Timeout | undefined;
  readonly #tasks: { readonly everyMs: number; readonly run: () => void; atMs: number }[] = [];
  #intervalMs = 0;
  #dueMs = 0;
  /** The start of the period for which the load is measured. */
  #since = { atMs: performance.now(), busyMs: busyMs() };
  #busyUntilMs = 0;

  constructor(metric: Histogram) {
    this.#metric = metric;
  }

  start(): void {
    this.#schedule(performance.now());
  }

  /** Repeats `run` on the timer of the samples, because a timer of its own would wake the process again. */
  every(everyMs: number, run: () => void): void {
    this.#tasks.push({ everyMs, run, atMs: performance.now() + everyMs });
  }

  /** Returns the figures since the last call. */
  take(): Diagnostics {
    // A request for figures usually starts a measurement.
    this.#busyUntilMs = performance.now() + BUSY_FOR_MS;
    if (this.#timer !== undefined) this.#sample();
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
    clearInterval(this.#timer);
    this.#timer = undefined;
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

  #tick(): void {
    this.#sample();
    const nowMs = performance.now();
    for (const task of this.#tasks) {
      if (task.atMs > nowMs) continue;
      // Keeps the rhythm, but does not make up for runs that a stall has prevented.
      task.atMs = nowMs + task.everyMs - ((nowMs - task.atMs) % task.everyMs);
      task.run();
    }
  }

  #schedule(nowMs: number): void {
    const intervalMs = nowMs < this.#busyUntilMs ? BUSY_INTERVAL_MS : IDLE_INTERVAL_MS;
    this.#dueMs = nowMs + intervalMs;
    if (intervalMs === this.#intervalMs) this.#timer?.refresh();
    else {
      clearInterval(this.#timer);
      this.#intervalMs = intervalMs;
      this.#timer = setInterval(() => this.#tick(), intervalMs).unref();
    }
  }
}
