/** The records that create a restored topic. They are those of any new topic, with the epochs and ISRs of the plan. */

import { isDecommissioned } from '../../../metadata/moves/move-tables.ts';
import { DIRECTORY_UNASSIGNED } from '../../../metadata/partitions/directory-table.ts';
import { NO_LEADER, type PartitionRecord } from '../../../metadata/records.ts';
import type { Records } from '../../outcome.ts';
import { NewReplicas } from '../../topics/new-partitions.ts';
import { release } from '../../topics/reserved-names.ts';
import type { Decision } from '../context.ts';
import type { PartitionPlan } from './restore-plan.ts';
import type { Staging } from './restores.ts';

export function* restoredRecords(decision: Decision, staging: Staging): Records {
  const { newTopicId: topicId, newName } = staging;
  const newReplicas = new NewReplicas(decision);
  yield release(topicId);
  yield { kind: 'Topic', name: newName, topicId };
  for (const { name, value } of staging.configs)
    yield { kind: 'Config', resourceType: 'TOPIC', resourceName: newName, name, value };
  for (const plan of staging.partitions) {
    const replicas = replicasOf(decision, plan);
    yield { kind: 'Partition', topicId, ...partitionOf(newReplicas, withLeader(decision, replicas), plan) };
  }
}

/** The old replicas. One whose broker has left the cluster is replaced, if another broker is free. */
function replicasOf({ state }: Decision, { partition, replicas: old, logs }: PartitionPlan): number[] {
  const mayHost = (brokerId: number): boolean =>
    state.brokers.get(brokerId) !== undefined && !isDecommissioned(state, brokerId);
  const staying = old.filter((brokerId) => logs.has(brokerId) || mayHost(brokerId));
  if (staying.length === old.length) return staying;
  const others = state.brokers.all().flatMap(({ brokerId }) => (mayHost(brokerId) ? brokerId : []));
  const turn = partition % Math.max(1, others.length);
  const rotated = [...others.slice(turn), ...others.slice(0, turn)];
  const replicas = [...new Set([...staying, ...rotated])].slice(0, old.length);
  return replicas.length > 0 ? replicas : [...old];
}

/** A partition whose brokers are all down comes back empty. One of its replicas then goes to a broker that can lead. */
function withLeader({ state }: Decision, replicas: readonly number[]): readonly number[] {
  if (replicas.some((brokerId) => state.brokers.isActive(brokerId))) return replicas;
  const active = state.brokers.active().map(({ brokerId }) => brokerId);
  const leader = active.find((brokerId) => !isDecommissioned(state, brokerId)) ?? active[0];
  return leader === undefined ? replicas : [leader, ...replicas.slice(0, -1)];
}

function partitionOf(
  newReplicas: NewReplicas,
  replicas: readonly number[],
  { partition, logs, leaderEpoch }: PartitionPlan,
): Omit<PartitionRecord, 'kind' | 'topicId'> {
  const isr = replicas.filter((id) => (logs.size > 0 ? logs.get(id)?.isInSync : newReplicas.of(id).mayLead));
  return {
    partition,
    replicas,
    directories: replicas.map((id) => {
      const { directory } = newReplicas.of(id);
      // A broker with several directories opens the replica in the one that the record names.
      return directory === DIRECTORY_UNASSIGNED ? (logs.get(id)?.directoryId ?? directory) : directory;
    }),
    isr,
    leader: isr.find((id) => !newReplicas.of(id).isDemoted) ?? isr[0] ?? NO_LEADER,
    leaderEpoch,
    partitionEpoch: 0,
    leaderRecoveryState: 'RECOVERED',
    addingReplicas: [],
    removingReplicas: [],
    elr: [],
    lastKnownElr: [],
  };
}
