/**
 * Checks that every list of replicas must pass before it becomes a row. Each returns a text, or null if all is well.
 */
import { bitOf, MAX_REPLICAS } from '../partitions/isr-mask.ts';
import { NO_LEADER } from '../records.ts';

const MAX_BROKER_ID = 2 ** 31 - 1;

/** Checks `count` replicas from `first` on. */
export function replicasProblem(replicas: ArrayLike<number>, first: number, count: number): string | null {
  for (let i = first; i < first + count; i++) {
    const broker = replicas[i] as number;
    if (!(broker >= 0 && broker <= MAX_BROKER_ID)) return `${broker} is not a broker id`;
    for (let j = first; j < i; j++)
      if (replicas[j] === broker) return `broker ${broker} occurs twice among the replicas`;
  }
  return null;
}

export function replicaCountProblem(count: number): string | null {
  return count >= 1 && count <= MAX_REPLICAS
    ? null
    : `a partition must have 1 to ${MAX_REPLICAS} replicas, not ${count}`;
}

/** The leader must be in the ISR. `isr` is a mask over `replicas`. */
export function leaderProblem(leader: number, replicas: ArrayLike<number>, isr: number): string | null {
  if (leader === NO_LEADER || (bitOf(replicas, leader) & isr) !== 0) return null;
  return `the leader ${leader} is not in the ISR`;
}
