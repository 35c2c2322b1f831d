/**
 * Computes the change record for a partition when its ISR, its replicas or the usable brokers change. Pure functions
 * over values; {@link ./row-elections.ts} has the same rules in columns, for many partitions.
 *
 * Invariants:
 * 1. The leader is −1 or in the ISR.
 * 2. Without ELR, the ISR never becomes empty: the last member stays, with leader −1.
 * 3. If nothing changes, there is no record.
 * 4. Only an unclean election and invariant 13 lead to RECOVERING, with one replica in the ISR.
 * 5. ISR and ELR are disjoint. An ISR of the minimum size empties the ELR.
 * 6. A restored partition has an empty ISR, also without ELR, and only a DESIGNATED election gives it a leader.
 * 7. Without the feature, an ELR that Kafka has left lasts only while the ISR is empty.
 * 8. A clean election makes a demoted broker the leader only if no undemoted candidate is acceptable.
 * 9. A demotion decides only which candidate leads. It never leaves a partition without a leader, changes no ISR, and
 *    makes no election unclean.
 * 10. A fenced leader stays until its own departure takes it out of the ISR (`../brokers/fenced-leaders.ts`). If the
 *    election asks for another replica that can lead, it leaves the ISR too. The next leader would wait for it.
 * 11. An unclean election never waits for log ends. It takes the first replica, unless a better log is known.
 * 12. Where logs are compared, no ordinary election takes a last leader that may have lost records (`longest-log.ts`).
 * 13. Without ELR, the last member of an ISR stays there after an unclean stop. Where logs are compared, the partition
 *    then becomes RECOVERING, so that the next active controller knows of that stop too.
 *
 * Below metadata.version 12, KRaft increases the leader epoch when an ISR shrinks. Versions here start at 17, so this
 * never happens.
 */

import { sometimes } from '../../base/coverage.ts';
import type { Uuid } from '../../base/uuid.ts';
import { bestLeader, type ReportedLog } from '../../metadata/partitions/log-end.ts';
import { awaitedReplicas } from '../../metadata/partitions/reassignment-checks.ts';
import { isRestored } from '../../metadata/partitions/restored-partitions.ts';
import type { LeaderRecoveryState, PartitionChangeRecord, PartitionRecord } from '../../metadata/records.ts';

/**
 * ONLINE keeps the leader if possible. PREFERRED returns to the first replica. UNCLEAN takes a replica outside the ISR
 * if there is no other. DESIGNATED is an unclean election whose rules accept only the replica that the caller has
 * chosen. HAND_OVER replaces a demoted leader if an undemoted replica can lead.
 */
export type Election = 'ONLINE' | 'PREFERRED' | 'UNCLEAN' | 'DESIGNATED' | 'HAND_OVER';

/** The state and settings of the cluster that elections depend on. */
export interface ElectionRules {
  /** Whether partitions have eligible leader replicas (feature eligible.leader.replicas.version). */
  readonly elrEnabled: boolean;
  /** The topic's min.insync.replicas. */
  readonly minIsr: number;
  /** A partition without a leader stays so, unless the election is UNCLEAN or DESIGNATED. */
  readonly isDeferred?: boolean;
  /** Whether the longest log leads after all complete replicas have stopped uncleanly. */
  readonly comparesLogs?: boolean;
  /** Whether the replica may lead; see `whyOffline`. */
  readonly isAcceptable: (brokerId: number, directory: Uuid) => boolean;
  /** Where the log of a replica ends; null or left out: that is not known. */
  readonly logEndOf?: (partition: PartitionRecord, brokerId: number) => ReportedLog | null;
  readonly isDemoted: (brokerId: number) => boolean;
  readonly isFenced: (brokerId: number) => boolean;
}

