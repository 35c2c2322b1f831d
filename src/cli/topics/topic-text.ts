/** Topics as text in the format of Kafka's topics tool, and as data. */

import type { PartitionDescription, TopicDescription } from '../../schema/commands/commands.ts';
import { isMoving } from './described-partitions.ts';

/** Named as the options that select them. */
export const PARTITION_FILTERS = [
  'underReplicatedPartitions',
  'unavailablePartitions',
  'underMinIsrPartitions',
  'atMinIsrPartitions',
  'topicsWithOverrides',
] as const;
export type PartitionFilter = (typeof PARTITION_FILTERS)[number];

/** The partitions of a topic that pass the filter. */
export function keptPartitions(
  topic: TopicDescription,
  filter: PartitionFilter | null,
  defaultMinIsr: number,
): readonly PartitionDescription[] {
  const ownMinIsr = topic.configs.find(({ name }) => name === 'min.insync.replicas')?.value;
  const minIsr = ownMinIsr === undefined ? defaultMinIsr : Number(ownMinIsr);
  switch (filter) {
    case null:
      return topic.partitions;
    case 'topicsWithOverrides':
      return [];
    case 'underReplicatedPartitions':
      return topic.partitions.filter((partition) => partition.isr.length < replicationFactor(partition));
    case 'unavailablePartitions':
      return topic.partitions.filter((partition) => partition.leader < 0);
    case 'underMinIsrPartitions':
      return topic.partitions.filter((partition) => partition.isr.length < minIsr);
    case 'atMinIsrPartitions':
      return topic.partitions.filter((partition) => partition.isr.length === minIsr);
  }
}

/** A header line, then one line for each partition. With a filter for partitions there is no header. */
export function topicLines(
  topic: TopicDescription,
  partitions: readonly PartitionDescription[],
  filter: PartitionFilter | null,
): string[] {
  const lines = partitions.map((partition) => partitionLine(topic.name, partition));
  return filter === null || filter === 'topicsWithOverrides' ? [headerLine(topic), ...lines] : lines;
}

function headerLine(topic: TopicDescription): string {
  const first = topic.partitions[0];
  const configs = topic.configs.map(({ name, value }) => `${name}=${value}`).join(',');
  return [
    `Topic: ${topic.name}`,
    `TopicId: ${topic.topicId}`,
    `PartitionCount: ${topic.partitions.length}`,
    `ReplicationFactor: ${first === undefined ? 0 : replicationFactor(first)}`,
    `Configs: ${configs}`,
  ].join('\t');
}

function partitionLine(topic: string, partition: PartitionDescription): string {
  const { addingReplicas: adding, removingReplicas: removing } = partition;
  return [
    `\tTopic: ${topic}`,
    `Partition: ${partition.partition}`,
    `Leader: ${partition.leader < 0 ? 'none' : partition.leader}`,
    `Replicas: ${partition.replicas.join(',')}`,
    `Isr: ${partition.isr.join(',')}`,
    ...(isMoving(partition)
      ? [`Adding Replicas: ${adding.join(',')}`, `Removing Replicas: ${removing.join(',')}`]
      : []),
    `Elr: ${idsOrNone(partition.elr)}`,
    `LastKnownElr: ${idsOrNone(partition.lastKnownElr)}`,
  ].join('\t');
}

function idsOrNone(ids: readonly number[]): string {
  return ids.length === 0 ? 'N/A' : ids.join(',');
}

/** Replicas that are being added do not count yet. */
function replicationFactor(partition: PartitionDescription): number {
  return partition.replicas.length - partition.addingReplicas.length;
}

/** The same information as data. */
export function topicData(topic: TopicDescription, partitions: readonly PartitionDescription[]): unknown {
  return {
    topic: topic.name,
    topicId: topic.topicId,
    configs: Object.fromEntries(topic.configs.map(({ name, value }) => [name, value])),
    partitions,
  };
}
