/**
 * Encodes and decodes metadata records: as the payload of a batch (message `Records` of records.proto), and single ones
 * in their own message (`Record`), for protocols that send records one by one. The bytes of most records follow from their
 * declaration in `metadata/records.ts`.
 */
import type { Fields, FieldType, Values } from '../../metadata/record-notation.ts';
import { CONFIG_RESOURCE_TYPES, type MetadataRecord, RECORDS, SECURITY_PROTOCOLS } from '../../metadata/records.ts';
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
  SCRAM_MECHANISMS,
} from '../../metadata/security/security-records.ts';
import { readPartitionChanges, readPartitions, writePartitionChanges, writePartitions } from './bulk-records.ts';
import { ByteReader } from './byte-reader.ts';
import { ByteWriter } from './byte-writer.ts';
import {
  data,
  double,
  flag,
  ids,
  int31,
  leftOut,
  many,
  mapped,
  nested,
  oneOf,
  optional,
  port,
  type RecordField,
  record,
  safe,
  signed,
  text,
  uuid,
  wholeList,
} from './record-fields.ts';
import { RecordsCodec, type RecordTable } from './records-codec.ts';

const VALUES: { readonly [Type in keyof Values]: RecordField<Values[Type]> } = {
  text,
  flag,
  int31,
  featureLevel: int31,
  signed,
  safe,
  port,
  double,
  uuid,
  data,
  'int31 or -1': leftOut(-1, int31),
  'safe or -1': leftOut(-1, safe),
  'true or null': mapped(
    flag,
    (value) => value || null,
    (value) => value === true,
  ),
  securityProtocol: oneOf(SECURITY_PROTOCOLS, 'security protocol'),
  recoveryState: mapped(
    flag,
    (recovering) => (recovering ? 'RECOVERING' : 'RECOVERED'),
    (state) => state === 'RECOVERING',
  ),
  configResourceType: oneOf(CONFIG_RESOURCE_TYPES, 'config resource type'),
  aclResourceType: oneOf(ACL_RESOURCE_TYPES, 'resource type of an ACL'),
  aclPatternType: oneOf(ACL_PATTERN_TYPES, 'pattern type of an ACL'),
  aclOperation: oneOf(ACL_OPERATIONS, 'operation of an ACL'),
  aclPermissionType: oneOf(ACL_PERMISSION_TYPES, 'permission type of an ACL'),
  quotaEntityType: oneOf({ user: 0, 'client-id': 1, ip: 2 }, 'type of quota entity'),
  scramMechanism: oneOf(SCRAM_MECHANISMS, 'SCRAM mechanism'),
};

function fieldOf(type: FieldType): RecordField<unknown> {
  let field: unknown;
  if (typeof type !== 'string') field = many(nested(fieldsOf(type[0])));
  else if (type === '[]int31') field = ids;
  else if (type.endsWith('?')) {
    const given = fieldOf(type.slice(0, -1) as FieldType);
    field = type.startsWith('[]') ? wholeList(given as RecordField<readonly unknown[]>) : optional(given);
  } else if (type.startsWith('[]')) field = many(fieldOf(type.slice(2) as FieldType));
  else field = VALUES[type as keyof Values];
  return field as RecordField<unknown>;
}

function fieldsOf(declared: Fields): Readonly<Record<string, readonly [number, RecordField<unknown>]>> {
  return Object.fromEntries(Object.entries(declared).map(([name, [field, type]]) => [name, [field, fieldOf(type)]]));
}

/** Each kind of record with its field number in `Record` and the codec of its own message. */
const CODECS = {
  ...Object.fromEntries(
    Object.entries(RECORDS).map(([kind, [field, fields]]) => [kind, [field, record(fieldsOf(fields))]]),
  ),
  Partitions: [40, { write: writePartitions, read: readPartitions }],
  PartitionChanges: [41, { write: writePartitionChanges, read: readPartitionChanges }],
} as unknown as RecordTable<MetadataRecord>;

const CODEC = new RecordsCodec<MetadataRecord>(CODECS, 'metadata');

/** Reused, because a new buffer for every batch would cost more than the encoding. */
const WRITER: ByteWriter = new ByteWriter(4096);

/** The payload of a batch with `records`. Throws INVALID_REQUEST for a text that is not valid Unicode. */
export function encodeRecords(records: readonly MetadataRecord[]): Uint8Array {
  return CODEC.encode(records, WRITER);
}

/** The records in a payload. Throws MALFORMED_MESSAGE, also for control records and for kinds that this release does not know. */
export function decodeRecords(payload: Uint8Array): MetadataRecord[] {
  return CODEC.decode(payload);
}

/** One record as a `Record` message. */
export function encodeRecord(one: MetadataRecord): Uint8Array {
  const writer = new ByteWriter();
  CODEC.write(writer, one);
  return writer.finish();
}

/** The record in a `Record` message; throws like {@link decodeRecords}. */
export function decodeRecord(message: Uint8Array): MetadataRecord {
  return CODEC.read(new ByteReader(message));
}
