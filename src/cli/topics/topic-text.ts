/** Topics as text in the format of Kafka's topics tool, and as data. */

import { HIDDEN } from '../../base/secret-configs.ts';
import { visibleText } from '../../base/text/visible-text.ts';
import type { MinIsr } from '../../client/minimums/partition-minimums.ts';
import { isMoving } from '../../client/partitions/described-partitions.ts';
import type { PartitionDescription, TopicDescription } from '../../schema/commands/commands.ts';

/** Whether a partition is shown, by the name of the option that selects the filter. */
export const PARTITION_FILTERS = {
  underReplicatedPartitions: (partition) => partition.isr.length < replicationFactor(partition),
  unavailablePartitions: ({ leader }) => leader < 0,
  underMinIsrPartitions: ({ leader, isr }, minIsr) => leader < 0 || isr.length < minIsr,
  atMinIsrPartitions: ({ isr }, minIsr) => isr.length === minIsr,
  topicsWithOverrides: () => false,
} satisfies Record<string, (partition: PartitionDescription, minIsr: number) => boolean>;
export type PartitionFilter = keyof typeof PARTITION_FILTERS;

/** The partitions of a topic that pass the filter. */
export function keptPartitions(
  topic: TopicDescription,
  filter: PartitionFilter | null,
  minIsr: MinIsr,
): readonly PartitionDescription[] {
  return topic.partitions.filter(
    (partition) => filter === null || PARTITION_FILTERS[filter](partition, minIsr(topic, partition.leader)),
  );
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
  const configs = topic.areConfigsHidden
    ? HIDDEN
    : topic.configs.map(({ name, value }) => `${name}=${value}`).join(',');
  return [
    `Topic: ${topic.name}`,
    `TopicId: ${topic.topicId}`,
    `PartitionCount: ${topic.partitions.length}`,
    `ReplicationFactor: ${first === undefined ? 0 : replicationFactor(first)}`,
    `Configs: ${visibleText(configs)}`,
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
    ...(topic.areConfigsHidden && { areConfigsHidden: true }),
    partitions,
  };
}
