/** Reads and moves the partitions of topics, and describes how a reassignment changes them. */

import { isDeepStrictEqual } from 'node:util';
import { type Failure, QuorateError } from '../../base/error.ts';
import type { PartitionDescription } from '../../schema/commands/commands.ts';
import type { Admin } from '../admin.ts';
import { allTopics, namedTopics } from './all-topics.ts';
import { inRequests } from './in-requests.ts';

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
 * Reads these partitions, and keeps only what `convert` makes of each, in their order. `now` is undefined for one that
 * does not exist. Throws UNKNOWN_TOPIC_OR_PARTITION for a missing topic, unless topics `mayBeMissing`.
 */
export async function mapPartitions<P extends TopicPartition, R>(
  admin: Pick<Admin, 'execute'>,
  wanted: readonly P[],
  convert: (wanted: P, now: NamedPartition | undefined) => R,
  mayBeMissing = false,
): Promise<readonly R[]> {
  const unread = Map.groupBy(wanted.keys(), (at) => (wanted[at] as P).topic);
  const results = new Array<R>(wanted.length);
  for await (const { name, partitions } of namedTopics(admin, unread.keys(), mayBeMissing)) {
    for (const at of unread.get(name) ?? []) {
      const one = wanted[at] as P;
      const now = partitions[one.partition];
      results[at] = convert(one, now && { topic: one.topic, ...now });
    }
    unread.delete(name);
  }
  for (const at of [...unread.values()].flat()) results[at] = convert(wanted[at] as P, undefined);
  return results;
}

/** Those of these partitions that exist, by `topic-partition`. Throws like {@link mapPartitions}. */
export async function describedPartitions(
  admin: Pick<Admin, 'execute'>,
  wanted: readonly TopicPartition[],
  mayBeMissing = false,
): Promise<ReadonlyMap<string, NamedPartition>> {
  const found = await mapPartitions(admin, wanted, (_, now) => now, mayBeMissing);
  return new Map(found.filter((now) => now !== undefined).map((now) => [nameOf(now), now]));
}

/** The partitions that are being moved. */
export async function movingPartitions(admin: Pick<Admin, 'execute'>): Promise<readonly (TopicPartition & Move)[]> {
  const moving: (TopicPartition & Move)[] = [];
  const add = (topic: string, partitions: readonly (Move & { readonly partition: number })[]): void => {
    for (const { partition, replicas, addingReplicas, removingReplicas } of partitions)
      moving.push({ topic, partition, replicas, addingReplicas, removingReplicas });
  };
  try {
    const { topics } = await admin.execute({ kind: 'ListPartitionReassignments', topics: null });
    for (const { name, partitions } of topics) add(name, partitions);
  } catch (thrown) {
    // That list needs no permission on topics, but it has no pages.
    if (!(thrown instanceof QuorateError && thrown.code === 'MESSAGE_TOO_LARGE')) throw thrown;
    for await (const { name, partitions } of allTopics(admin)) add(name, partitions.filter(isMoving));
  }
  return moving;
}

type Move = Pick<PartitionDescription, 'replicas' | 'addingReplicas' | 'removingReplicas'>;

export interface ReassignResult extends TopicPartition {
  readonly failure: Failure | null;
}

/** Starts to move partitions to these replicas; null: cancels the move. */
export function reassign(
  admin: Admin,
  moves: readonly (TopicPartition & { readonly replicas: readonly number[] | null })[],
  allowReplicationFactorChange: boolean,
): Promise<readonly ReassignResult[]> {
  return inRequests(moves, async (some) => {
    const topics = Array.from(
      Map.groupBy(some, ({ topic }) => topic),
      ([name, own]) => ({
        name,
        partitions: own.map(({ partition, replicas }) => ({ partition, replicas })),
      }),
    );
    const reply = await admin.execute({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange });
    return reply.topics.flatMap(({ name, partitions }) =>
      partitions.map((partition) => ({ topic: name, ...partition })),
    );
  });
}

/** The replicas after the current reassignment, if there is one. */
export function comingReplicas({ replicas, removingReplicas }: Move): readonly number[] {
  return without(replicas, removingReplicas);
}

/** The replicas if the current reassignment is cancelled. */
export function settledReplicas({ replicas, addingReplicas }: Move): readonly number[] {
  return without(replicas, addingReplicas);
}

/** The result of `filter` has space for 17 items, and its copy has not. That counts with a million partitions. */
export function without(ids: readonly number[], others: readonly number[]): readonly number[] {
  return ids.filter((id) => !others.includes(id)).slice();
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
export function differenceOf(now: TopicPartition & Move, to: readonly number[]): Difference | null {
  if (isDeepStrictEqual(comingReplicas(now), to)) return null;
  const { topic, partition, replicas } = now;
  const from = settledReplicas(now);
  return {
    topic,
    partition,
    from,
    to,
    copiedTo: without(to, from),
    removedFrom: without(replicas, to),
  };
}
