/**
 * Encodes and decodes metadata records: as the payload of a batch (message `Records` of records.proto), and single ones
 * in their own message (`Record`), for protocols that send records one by one. `metadata-records.ts` declares their
 * fields.
 */
import type { MetadataRecord } from '../../metadata/records.ts';
import { readPartitionChanges, readPartitions, writePartitionChanges, writePartitions } from './bulk-records.ts';
import { ByteReader } from './byte-reader.ts';
import { ByteWriter } from './byte-writer.ts';
import { RECORDS } from './metadata-records.ts';
import { RecordsCodec } from './records-codec.ts';

const CODEC = new RecordsCodec<MetadataRecord>(
  {
    ...RECORDS,
    Partitions: [40, { write: writePartitions, read: readPartitions }],
    PartitionChanges: [41, { write: writePartitionChanges, read: readPartitionChanges }],
  },
  'metadata',
);

/** Reused, because a new buffer for every batch would cost more than the encoding. */
const WRITER: ByteWriter = new ByteWriter(4096);

/** The payload of a batch with `records`. Throws INVALID_REQUEST for a text that is not valid Unicode. */
export function encodeRecords(records: readonly MetadataRecord[]): Uint8Array {
  return CODEC.encode(records, WRITER);
}

/**
 * The records in a payload. Throws MALFORMED_MESSAGE, also for control records and for kinds that this release does not
 * know.
 */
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
