/**
 * Kafka replays any lists of brokers, but a row of Quorate has at most 32 distinct replicas, with its leader, ISR and
 * ELR among them. These pure functions give a partition as Kafka has it, and the nearest one that a row can hold.
 */
import { leaderProblem, replicaCountProblem, replicasProblem } from '../../metadata/apply/replica-checks.ts';
import { DIRECTORY_UNASSIGNED } from '../../metadata/partitions/directory-table.ts';
import { MAX_REPLICAS, maskOf } from '../../metadata/partitions/isr-mask.ts';
import { NO_LEADER, type PartitionRecord } from '../../metadata/records.ts';

/** Whether a row can hold the partition as it is. */
export function isRegular(partition: PartitionRecord): boolean {
  const { replicas, directories, leader } = partition;
  if ((replicaCountProblem(replicas.length) ?? replicasProblem(replicas, 0, replicas.length)) !== null) return false;
  const isr = maskOf(replicas, partition.isr);
  if (isr < 0 || maskOf(replicas, partition.elr) < 0 || leaderProblem(leader, replicas, isr) !== null) return false;
  const hasNonReplica = (moving: readonly number[]): boolean => moving.some((broker) => !replicas.includes(broker));
  if (hasNonReplica(partition.addingReplicas) || hasNonReplica(partition.removingReplicas)) return false;
  if (partition.lastKnownElr.some((broker) => broker < 0)) return false;
  return directories.length === replicas.length && partition.leaderEpoch >= 0 && partition.partitionEpoch >= 0;
}

/** Why the nearest partition is no substitute for this one, as a clause; null: no client sees a difference. */
export function whyUnusable({ replicas, leader }: PartitionRecord): string | null {
  const brokers = brokersOf(replicas);
  if (brokers.length === 0 || brokers.length > MAX_REPLICAS)
    return `has ${brokers.length} replicas, and Quorate supports 1 to ${MAX_REPLICAS}`;
  return leader === NO_LEADER || brokers.includes(leader) ? null : `has the leader ${leader}, which is not a replica`;
}

/** It depends only on Kafka's partition, so a node that loads a snapshot agrees with one that replays the log. */
export function nearestPartition(exact: PartitionRecord): PartitionRecord {
  const replicas = keptReplicas(exact);
  const among = (brokers: readonly number[]): number[] => replicas.filter((broker) => brokers.includes(broker));
  const leader = replicas.includes(exact.leader) ? exact.leader : NO_LEADER;
  const elr = among(exact.elr).filter((broker) => broker !== leader);
  // Kafka names -1 as the last known leader if a move ends or is cancelled while the partition has no leader.
  const lastKnownElr = exact.lastKnownElr.filter((broker) => broker >= 0);
  // A ClearElr record raises the epoch of each partition that has an ELR. It would skip this row, so the row takes that
  // step now. If no such record follows, brokers see the higher epoch as an ordinary change of the ELR.
  const isSkippedByClearElr =
    exact.elr.length + exact.lastKnownElr.length > 0 && elr.length + lastKnownElr.length === 0;
  return {
    ...exact,
    replicas,
    directories: replicas.map((broker) => exact.directories[exact.replicas.indexOf(broker)] ?? DIRECTORY_UNASSIGNED),
    leader,
    isr: among([...exact.isr, leader]),
    elr,
    lastKnownElr,
    addingReplicas: exact.addingReplicas.filter((broker) => replicas.includes(broker)),
    removingReplicas: exact.removingReplicas.filter((broker) => replicas.includes(broker)),
    leaderEpoch: Math.max(0, exact.leaderEpoch),
    partitionEpoch: Math.max(0, exact.partitionEpoch + (isSkippedByClearElr ? 1 : 0)),
  };
}

/** If there are too many, the leader and the ISR stay. A row needs one replica, so broker 0 fills an empty list. */
function keptReplicas({ replicas, leader, isr }: PartitionRecord): number[] {
  const brokers = brokersOf(replicas);
  const rank = (broker: number): number => (broker === leader ? 0 : isr.includes(broker) ? 1 : 2);
  const kept = brokers.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_REPLICAS);
  return brokers.length === 0 ? [0] : brokers.filter((broker) => kept.includes(broker));
}

function brokersOf(replicas: readonly number[]): number[] {
  return [...new Set(replicas)].filter((broker) => broker >= 0);
}

/** The partition after a ClearElr record. */
export function withoutElr(before: PartitionRecord): PartitionRecord {
  if (before.elr.length + before.lastKnownElr.length === 0) return before;
  return { ...before, elr: [], lastKnownElr: [], partitionEpoch: before.partitionEpoch + 1 };
}
