/**
 * How often marks and faults must be reached in 10,000 seeds. Otherwise the runs test less than they seem to. A
 * mark that is never reached is dead code, or something that the simulator cannot do. The table lists the known cases
 * with their reasons.
 */
import type { Counters } from '../counters.ts';

/** The number of seeds that a minimum is stated for. */
export const MINIMUM_SEEDS = 10_000;

export interface CoverageMinimum {
  readonly name: string;
  /** Minimum for 10,000 seeds. */
  readonly min: number;
}

export interface Shortfall extends CoverageMinimum {
  readonly count: number;
  readonly wanted: number;
}

/** The count that a run of `seeds` seeds must reach. A shorter run may stay below its share by chance. */
export function wantedCount({ min }: CoverageMinimum, seeds: number): number {
  const expected = (min * seeds) / MINIMUM_SEEDS;
  return Math.floor(seeds < MINIMUM_SEEDS ? Math.max(0, expected - 3 * Math.sqrt(expected)) : expected);
}

/** The counters that are too low after a run of `seeds` seeds. */
export function shortfalls(minimums: readonly CoverageMinimum[], counters: Counters, seeds: number): Shortfall[] {
  return minimums.flatMap((minimum) => {
    const [count, wanted] = [counters.get(minimum.name), wantedCount(minimum, seeds)];
    return count < wanted ? [{ ...minimum, count, wanted }] : [];
  });
}
