/**
 * Whether the nodes have read enough replicas of the coordinators' topics. `readers` are the brokers whose nodes have
 * read theirs.
 */
import { OFFSETS_TOPIC, TRANSACTIONS_TOPIC } from '../../../metadata/partitions/transaction-log.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { PartitionRecord } from '../../../metadata/records.ts';
import { partitionAt } from '../../lookups.ts';

export function unreadOffsetPartitions(state: ReadonlyState, readers: ReadonlySet<number>): number {
  return partitionsOf(state, OFFSETS_TOPIC).filter((partition) => !isReadInSync(partition, readers)).length;
}

/**
 * If a producer's last transaction is missing, the end of the one before it would be taken for its own. A reader may
 * have caught up only after it has read its log. But Kafka writes each record to two replicas, so one may be left out.
 */
export function areTransactionsRead(state: ReadonlyState, readers: ReadonlySet<number>): boolean {
  return partitionsOf(state, TRANSACTIONS_TOPIC).every(
    (partition) => isReadInSync(partition, readers) && partition.replicas.filter((id) => !readers.has(id)).length <= 1,
  );
}

function isReadInSync({ isr, elr }: PartitionRecord, readers: ReadonlySet<number>): boolean {
  return [...isr, ...elr].some((brokerId) => readers.has(brokerId));
}

function partitionsOf(state: ReadonlyState, name: string): readonly PartitionRecord[] {
  const topic = state.topics.byName(name);
  if (topic === undefined) return [];
  return Array.from({ length: topic.partitionCount }, (_, at) => partitionAt(state, topic, topic.rowOf(at)));
}
