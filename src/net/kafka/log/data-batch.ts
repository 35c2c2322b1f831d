/** The batches of ordinary topics, as far as a restore of a deleted topic needs them. */
import { crc32c } from '../../../base/crc32c.ts';
import { WireReader } from '../wire/reader.ts';
import { WireWriter } from '../wire/writer.ts';
import { CHECKED_FROM, CONTROL, CRC_AT, HEADER_BYTES, MAGIC, TRANSACTIONAL } from './batch.ts';
import { type BatchHeader, readHeader } from './checked-batch.ts';
import { PREFIX_BYTES } from './read-batches.ts';

const COMPRESSION = 0x07;
const MAX_TIMESTAMP_AT = 35;
const MARKER_TYPES = { abort: 0, commit: 1 };

export interface DataBatch extends BatchHeader {
  readonly isCompressed: boolean;
  readonly isTransactional: boolean;
  /** It is the marker that ends a transaction. */
  readonly isControl: boolean;
  readonly maxTimestamp: number;
  /** −1: it has none. */
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
}

export interface DataRecord {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
}

/** null: no whole, plausible header begins at `at`. */
export function readDataBatch(bytes: Uint8Array, at = 0): DataBatch | null {
  const header = readHeader(bytes, at);
  if (header === null) return null;
  const attributes = new WireReader(bytes, at + CHECKED_FROM).int16();
  const reader = new WireReader(bytes, at + MAX_TIMESTAMP_AT);
  return Object.assign(header, {
    isCompressed: (attributes & COMPRESSION) !== 0,
    isTransactional: (attributes & TRANSACTIONAL) !== 0,
    isControl: (attributes & CONTROL) !== 0,
    maxTimestamp: reader.clampedInt64(),
    producerId: reader.clampedInt64(),
    producerEpoch: reader.int16(),
    baseSequence: reader.int32(),
  });
}

/** The records of a whole batch that is not compressed. */
export function recordsOf(batch: Uint8Array): readonly DataRecord[] {
  const records: DataRecord[] = [];
  for (const reader = new WireReader(batch, HEADER_BYTES); reader.left > 0;) {
    const record = new WireReader(reader.data(reader.varint()));
    const nullable = (): Uint8Array | null => {
      const length = record.varint();
      return length < 0 ? null : record.data(length);
    };
    record.skip(1); // attributes
    while (record.int8() < 0); // the time since the first record, a varint of 64 bits
    record.varint(); // the offset since the first record
    records.push({ key: nullable(), value: nullable() });
  }
  return records;
}

/** Whether the record of a control batch commits its transaction. */
export function isCommit({ key }: DataRecord): boolean {
  return key !== null && new WireReader(key, 2).int16() === MARKER_TYPES.commit;
}

export interface Marker {
  readonly offset: number;
  readonly leaderEpoch: number;
  readonly timestamp: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly isCommit: boolean;
}

/** The batch that ends a transaction. */
export function markerBatch(marker: Marker): Uint8Array {
  const writer = new WireWriter();
  writer.int64(marker.offset);
  writer.int32(0); // the length
  writer.int32(marker.leaderEpoch);
  writer.int8(MAGIC);
  writer.uint32(0); // the checksum
  writer.int16(TRANSACTIONAL | CONTROL);
  writer.int32(0); // the offset of the last record, from the first
  writer.int64(marker.timestamp);
  writer.int64(marker.timestamp);
  writer.int64(marker.producerId);
  writer.int16(marker.producerEpoch);
  writer.int32(-1); // no sequence
  writer.int32(1); // the number of records
  const record = writer.begin();
  writer.int8(0); // attributes
  writer.varint(0); // time
  writer.varint(0); // offset
  writer.varint(4); // the key: its version, and the type of the marker
  writer.int16(0);
  writer.int16(marker.isCommit ? MARKER_TYPES.commit : MARKER_TYPES.abort);
  writer.varint(6); // the value: its version, and the lowest epoch of a coordinator, which fences none
  writer.int16(0);
  writer.int32(0);
  writer.varint(0); // headers
  writer.end(record, 1, true);
  const bytes = writer.finish();
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  view.setInt32(PREFIX_BYTES - 4, bytes.length - PREFIX_BYTES);
  view.setUint32(CRC_AT, crc32c(bytes, CHECKED_FROM));
  return bytes;
}
