/** Reads and moves the partitions of topics, and describes how a reassignment changes them. */

import { isDeepStrictEqual } from 'node:util';
import { type Failure, isFailure, QuorateError } from '../../base/error.ts';
import type { PartitionDescription } from '../../schema/commands/commands.ts';
import type { Admin } from '../admin.ts';

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

export interface PartitionReplicas extends TopicPartition {
  /** Broker ids; the first is the preferred leader. */
  readonly replicas: readonly number[];
}

export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

export type NamedPartition = PartitionDescription & { readonly topic: string };

/**
 * All partitions of these topics, by `topic-partition`. Throws UNKNOWN_TOPIC_OR_PARTITION, unless topics
 * `mayBeMissing`.
 */
export async function describedPartitions(
  admin: Pick<Admin, 'execute'>,
  topics: Iterable<string>,
  mayBeMissing = false,
): Promise<ReadonlyMap<string, NamedPartition>> {
  const names = [...new Set(topics)];
  if (names.length === 0) return new Map();
  const reply = await admin.execute({ kind: 'DescribeTopics', topics: names.map((name) => ({ name })) });
  const found = new Map<string, NamedPartition>();
  for (const topic of reply.topics) {
    if (isFailure(topic)) {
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

/** The partitions that are being moved. */
export async function movingPartitions(admin: Admin): Promise<readonly (TopicPartition & Move)[]> {
  const { topics } = await admin.execute({ kind: 'ListPartitionReassignments', topics: null });
  return topics.flatMap(({ name, partitions }) => partitions.map((partition) => ({ topic: name, ...partition })));
}

type Move = Pick<PartitionDescription, 'replicas' | 'addingReplicas' | 'removingReplicas'>;

export interface ReassignResult extends TopicPartition {
  readonly failure: Failure | null;
}

/** Starts to move partitions to these replicas; null: cancels the move. */
export async function reassign(
  admin: Admin,
  moves: readonly (TopicPartition & { readonly replicas: readonly number[] | null })[],
  allowReplicationFactorChange: boolean,
): Promise<readonly ReassignResult[]> {
  const byTopic = new Map<string, { partition: number; replicas: readonly number[] | null }[]>();
  for (const { topic, partition, replicas } of moves) {
    const partitions = byTopic.get(topic) ?? [];
    byTopic.set(topic, partitions);
    partitions.push({ partition, replicas });
  }
  const topics = [...byTopic].map(([name, partitions]) => ({ name, partitions }));
  const reply = await admin.execute({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange });
  return reply.topics.flatMap(({ name, partitions }) => partitions.map((partition) => ({ topic: name, ...partition })));
}

/** The replicas after the current reassignment, if there is one. */
export function comingReplicas({ replicas, removingReplicas }: PartitionDescription): readonly number[] {
  return replicas.filter((id) => !removingReplicas.includes(id));
}

/** The replicas if the current reassignment is cancelled. */
export function settledReplicas({ replicas, addingReplicas }: Move): readonly number[] {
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
