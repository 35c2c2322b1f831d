/** Sums up what each broker has before and after a plan. */
import { eachPartition, type Steps } from '../../planner/draft.ts';
import type { Layout } from '../../planner/layout.ts';
import type { PlanBroker } from '../../planner/plan-moves.ts';

export interface BrokerLoad {
  replicas: number;
  preferredLeaders: number;
  bytes: number;
}

export interface BrokerChange {
  readonly brokerId: number;
  readonly rack: string | null;
  readonly before: BrokerLoad;
  readonly after: BrokerLoad;
}

/** By id. `targets`: the new replicas of the partitions that change, by their index in the layout. */
export function* brokerChanges(
  layout: Layout,
  brokers: readonly Pick<PlanBroker, 'brokerId' | 'rack'>[],
  targets: ReadonlyMap<number, readonly number[]>,
): Steps<readonly BrokerChange[]> {
  const none = (): BrokerLoad => ({ replicas: 0, preferredLeaders: 0, bytes: 0 });
  const changes = new Map<number, BrokerChange>();
  for (const { brokerId, rack } of [...layout.brokerIds.map((id) => ({ brokerId: id, rack: null })), ...brokers])
    changes.set(brokerId, { brokerId, rack, before: none(), after: none() });

  const count = (when: 'before' | 'after', replicas: readonly number[], bytes: number): void => {
    for (const brokerId of replicas) {
      const load = (changes.get(brokerId) as BrokerChange)[when];
      load.replicas++;
      load.bytes += bytes;
      if (brokerId === replicas[0]) load.preferredLeaders++;
    }
  };
  yield* eachPartition(layout, (index) => {
    const replicas = layout.replicasOf(index);
    count('before', replicas, layout.bytesOf(index));
    count('after', targets.get(index) ?? replicas, layout.bytesOf(index));
  });
  return [...changes.values()].sort((a, b) => a.brokerId - b.brokerId);
}
