/** Sums up what each broker has before and after a plan. */
import { eachPartition, type Steps } from '../../planner/draft.ts';
import { EMPTY, type Layout } from '../../planner/layout.ts';
import type { PlanBroker } from '../../planner/plan-moves.ts';

export interface BrokerLoad {
  replicas: number;
  preferredLeaders: number;
  bytes: number;
  /** By how much the logs of its replicas grow; 0 also if that was not measured. */
  writtenBytesPerSecond: number;
  /** The part of that in the partitions whose preferred leader it is. Producers send it this much. */
  leaderBytesPerSecond: number;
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
  const none = (): BrokerLoad => ({
    replicas: 0,
    preferredLeaders: 0,
    bytes: 0,
    writtenBytesPerSecond: 0,
    leaderBytesPerSecond: 0,
  });
  const changes = new Map<number, BrokerChange>();
  for (const { brokerId, rack } of [...layout.brokerIds.map((id) => ({ brokerId: id, rack: null })), ...brokers])
    changes.set(brokerId, { brokerId, rack, before: none(), after: none() });

  const byNumber = layout.brokerIds.map((brokerId) => changes.get(brokerId) as BrokerChange);
  yield* eachPartition(layout, (index) => {
    const start = layout.startOf(index);
    const target = targets.get(index);
    for (let slot = start; slot < layout.endOf(index) && layout.brokerAt(slot) !== EMPTY; slot++) {
      const { before, after } = byNumber[layout.brokerAt(slot)] as BrokerChange;
      addReplica(before, layout, index, slot === start);
      if (target === undefined) addReplica(after, layout, index, slot === start);
    }
    if (target === undefined) return;
    for (const brokerId of target)
      addReplica((changes.get(brokerId) as BrokerChange).after, layout, index, brokerId === target[0]);
  });
  return [...changes.values()].sort((a, b) => a.brokerId - b.brokerId);
}

function addReplica(load: BrokerLoad, layout: Layout, index: number, isPreferredLeader: boolean): void {
  load.replicas++;
  load.bytes += layout.bytesOf(index);
  load.writtenBytesPerSecond += layout.writeRateOf(index);
  if (!isPreferredLeader) return;
  load.preferredLeaders++;
  load.leaderBytesPerSecond += layout.writeRateOf(index);
}
