/** Reads and writes the values of records in Kafka's metadata log, and the keys of control records. */
import * as controlRecords from './messages/control-records.ts';
import * as metadataRecords from './messages/metadata-records.ts';
import { WireReader } from './reader.ts';
import type { Decoded, Encodable, Schema } from './schema.ts';
import { coderOf } from './struct-coder.ts';
import type { WireWriter } from './writer.ts';

type MetadataRecords = typeof metadataRecords;
/** Kafka's names: 'PartitionRecord', 'TopicRecord', … */
export type RecordName = keyof MetadataRecords;
/** The fields of a metadata record to encode. */
export type RecordFields<N extends RecordName> = Encodable<MetadataRecords[N]['fields']>;
/** A decoded metadata record. */
export type KafkaRecord = {
  readonly [N in RecordName]: {
    readonly name: N;
    readonly version: number;
    readonly fields: Decoded<MetadataRecords[N]['fields']>;
  };
}[RecordName];

type ControlRecords = typeof controlRecords;
export type ControlName = keyof ControlRecords;
export type ControlFields<N extends ControlName> = Encodable<ControlRecords[N]['fields']>;
/** A decoded control record. */
export type KafkaControlRecord = {
  readonly [N in ControlName]: { readonly name: N; readonly fields: Decoded<ControlRecords[N]['fields']> };
}[ControlName];

interface RecordDescription {
  readonly key: number;
  readonly versions: readonly [number, number];
  readonly fields: Schema;
}

/** The version of the frame in which each metadata record is wrapped. */
const FRAME_VERSION = 1;
/** By name. */
export const METADATA_RECORDS: { readonly [N in RecordName]: RecordDescription } = metadataRecords;
const NAMES: ReadonlyMap<number, RecordName> = new Map(
  (Object.keys(METADATA_RECORDS) as RecordName[]).map((name) => [METADATA_RECORDS[name].key, name]),
);

/** By name. */
export const CONTROL_RECORDS: { readonly [N in ControlName]: { readonly type: number; readonly fields: Schema } } =
  controlRecords;
const CONTROL_NAMES: ReadonlyMap<number, ControlName> = new Map(
  (Object.keys(CONTROL_RECORDS) as ControlName[]).map((name) => [CONTROL_RECORDS[name].type, name]),
);

/** Returns the function that writes the values of such records in this version. */
export function recordWriter<N extends RecordName>(
  name: N,
  version: number,
): (writer: WireWriter, fields: RecordFields<N>) => void {
  const { key, fields } = METADATA_RECORDS[name];
  const coder = coderOf(fields, version, 0);
  return (writer, values) => {
    writer.uvarint(FRAME_VERSION);
    writer.uvarint(key);
    writer.uvarint(version);
    coder.write(writer, values);
  };
}

/** Reads the value of a metadata record, which must end at the end of the reader. */
export function readRecord(reader: WireReader): KafkaRecord {
  const frame = reader.uvarint();
  if (frame !== FRAME_VERSION) reader.fail(`the record frame version ${frame} is not supported`);
  const key = reader.uvarint();
  const version = reader.uvarint();
  const name = NAMES.get(key) ?? reader.fail(`the record type ${key} is not known`);
  if (version > METADATA_RECORDS[name].versions[1]) reader.fail(`${name} has no version ${version}`);
  const fields = coderOf(METADATA_RECORDS[name].fields, version, 0).read(reader);
  if (reader.left > 0) reader.fail(`${name}: ${reader.left} bytes are left over`);
  return { name, version, fields } as KafkaRecord;
}

/**
 * The key of such control records, and the function that writes their values. Kafka writes all of them in version 0.
 */
export function controlWriter<N extends ControlName>(
  name: N,
): { readonly key: Uint8Array; readonly write: (writer: WireWriter, fields: ControlFields<N>) => void } {
  const { type, fields } = CONTROL_RECORDS[name];
  const coder = coderOf(fields, 0, 0);
  return { key: Uint8Array.of(0, 0, 0, type), write: (writer, values) => coder.write(writer, values) };
}

/** Reads a control record from its key and value. */
export function readControl(key: Uint8Array, value: WireReader): KafkaControlRecord {
  const reader = new WireReader(key);
  const version = reader.int16();
  const type = reader.int16();
  const name = CONTROL_NAMES.get(type) ?? reader.fail(`the control record type ${type} is not known`, 2);
  if (version !== 0) reader.fail(`the control record key version ${version} is not supported`, 0);
  const fields = coderOf(CONTROL_RECORDS[name].fields, 0, 0).read(value);
  if (value.left > 0) value.fail(`${name}: ${value.left} bytes are left over`);
  return { name, fields } as KafkaControlRecord;
}
