/**
 * Gives up the messages of lost partitions, and keeps their topics. It takes the steps that Kafka allows: a
 * reassignment to living brokers, an unclean election among these, and the same reassignment again, which drops the old
 * replicas. A sole replica never changes its ISR, so nothing else would drop them.
 *
 * Invariants:
 * 1. It changes no partition that has a leader or a replica to elect, except to drop old replicas in the last step.
 * 2. It gives up no replica of a broker whose process runs, unless the replica's directory has failed.
 * 3. After an interruption, the partitions show which steps are left.
 */

import { type Failure, failure, QuorateError } from '../../base/error.ts';
import { inTurns } from '../../base/io/in-turns.ts';
import { counted } from '../../base/text/sentences.ts';
import { isLost, lastResortText, offlineReplicaIds } from '../../metadata/partitions/lost-partitions.ts';
import { moveProblem } from '../../metadata/partitions/reassignment-checks.ts';
import { whyOffline } from '../../metadata/partitions/replica-availability.ts';
import { type PlanBroker, planMoves } from '../../planner/plan-moves.ts';
import type { PartitionDescription } from '../../schema/commands/commands.ts';
import type { Admin } from '../admin.ts';
import { isRunning } from '../health/broker-life.ts';
import { ClusterLayout } from '../moves/cluster-layout.ts';
import { leaderRacksIn, readLeaderPreference } from '../moves/leader-racks.ts';
import { type MarkedBroker, markedBrokers } from '../moves/marked-brokers.ts';
import { whyNoTarget } from '../moves/plan-job.ts';
import { allTopics } from './all-topics.ts';
import {
  comingReplicas,
  describedPartitions,
  type NamedPartition,
  nameOf,
  type PartitionReplicas,
  reassign,
  type TopicPartition,
} from './described-partitions.ts';
import { electLeaders } from './elections.ts';

type Brokers = ReadonlyMap<number, MarkedBroker>;

/** These partitions, or the lost ones that have a replica on this broker. */
export type GiveUpRequest = { readonly partitions: readonly TopicPartition[] } | { readonly brokerId: number };

/** `replicas` are those that the partition will have. */
export interface GivenUpPartition extends PartitionReplicas {
  readonly lostReplicas: readonly number[];
  /** false: an earlier run has elected the new leader already. */
  readonly losesMessages: boolean;
}

export interface GiveUpResult extends GivenUpPartition {
  /** −1: there is none. One of `lostReplicas`: it has returned in time, and nothing is lost. */
  readonly leader: number;
  readonly failure: Failure | null;
}

/** Changes nothing. Throws if a requested partition must not be given up. */
export async function planGiveUp(admin: Admin, request: GiveUpRequest): Promise<readonly GivenUpPartition[]> {
  const brokers: Brokers = new Map((await markedBrokers(admin, null)).map((broker) => [broker.brokerId, broker]));
  const names = new Set('partitions' in request ? request.partitions.map(nameOf) : []);
  const isRequested = (topic: string, partition: PartitionDescription): boolean =>
    'partitions' in request
      ? names.delete(`${topic}-${partition.partition}`)
      : partition.replicas.includes(request.brokerId) && canGiveUp(brokers, partition);

  const chosen = new Map<string, NamedPartition>();
  const topics = allTopics(admin, {}, 'partitions' in request);
  const noSizes = async (): Promise<string> => 'the new replicas are empty';
  const cluster = await ClusterLayout.read(topics, noSizes, (topic, partition) => {
    const replicas = comingReplicas(partition);
    if (!isRequested(topic, partition)) return { replicas, fixed: true };
    chosen.set(`${topic}-${partition.partition}`, { ...partition, topic });
    return { replicas, lost: offlineReplicaIds(brokers, partition), fixed: partition.leader >= 0 };
  });
  const [unknown] = names;
  if (unknown !== undefined) throw new QuorateError('UNKNOWN_TOPIC_OR_PARTITION', `there is no partition ${unknown}`);
  for (const partition of chosen.values()) rejectIfNotLost(brokers, partition);

  const roles = [...brokers.values()].map(
    (broker): PlanBroker => ({
      brokerId: broker.brokerId,
      rack: broker.rack,
      role: whyNoTarget(broker) === null ? 'target' : 'keep',
    }),
  );
  const leaderRacksOf = leaderRacksIn(cluster, await readLeaderPreference(admin, roles));
  const plan = await inTurns(planMoves(cluster.layout, roles, { balance: false, leaderRacksOf }));
  const [unplaced] = plan.unplaced;
  if (unplaced !== undefined) {
    const needs = `${nameOf(cluster.partitionAt(unplaced))} needs ${counted(cluster.layout.factorOf(unplaced), 'broker')}`;
    throw new QuorateError('INVALID_REPLICATION_FACTOR', `too few brokers: partition ${needs}; add a broker`);
  }
  const targets = new Map(plan.changed.map((index) => [nameOf(cluster.partitionAt(index)), plan.replicasOf(index)]));
  return [...chosen].map(([name, described]) => {
    const replicas = targets.get(name) ?? comingReplicas(described);
    const problem = moveProblem(name, described, replicas, brokers, false);
    if (problem !== null) throw new QuorateError(problem.code, problem.message);
    const { topic, partition, leader } = described;
    const lostReplicas = offlineReplicaIds(brokers, described);
    return { topic, partition, replicas, lostReplicas, losesMessages: leader < 0 };
  });
}

