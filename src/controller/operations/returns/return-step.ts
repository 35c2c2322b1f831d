/**
 * The rule for a leadership that is to return to its preferred replica.
 *
 * Invariants:
 * 1. Only a partition whose logs the nodes have just read is paused, and none with only idempotent producers.
 * 2. A paused partition moves if the preferred replica lacks nothing. Otherwise the former leader gets it back.
 * 3. A busy partition may never be equal. So the last try saves the tail, and moves.
 * 4. If the nodes fail to compare the logs as often, the leadership moves directly, as on Kafka.
 * 5. So does that of a topic whose transactions a pause could break.
 */
import type { Difference } from '../sickness/log-comparison.ts';

export const MAX_TRIES = 5;

/** How often the preferred replica has lacked messages, and how often that was not known in time. */
export interface Failures {
  readonly behind: number;
  readonly unknown: number;
}

/** `behind` and `unknown`: the leadership stays, and this failure is counted. */
export type ReturnStep = 'move' | 'pause' | 'saveTail' | keyof Failures;

/** What the nodes have found in the topic. */
export interface Producers {
  readonly areIdempotent: boolean;
  readonly mayHaveTransactions: boolean;
}

export function stepAfterTrial(
  { areIdempotent, mayHaveTransactions }: Producers,
  difference: Difference,
  failures: Failures,
): ReturnStep {
  if (mayHaveTransactions) return 'move'; // invariant 5
  if (areIdempotent || failures.unknown >= MAX_TRIES) return 'move'; // invariant 4
  return difference.kind === 'unknown' ? 'unknown' : 'pause'; // invariant 1
}

export function stepAfterComparing(difference: Difference, failures: Failures): ReturnStep {
  if (difference.kind === 'none') return 'move'; // invariant 2
  if (difference.kind === 'unknown') return 'unknown';
  return failures.behind + 1 >= MAX_TRIES ? 'saveTail' : 'behind'; // invariant 3
}
