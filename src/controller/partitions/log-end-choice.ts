/**
 * Chooses the leader of a partition whose in-sync replicas are gone or not known, by the log ends of its replicas.
 *
 * Invariants:
 * 1. Without an operator, a restored partition gets a leader only when every broker that may have its newest messages
 *    has reported, and their logs decide (invariant 3 of `log-end.ts`). If the brokers cannot be asked, the old leader
 *    returns only when no member of the old ISR has seen newer metadata.
 */
import { bestLeader, bestRestoredLeader, type ReplicaLog } from '../../metadata/partitions/log-end.ts';
import { isRestored } from '../../metadata/partitions/restored-partitions.ts';
import type { PartitionChangeRecord, PartitionRecord } from '../../metadata/records.ts';
import { reportedLogEnds, rulesFor } from '../configs/replication-rules.ts';
import type { ControllerContext } from '../context.ts';
import { returnedLeader } from './longest-log.ts';
import {
  buildPartitionChange,
  type Election,
  type ElectionRules,
  goalOf,
  type PartitionGoal,
} from './partition-change.ts';

/** What the active controller knows about each replica, in the order of the replicas. */
export function replicaLogs(
  context: ControllerContext,
  partition: PartitionRecord,
  isAcceptable: ElectionRules['isAcceptable'],
): readonly ReplicaLog[] {
  const logEndOf = reportedLogEnds(context);
  return partition.replicas.map((brokerId, at) => {
    const directory = partition.directories[at];
    return {
      brokerId,
      isAvailable: directory !== undefined && isAcceptable(brokerId, directory),
      logEnd: logEndOf(partition, brokerId),
    };
  });
}

/**
 * The leader of an unclean election: Kafka's choice, unless another log is known to be better. That choice is the last
 * leader if the partition waits for the longest log, and otherwise the first available replica. After a restore,
 * members of the old ISR come first. null: there is none.
 */
export function uncleanLeader(
  context: ControllerContext,
  topic: string,
  partition: PartitionRecord,
  logs: readonly ReplicaLog[],
): number | null {
  const last = returnedLeader(context, topic, partition, logs);
  const available = logs.filter(({ isAvailable }) => isAvailable).map(({ brokerId }) => brokerId);
  if (!isRestored(partition)) {
    const first = last?.brokerId ?? available[0];
    return first === undefined ? null : bestLeader(first, logs);
  }
  const { removingReplicas, lastKnownElr } = partition;
  // A restore lists the replicas to remove only in case the partition was moved there.
  const first =
    lastKnownElr.find((brokerId) => available.includes(brokerId)) ??
    available.find((brokerId) => !removingReplicas.includes(brokerId)) ??
    logs.find(({ isAvailable, logEnd }) => isAvailable && logEnd !== null && logEnd.offset > 0)?.brokerId;
  return first === undefined ? null : bestRestoredLeader(first, logs);
}

/** The goal of an election for an offline partition. If it has a fenced leader, that one leaves. */
export function goalOfOffline(partition: PartitionRecord, election: Election): PartitionGoal {
  return { ...goalOf(partition, election), isr: partition.isr.filter((brokerId) => brokerId !== partition.leader) };
}

/** The ordinary election of an offline partition, as if it were not deferred; null: it finds no leader. */
export function undeferredElection(
  context: ControllerContext,
  topic: string,
  partition: PartitionRecord,
  isAcceptable: ElectionRules['isAcceptable'],
): PartitionChangeRecord | null {
  const rules = { ...rulesFor(context, topic, isAcceptable), isDeferred: false };
  const change = buildPartitionChange(partition, goalOfOffline(partition, 'ONLINE'), rules);
  return (change?.leader ?? -1) >= 0 ? change : null;
}

/** What a restored partition waits for, or its leader. */
export type RestoreVerdict =
  | { readonly kind: 'elect'; readonly leader: number }
  /** These brokers have not reported, or the one with the most complete log is not available. */
  | { readonly kind: 'wait'; readonly brokerIds: readonly number[] }
  /** A replica is empty, so the partition may have been moved to a broker that is not among its replicas. */
  | { readonly kind: 'maybe-moved' };

export function restoreVerdict(
  { state, logEnds }: ControllerContext,
  partition: PartitionRecord,
  logs: readonly ReplicaLog[],
): RestoreVerdict {
  const { removingReplicas, lastKnownElr } = partition;
  const isUnchanged = lastKnownElr.every((brokerId) => {
    const broker = state.brokers.get(brokerId);
    return broker !== undefined && logEnds.get(partition, broker)?.failure?.knowsNothingNewer === true;
  });
  const oldLeader = logs.find(({ brokerId }) => brokerId === lastKnownElr[0]);
  if (isUnchanged && oldLeader?.isAvailable === true) return { kind: 'elect', leader: oldLeader.brokerId };
  const isRemoving = (brokerId: number): boolean => removingReplicas.includes(brokerId);
  // By unregistering a broker, the operator says that nothing was moved to it.
  const missing = logs
    .filter(({ brokerId, logEnd }) => logEnd === null && !(isRemoving(brokerId) && !state.brokers.get(brokerId)))
    .map(({ brokerId }) => brokerId);
  const reported = logs.flatMap((log) => (log.logEnd === null ? [] : { ...log, isAvailable: true }));
  const saved = reported.find(({ brokerId }) => brokerId === lastKnownElr[0]) ?? reported[0];
  if (missing.length > 0 || saved === undefined) return { kind: 'wait', brokerIds: missing };
  const registered = logs.filter(({ brokerId }) => state.brokers.get(brokerId) !== undefined).length;
  const hasEmpty = logs.some(({ brokerId, logEnd }) => logEnd?.offset === 0 && !isRemoving(brokerId));
  if (hasEmpty && registered < state.brokers.size) return { kind: 'maybe-moved' };
  const leader = bestRestoredLeader(saved.brokerId, reported);
  const canLead = logs.some(({ brokerId, isAvailable }) => brokerId === leader && isAvailable);
  return canLead ? { kind: 'elect', leader } : { kind: 'wait', brokerIds: [leader] };
}

/**
 * The change that makes `leader`, an available replica, lead. A restored partition drops the replicas to remove that
 * are empty, or silent and outside the old ISR. The others go as in any move, when the remaining replicas are in sync.
 */
export function designateLeader(
  context: ControllerContext,
  topic: string,
  partition: PartitionRecord,
  leader: number,
  logs: readonly ReplicaLog[],
): PartitionChangeRecord | null {
  const stays = logs.map(
    ({ brokerId, logEnd }) =>
      !isRestored(partition) ||
      brokerId === leader ||
      !partition.removingReplicas.includes(brokerId) ||
      (logEnd === null ? partition.lastKnownElr.includes(brokerId) : logEnd.offset > 0),
  );
  const replicas = partition.replicas.filter((_, at) => stays[at]);
  const goal = {
    ...goalOfOffline(partition, 'DESIGNATED'),
    replicas,
    directories: partition.directories.filter((_, at) => stays[at]),
    removingReplicas: partition.removingReplicas.filter((brokerId) => replicas.includes(brokerId)),
  };
  const rules = rulesFor(context, topic, (brokerId) => brokerId === leader);
  return buildPartitionChange(partition, goal, rules);
}
