/** Probes one directory of the broker with one kind of write. An error is no delay: Kafka handles errors. */
import { PROBE_GAP_MS, SLOW_PROBE_MS } from '../../base/brokers/watch-times.ts';
import { messageOf } from '../../base/error.ts';
import type { DiskOperation, DiskSighting } from '../../schema/commands/node-reports.ts';
import { DelayMeter } from './delay-meter.ts';
import { DeviceActivity, sectorCounterOf } from './device-activity.ts';
import { DiskWriter } from './disk-writer.ts';
import type { ProbeContext } from './probe-context.ts';

const TIMES: Readonly<Record<DiskOperation, { readonly intervalMs: number; readonly slowMs: number }>> = {
  APPEND: { intervalMs: PROBE_GAP_MS, slowMs: SLOW_PROBE_MS },
  // Only a very long flush is reported, and each one costs the disk time.
  FLUSH: { intervalMs: 5_000, slowMs: 1_000 },
};
const REOPEN_MS = 1_000;

/** Files are opened one at a time, so that hung disks take at most one of the threads that write the metadata log. */
let opening: Promise<void> = Promise.resolve();

export class DiskProbe {
  readonly #path: string;
  readonly #operation: DiskOperation;
  readonly #context: ProbeContext;
  readonly #meter: DelayMeter;
  #writer: DiskWriter | null = null;
  #activity: DeviceActivity | null = null;
  /** A file is being opened or written. */
  #isWaiting = false;
  #startedMs = Number.NEGATIVE_INFINITY;
  #reopenMs = 0;
  #hasLoggedError = false;
  #isClosed = false;

  constructor(path: string, operation: DiskOperation, context: ProbeContext) {
    this.#path = path;
    this.#operation = operation;
    this.#context = context;
    this.#meter = new DelayMeter(TIMES[operation].slowMs);
  }

  sighting(nowMs: number): DiskSighting {
    const sighting = { path: this.#path, operation: this.#operation, ...this.#meter.delay(nowMs) };
    return this.#activity?.isBusy === true ? { ...sighting, isBusy: true } : sighting;
  }

  /** `isInDoubt`: the device may hang. Appends are then as large as the broker's, and both kinds more frequent. */
  tick(nowMs: number, isInDoubt = false): void {
    const { intervalMs, slowMs } = TIMES[this.#operation];
    this.#activity?.sample(this.#meter.delay(nowMs), nowMs);
    const isAppend = this.#operation === 'APPEND';
    const hurriedMs = isAppend ? 0 : slowMs;
    const gapMs = isInDoubt ? hurriedMs : intervalMs;
    if (this.#isWaiting || nowMs < (this.#writer === null ? this.#reopenMs : this.#startedMs + gapMs)) return;
    this.#isWaiting = true;
    if (this.#writer === null) {
      opening = opening.then(() => this.#open());
      return;
    }
    this.#startedMs = nowMs;
    this.#meter.noteStart(nowMs);
    this.#writer.write(isInDoubt && isAppend);
  }

  close(): void {
    this.#isClosed = true;
    this.#writer?.close();
  }

  /** Never rejects. */
  async #open(): Promise<void> {
    const { clock, log } = this.#context;
    try {
      if (this.#isClosed || !(await DiskWriter.isInUse(this.#path))) return this.#reopenLater();
      this.#meter.noteStart(clock.nowMs());
      this.#activity = new DeviceActivity(await sectorCounterOf(this.#path));
      const events = { written: () => this.#noteWritten(), ended: () => this.#reopenLater() };
      const writer = await DiskWriter.open(this.#path, this.#operation, events);
      if (this.#isClosed || writer.isClosed) return writer.close();
      this.#writer = writer;
      this.#hasLoggedError = false;
      this.#noteWritten();
    } catch (thrown) {
      if (!this.#hasLoggedError) log('warn', 'probe-failed', { dir: this.#path, error: messageOf(thrown) });
      this.#hasLoggedError = true;
      this.#reopenLater();
    }
  }

  #noteWritten(): void {
    this.#isWaiting = false;
    this.#context.noteSuccess(this.#meter);
  }

  #reopenLater(): void {
    this.#writer = null;
    this.#isWaiting = false;
    this.#reopenMs = this.#context.clock.nowMs() + REOPEN_MS;
    this.#meter.reset();
  }
}
