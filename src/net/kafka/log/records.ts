/**
 * Writes metadata records as the values of Kafka's records, in the versions that belong to a metadata.version. A Kafka
 * broker that reads another version crashes, and cannot start again. A record that Kafka does not have becomes a no-op,
 * so that no offset is missing.
 */

import { must } from '../../../base/assert.ts';
import { QUORATE_VERSION } from '../../../metadata/features.ts';
import { isKafkaKind } from '../../../metadata/record-levels.ts';
import type { BrokerRegistrationChangeRecord, SingleKind, SingleRecord } from '../../../metadata/records.ts';
import { RECORDS } from '../../../schema/bytes/metadata-records.ts';
import { METADATA_RECORDS, recordWriter } from '../wire/records.ts';
import { FieldError } from '../wire/wire-error.ts';
import type { WireWriter } from '../wire/writer.ts';
import type { BatchWriter } from './batch.ts';
import { toKafka } from './convert-records.ts';

/** Writes the value of one record. */
export type RecordEncoder = (writer: WireWriter, record: SingleRecord) => void;

/** For each kind, the functions that write Kafka's record in version 0, 1, … */
const ENCODERS: ReadonlyMap<string, readonly RecordEncoder[]> = new Map(
  (Object.keys(RECORDS) as SingleKind[]).filter(isKafkaKind).map((kind) => {
    const name = `${kind}Record` as const;
    const to = toKafka(kind);
    const encoders = Array.from({ length: METADATA_RECORDS[name].versions[1] + 1 }, (_, version): RecordEncoder => {
      const write = recordWriter(name, version) as (writer: WireWriter, fields: object) => void;
      return (writer, record) => write(writer, to(record));
    });
    return [kind, encoders];
  }),
);

/** The encoder for records of this metadata.version. */
export function recordEncoder(metadataVersion: number): RecordEncoder {
  return (writer, given) => {
    const record = isForKafka(given) ? given : NO_OP;
    const encode = ENCODERS.get(record.kind)?.[versionOf(record, metadataVersion)];
    must(encode, "each of Kafka's records has an encoder")(writer, record);
  };
}

const NO_OP: SingleRecord = { kind: 'NoOp' };

/**
 * The level of quorate.version is left out too: Kafka's controllers would reject every broker that does not support it.
 */
function isForKafka(record: SingleRecord): boolean {
  return record.kind === 'FeatureLevel' ? record.name !== QUORATE_VERSION : isKafkaKind(record.kind);
}

/** Levels of metadata.version that add fields to records. */
const ELIGIBLE_LEADER_REPLICAS = 23;
const CORDONED_DIRECTORIES = 30;

function versionOf(record: SingleRecord, metadataVersion: number): number {
  switch (record.kind) {
    case 'Partition':
    case 'PartitionChange':
      return metadataVersion >= ELIGIBLE_LEADER_REPLICAS ? 2 : 1;
    case 'RegisterBroker':
      return metadataVersion >= CORDONED_DIRECTORIES ? 4 : 3;
    case 'BrokerRegistrationChange':
      return changeVersion(record, metadataVersion >= CORDONED_DIRECTORIES);
    default:
      return 0;
  }
}

/** The lowest version that has all changed fields, like in Kafka. */
function changeVersion(record: BrokerRegistrationChangeRecord, hasCordoned: boolean): number {
  if (hasCordoned && record.cordonedLogDirs !== null) return 3;
  if (record.logDirs !== null) return 2;
  return record.inControlledShutdown === null ? 0 : 1;
}

/**
 * Adds a record to a batch. If Kafka's format cannot contain it, such as a text of more than 32,767 bytes, a no-op is
 * added, because no offset may be missing. Returns the reason, or null.
 */
export function addRecord(batch: BatchWriter, record: SingleRecord, encode: RecordEncoder): string | null {
  try {
    batch.add((writer) => encode(writer, record));
    return null;
  } catch (thrown) {
    if (!(thrown instanceof FieldError)) throw thrown;
    batch.add((writer) => encode(writer, NO_OP));
    return thrown.in(`${record.kind} record`).message;
  }
}
