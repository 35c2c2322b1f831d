/**
 * Averages and rates over the last half minute, as in Kafka's metrics: for dashboards that cannot derive them from
 * counters.
 */
import type { Histogram } from './histogram.ts';

const WINDOW_MS = 30_000;

/** Figures that only increase. */
export interface Totals {
  readonly fetchedRecords: number;
  readonly appendedRecords: number;
  readonly busyMs: number;
}

interface Moment extends Totals {
  readonly monotonicMs: number;
  readonly marks: ReadonlyMap<Histogram, HistogramMoment>;
}

interface HistogramMoment {
  readonly count: number;
  readonly sumSeconds: number;
  readonly mark: Float64Array;
}

export class RecentAverages {
  readonly #histograms: readonly Histogram[];
  readonly #moments: Moment[] = [];

  constructor(histograms: readonly Histogram[]) {
    this.#histograms = histograms;
  }

  /** Takes a sample. Call this every few seconds. */
  take(monotonicMs: number, totals: Totals): void {
    const marks = this.#histograms.map((histogram): [Histogram, HistogramMoment] => {
      const { count, sumSeconds } = histogram;
      return [histogram, { count, sumSeconds, mark: histogram.mark() }];
    });
    this.#moments.push({ ...totals, monotonicMs, marks: new Map(marks) });
    while (monotonicMs - (this.#moments[1]?.monotonicMs ?? monotonicMs) >= WINDOW_MS) this.#moments.shift();
  }

  /** The increase of a total per second; NaN: not known yet. */
  perSecond(total: keyof Totals): number {
    const [first, last] = [this.#moments[0], this.#moments.at(-1)];
    if (first === undefined || last === undefined || first === last) return Number.NaN;
    return ((last[total] - first[total]) * 1000) / (last.monotonicMs - first.monotonicMs);
  }

  /** The average in milliseconds; NaN: there was nothing. */
  average(histogram: Histogram): number {
    const first = this.#moments[0]?.marks.get(histogram);
    const { count, sumSeconds } = histogram;
    return ((sumSeconds - (first?.sumSeconds ?? 0)) * 1000) / (count - (first?.count ?? 0));
  }

  /** The q-th quantile in milliseconds, and with 1 the maximum; NaN: there was nothing. */
  quantile(histogram: Histogram, q: number): number {
    const first = this.#moments[0]?.marks.get(histogram);
    return (first && histogram.quantileSince(first.mark, q)) ?? Number.NaN;
  }
}
