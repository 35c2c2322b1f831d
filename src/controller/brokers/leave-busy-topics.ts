/**
 * The first, small batch for a broker that has many partitions, and has crashed or is about to stop.
 *
 * Invariants:
 * 1. It changes only partitions that another in-sync replica can lead. The broker's departure decides all others.
 */
import { must } from '../../base/assert.ts';
import { type MetadataRecord, NO_LEADER } from '../../metadata/records.ts';
import { BatchBuilder } from '../batch-builder.ts';
import { rulesFor } from '../configs/replication-rules.ts';
import type { ControllerContext } from '../context.ts';
import { partitionAt } from '../lookups.ts';
import { AcceptableReplicas } from '../partitions/acceptable-replicas.ts';
import { buildPartitionChange, goalOf } from '../partitions/partition-change.ts';
import type { RowTest } from './fenced-leaders.ts';

/** Empty: the broker has few partitions, or none of a busy topic. */
export function leaveBusyTopics(
  context: ControllerContext,
  brokerId: number,
  keeps: RowTest,
): readonly MetadataRecord[] {
  const { state, options, sickness } = context;
  const acceptable = new AcceptableReplicas(state, { brokerId, registration: null }, sickness.sidelinedIds);
  const builder = new BatchBuilder(options);
  for (const row of context.busyTopics.firstRowsOf(brokerId)) {
    if (keeps(row) || acceptable.successorOf(row, () => false) === NO_LEADER) continue; // invariant 1
    const topic = must(state.topics.byNumber(state.partitions.topicNumberOf(row)), 'a live row has no topic');
    const partition = partitionAt(state, topic, row);
    const goal = { ...goalOf(partition, 'ONLINE'), isr: partition.isr.filter((id) => id !== brokerId) };
    const rules = { ...rulesFor(context, topic.name, acceptable.accepts), isDemoted: acceptable.isDemoted };
    const change = buildPartitionChange(partition, goal, rules);
    if (change !== null) builder.addChange(change);
  }
  return builder.take();
}