/** The wanted state of the partition. The election may change ISR and recovery state further. */
export interface PartitionGoal {
  readonly replicas: readonly number[];
  /** One per replica. */
  readonly directories: readonly Uuid[];
  readonly addingReplicas: readonly number[];
  readonly removingReplicas: readonly number[];
  readonly isr: readonly number[];
  readonly leaderRecoveryState: LeaderRecoveryState;
  readonly election: Election;
  /** Brokers whose last stop may have lost records. They leave the ELR. */
  readonly uncleanShutdown: readonly number[];
}

/** The present state as a goal, for callers to change. */
export function goalOf(partition: PartitionRecord, election: Election): PartitionGoal {
  return {
    replicas: partition.replicas,
    directories: partition.directories,
    addingReplicas: partition.addingReplicas,
    removingReplicas: partition.removingReplicas,
    isr: partition.isr,
    leaderRecoveryState: partition.leaderRecoveryState,
    election,
    uncleanShutdown: [],
  };
}

/** The record that changes the partition to the goal, or null if nothing changes. */
export function buildPartitionChange(
  partition: PartitionRecord,
  wanted: PartitionGoal,
  rules: ElectionRules,
): PartitionChangeRecord | null {
  if (wanted.election !== 'DESIGNATED' && isRestored(partition))
    return changeBetween(partition, { ...partition, directories: wanted.directories });
  const goal = completeReassignment(wanted);
  const elr = eligibleAfter(partition, goal, rules);
  const elected = electLeader(partition, goal, elr, rules);
  if (elected.leader !== partition.leader && hasFencedLeader(partition, goal, rules)) {
    const isr = wanted.isr.filter((broker) => broker !== partition.leader);
    return buildPartitionChange(partition, { ...wanted, isr }, rules); // invariant 10
  }
  const outside = elected.leader >= 0 && !goal.isr.includes(elected.leader);
  if (outside) sometimes(elected.unclean ? 'controller: leader from outside' : 'controller: leader from the ELR');
  const isr = outside ? [elected.leader] : isrAfter(partition, goal, rules);
  // If a leader from the ELR is all that the reassignment waits for, no later ISR change might complete it. So
  // complete it now.
  const reached = outside && !elected.unclean ? completeReassignment({ ...goal, isr }) : goal;
  const enough = isr.length >= Math.min(rules.elrEnabled ? rules.minIsr : 1, reached.replicas.length);
  const isRecovering = elected.unclean || isLastMemberUnclean(isr, goal, rules);
  return changeBetween(partition, {
    ...reached,
    isr,
    leaderRecoveryState: isRecovering ? 'RECOVERING' : goal.leaderRecoveryState,
    leader: elected.leader,
    // After an unclean election, the records of other replicas no longer count.
    elr: enough || elected.unclean ? [] : elr.filter((id) => id !== elected.leader && reached.replicas.includes(id)),
    lastKnownElr: lastKnownAfter(partition, isr, elected.leader, enough, rules),
  });
}

/**
 * Completes a reassignment when the replicas that it waits for are in the ISR. The replicas to remove then leave the
 * replica list and the ISR together.
 */
export function completeReassignment(goal: PartitionGoal): PartitionGoal {
  if (goal.addingReplicas.length === 0 && goal.removingReplicas.length === 0) return goal;
  const stays = (broker: number): boolean => !goal.removingReplicas.includes(broker);
  const isr = goal.isr.filter(stays);
  const replicas = goal.replicas.filter(stays);
  const original = goal.replicas.filter((broker) => !goal.addingReplicas.includes(broker));
  if (isr.length === 0 || !awaitedReplicas(original, replicas).every((broker) => isr.includes(broker))) return goal;
  const directories = goal.directories.filter((_, i) => stays(goal.replicas[i] ?? -1));
  return { ...goal, replicas, isr, directories, addingReplicas: [], removingReplicas: [] };
}

/**
 * The replica that Kafka's controller would elect although it may have lost records (invariant 12). null: there is
 * none, or the logs of this partition are not compared.
 */
