/**
 * Counts durations in buckets with fixed bounds. `observe` is cheap enough for every command. There are eight times as
 * many buckets as Prometheus gets, so that quantiles are accurate to a tenth.
 */

/** Number of buckets for each doubling. */
const STEPS = 8;
/** The upper bound of the first bucket, milliseconds: a power of two, so that the exported bounds are exact. */
const MIN_MS = 1 / 32;
const DOUBLINGS = 18;
const LAST = DOUBLINGS * STEPS + 1;
/** Prometheus gets the doublings from 0.25 ms to 8.192 s. */
const FIRST_EXPORTED = 3;

/** `count` durations were at most `seconds`. */
export interface HistogramBucket {
  readonly seconds: number;
  readonly count: number;
}

export class Histogram {
  /** The first bucket has everything up to MIN_MS, the last everything beyond the last bound. */
  readonly #counts = new Float64Array(LAST + 1);
  #count = 0;
  #sumMs = 0;

  observe(ms: number): void {
    const at = ms <= MIN_MS ? 0 : Math.min(LAST, Math.ceil(Math.log2(ms / MIN_MS) * STEPS));
    this.#counts[at] = (this.#counts[at] as number) + 1;
    this.#count++;
    this.#sumMs += ms;
  }

  get count(): number {
    return this.#count;
  }

  get sumSeconds(): number {
    return this.#sumMs / 1000;
  }

  /** In ascending order; each includes the counts of those before it. Longer durations are only in {@link count}. */
  buckets(): readonly HistogramBucket[] {
    const buckets: HistogramBucket[] = [];
    let count = this.#counts[0] as number;
    for (let at = 1; at < LAST; at++) {
      count += this.#counts[at] as number;
      if (at % STEPS === 0 && at >= FIRST_EXPORTED * STEPS) buckets.push({ seconds: upperBoundMs(at) / 1000, count });
    }
    return buckets;
  }

  /** A copy of all counts, for {@link quantileSince}. */
  mark(): Float64Array {
    return this.#counts.slice();
  }

  /** How often each duration occurred since the mark was taken. Like Kafka, this drops fractions of a millisecond. */
  countsSince(mark: Float64Array | undefined): readonly (readonly [ms: number, count: number])[] {
    const counts = new Map<number, number>();
    for (let at = 0; at <= LAST; at++) {
      const added = (this.#counts[at] as number) - (mark?.[at] ?? 0);
      if (added === 0) continue;
      const ms = Math.floor(upperBoundMs(at));
      counts.set(ms, (counts.get(ms) ?? 0) + added);
    }
    return [...counts];
  }

  /** The q-th quantile in milliseconds of everything since the mark was taken; null: there was nothing. */
  quantileSince(mark: Float64Array, q: number): number | null {
    let total = 0;
    for (let at = 0; at <= LAST; at++) total += (this.#counts[at] as number) - (mark[at] as number);
    if (total === 0) return null;
    let seen = 0;
    let at = -1;
    while (seen < q * total && at < LAST) {
      at++;
      seen += (this.#counts[at] as number) - (mark[at] as number);
    }
    return upperBoundMs(at);
  }
}

/** The upper bound of a bucket; for the last, which has none, its lower bound. */
function upperBoundMs(at: number): number {
  return MIN_MS * 2 ** (Math.min(at, LAST - 1) / STEPS);
}