/** Carries out a plan. A partition for which a step fails takes no further steps. */
export async function giveUp(admin: Admin, plan: readonly GivenUpPartition[]): Promise<readonly GiveUpResult[]> {
  const failures = new Map<string, Failure>();
  const open = (): readonly GivenUpPartition[] => plan.filter((partition) => !failures.has(nameOf(partition)));
  const note = (results: readonly (TopicPartition & { readonly failure: Failure | null })[]): void => {
    for (const result of results)
      if (result.failure !== null && result.failure.code !== 'ELECTION_NOT_NEEDED')
        failures.set(nameOf(result), result.failure);
  };
  note(await reassign(admin, plan, false));
  const partitions = open().flatMap(({ topic, partition, losesMessages }) =>
    losesMessages ? { topic, partition } : [],
  );
  if (partitions.length > 0) note((await electLeaders(admin, 'UNCLEAN', partitions)).partitions);
  note(await reassign(admin, open(), false));
  const described = await describedPartitions(admin, plan, true);
  return plan.map((partition) => {
    const leader = described.get(nameOf(partition))?.leader ?? -1;
    const noLeader = failure('ELIGIBLE_LEADERS_NOT_AVAILABLE', `partition ${nameOf(partition)} has no leader`);
    return { ...partition, leader, failure: failures.get(nameOf(partition)) ?? (leader < 0 ? noLeader : null) };
  });
}

function canGiveUp(brokers: Brokers, partition: PartitionDescription): boolean {
  return isLost(brokers, partition) || awaitsLastStep(brokers, partition);
}

/** Whether a new replica leads, and only offline replicas are left to drop (invariant 3). */
function awaitsLastStep(brokers: Brokers, partition: PartitionDescription): boolean {
  if (partition.removingReplicas.length === 0 || !partition.addingReplicas.includes(partition.leader)) return false;
  const offline = offlineReplicaIds(brokers, partition);
  return partition.removingReplicas.every((brokerId) => offline.includes(brokerId));
}

/** Invariants 1 and 2. */
function rejectIfNotLost(brokers: Brokers, partition: NamedPartition): void {
  const reject = (why: string): never => {
    throw new QuorateError(
      'INVALID_REQUEST',
      `nothing was changed: partition ${nameOf(partition)} is not lost: ${why}`,
    );
  };
  if (awaitsLastStep(brokers, partition)) return;
  if (partition.leader >= 0) reject(`broker ${partition.leader} leads it`);
  if (!isLost(brokers, partition)) reject(`you can ${lastResortText(brokers, partition.topic, partition)}`);
  for (const [at, brokerId] of partition.replicas.entries()) {
    const broker = brokers.get(brokerId);
    const reason = whyOffline(broker, partition.directories[at]);
    if (broker !== undefined && reason !== null && reason !== 'failed-directory' && isRunning(broker))
      reject(`broker ${brokerId} was running a moment ago; wait until it serves, or stop it and try again`);
  }
}
