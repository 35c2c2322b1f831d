/** Topics as text in the format of Kafka's topics tool, and as data. */

import { HIDDEN } from '../../base/secret-configs.ts';
import { visibleText } from '../../base/text/visible-text.ts';
import { isMoving } from '../../client/partitions/described-partitions.ts';
import type { PartitionFilter } from '../../metadata/partitions/partition-filters.ts';
import type { PartitionDescription, TopicDescription } from '../../schema/commands/commands.ts';

/** A header line, then one line for each partition. With a filter, it has either the header or the partitions. */
export function* topicLines(topic: TopicDescription, filter: PartitionFilter | undefined): Generator<string, void> {
  if (filter === undefined || filter === 'WITH_OVERRIDES') yield headerLine(topic);
  for (const partition of shownPartitions(topic, filter)) yield partitionLine(topic.name, partition);
}

function shownPartitions(
  { partitions }: TopicDescription,
  filter: PartitionFilter | undefined,
): readonly PartitionDescription[] {
  return filter === 'WITH_OVERRIDES' ? [] : partitions;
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
export function topicData(topic: TopicDescription, filter: PartitionFilter | undefined): unknown {
  return {
    topic: topic.name,
    topicId: topic.topicId,
    configs: Object.fromEntries(topic.configs.map(({ name, value }) => [name, value])),
    ...(topic.areConfigsHidden && { areConfigsHidden: true }),
    partitions: shownPartitions(topic, filter),
  };
}
