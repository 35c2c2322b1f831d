/**
 * Reads the batches that `batch.ts` writes, as strictly as Kafka's brokers do. For followers of a Kafka listener, and
 * for tests.
 */
import { crc32c } from '../../../base/crc32c.ts';
import { WireReader } from '../wire/reader.ts';
import { type KafkaControlRecord, type KafkaRecord, readControl, readRecord } from '../wire/records.ts';
import { FieldError, naming } from '../wire/wire-error.ts';
import { type BatchHead, CHECKED_FROM, CONTROL, HEADER_BYTES, MAGIC } from './batch.ts';

/** Size of the fields offset and length, which the length does not count. */
export const PREFIX_BYTES = 12;

interface ReadBatch extends BatchHead {
  /** Exclusive. */
  readonly endOffset: number;
}
/** A batch that was read; record n is at `baseOffset + n`. */
export type DecodedKafkaBatch<Other = never> =
  | (ReadBatch & { readonly control: false; readonly records: readonly (KafkaRecord | Other)[] })
  | (ReadBatch & { readonly control: true; readonly records: readonly (KafkaControlRecord | Other)[] });

/** A record of a type or version that this release does not know, or with a value that it cannot hold. */
export interface UnreadableRecord {
  readonly name: 'Unreadable';
  readonly problem: string;
}
/** A batch of Kafka's own controllers, which may be of a later release. */
export type FollowedBatch = DecodedKafkaBatch<UnreadableRecord>;

/** The batches in `bytes`, which must be whole. Throws a WireError. */
export function readBatches(bytes: Uint8Array): DecodedKafkaBatch[] {
  return naming('a record batch', null, () => {
    const reader = new WireReader(bytes);
    const batches: DecodedKafkaBatch[] = [];
    while (reader.left > 0) {
      const open = openBatch(reader);
      batches.push(readPart(open, 0, open.count, readValue) as DecodedKafkaBatch);
    }
    return batches;
  });
}

/**
 * One batch as several of at most `maxRecords`, each decoded on request. Kafka's can have 8 MB. Throws a WireError for
 * a malformed batch, but not for the value of a record.
 */
export function* readFollowedBatch(
  bytes: Uint8Array,
  maxRecords: number = Number.POSITIVE_INFINITY,
): Generator<FollowedBatch> {
  const open = naming('a record batch', null, () => openBatch(new WireReader(bytes)));
  for (let from = 0; from < open.count; from += maxRecords)
    yield naming('a record batch', null, () =>
      readPart(open, from, Math.min(from + maxRecords, open.count), tryReadValue),
    );
}

/** A checked header, and a reader of the records after it. */
interface OpenBatch extends BatchHead {
  readonly count: number;
  readonly reader: WireReader;
}

function openBatch(outer: WireReader): OpenBatch {
  const start = outer.position;
  const baseOffset = outer.int64();
  const length = outer.int32();
  if (length < HEADER_BYTES - PREFIX_BYTES || length > outer.left)
    outer.fail(`the batch length ${length} is invalid`, start);
  const reader = new WireReader(outer.bytes, outer.position, outer.position + length);
  outer.skip(length);
  const epoch = reader.int32();
  const magic = reader.int8();
  if (magic !== MAGIC) reader.fail(`the batch format ${magic} is not supported`);
  if (reader.uint32() !== crc32c(reader.bytes, start + CHECKED_FROM, reader.end)) reader.fail('the checksum is wrong');
  const attributes = reader.int16();
  if ((attributes & ~CONTROL) !== 0) reader.fail(`the batch attributes ${attributes} are not supported`);
  const control = attributes === CONTROL;
  const lastOffsetDelta = reader.int32();
  const appendTimeMs = reader.int64();
  if (reader.int64() !== appendTimeMs) reader.fail('the records have different timestamps');
  reader.skip(14); // no producer: id, epoch, sequence
  const count = reader.int32();
  if (count < 1 || count !== lastOffsetDelta + 1)
    reader.fail(`the batch has ${count} records, but its last offset delta is ${lastOffsetDelta}`);
  return { baseOffset, epoch, appendTimeMs, control, count, reader };
}

/** The reader must be at record `from`. */
function readPart(open: OpenBatch, from: number, to: number, read: ReadValue): FollowedBatch {
  const { baseOffset, epoch, appendTimeMs, control, count, reader } = open;
  const head = { baseOffset: baseOffset + from, endOffset: baseOffset + to, epoch, appendTimeMs };
  const records: unknown[] = [];
  for (let n = from; n < to; n++) records.push(readRecordAt(reader, n, control, read));
  if (to === count && reader.left > 0) reader.fail(`${reader.left} bytes follow the last record`);
  return { ...head, control, records } as FollowedBatch;
}

function readRecordAt(outer: WireReader, n: number, control: boolean, read: ReadValue): ReturnType<ReadValue> {
  const reader = partOf(outer);
  if (reader.int8() !== 0 || reader.varint() !== 0 || reader.varint() !== n)
    reader.fail(`record ${n} has unexpected attributes, timestamp or offset`);
  const keyLength = reader.varint();
  if (keyLength >= 0 !== control) reader.fail(`a record has the unexpected key length ${keyLength}`);
  const key = control ? reader.data(keyLength) : null;
  const value = partOf(reader);
  if (reader.varint() !== 0 || reader.left > 0) reader.fail('a record has headers, which are not supported');
  return read(key, value);
}

/** `key` null: it is a metadata record. */
type ReadValue = (key: Uint8Array | null, value: WireReader) => KafkaRecord | KafkaControlRecord | UnreadableRecord;

const readValue: ReadValue = (key, value) => (key === null ? readRecord(value) : readControl(key, value));

const tryReadValue: ReadValue = (key, value) => {
  try {
    return readValue(key, value);
  } catch (thrown) {
    if (!(thrown instanceof FieldError)) throw thrown;
    return { name: 'Unreadable', problem: thrown.in('its value').message };
  }
};

/** A reader of the next part, which begins with its length. */
export function partOf(outer: WireReader): WireReader {
  const length = outer.varint();
  if (length < 0 || length > outer.left) outer.fail(`the length ${length} is invalid`);
  const start = outer.position;
  outer.skip(length);
  return new WireReader(outer.bytes, start, start + length);
}
