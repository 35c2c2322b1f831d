/** Converts the operations on move jobs into commands. Plans come from the planner, as they do for the command line. */

import type { MetadataState } from '../../src/metadata/metadata-state.ts';
import { isDecommissioned, jobsNewestFirst } from '../../src/metadata/moves/move-tables.ts';
import { Layout } from '../../src/planner/layout.ts';
import { type PlanBroker, planAtOnce } from '../../src/planner/plan-moves.ts';
import type { Command } from '../../src/schema/commands/commands.ts';
import { HEALING_PAUSED } from '../../src/schema/commands/move-jobs.ts';
import { TRIED } from './admin-op-schema.ts';
import { allPartitions } from './oracles/oracle.ts';
import type { ClientOp } from './scenario.ts';

type OpOf<K extends ClientOp['kind']> = Extract<ClientOp, { kind: K }>;

export function startJobCommand(op: OpOf<'startMoveJob'>, state: MetadataState): Command {
  const { type, factor, throttleBytesPerSecond, isTried: validateOnly } = op;
  const brokerIds = type === 'DECOMMISSION' ? [op.brokerId] : [];
  const partitions = allPartitions(state);
  const layout = new Layout();
  for (const { row } of partitions) {
    const replicas = state.partitions.replicasOf(row);
    const isResized = type === 'REPLICATION_FACTOR' && state.partitions.topicNumberOf(row) % 2 === op.brokerId % 2;
    layout.add({ replicas, factor: isResized ? factor : replicas.length });
  }
  const brokers = state.brokers.all().map(({ brokerId, rack, fenced }): PlanBroker => {
    const role = fenced || isDecommissioned(state, brokerId) ? 'keep' : 'target';
    return { brokerId, rack, role: brokerIds.includes(brokerId) ? 'drain' : role };
  });
  const plan = planAtOnce(layout, brokers, { balance: type === 'REBALANCE' });
  const moves = partitions.flatMap(({ topic, partition }, index) => {
    if (!plan.changed.includes(index)) return [];
    return { topic: topic.name, partition, from: layout.replicasOf(index), to: plan.replicasOf(index), bytes: 1 };
  });
  const reason = validateOnly ? TRIED : '';
  return { kind: 'StartMoveJob', type, reason, brokerIds, throttleBytesPerSecond, moves, validateOnly };
}

export function cancelJobCommand(state: MetadataState): Command {
  return { kind: 'CancelMoveJob', jobId: jobsNewestFirst(state)[0]?.jobId ?? 1, validateOnly: false };
}

export function throttleJobCommand({ throttleBytesPerSecond }: OpOf<'throttleMoveJob'>, state: MetadataState): Command {
  const jobId = jobsNewestFirst(state)[0]?.jobId ?? 1;
  return { kind: 'ThrottleMoveJob', jobId, throttleBytesPerSecond, validateOnly: false };
}

export function pauseCommand({ isPaused }: OpOf<'pauseHealing'>): Command {
  const configs = [{ name: HEALING_PAUSED, operation: 'SET', value: String(isPaused) }] as const;
  const resources = [{ resourceType: 'BROKER', resourceName: '', configs }] as const;
  return { kind: 'IncrementalAlterConfigs', resources, validateOnly: false };
}
