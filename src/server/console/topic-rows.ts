/** Builds the rows of the console's tables of topics and partitions. */

import { shownStoredValue } from '../../base/settings/shown-value.ts';
import type { DefaultMinimums } from '../../metadata/min-isr.ts';
import { servingLeaderAt } from '../../metadata/partitions/offline-partitions.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { Topic } from '../../metadata/topics.ts';
import { countRows, noCounts, type PartitionProblem } from '../metrics/row-counts.ts';
import type { PartitionRow, TopicRow } from './api.ts';

/** Worst first. */
export const BY_WEIGHT: readonly PartitionProblem[] = ['offline', 'underMinIsr', 'underReplicated', 'notPreferred'];

/** Number of rows between two checks of the clock. */
const ROWS_AT_ONCE = 4_096;

export function* topicRow(state: ReadonlyState, defaults: DefaultMinimums, topic: Topic): Generator<void, TopicRow> {
  const { name, id, partitionCount } = topic;
  const counts = noCounts();
  const first = topic.rowOf(0);
  const replicationFactor = first === -1 ? 0 : state.partitions.replicaCountOf(first);
  for (const { firstRow, count } of topic.extents) {
    const end = firstRow + count;
    for (let row = firstRow; row < end; row += ROWS_AT_ONCE) {
      if (row > firstRow) yield;
      countRows(state, defaults, row, Math.min(end, row + ROWS_AT_ONCE), counts);
    }
  }
  const configs = [...state.configs.configsOf('TOPIC', name)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([setting, value]) => ({
      name: setting,
      value: shownStoredValue('TOPIC', setting, value, state.brokers.clusterKind()),
    }));
  return { name, id, partitions: partitionCount, replicationFactor, ...counts, configs };
}

/** The partitions of a topic that have any of the problems in the bit mask `problems`. */
export function* partitionsWith(
  state: ReadonlyState,
  defaults: DefaultMinimums,
  topic: Topic,
  problems: number,
): Generator<void, readonly number[]> {
  const found: number[] = [];
  const counts = noCounts();
  for (let partition = 0; partition < topic.partitionCount; partition++) {
    if (partition % (ROWS_AT_ONCE / 4) === 0) yield;
    const row = topic.rowOf(partition);
    countRows(state, defaults, row, row + 1, counts, (_, its) => {
      if ((its & problems) !== 0) found.push(partition);
    });
  }
  return found;
}

export function partitionRow(
  state: ReadonlyState,
  defaults: DefaultMinimums,
  topic: Topic,
  partition: number,
): PartitionRow {
  const { partitions } = state;
  const row = topic.rowOf(partition);
  const counts = noCounts();
  countRows(state, defaults, row, row + 1, counts);
  const worst = BY_WEIGHT.find((problem) => counts[problem] > 0) ?? null;
  return {
    partition,
    leader: servingLeaderAt(state, row),
    leaderEpoch: partitions.leaderEpochOf(row),
    replicas: partitions.replicasOf(row),
    isr: partitions.isrOf(row),
    adding: partitions.addingOf(row),
    removing: partitions.removingOf(row),
    trouble: partitions.isRecovering(row) && worst !== 'offline' ? 'recovering' : worst,
  };
}
