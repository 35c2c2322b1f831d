/** Sums up what each broker has before and after a plan. */
import { eachPartition, type Steps } from '../../planner/draft.ts';
import { EMPTY, type Layout } from '../../planner/layout.ts';
import { Pace } from '../../planner/pace.ts';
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

  const byNumber = layout.brokerIds.map((brokerId) => (changes.get(brokerId) as BrokerChange).before);
  yield* eachPartition(layout, (index) => {
    const start = layout.startOf(index);
    for (let slot = start, end = layout.endOf(index); slot < end && layout.brokerAt(slot) !== EMPTY; slot++)
      addReplica(byNumber[layout.brokerAt(slot)] as BrokerLoad, layout, index, slot === start, 1);
  });

  for (const { before, after } of changes.values()) Object.assign(after, before);
  const addAfter = (index: number, brokerIds: readonly number[], sign: 1 | -1): void => {
    for (const brokerId of brokerIds)
      addReplica((changes.get(brokerId) as BrokerChange).after, layout, index, brokerId === brokerIds[0], sign);
  };
  const pace = new Pace();
  for (const [index, target] of targets) {
    addAfter(index, layout.replicasOf(index), -1);
    addAfter(index, target, 1);
    if (pace.spend(target.length)) yield null;
  }
  return [...changes.values()].sort((a, b) => a.brokerId - b.brokerId);
}

function addReplica(load: BrokerLoad, layout: Layout, index: number, isPreferredLeader: boolean, sign: 1 | -1): void {
  const rate = sign * layout.writeRateOf(index);
  load.replicas += sign;
  load.bytes += sign * layout.bytesOf(index);
  load.writtenBytesPerSecond += rate;
  if (!isPreferredLeader) return;
  load.preferredLeaders += sign;
  load.leaderBytesPerSecond += rate;
}
