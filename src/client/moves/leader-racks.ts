/** Reads the racks for leaders for a plan, and says what the plan means for those racks. */
import { isFailure } from '../../base/error.ts';
import { LEADER_RACKS, LeaderRacks } from '../../base/settings/leader-racks.ts';
import { bytesText } from '../../base/text/amount-text.ts';
import { counted } from '../../base/text/sentences.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { Steps } from '../../planner/draft.ts';
import { Pace } from '../../planner/pace.ts';
import type { Plan, PlanBroker } from '../../planner/plan-moves.ts';
import type { LeaderRacksOf } from '../../planner/rack-ranks.ts';
import type { AdminClient } from '../admin-client.ts';
import type { BrokerChange } from './broker-changes.ts';
import type { ClusterLayout } from './cluster-layout.ts';

export interface LeaderPreference {
  readonly racks: LeaderRacks;
  /** Says why the plan does not follow the config. */
  readonly notes: readonly string[];
}

/** `brokers`: with their racks as the plan sees them. Where none has a rack, there is nothing to follow. */
export async function readLeaderPreference(
  admin: Pick<AdminClient, 'execute'>,
  brokers: readonly Pick<PlanBroker, 'rack'>[],
): Promise<LeaderPreference> {
  const none = new LeaderRacks(null);
  if (brokers.every(({ rack }) => rack === null)) return { racks: none, notes: [] };
  const resource = { resourceType: 'BROKER', resourceName: DEFAULT_BROKER_RESOURCE, names: [LEADER_RACKS] } as const;
  const { resources } = await admin.execute({ kind: 'DescribeConfigs', resources: [resource] });
  const result = resources[0]?.result;
  // A user may move replicas without the right to see configs.
  if (result !== undefined && isFailure(result)) {
    const note = `the plan ignores ${LEADER_RACKS}, if that is set. To follow it, you need the permission DescribeConfigs on the cluster`;
    return { racks: none, notes: [note] };
  }
  const value = result?.configs.find(({ name }) => name === LEADER_RACKS)?.value;
  return { racks: new LeaderRacks(value ?? null), notes: [] };
}

/** For the planner; undefined: no topic has a preference. */
export function leaderRacksIn(cluster: ClusterLayout, { racks }: LeaderPreference): LeaderRacksOf | undefined {
  return racks.racks.length === 0 ? undefined : (index) => racks.of(cluster.partitionAt(index).topic);
}

/** The load of each rack that the config names. */
export function rackLoadNotes({ racks }: LeaderPreference, brokers: readonly BrokerChange[]): readonly string[] {
  const all = leaderLoadOf(brokers, 'after');
  return racks.racks.map((rack) => {
    const inRack = brokers.filter((broker) => broker.rack === rack);
    if (inRack.length === 0) return `no broker is in rack ${rack} any more; take it out of ${LEADER_RACKS}`;
    const before = leaderLoadOf(inRack, 'before');
    const after = leaderLoadOf(inRack, 'after');
    const leads = `rack ${rack} will lead ${after.partitions} of ${counted(all.partitions, 'partition')} (now ${before.partitions})`;
    if (all.rate === 0) return leads;
    return `${leads}, and get ${bytesText(after.rate)}/s of the producers' ${bytesText(all.rate)}/s (now ${bytesText(before.rate)}/s)`;
  });
}

function leaderLoadOf(
  brokers: readonly BrokerChange[],
  when: 'before' | 'after',
): { readonly partitions: number; readonly rate: number } {
  return {
    partitions: brokers.reduce((sum, broker) => sum + broker[when].preferredLeaders, 0),
    rate: brokers.reduce((sum, broker) => sum + broker[when].leaderBytesPerSecond, 0),
  };
}

/** Counts the partitions that may change, but whose first rack does not lead them after the plan. */
export function* ledElsewhereNotes(
  cluster: ClusterLayout,
  { racks }: LeaderPreference,
  brokers: readonly PlanBroker[],
  plan: Pick<Plan, 'preferredLeaderOf'>,
): Steps<readonly string[]> {
  const { layout } = cluster;
  const rackOf = new Map(brokers.map(({ brokerId, rack }) => [brokerId, rack]));
  const pace = new Pace();
  let count = 0;
  let example = '';
  for (const { start, end } of racks.racks.length === 0 ? [] : layout.topics()) {
    const { topic } = cluster.partitionAt(start);
    const [first] = racks.of(topic);
    for (let index = start; index < end && first !== undefined; index++) {
      const isElsewhere = !layout.isFixed(index) && rackOf.get(plan.preferredLeaderOf(index)) !== first;
      if (isElsewhere && count++ === 0) example = `${topic}-${index - start} in rack ${first}`;
      if (pace.spend(1)) yield null;
    }
  }
  if (count === 0) return [];
  const what = `the preferred rack will not lead ${counted(count, 'partition')}, for lack of a usable replica, such as of ${example}`;
  return [`${what}; raise the replication factor, or move a replica there with quorate partitions reassign`];
}
