/**
 * How often marks and faults must be reached in 10,000 lite seeds. Otherwise the runs test less than they seem to. A
 * mark that is never reached is dead code, or something that the simulator cannot do. The table lists the known cases
 * with their reasons.
 */
import type { Counters } from '../counters.ts';

/** With fewer seeds, the result would depend on chance. */
export const LEAST_SEEDS = 2_000;
export interface CoverageMinimum {
  readonly name: string;
  /** Minimum for 10,000 seeds. */
  readonly min: number;
}

export interface Shortfall extends CoverageMinimum {
  readonly count: number;
  readonly wanted: number;
}

/**
 * The counters that are too low after a run of `seeds` seeds. In small runs, only those that chance does not explain.
 */
export function shortfalls(minimums: readonly CoverageMinimum[], counters: Counters, seeds: number): Shortfall[] {
  if (seeds < LEAST_SEEDS) return [];
  return minimums.flatMap((minimum) => {
    const expected = (minimum.min * seeds) / 10_000;
    const wanted = Math.floor(seeds < 10_000 ? Math.max(0, expected - 3 * Math.sqrt(expected)) : expected);
    const count = counters.get(minimum.name);
    return count < wanted ? [{ ...minimum, count, wanted }] : [];
  });
}
