/** What a Kafka process has applied of the committed log, and the snapshot that it makes of it. */
import type { BatchWriter } from '../../../../src/net/kafka/log/batch.ts';
import { type KafkaRecord, recordWriter } from '../../../../src/net/kafka/wire/records.ts';
import { die } from '../../kafka/broker-death.ts';
import { addVoters, type Batch, lastVoters, newBatch, type Position, type Voters } from './batches.ts';

/** The kinds that Kafka's leader writes here. Of Quorate's other records, nothing is checked. */
const KEPT: readonly KafkaRecord['name'][] = [
  'FeatureLevelRecord',
  'RegisterBrokerRecord',
  'TopicRecord',
  'PartitionRecord',
];
const RECORDS_PER_BATCH = 10;

export class Image {
  /** In the order of their creation. No topic is ever deleted. */
  readonly topics: string[] = [];
  #records: KafkaRecord[] = [];
  /** The records of the open transaction; null: none is open. */
  #open: KafkaRecord[] | null = null;
  #voters: Voters | null = null;
  #end: Position;
  #appendTimeMs = 0;

  constructor(id: Position = { endOffset: 0, epoch: 0 }, snapshot: readonly Batch[] = []) {
    for (const batch of snapshot) this.apply(batch);
    this.#end = id;
  }

  get end(): Position {
    return this.#end;
  }

  get isInTransaction(): boolean {
    return this.#open !== null;
  }

  get isEmpty(): boolean {
    return this.#records.length === 0;
  }

  apply(batch: Batch): void {
    this.#end = { endOffset: batch.endOffset, epoch: batch.epoch };
    this.#appendTimeMs = batch.appendTimeMs;
    if (batch.control) this.#voters = lastVoters([batch]) ?? this.#voters;
    else for (const record of batch.records) this.#take(record);
  }

  snapshot(): Batch[] {
    const batches: Batch[] = [];
    const add = (control: boolean, fill: (writer: BatchWriter) => void): void => {
      const baseOffset = batches.at(-1)?.endOffset ?? 0;
      batches.push(newBatch({ baseOffset, epoch: this.#end.epoch, appendTimeMs: this.#appendTimeMs, control }, fill));
    };
    add(true, (writer) => {
      writer.addControl('SnapshotHeaderRecord', { version: 0, lastContainedLogTimestamp: this.#appendTimeMs });
      if (this.#voters !== null) addVoters(writer, this.#voters);
    });
    for (let at = 0; at < this.#records.length; at += RECORDS_PER_BATCH)
      add(false, (writer) => {
        for (const { name, version, fields } of this.#records.slice(at, at + RECORDS_PER_BATCH))
          writer.add((wire) => recordWriter(name, version)(wire, fields));
      });
    add(true, (writer) => writer.addControl('SnapshotFooterRecord', { version: 0 }));
    return batches;
  }

  #take(record: KafkaRecord): void {
    const open = this.#open;
    if (record.name === 'BeginTransactionRecord') {
      if (open !== null) die('a transaction begins within another');
      this.#open = [];
    } else if (record.name === 'EndTransactionRecord' || record.name === 'AbortTransactionRecord') {
      if (open === null) die('a transaction ends that has not begun');
      this.#open = null;
      if (record.name === 'EndTransactionRecord') for (const each of open) this.#take(each);
    } else if (open !== null) open.push(record);
    else if (record.name === 'ClearElrRecord') this.#records = this.#records.map(withoutElr);
    else if (KEPT.includes(record.name)) {
      this.#records.push(record);
      if (record.name === 'TopicRecord') this.topics.push(record.fields.name);
    }
  }
}

function withoutElr(record: KafkaRecord): KafkaRecord {
  if (record.name !== 'PartitionRecord' || (record.fields.eligibleLeaderReplicas ?? []).length === 0) return record;
  const partitionEpoch = record.fields.partitionEpoch + 1;
  return { ...record, fields: { ...record.fields, eligibleLeaderReplicas: [], partitionEpoch } };
}
