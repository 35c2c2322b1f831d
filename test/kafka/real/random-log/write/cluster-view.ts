/** What the generator knows from Kafka's committed log: enough to make requests that can succeed. */
import { epoch, type OffsetAndEpoch, offset } from '../../../../../src/base/ids.ts';
import type { Uuid } from '../../../../../src/base/uuid.ts';
import type { DecodedKafkaBatch } from '../../../../../src/net/kafka/log/read-batches.ts';
import type { KafkaRecord } from '../../../../../src/net/kafka/wire/records.ts';

export interface KnownTopic {
  readonly name: string;
  readonly topicId: Uuid;
  readonly partitions: KnownPartition[];
  /** A ClearElr record has emptied one of its ELRs. */
  hasClearedElr: boolean;
}

export interface KnownPartition {
  readonly topic: KnownTopic;
  readonly partitionIndex: number;
  replicas: readonly number[];
  isr: readonly number[];
  addingReplicas: readonly number[];
  removingReplicas: readonly number[];
  eligibleLeaderReplicas: readonly number[] | null;
  lastKnownElr: readonly number[] | null;
  leader: number;
  leaderEpoch: number;
  partitionEpoch: number;
}

const NO_LEADER_CHANGE = -2;

export class ClusterView {
  end: OffsetAndEpoch = { offset: offset(0), epoch: epoch(0) };
  /** The number of records of each type. */
  readonly records: Record<string, number> = {};
  readonly brokerEpochs = new Map<number, number>();
  readonly #topics = new Map<Uuid, KnownTopic>();
  readonly #levels = new Map<string, number>();

  get topics(): readonly KnownTopic[] {
    return [...this.#topics.values()];
  }

  get partitions(): readonly KnownPartition[] {
    return this.topics.flatMap(({ partitions }) => partitions);
  }

  levelOf(feature: string): number {
    return this.#levels.get(feature) ?? 0;
  }

  add(batch: DecodedKafkaBatch): void {
    this.end = { offset: offset(batch.endOffset), epoch: epoch(batch.epoch) };
    for (const { name } of batch.records) this.records[name] = (this.records[name] ?? 0) + 1;
    if (!batch.control) for (const record of batch.records) this.#apply(record);
  }

  /** `topicName` '': all topics. */
  #clearElr(topicName: string): void {
    for (const partition of this.partitions) {
      const { topic, eligibleLeaderReplicas: elr, lastKnownElr } = partition;
      if (![topic.name, ''].includes(topicName) || !(elr?.length || lastKnownElr?.length)) continue;
      if (elr?.length) topic.hasClearedElr = true;
      partition.eligibleLeaderReplicas = null;
      partition.lastKnownElr = null;
      partition.partitionEpoch++;
    }
  }

  #apply({ name, fields }: KafkaRecord): void {
    if (name === 'FeatureLevelRecord') this.#levels.set(fields.name, fields.featureLevel);
    else if (name === 'TopicRecord')
      this.#topics.set(fields.topicId, { ...fields, partitions: [], hasClearedElr: false });
    else if (name === 'RemoveTopicRecord') this.#topics.delete(fields.topicId);
    else if (name === 'RegisterBrokerRecord') this.brokerEpochs.set(fields.brokerId, fields.brokerEpoch);
    else if (name === 'UnregisterBrokerRecord') this.brokerEpochs.delete(fields.brokerId);
    else if (name === 'ClearElrRecord') this.#clearElr(fields.topicName);
    else if (name === 'PartitionRecord') {
      const topic = this.#topics.get(fields.topicId);
      topic?.partitions.push({ ...fields, topic, partitionIndex: fields.partitionId });
    } else if (name === 'PartitionChangeRecord') {
      const partition = this.#topics.get(fields.topicId)?.partitions[fields.partitionId];
      if (partition === undefined) throw new Error(`Kafka has changed an unknown partition of ${fields.topicId}`);
      for (const list of ['replicas', 'isr', 'addingReplicas', 'removingReplicas'] as const)
        partition[list] = fields[list] ?? partition[list];
      partition.eligibleLeaderReplicas = fields.eligibleLeaderReplicas ?? partition.eligibleLeaderReplicas;
      partition.lastKnownElr = fields.lastKnownElr ?? partition.lastKnownElr;
      partition.partitionEpoch++;
      if (fields.leader === NO_LEADER_CHANGE) return;
      partition.leader = fields.leader;
      partition.leaderEpoch++;
    }
  }
}
