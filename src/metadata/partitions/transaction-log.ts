/** The topic in which Kafka's transaction coordinators keep their state. */
import type { ReadonlyState } from '../readonly-state.ts';
import { NO_LEADER } from '../records.ts';

export const TRANSACTIONS_TOPIC = '__transaction_state';
/** The same for the coordinators of groups. */
export const OFFSETS_TOPIC = '__consumer_offsets';

/** How many partitions of all other topics have no leader. */
export function otherLeaderlessCount({ partitions, topics }: ReadonlyState): number {
  const topic = partitions.leaderless === 0 ? undefined : topics.byName(TRANSACTIONS_TOPIC);
  let count = partitions.leaderless;
  for (let at = 0; topic !== undefined && at < topic.partitionCount; at++)
    if (partitions.leaderOf(topic.rowOf(at)) === NO_LEADER) count--;
  return count;
}
