/** Plans a reassignment of some topics with the planner of move jobs. Other topics do not count for the load. */
import { usageError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import type { LeaderRacks } from '../../base/settings/leader-racks.ts';
import { acceptsNewReplicas, whyInactive } from '../../metadata/brokers.ts';
import { decommissionedText } from '../../metadata/moves/move-tables.ts';
import { Layout } from '../../planner/layout.ts';
import { type PlanBroker, planAtOnce } from '../../planner/plan-moves.ts';
import { sicknessText } from '../../schema/sickness-text.ts';
import { ClusterSpace } from '../moves/cluster-space.ts';
import { readLeaderPreference } from '../moves/leader-racks.ts';
import { markedBrokers } from '../moves/marked-brokers.ts';
import { namedTopics } from './all-topics.ts';
import {
  comingReplicas,
  isMoving,
  nameOf,
  type PartitionReplicas,
  settledReplicas,
  without,
} from './described-partitions.ts';
import { type SpaceSources, shortagesOf, warnIfUnchecked } from './reassign-space.ts';

const GOES_BY_SIZES =
  'an equal number of replicas on each broker does not fit on the disks, so the plan goes by their sizes';

export interface BrokerChoice {
  /** Replicas leave all other brokers. null: all active brokers that take replicas. */
  readonly brokerIds: readonly number[] | null;
  readonly ignoresRacks: boolean;
}

/** A partition with the replicas that it has after its reassignment, if one is running. */
export interface ComingPartition extends PartitionReplicas {
  /** Those that it has if the reassignment is cancelled. */
  readonly settled: readonly number[];
}

/** The partitions of these topics, by name and number. */
export async function comingPartitions(
  admin: SpaceSources['admin'],
  names: readonly string[],
): Promise<readonly ComingPartition[]> {
  const all: ComingPartition[] = [];
  for await (const { name: topic, partitions } of namedTopics(admin, names.toSorted())) {
    for (const now of partitions) {
      const replicas = comingReplicas(now);
      all.push({ topic, partition: now.partition, replicas, settled: isMoving(now) ? settledReplicas(now) : replicas });
    }
  }
  return all;
}

/**
 * The partitions with their new replicas, in the same order. Each broker gets an equal number of replicas if that fits
 * on the disks, and otherwise an equal share of the bytes. Throws if the replicas that must move do not fit.
 */
export async function generateReassignment(
  sources: SpaceSources,
  current: readonly PartitionReplicas[],
  choice: BrokerChoice,
): Promise<readonly PartitionReplicas[]> {
  const { admin, disksOf, notices } = sources;
  const targets = await targetsOf(sources, choice);
  const { racks, notes } = await readLeaderPreference(admin, targets);
  for (const note of notes) notices.note(note);
  const byNumber = plan(current, targets, racks, null);
  const copies = byNumber.flatMap(({ topic, partition, replicas }, at) => {
    const copiedTo = without(replicas, current[at]?.replicas ?? []);
    return copiedTo.length === 0 ? [] : { topic, partition, copiedTo };
  });
  if (copies.length === 0) return byNumber;
  const space = await ClusterSpace.read(admin, disksOf, copies.map(nameOf));
  warnIfUnchecked(notices, space, copies);
  if (shortagesOf(space, copies).length === 0) return byNumber;
  const bySize = plan(current, targets, racks, await ClusterSpace.read(admin, disksOf, current.map(nameOf)));
  notices.note(GOES_BY_SIZES);
  return bySize;
}

/** `space` null: all partitions weigh the same, and everything fits. */
function plan(
  current: readonly PartitionReplicas[],
  targets: readonly PlanBroker[],
  leaderRacks: LeaderRacks,
  space: ClusterSpace | null,
): readonly PartitionReplicas[] {
  const layout = new Layout(current.length);
  for (const one of current) {
    if (one.replicas.length > targets.length) {
      const what = `partition ${nameOf(one)} has ${one.replicas.length} replicas, but there are only ${targets.length} brokers`;
      throw new QuorateError('INVALID_REPLICATION_FACTOR', `${what}; name more brokers`);
    }
    layout.add({ replicas: one.replicas, bytes: space?.sizeOf(nameOf(one)) ?? 0 }, one.topic);
  }
  const others = layout.brokerIds.filter((id) => !targets.some(({ brokerId }) => brokerId === id));
  const brokers = [
    ...others.map((brokerId): PlanBroker => ({ brokerId, rack: null, role: 'drain' })),
    ...targets.map((target) => ({ ...target, space: space?.of(target.brokerId) })),
  ];
  const leaderRacksOf = (index: number): readonly string[] =>
    leaderRacks.of((current[index] as PartitionReplicas).topic);
  const { shortages, replicasOf } = planAtOnce(layout, brokers, { balance: true, leaderRacksOf });
  space?.rejectIfShort(shortages);
  return current.map(({ topic, partition }, at) => ({ topic, partition, replicas: replicasOf(at).slice() }));
}

async function targetsOf(
  { admin, notices }: SpaceSources,
  { brokerIds, ignoresRacks }: BrokerChoice,
): Promise<readonly PlanBroker[]> {
  const targets: PlanBroker[] = [];
  for (const broker of await markedBrokers(admin, brokerIds)) {
    const { brokerId, rack, decommissioned } = broker;
    if (brokerIds === null && (whyInactive(broker) !== null || decommissioned)) continue;
    if (decommissioned) throw usageError(decommissionedText(brokerId));
    const { sickness } = broker;
    if (sickness !== undefined) notices.note(`broker ${brokerId} ${sicknessText(sickness)}, so it gets no replicas`);
    const role = sickness === undefined ? 'target' : 'keep';
    const cordoned = `all log directories of broker ${brokerId} are cordoned`;
    if (acceptsNewReplicas(broker)) targets.push({ brokerId, rack: ignoresRacks ? null : rack, role });
    else if (brokerIds === null) notices.note(`${cordoned}, so the plan does not use it`);
    else throw usageError(`${cordoned}: leave it out of --broker-list`);
  }
  if (targets.length === 0) throw new QuorateError('BROKER_NOT_AVAILABLE', 'no broker is active; start one');
  const rackless = targets.filter(({ rack }) => rack === null).map(({ brokerId }) => brokerId);
  if (rackless.length === 0 || rackless.length === targets.length) return targets;
  throw usageError(
    `broker(s) ${rackless.join(', ')} have no rack, but others do: use --disable-rack-aware to ignore racks`,
  );
}
