/** Measures the rate of new connections over several windows, as Kafka's quotas do. So a short burst may exceed it. */

/** `controller.quota.window.num` and `controller.quota.window.size.seconds` */
export interface QuotaWindows {
  readonly count: number;
  readonly sizeMs: number;
}

export class RateWindow {
  readonly #windows: QuotaWindows;
  /** Oldest first. */
  #samples: { readonly startMs: number; events: number }[] = [];

  constructor(windows: QuotaWindows) {
    this.#windows = windows;
  }

  /** Whether one more event would keep the rate. */
  allows(perSecond: number, nowMs: number): boolean {
    const { count, sizeMs } = this.#windows;
    const samples = this.#samplesAt(nowMs);
    const ageMs = nowMs - (samples[0]?.startMs ?? nowMs);
    // Windows without events count too, and of the newest one the part that has passed.
    const spanMs = Math.max(1, count - 1) * sizeMs + (ageMs % sizeMs);
    return samples.reduce((sum, { events }) => sum + events, 1) * 1000 <= perSecond * spanMs;
  }

  record(nowMs: number): void {
    this.#samples = this.#samplesAt(nowMs);
    const newest = this.#samples.at(-1);
    if (newest !== undefined && nowMs < newest.startMs + this.#windows.sizeMs) newest.events++;
    else this.#samples.push({ startMs: nowMs, events: 1 });
  }

  #samplesAt(nowMs: number): { readonly startMs: number; events: number }[] {
    const { count, sizeMs } = this.#windows;
    return this.#samples.filter(({ startMs }) => nowMs - startMs < count * sizeMs);
  }
}
