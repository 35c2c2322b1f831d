/**
 * What the mock brokers know from the log. Requests are made from it, and results are checked against it, so the
 * benchmark relies on none of the queries that it times.
 */
import { must } from '../../../src/base/assert.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import { readFollowedBatch } from '../../../src/net/kafka/log/read-batches.ts';
import type { KafkaRecord } from '../../../src/net/kafka/wire/records.ts';
import type { LogListener } from './log-reader.ts';

const SAME_LEADER = -2;

export interface CopiedTopic {
  readonly name: string;
  readonly topicId: Uuid;
  readonly partitions: CopiedPartition[];
}

export interface CopiedPartition {
  readonly topic: CopiedTopic;
  readonly index: number;
  replicas: readonly number[];
  isr: readonly number[];
  isMoving: boolean;
  leader: number;
  leaderEpoch: number;
  partitionEpoch: number;
}

export class MetadataCopy implements LogListener {
  readonly topics = new Map<Uuid, CopiedTopic>();
  readonly aclIds = new Set<Uuid>();
  readonly users = new Set<string>();

  get partitionCount(): number {
    return this.topics.values().reduce((sum, { partitions }) => sum + partitions.length, 0);
  }

  partitionsWhere(matches: (partition: CopiedPartition) => boolean): readonly CopiedPartition[] {
    return [...this.topics.values()].flatMap(({ partitions }) => partitions.filter(matches));
  }

  startSnapshot(): void {
    for (const table of [this.topics, this.aclIds, this.users]) table.clear();
  }

  addBatch(bytes: Buffer): void {
    for (const batch of readFollowedBatch(bytes)) {
      if (batch.control) continue;
      for (const record of batch.records) {
        if (record.name === 'Unreadable') throw new Error(`a record cannot be read: ${record.problem}`);
        this.#replay(record);
      }
    }
  }

  #replay({ name, fields }: KafkaRecord): void {
    if (name === 'TopicRecord') this.topics.set(fields.topicId, { ...fields, partitions: [] });
    else if (name === 'RemoveTopicRecord') this.topics.delete(fields.topicId);
    else if (name === 'AccessControlEntryRecord') this.aclIds.add(fields.id);
    else if (name === 'RemoveAccessControlEntryRecord') this.aclIds.delete(fields.id);
    else if (name === 'UserScramCredentialRecord') this.users.add(fields.name);
    else if (name === 'RemoveUserScramCredentialRecord') this.users.delete(fields.name);
    else if (name === 'PartitionRecord') {
      const topic = must(this.topics.get(fields.topicId), 'a topic comes before its partitions');
      const { partitionId: index, replicas, isr, leader, leaderEpoch, partitionEpoch } = fields;
      const isMoving = fields.addingReplicas.length > 0;
      topic.partitions[index] = { topic, index, replicas, isr, isMoving, leader, leaderEpoch, partitionEpoch };
    } else if (name === 'PartitionChangeRecord') {
      const partition = must(this.topics.get(fields.topicId)?.partitions[fields.partitionId], 'the partition exists');
      partition.replicas = fields.replicas ?? partition.replicas;
      partition.isr = fields.isr ?? partition.isr;
      if (fields.addingReplicas !== null) partition.isMoving = fields.addingReplicas.length > 0;
      partition.partitionEpoch++;
      if (fields.leader === SAME_LEADER) return;
      partition.leader = fields.leader;
      partition.leaderEpoch++;
    }
  }
}

/** The partitions of each topic, as requests list them. */
export function byTopic<T>(
  partitions: readonly CopiedPartition[],
  convert: (topic: CopiedTopic, own: readonly CopiedPartition[]) => T,
): T[] {
  return [...Map.groupBy(partitions, ({ topic }) => topic)].map(([topic, own]) => convert(topic, own));
}
