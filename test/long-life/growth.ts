/**
 * Decides whether a resource has grown in the second half of a run. It compares the quarter before the middle with the
 * last quarter, which is half a run later.
 *
 * A leak lifts both the median and the peaks. A saw-tooth that does not fit a quarter evenly moves only the median, and
 * a few spikes move only the peaks. So the smaller of the two changes counts.
 */
import { quantile } from '../../bench/table.ts';

export const MAX_GROWTH = 0.05;
export const MIN_SAMPLES = 20;
/** Not the maximum, so that one early spike cannot hide a leak. */
const PEAK = 0.9;

export interface Level {
  readonly median: number;
  readonly peak: number;
}

export interface Growth {
  readonly middle: Level;
  readonly end: Level;
  /** 0.1: a tenth more at the end. */
  readonly share: number;
  readonly isLeak: boolean;
}

/** `samples`: taken after equal amounts of work. */
export function growthOf(samples: readonly number[]): Growth {
  if (samples.length < MIN_SAMPLES || !samples.every(Number.isFinite))
    throw new RangeError(`a verdict needs at least ${MIN_SAMPLES} numbers, but the samples are ${samples.join()}`);
  const [half, quarter] = [Math.floor(samples.length / 2), Math.floor(samples.length / 4)];
  const middle = levelOf(samples.slice(half - quarter, half));
  const end = levelOf(samples.slice(-quarter));
  const share = Math.min(change(middle.median, end.median), change(middle.peak, end.peak));
  return { middle, end, share, isLeak: share > MAX_GROWTH };
}

function levelOf(samples: readonly number[]): Level {
  return { median: quantile(samples, 0.5), peak: quantile(samples, PEAK) };
}

function change(from: number, to: number): number {
  return from === to ? 0 : (to - from) / from;
}
