/** Reads the partitions of topics from the cluster, and describes how a reassignment changes them. */

import { isDeepStrictEqual } from 'node:util';
import { QuorateError } from '../../base/error.ts';
import type { PartitionDescription } from '../../schema/commands/commands.ts';
import type { Admin } from '../admin.ts';
import { textTable } from '../text-table.ts';

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Reads the partitions of topics from the cluster. */
export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

export type NamedPartition = PartitionDescription & { readonly topic: string };

/** All partitions of these topics, by `topic-partition`. Throws UNKNOWN_TOPIC_OR_PARTITION, unless topics `mayBeMissing`. */
export async function describedPartitions(
  admin: Admin,
  topics: Iterable<string>,
  mayBeMissing = false,
): Promise<ReadonlyMap<string, NamedPartition>> {
  const names = [...new Set(topics)];
  if (names.length === 0) return new Map();
  const reply = await admin.execute({ kind: 'DescribeTopics', topics: names.map((name) => ({ name })) });
  const found = new Map<string, NamedPartition>();
  for (const topic of reply.topics) {
    if ('code' in topic) {
      if (mayBeMissing && topic.code === 'UNKNOWN_TOPIC_OR_PARTITION') continue;
      throw new QuorateError(topic.code, topic.message);
    }
    for (const partition of topic.partitions) {
      const named = { ...partition, topic: topic.name };
      found.set(nameOf(named), named);
    }
  }
  return found;
}

/** The replicas after the current reassignment, if there is one. */
export function comingReplicas({ replicas, removingReplicas }: PartitionDescription): readonly number[] {
  return replicas.filter((id) => !removingReplicas.includes(id));
}

/** The replicas if the current reassignment is cancelled. */
export function settledReplicas({ replicas, addingReplicas }: PartitionDescription): readonly number[] {
  return replicas.filter((id) => !addingReplicas.includes(id));
}

export function isMoving({ addingReplicas, removingReplicas }: PartitionDescription): boolean {
  return addingReplicas.length + removingReplicas.length > 0;
}

// The changes that a reassignment makes to each partition.

export interface Difference extends TopicPartition {
  /** The present replicas, without those that a running reassignment is adding. */
  readonly from: readonly number[];
  readonly to: readonly number[];
  readonly copiedTo: readonly number[];
  readonly removedFrom: readonly number[];
}

/** null: the partition already has these replicas, or is being moved to them. */
export function differenceOf(now: NamedPartition, to: readonly number[]): Difference | null {
  if (isDeepStrictEqual(comingReplicas(now), to)) return null;
  const { topic, partition, replicas } = now;
  return {
    topic,
    partition,
    from: settledReplicas(now),
    to,
    copiedTo: to.filter((id) => !settledReplicas(now).includes(id)),
    removedFrom: replicas.filter((id) => !to.includes(id)),
  };
}

export function differenceTable(differences: readonly Difference[]): readonly string[] {
  const ids = (list: readonly number[]): string => list.join(',') || '-';
  return textTable(differences, {
    Partition: nameOf,
    Now: (one) => ids(one.from),
    Then: (one) => ids(one.to),
    CopiedTo: (one) => ids(one.copiedTo),
    RemovedFrom: (one) => ids(one.removedFrom),
  });
}
