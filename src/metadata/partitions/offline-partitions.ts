/**
 * Says which partitions serve no client. A Kafka broker that is fenced before the end of its session stays the named
 * leader of some partitions, but brokers send no client to it.
 *
 * Invariants:
 * 1. A partition is offline if it has no leader, or a fenced one. Descriptions, counts, moves and healing make no
 *    difference between the two.
 */
import type { BrokerRegistration } from '../brokers.ts';
import type { ReadonlyState } from '../readonly-state.ts';
import { NO_LEADER } from '../records.ts';
import type { StateView } from '../state-view.ts';

interface Brokers {
  get(brokerId: number): Pick<BrokerRegistration, 'fenced'> | undefined;
}

/** The leader to which clients are sent; NO_LEADER: the partition is offline. */
export function servingLeader(brokers: Brokers, leader: number): number {
  return brokers.get(leader)?.fenced === true ? NO_LEADER : leader;
}

export function servingLeaderAt(
  { brokers, partitions }: Pick<StateView, 'brokers' | 'partitions'>,
  row: number,
): number {
  return servingLeader(brokers, partitions.leaderOf(row));
}

/** The fenced brokers that are still the leader of a partition. */
export function fencedLeaderIds({ brokers, partitions }: ReadonlyState): readonly number[] {
  return brokers.all().flatMap(({ brokerId, fenced }) => (fenced && partitions.leadsOf(brokerId) > 0 ? brokerId : []));
}

export function offlineCount({ brokers, partitions }: ReadonlyState): number {
  let count = partitions.leaderless;
  for (const { brokerId, fenced } of brokers.all()) if (fenced) count += partitions.leadsOf(brokerId);
  return count;
}
