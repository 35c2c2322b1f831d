/** Compares a move with its partition, and says what can happen next. */

import type { PlannedMove } from '../../../metadata/moves/move-records.ts';
import { gainedBy } from '../../../metadata/moves/move-tables.ts';
import { servingLeader } from '../../../metadata/partitions/offline-partitions.ts';
import { awaitedReplicas } from '../../../metadata/partitions/reassignment-checks.ts';
import { whyOffline } from '../../../metadata/partitions/replica-availability.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { PartitionRecord } from '../../../metadata/records.ts';
import { rowOf } from '../../../metadata/topics.ts';
import { partitionAt } from '../../lookups.ts';
import { isSameList } from './move-checks.ts';

/** The status of a move for which nothing is left to do. */
export type SettledStatus =
  | { readonly kind: 'deleted' }
  /** Another client has changed the replicas, or is changing them. */
  | { readonly kind: 'foreign'; readonly reason: string }
  | { readonly kind: 'moved'; readonly partition: PartitionRecord };

/** `open`: the partition still has the old replicas, or the move's own reassignment is in progress. */
export type MoveStatus = SettledStatus | { readonly kind: 'open'; readonly partition: PartitionRecord };

export const MOVED_BY_OTHERS = 'another reassignment is moving it';

/** `isStarted`: whether the job has begun a reassignment. If not, an equal reassignment is another client's. */
export function statusOf(state: ReadonlyState, move: PlannedMove, isStarted: boolean): MoveStatus {
  const topic = state.topics.byId(move.topicId);
  if (topic === undefined) return { kind: 'deleted' };
  const partition = partitionAt(state, topic, rowOf(topic, move.partition));
  const { replicas, addingReplicas, removingReplicas } = partition;
  if (addingReplicas.length + removingReplicas.length > 0) {
    const removed = ascending(move.from.filter((brokerId) => !move.to.includes(brokerId)));
    const isOwn =
      isStarted &&
      isSameList(replicas, [...move.to, ...removed]) &&
      isSameList(ascending(addingReplicas), ascending(gainedBy(move))) &&
      isSameList(ascending(removingReplicas), removed);
    return isOwn ? { kind: 'open', partition } : { kind: 'foreign', reason: MOVED_BY_OTHERS };
  }
  if (isSameList(replicas, move.to)) return { kind: 'moved', partition };
  if (!isStarted && isSameList(replicas, move.from)) return { kind: 'open', partition };
  const what = isStarted ? 'another client cancelled or replaced its move' : 'its replicas have changed since the plan';
  return { kind: 'foreign', reason: `${what}, and it is now on ${replicas.join(', ')}` };
}

/** Why the move cannot complete at present, or null. */
export function obstacleOf({ brokers }: ReadonlyState, move: PlannedMove, partition: PartitionRecord): string | null {
  if (partition.leader < 0) return 'it has no leader';
  if (servingLeader(brokers, partition.leader) < 0) return `its leader, broker ${partition.leader}, is fenced`;
  for (const brokerId of awaitedReplicas(move.from, move.to)) {
    const reason = whyOffline(brokers.get(brokerId), partition.directories[partition.replicas.indexOf(brokerId)]);
    if (reason === 'failed-directory') return `its log directory on broker ${brokerId} has failed`;
    if (reason !== null) return `broker ${brokerId} is not available`;
  }
  return null;
}

/**
 * Whether a reassignment can be cancelled without loss. That drops the new replicas. So none of them may be known to
 * have all records, unless all old replicas are in sync too. Without a leader, nobody knows which logs will be needed.
 */
export function canUndo({ replicas, addingReplicas, isr, elr, leader }: PartitionRecord): boolean {
  if (leader < 0) return false;
  if (!addingReplicas.some((brokerId) => isr.includes(brokerId) || elr.includes(brokerId))) return true;
  return replicas.every((brokerId) => addingReplicas.includes(brokerId) || isr.includes(brokerId));
}

function ascending(brokerIds: readonly number[]): number[] {
  return brokerIds.toSorted((a, b) => a - b);
}
