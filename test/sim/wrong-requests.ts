/** Requests in the name of a broker that the controller must reject. */

import { partitionView } from '../../src/metadata/image-readers.ts';
import type { MetadataState } from '../../src/metadata/metadata-state.ts';
import { NO_LEADER, type PartitionRecord } from '../../src/metadata/records.ts';
import { rowOf } from '../../src/metadata/topics.ts';
import type { AlterPartitionCommand, BrokerHeartbeatCommand } from '../../src/schema/commands/commands.ts';
import { heartbeatCommand } from '../fixtures/records.ts';
import { allPartitions } from './oracles/oracle.ts';
import type { ClientOp } from './scenario.ts';

// Creates AlterPartition requests with one error, in the name of a broker. They must have no effect, whatever else is
// happening.

export type WrongIsr = Extract<ClientOp, { kind: 'wrongIsr' }>;
type IsrRequest = AlterPartitionCommand['topics'][number]['partitions'][number];

/** A request that is valid except for the error that `flaw` adds. */
interface Draft {
  brokerId: number;
  brokerEpoch: number;
  leaderEpoch: number;
  partitionEpoch: number;
  newIsr: IsrRequest['newIsr'];
  /** The present state, unless the error changes it. */
  leaderRecoveryState?: IsrRequest['leaderRecoveryState'];
}

type Viewed = Pick<
  PartitionRecord,
  'leader' | 'leaderEpoch' | 'partitionEpoch' | 'isr' | 'replicas' | 'leaderRecoveryState'
>;

/** Uses the first `eligible` partition, from `op.place` on, for which this error is possible; null: there is none. */
export function wrongIsrCommand(
  op: WrongIsr,
  state: MetadataState,
  eligible: (partition: Viewed) => boolean = () => true,
): AlterPartitionCommand | null {
  const places = allPartitions(state);
  const start = Math.floor(op.place * places.length);
  for (const { topic, partition: index } of [...places.slice(start), ...places.slice(0, start)]) {
    const partition = partitionView(state.partitions, rowOf(topic, index), index);
    if (partition.leader === NO_LEADER || !eligible(partition)) continue;
    const draft = draftOf(op.flaw, partition, state);
    if (draft === null) continue;
    const { brokerId, brokerEpoch, ...wanted } = draft;
    const request = { leaderRecoveryState: partition.leaderRecoveryState, ...wanted, partition: index };
    return { kind: 'AlterPartition', brokerId, brokerEpoch, topics: [{ topicId: topic.id, partitions: [request] }] };
  }
  return null;
}

/** Whether the leader was elected uncleanly, and has not reported its recovery yet. */
export function isRecovering({ leaderRecoveryState }: Viewed): boolean {
  return leaderRecoveryState === 'RECOVERING';
}

function draftOf(flaw: WrongIsr['flaw'], partition: Viewed, state: MetadataState): Draft | null {
  const { leader, leaderEpoch, partitionEpoch, isr, replicas } = partition;
  const memberOf = (brokerId: number): IsrRequest['newIsr'][number] => {
    return { brokerId, brokerEpoch: state.brokers.get(brokerId)?.brokerEpoch ?? -1 };
  };
  const members = isr.map(memberOf);
  const outside = replicas.filter((broker) => !isr.includes(broker) && state.brokers.get(broker) !== undefined);
  // Use another ISR than the present one if possible, so that a wrongly accepted change is visible.
  const smaller = isr.length > 1 ? [memberOf(leader)] : members;
  const sound: Draft = { ...memberOf(leader), leaderEpoch, partitionEpoch, newIsr: smaller };
  switch (flaw) {
    case 'oldLeaderEpoch':
      return leaderEpoch === 0 ? null : { ...sound, leaderEpoch: leaderEpoch - 1 };
    case 'oldPartitionEpoch':
      return partitionEpoch === 0 ? null : { ...sound, partitionEpoch: partitionEpoch - 1 };
    case 'oldSender':
      return { ...sound, brokerEpoch: sound.brokerEpoch - 1 };
    case 'notLeader': {
      const other = replicas.find((broker) => broker !== leader && state.brokers.get(broker) !== undefined);
      return other === undefined ? null : { ...sound, ...memberOf(other) };
    }
    case 'withoutLeader':
      return replicas.length === 1 ? null : { ...sound, newIsr: members.filter(({ brokerId }) => brokerId !== leader) };
    case 'oldMember': {
      const [back] = outside.filter((broker) => state.brokers.isActive(broker)).map(memberOf);
      if (back === undefined) return null;
      return { ...sound, newIsr: [...members, { ...back, brokerEpoch: back.brokerEpoch - 1 }] };
    }
    case 'inactiveMember': {
      const [away] = outside.filter((broker) => !state.brokers.isActive(broker)).map(memberOf);
      return away === undefined ? null : { ...sound, newIsr: [...members, away] };
    }
    case 'recovering': {
      const more = outside.filter((broker) => state.brokers.isActive(broker)).map(memberOf);
      const many = [...members, ...more].slice(0, 2);
      return many.length < 2 ? null : { ...sound, newIsr: many, leaderRecoveryState: 'RECOVERING' };
    }
    case 'noReplica': {
      const stray = state.brokers.active().find(({ brokerId }) => !replicas.includes(brokerId));
      return stray === undefined ? null : { ...sound, newIsr: [...members, memberOf(stray.brokerId)] };
    }
  }
}

// A heartbeat that arrives after its broker has registered again. It must be rejected.

export type LateHeartbeat = Extract<ClientOp, { kind: 'lateHeartbeat' }>;

/** Uses the first broker, from `op.brokerId` on, that has registered more than once; null: there is none. */
export function lateHeartbeat(
  op: LateHeartbeat,
  state: MetadataState,
  formerEpochOf: (broker: number) => number | null,
): BrokerHeartbeatCommand | null {
  const ids = [...state.brokers.all()].map(({ brokerId }) => brokerId).sort((a, b) => a - b);
  const inOrder = [...ids.filter((id) => id >= op.brokerId), ...ids.filter((id) => id < op.brokerId)];
  for (const brokerId of inOrder) {
    const brokerEpoch = formerEpochOf(brokerId);
    const present = state.brokers.get(brokerId)?.brokerEpoch ?? -1;
    if (brokerEpoch === null || brokerEpoch >= present) continue;
    const { wantFence, wantShutDown } = op;
    const metadataEndOffset = state.appliedEndOffset;
    return heartbeatCommand({ brokerId, brokerEpoch, metadataEndOffset, wantFence, wantShutDown });
  }
  return null;
}
