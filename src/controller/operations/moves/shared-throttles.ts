/** Finds the throttles that the reassignments of other clients need, so that a job leaves them in place. */
import type { MoveJob } from '../../../metadata/moves/move-records.ts';
import { FOLLOWER_REPLICAS, LEADER_REPLICAS, throttledEntries } from '../../../metadata/moves/throttles.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import { statusOf } from './move-status.ts';

/** The brokers of the partitions that other clients are copying, in topics with throttled replicas. */
export function brokersThrottledByOthers(state: ReadonlyState, { activeMoves }: MoveJob): ReadonlySet<number> {
  const { configs, partitions, topics } = state;
  const own = activeMoves.filter((move) => statusOf(state, move, move.isStarted).kind === 'open');
  const ownRows = new Set(own.map(({ topicId, partition }) => topics.byId(topicId)?.rowOf(partition)));
  const brokerIds = new Set<number>();
  for (const row of partitions.rowsWithExtras()) {
    if (partitions.addingOf(row).length === 0 || !partitions.isLive(row) || ownRows.has(row)) continue;
    const topicName = topics.byNumber(partitions.topicNumberOf(row))?.name ?? '';
    if (
      [LEADER_REPLICAS, FOLLOWER_REPLICAS].some(
        (list) => throttledEntries(configs.valueOf('TOPIC', topicName, list) ?? '').size > 0,
      )
    )
      for (const brokerId of partitions.replicasOf(row)) brokerIds.add(brokerId);
  }
  return brokerIds;
}
