/** Sums up what each broker has before and after a plan. */
import { eachPartition, type Steps } from '../../planner/draft.ts';
import { EMPTY, type Layout } from '../../planner/layout.ts';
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

  const byNumber = layout.brokerIds.map((brokerId) => changes.get(brokerId) as BrokerChange);
  yield* eachPartition(layout, (index) => {
    const bytes = layout.bytesOf(index);
    const start = layout.startOf(index);
    const target = targets.get(index);
    for (let slot = start; slot < layout.endOf(index) && layout.brokerAt(slot) !== EMPTY; slot++) {
      const { before, after } = byNumber[layout.brokerAt(slot)] as BrokerChange;
      addReplica(before, bytes, slot === start);
      if (target === undefined) addReplica(after, bytes, slot === start);
    }
    if (target === undefined) return;
    for (const brokerId of target)
      addReplica((changes.get(brokerId) as BrokerChange).after, bytes, brokerId === target[0]);
  });
  return [...changes.values()].sort((a, b) => a.brokerId - b.brokerId);
}

function addReplica(load: BrokerLoad, bytes: number, isPreferredLeader: boolean): void {
  load.replicas++;
  load.bytes += bytes;
  if (isPreferredLeader) load.preferredLeaders++;
}
