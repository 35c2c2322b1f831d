/** Queries over the whole state, for the controller and for clients. */
import { DEFAULT_BROKER_RESOURCE } from './configs.ts';
import type { PartitionRows } from './partitions/partition-rows.ts';
import type { PartitionRecord } from './records.ts';
import type { StateView } from './state-view.ts';
import type { Topic } from './topics.ts';

/** One partition as a value, with sets in replica order. */
export type PartitionView = Omit<PartitionRecord, 'kind' | 'topicId'>;

/** Reads one row. */
export function partitionView(rows: PartitionRows, row: number, partition: number): PartitionView {
  return {
    partition,
    replicas: rows.replicasOf(row),
    isr: rows.isrOf(row),
    leader: rows.leaderOf(row),
    leaderEpoch: rows.leaderEpochOf(row),
    partitionEpoch: rows.partitionEpochOf(row),
    leaderRecoveryState: rows.isRecovering(row) ? 'RECOVERING' : 'RECOVERED',
    directories: rows.directoriesOf(row),
    addingReplicas: rows.addingOf(row),
    removingReplicas: rows.removingOf(row),
    elr: rows.elrOf(row),
    lastKnownElr: rows.lastKnownElrOf(row),
  };
}

/** The partitions of a topic in ascending order, at most `limit` of them from `from` on. */
export function partitionsOf(
  view: StateView,
  topic: Topic,
  from: number = 0,
  limit: number = Number.POSITIVE_INFINITY,
): PartitionView[] {
  const partitions: PartitionView[] = [];
  for (const extent of topic.extents) {
    for (let n = Math.max(0, from - extent.firstPartition); n < extent.count; n++) {
      if (partitions.length >= limit) return partitions;
      partitions.push(partitionView(view.partitions, extent.firstRow + n, extent.firstPartition + n));
    }
  }
  return partitions;
}

/**
 * The topic's own value of a config, else the default of all brokers, else null: the caller then uses its own default.
 */
export function effectiveTopicConfig(view: StateView, topicName: string, name: string): string | null {
  return (
    view.configs.valueOf('TOPIC', topicName, name) ?? view.configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, name)
  );
}
