/** Finds the topic that is spread least evenly, before and after a plan. */
import type { LeaderRacks } from '../../base/settings/leader-racks.ts';
import { BrokerSet } from '../../planner/broker-set.ts';
import { eachPartition, type Steps } from '../../planner/draft.ts';
import { EMPTY } from '../../planner/layout.ts';
import { Pace } from '../../planner/pace.ts';
import type { PlanBroker } from '../../planner/plan-moves.ts';
import { type CountRange, TopicCounts } from '../../planner/topic-counts.ts';
import type { ClusterLayout } from './cluster-layout.ts';

/** The fewest and the most that a broker has of a topic. Those count that have any replica, or may get one. */
export interface TopicSpread {
  readonly topic: string;
  readonly preferredLeaders: CountRange;
  /** The rack that should lead the topic, if there is one. Only its brokers count for `preferredLeaders`. */
  readonly leaderRack?: string;
  readonly replicas: CountRange;
}

/** null: no topic has more than one partition. */
export interface WorstTopics {
  readonly before: TopicSpread | null;
  readonly after: TopicSpread | null;
}

/**
 * `targets`: the new replicas of the partitions that change, by their index in the layout. `leavingIds`: brokers that
 * do not count afterwards, even if they keep a replica that cannot move.
 */
export function* worstTopics(
  cluster: ClusterLayout,
  brokers: readonly PlanBroker[],
  targets: ReadonlyMap<number, readonly number[]>,
  leavingIds: readonly number[],
  leaderRacks: LeaderRacks,
): Steps<WorstTopics> {
  const { layout } = cluster;
  const ids = new Set([...layout.brokerIds, ...brokers.map(({ brokerId }) => brokerId)]);
  const numbers = new Map([...ids].map((brokerId, number) => [brokerId, number]));
  const open = brokers.flatMap(({ brokerId, role }) => (role === 'target' ? [numbers.get(brokerId) as number] : []));
  const rackOf = new Map(brokers.map(({ brokerId, rack }) => [brokerId, rack]));
  const racks = [...ids].map((brokerId) => rackOf.get(brokerId) ?? null);
  const slots = layout.copySlots();
  const before = yield* worstTopic(cluster, slots, racks, [...open, ...layout.brokerIds.keys()], leaderRacks);

  const pace = new Pace();
  for (const [index, target] of targets) {
    const start = layout.startOf(index);
    for (let slot = start; slot < layout.endOf(index); slot++)
      slots[slot] = numbers.get(target[slot - start] ?? EMPTY) ?? EMPTY;
    if (pace.spend(target.length)) yield null;
  }
  const isUsed = new Uint8Array(ids.size);
  yield* eachPartition(layout, (index) => {
    for (let slot = layout.startOf(index), end = layout.endOf(index); slot < end; slot++)
      if (slots[slot] !== EMPTY) isUsed[slots[slot] as number] = 1;
  });
  const used = [...numbers].flatMap(([id, number]) =>
    isUsed[number] === 1 && !leavingIds.includes(id) ? [number] : [],
  );
  return { before, after: yield* worstTopic(cluster, slots, racks, [...open, ...used], leaderRacks) };
}

/** The one whose preferred leaders differ most; among equals, the one whose replicas do. `racks`: by broker number. */
function* worstTopic(
  cluster: ClusterLayout,
  slots: Int32Array,
  racks: readonly (string | null)[],
  comparedBrokers: readonly number[],
  leaderRacks: LeaderRacks,
): Steps<TopicSpread | null> {
  const { layout } = cluster;
  const brokerCount = racks.length;
  const compared = new BrokerSet(brokerCount, comparedBrokers);
  const inRack = new Map<string, BrokerSet>();
  for (const rack of leaderRacks.racks) {
    const members = comparedBrokers.filter((broker) => racks[broker] === rack);
    if (members.length > 0) inRack.set(rack, new BrokerSet(brokerCount, members));
  }
  const leaderCounts = new TopicCounts(layout, slots, brokerCount, 'leaders');
  const replicaCounts = new TopicCounts(layout, slots, brokerCount, 'replicas');
  const widthOf = ({ min, max }: CountRange): number => max - min;
  const pace = new Pace();
  let worst: TopicSpread | null = null;
  for (const { start, end } of layout.topics()) {
    if (pace.spend(end - start)) yield null;
    if (end - start === 1) continue;
    const { topic } = cluster.partitionAt(start);
    const leaderRack = leaderRacks.of(topic).find((rack) => inRack.has(rack));
    const [preferredLeaders, replicas] = [
      leaderCounts.rangeOf(start, leaderRack === undefined ? compared : (inRack.get(leaderRack) as BrokerSet)),
      replicaCounts.rangeOf(start, compared),
    ];
    const isWorse: boolean =
      worst === null ||
      (widthOf(preferredLeaders) - widthOf(worst.preferredLeaders) || widthOf(replicas) - widthOf(worst.replicas)) > 0;
    if (isWorse) worst = { topic, preferredLeaders, replicas, ...(leaderRack !== undefined && { leaderRack }) };
  }
  return worst;
}
