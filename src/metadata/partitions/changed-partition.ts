/** Applies a change record to a partition as a value, without the checks of the partition table. */
import type { PartitionChangeRecord, PartitionRecord } from '../records.ts';
import { DIRECTORY_MIGRATING } from './directory-table.ts';

/** As in Kafka, a list that the record does not give stays, even if the replicas change. */
export function changedPartition(before: PartitionRecord, change: PartitionChangeRecord): PartitionRecord {
  const replicas = change.replicas ?? before.replicas;
  const directories = change.directories ?? before.directories;
  // Such replicas are from before directories were recorded.
  const hasNoDirectories = directories.every((id) => id === DIRECTORY_MIGRATING);
  return {
    kind: 'Partition',
    topicId: before.topicId,
    partition: before.partition,
    replicas,
    directories: hasNoDirectories ? replicas.map(() => DIRECTORY_MIGRATING) : directories,
    leader: change.leader ?? before.leader,
    leaderRecoveryState: change.leaderRecoveryState ?? before.leaderRecoveryState,
    isr: change.isr ?? before.isr,
    elr: change.elr ?? before.elr,
    lastKnownElr: change.lastKnownElr ?? before.lastKnownElr,
    addingReplicas: change.addingReplicas ?? before.addingReplicas,
    removingReplicas: change.removingReplicas ?? before.removingReplicas,
    leaderEpoch: before.leaderEpoch + (change.leader === null ? 0 : 1),
    partitionEpoch: before.partitionEpoch + 1,
  };
}
