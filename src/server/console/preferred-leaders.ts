/**
 * Finds partitions that the preferred replica does not lead, and those of them for which an election would change that.
 */

import { AcceptableReplicas } from '../../controller/partitions/acceptable-replicas.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { partitionOf, type RowExtent } from '../../metadata/topics.ts';

export interface LedByOthers {
  /** Partitions whose preferred replica is in sync and may lead. */
  readonly electable: readonly TopicPartition[];
  readonly others: readonly TopicPartition[];
}

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

const ROWS_AT_ONCE = 4_096;

/** Searches only these rows. `sidelinedIds` are known only to the active controller. */
export function* ledByOthers(
  state: ReadonlyState,
  sidelinedIds: readonly number[],
  extents: readonly Omit<RowExtent, 'firstPartition'>[],
): Generator<void, LedByOthers> {
  const { partitions, topics } = state;
  const acceptable = new AcceptableReplicas(state, null, sidelinedIds);
  const [electable, others]: [TopicPartition[], TopicPartition[]] = [[], []];
  for (const { firstRow, count } of extents) {
    for (let row = firstRow; row < firstRow + count; row++) {
      if (row % ROWS_AT_ONCE === 0) yield;
      if (!partitions.isLive(row)) continue;
      if (partitions.leaderOf(row) === partitions.replicaAt(row, 0)) continue;
      const topic = topics.byNumber(partitions.topicNumberOf(row));
      if (topic === undefined) continue;
      const list = acceptable.acceptsPreferred(row) ? electable : others;
      list.push({ topic: topic.name, partition: partitionOf(topic, row) });
    }
  }
  return { electable, others };
}
