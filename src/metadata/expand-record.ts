/** Expands bulk records into the equivalent single records, without other data. */
import { must } from '../base/assert.ts';
import type { Uuid } from '../base/uuid.ts';
import {
  type LeaderRecoveryState,
  type MetadataRecord,
  NO_LEADER,
  NO_LEADER_CHANGE,
  type PartitionChangeRecord,
  type PartitionChangesRecord,
  type PartitionRecord,
  type PartitionsRecord,
  type SingleRecord,
} from './records.ts';

/** The single records that `record` is equivalent to: one for each offset it spans. */
export function expandRecord(record: MetadataRecord): SingleRecord[] {
  return [...singlesOf(record)];
}

/** The single records of many records, one at a time. */
export function* allSingles(records: readonly MetadataRecord[]): Generator<SingleRecord> {
  for (const record of records) yield* singlesOf(record);
}

/** Like {@link expandRecord}, but creates each record when it is needed. */
export function singlesOf(record: MetadataRecord): Iterable<SingleRecord> {
  switch (record.kind) {
    case 'Partitions':
      return partitionsOf(record);
    case 'PartitionChanges':
      return partitionChangesOf(record);
    default:
      return [record];
  }
}

function* partitionsOf(bulk: PartitionsRecord): Generator<PartitionRecord> {
  const width = bulk.replicationFactor;
  let isrAt = 0;
  for (let row = 0; row < bulk.count; row++) {
    const first = row * width;
    const replicas = membersOf(bulk.replicas, first, width);
    const isrSize = bulk.isr?.counts[row] ?? 0;
    const isr = bulk.isr === null ? replicas : membersOf(bulk.isr.brokers, isrAt, isrSize);
    isrAt += isrSize;
    const directories: Uuid[] = [];
    for (let i = first; i < first + width; i++) {
      const index = bulk.directories[i] ?? 0;
      directories.push(
        must(bulk.directoryIds[index], 'a bulk record refers to a directory that is not in its dictionary'),
      );
    }
    yield {
      kind: 'Partition',
      topicId: bulk.topicId,
      partition: bulk.firstPartition + row,
      replicas,
      isr,
      removingReplicas: [],
      addingReplicas: [],
      leader: bulk.leaders?.[row] ?? isr[0] ?? NO_LEADER,
      leaderRecoveryState: recoveryState(bulk.recovering?.[row] ?? 0),
      leaderEpoch: bulk.leaderEpochs?.[row] ?? 0,
      partitionEpoch: bulk.partitionEpochs?.[row] ?? 0,
      directories,
      elr: [],
      lastKnownElr: [],
    };
  }
}

function* partitionChangesOf(bulk: PartitionChangesRecord): Generator<PartitionChangeRecord> {
  let row = 0;
  let isrAt = 0;
  for (const [topic, topicId] of bulk.topicIds.entries()) {
    const end = row + (bulk.topicCounts[topic] ?? 0);
    for (; row < end; row++) {
      const leader = bulk.leaders?.[row] ?? NO_LEADER_CHANGE;
      const isrSize = bulk.isr?.counts[row] ?? 0;
      const isr = bulk.isr === null || isrSize === 0 ? null : membersOf(bulk.isr.brokers, isrAt, isrSize);
      const recovery = bulk.recovery?.[row] ?? 255;
      isrAt += isrSize;
      yield {
        kind: 'PartitionChange',
        topicId,
        partition: must(bulk.partitions[row], 'a bulk record has fewer partition numbers than changes'),
        isr,
        leader: leader === NO_LEADER_CHANGE ? null : leader,
        replicas: null,
        removingReplicas: null,
        addingReplicas: null,
        leaderRecoveryState: recovery === 255 ? null : recoveryState(recovery),
        directories: null,
        elr: null,
        lastKnownElr: null,
      };
    }
  }
}

/** A loop, because `Array.from` takes several times as long, and a bulk record contains thousands of partitions. */
function membersOf(column: Int32Array, first: number, count: number): number[] {
  const members: number[] = [];
  for (let i = first; i < first + count; i++) members.push(column[i] as number);
  return members;
}

function recoveryState(recovering: number): LeaderRecoveryState {
  return recovering === 1 ? 'RECOVERING' : 'RECOVERED';
}