export function lastLeaderInDoubt(
  partition: PartitionRecord,
  rules: Pick<ElectionRules, 'elrEnabled' | 'comparesLogs'>,
): number | null {
  const { leader, replicas, isr, elr, lastKnownElr, leaderRecoveryState } = partition;
  if (rules.comparesLogs !== true || leader >= 0 || replicas.length === 1 || isRestored(partition)) return null;
  if (isr.length === 1 && leaderRecoveryState === 'RECOVERING') return isr[0] ?? null;
  const hasNoCandidate = rules.elrEnabled && isr.length + elr.length === 0;
  return hasNoCandidate && lastKnownElr.length === 1 ? (lastKnownElr[0] ?? null) : null;
}

/** Invariant 13. */
function isLastMemberUnclean(isr: readonly number[], goal: PartitionGoal, rules: ElectionRules): boolean {
  if (rules.comparesLogs !== true || goal.replicas.length === 1) return false;
  return isr.length === 1 && goal.uncleanShutdown.some((broker) => isr.includes(broker));
}

/** Invariant 12. `elr`: the eligible replicas that the goal leaves. */
function awaitsComparison(
  partition: PartitionRecord,
  { replicas, isr }: PartitionGoal,
  elr: readonly number[],
  rules: ElectionRules,
): boolean {
  return lastLeaderInDoubt({ ...partition, replicas, isr, elr }, rules) !== null;
}

/** Invariant 10. */
function hasFencedLeader({ leader }: PartitionRecord, { isr }: PartitionGoal, rules: ElectionRules): boolean {
  return isr.includes(leader) && rules.isFenced(leader);
}

function isAcceptableIn({ replicas, directories }: PartitionGoal, rules: ElectionRules, broker: number): boolean {
  const directory = directories[replicas.indexOf(broker)];
  return directory !== undefined && rules.isAcceptable(broker, directory);
}

interface Elected {
  readonly leader: number;
  readonly unclean: boolean;
}

function electLeader(
  partition: PartitionRecord,
  goal: PartitionGoal,
  elr: readonly number[],
  rules: ElectionRules,
): Elected {
  const mayBeUnclean = goal.election === 'UNCLEAN' || goal.election === 'DESIGNATED';
  const waits = partition.leader < 0 && (rules.isDeferred === true || awaitsComparison(partition, goal, elr, rules));
  if (waits && !mayBeUnclean) return { leader: -1, unclean: false };
  const acceptable = (broker: number): boolean => isAcceptableIn(goal, rules, broker);
  const candidates = goal.isr.length > 0 ? goal.isr : elr;
  const valid = (broker: number): boolean => candidates.includes(broker) && acceptable(broker);

  const preferred = goal.replicas[0] ?? -1;
  const undemoted = (broker: number): boolean => valid(broker) && !rules.isDemoted(broker);
  if (goal.election === 'PREFERRED' && undemoted(preferred)) return { leader: preferred, unclean: false };
  const successor = goal.replicas.find(undemoted);
  const handsOver = goal.election === 'HAND_OVER' && successor !== undefined && rules.isDemoted(partition.leader);
  const mayStay = valid(partition.leader) || hasFencedLeader(partition, goal, rules);
  if (mayStay && !handsOver) return { leader: partition.leader, unclean: false };
  const online = successor ?? goal.replicas.find(valid);
  if (online !== undefined) return { leader: online, unclean: false };

  const lastKnown = partition.lastKnownElr[0];
  const lastKnownCounts = rules.elrEnabled && candidates.length === 0 && partition.lastKnownElr.length === 1;
  if (lastKnownCounts && lastKnown !== undefined && acceptable(lastKnown)) return { leader: lastKnown, unclean: true };

  const first = mayBeUnclean ? goal.replicas.find(acceptable) : undefined;
  if (first === undefined) return { leader: -1, unclean: false };
  const logs = goal.replicas.map((brokerId) => ({
    brokerId,
    isAvailable: acceptable(brokerId),
    logEnd: rules.logEndOf?.(partition, brokerId) ?? null,
  }));
  return { leader: bestLeader(first, logs), unclean: true }; // invariant 11
}

