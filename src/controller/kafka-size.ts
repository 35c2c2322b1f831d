/**
 * Upper bounds for the size of records in Kafka's encoding. They limit a batch, rather than its size in our encoding,
 * because the same batch is sent on the Kafka listener.
 */
import { type Failure, failure } from '../base/error.ts';
import { utf8Length } from '../base/utf8.ts';
import { lengthOf, type MetadataRecord } from '../metadata/records.ts';

/** The framing of a record within a batch, and of the message within the record. */
const FRAME = 20;

/** The longest text in a Kafka record, in bytes. */
const MAX_TEXT_BYTES = 32_767;

/** Returns why this value of a config cannot be sent to Kafka's brokers, or null. */
export function valueSizeProblem(name: string, value: string | null): Failure | null {
  if (value === null || value.length * 3 <= MAX_TEXT_BYTES) return null;
  const bytes = utf8Length(value);
  if (bytes <= MAX_TEXT_BYTES) return null;
  const message = `the value of '${name}' would have ${bytes} bytes, but Kafka's brokers accept at most ${MAX_TEXT_BYTES}; shorten it`;
  return failure('INVALID_CONFIG', message);
}

/** Upper bound for a complete partition with this many replicas. */
export function partitionBytes(replicationFactor: number): number {
  return FRAME + 44 + 24 * replicationFactor;
}

/** Upper bound for a change of leader, ISR and recovery state. */
export function leaderAndIsrBytes(isrCount: number): number {
  return FRAME + 36 + 4 * isrCount;
}

/** Upper bound for a record. A bulk record counts as all records that it contains. */
export function kafkaBytes(record: MetadataRecord): number {
  switch (record.kind) {
    case 'Partitions':
      return record.count * partitionBytes(record.replicationFactor);
    case 'PartitionChanges':
      return record.partitions.length * leaderAndIsrBytes(0) + 4 * (record.isr?.brokers.length ?? 0);
    case 'PartitionChange':
      return leaderAndIsrBytes(record.isr?.length ?? 0) + 40 * (record.replicas?.length ?? 0) + 60;
    case 'Config':
      return FRAME + 16 + 3 * (record.resourceName.length + record.name.length + (record.value?.length ?? 0));
    case 'AccessControlEntry':
    case 'ClientQuota':
    case 'UserScramCredential':
    case 'DelegationToken':
      return FRAME + 96 + 3 * lengthOf(record);
    case 'Topic':
      return FRAME + 24 + 3 * record.name.length;
    case 'RegisterBroker':
      return (
        FRAME +
        80 +
        64 * (record.listeners.length + record.features.length) +
        3 * textLength(record) +
        16 * (record.logDirs.length + record.cordonedLogDirs.length)
      );
    case 'BrokerRegistrationChange':
      return FRAME + 40 + 16 * ((record.logDirs?.length ?? 0) + (record.cordonedLogDirs?.length ?? 0));
    default:
      return FRAME + 64 + 3 * lengthOf(record);
  }
}

function textLength(record: Extract<MetadataRecord, { kind: 'RegisterBroker' }>): number {
  let length = record.rack?.length ?? 0;
  for (const listener of record.listeners) length += listener.name.length + listener.host.length;
  for (const feature of record.features) length += feature.name.length;
  return length;
}
