/**
 * Kafka's tools do not know jobs, and stop moves by cancelling their reassignments. If a client cancels all that a job
 * has in progress, the job is cancelled too. Otherwise its next moves would take their place at once.
 */
import type { ActiveMove, MoveJob } from '../../../metadata/moves/move-records.ts';
import { isDiskMove } from '../../../metadata/moves/move-tables.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import { rowOf } from '../../../metadata/topics.ts';

/** Whether the job is cancelled with these reassignments. A job without further moves ends by itself. */
export function endsWith(state: ReadonlyState, job: MoveJob, isCancelled: (move: ActiveMove) => boolean): boolean {
  const started = job.activeMoves.filter((move) => move.isStarted && !isDiskMove(move));
  const hasMore = state.plannedMoves.size > 0 || started.length < job.activeMoves.length;
  return job.state === 'RUNNING' && hasMore && started.length > 0 && started.every(isCancelled);
}

export function isCancelledByClient(state: ReadonlyState, job: MoveJob): boolean {
  return endsWith(state, job, (move) => isUndone(state, move));
}

/** An ordinary cancellation does not restore the order of the replicas. */
function isUndone({ topics, partitions }: ReadonlyState, { topicId, partition, from, to }: ActiveMove): boolean {
  const topic = topics.byId(topicId);
  if (topic === undefined) return false;
  const row = rowOf(topic, partition);
  const isOn = (brokerIds: readonly number[]): boolean =>
    partitions.replicaCountOf(row) === brokerIds.length && brokerIds.every((id) => partitions.isReplica(row, id));
  return isOn(from) && !isOn(to) && partitions.addingOf(row).length + partitions.removingOf(row).length === 0;
}