/** Invariant 2: without ELR, an ISR that would become empty stays as it was. */
function isrAfter(partition: PartitionRecord, goal: PartitionGoal, rules: ElectionRules): readonly number[] {
  return goal.isr.length === 0 && !rules.elrEnabled ? partition.isr : goal.isr;
}

/**
 * The replicas outside the ISR that are known to have every committed record. They are kept while the ISR is below its
 * minimum. Kafka turns the feature off without clearing them, and elects one if the ISR is empty (invariant 7).
 */
function eligibleAfter(partition: PartitionRecord, goal: PartitionGoal, rules: ElectionRules): readonly number[] {
  if (!rules.elrEnabled) return partition.isr.length === 0 ? partition.elr : [];
  if (goal.isr.length >= Math.min(rules.minIsr, goal.replicas.length)) return [];
  return goal.replicas.filter(
    (broker) =>
      (partition.elr.includes(broker) || partition.isr.includes(broker)) &&
      !goal.isr.includes(broker) &&
      !goal.uncleanShutdown.includes(broker),
  );
}

/** The last leader is remembered when the ISR becomes empty, and forgotten when there is a leader again. */
function lastKnownAfter(
  partition: PartitionRecord,
  isr: readonly number[],
  leader: number,
  enough: boolean,
  rules: ElectionRules,
): readonly number[] {
  if (!rules.elrEnabled || enough || leader >= 0) return [];
  if (isr.length === 0 && partition.isr.length > 0 && partition.leader >= 0) return [partition.leader];
  // The last member of an ISR does not lead if it was fenced before the others left.
  if (isr.length === 0 && partition.isr.length === 1) return partition.isr;
  return partition.lastKnownElr;
}

type PartitionAfter = Omit<PartitionRecord, 'kind' | 'topicId' | 'partition' | 'leaderEpoch' | 'partitionEpoch'>;

/** The record that changes `before` to `after` without an election, or null if they are the same. */
export function changeBetween(before: PartitionRecord, after: PartitionAfter): PartitionChangeRecord | null {
  const replicaLeft = before.replicas.some((broker) => !after.replicas.includes(broker));
  const isr = inReplicaOrder(after.isr, after.replicas);
  const change: PartitionChangeRecord = {
    kind: 'PartitionChange',
    topicId: before.topicId,
    partition: before.partition,
    isr: sameMembers(before.isr, isr) ? null : isr,
    // A removed replica must notice that it no longer counts, so the leader epoch increases even if the leader stays.
    leader: after.leader !== before.leader || replicaLeft ? after.leader : null,
    replicas: whenChanged(before.replicas, after.replicas),
    removingReplicas: whenChanged(before.removingReplicas, after.removingReplicas),
    addingReplicas: whenChanged(before.addingReplicas, after.addingReplicas),
    leaderRecoveryState: before.leaderRecoveryState === after.leaderRecoveryState ? null : after.leaderRecoveryState,
    directories: whenChanged(before.directories, after.directories),
    elr: sameMembers(before.elr, after.elr) ? null : inReplicaOrder(after.elr, after.replicas),
    lastKnownElr: whenChanged(before.lastKnownElr, after.lastKnownElr),
  };
  return isNoChange(change) ? null : change;
}

function isNoChange(change: PartitionChangeRecord): boolean {
  const { isr, leader, replicas, removingReplicas, addingReplicas, leaderRecoveryState, directories } = change;
  const ofReplicas = replicas ?? removingReplicas ?? addingReplicas ?? directories;
  return (isr ?? leader ?? leaderRecoveryState ?? ofReplicas ?? change.elr ?? change.lastKnownElr) === null;
}

function inReplicaOrder(members: readonly number[], replicas: readonly number[]): readonly number[] {
  return replicas.filter((broker) => members.includes(broker));
}

function sameMembers(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((member) => b.includes(member));
}

function whenChanged<T>(before: readonly T[], after: readonly T[]): readonly T[] | null {
  const same = before.length === after.length && before.every((value, i) => value === after[i]);
  return same ? null : after;
}
