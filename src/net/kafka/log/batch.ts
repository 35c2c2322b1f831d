/**
 * One batch of Kafka's log, format 2: a header of 61 bytes, then its records, all of one epoch and one time.
 *
 * KRaft guarantees to brokers for every batch: offsets have no gaps, all records have the same time and no headers, and
 * only control records have a key.
 */
import { crc32c } from '../../../base/crc32c.ts';
import { type ControlFields, type ControlName, controlWriter } from '../wire/records.ts';
import { WireWriter } from '../wire/writer.ts';

export const HEADER_BYTES = 61;
/** The checksum covers only what follows it, so that offset and epoch can be changed. */
export const CRC_AT = 17;
export const CHECKED_FROM = 21;
export const MAGIC = 2;
export const CONTROL = 0x20;
/** The bit of a batch that belongs to a transaction, or ends one. */
export const TRANSACTIONAL = 0x10;
/** Number of bytes to reserve for a length: nearly all records and values need two. */
const LENGTH_BYTES = 2;

export interface BatchHead {
  readonly baseOffset: number;
  readonly epoch: number;
  /** Wall clock, milliseconds. */
  readonly appendTimeMs: number;
  /** Whether consensus wrote the records. */
  readonly control: boolean;
}

/** Builds a batch from single records: call `add` or `addControl` any number of times, then `finish`. */
export class BatchWriter {
  readonly #head: BatchHead;
  readonly #writer = new WireWriter(1024);
  #count = 0;

  constructor(head: BatchHead) {
    this.#head = head;
    this.#writer.length = HEADER_BYTES;
  }

  /** Number of records that were added. */
  get count(): number {
    return this.#count;
  }

  /** Adds a record whose value `write` writes. If that throws, nothing is added. */
  add(write: (writer: WireWriter) => void): void {
    this.#add(null, write);
  }

  addControl<N extends ControlName>(name: N, fields: ControlFields<N>): void {
    const control = controlWriter(name);
    this.#add(control.key, (writer) => control.write(writer, fields));
  }

  /** Returns the complete batch. */
  finish(): Uint8Array {
    const { baseOffset, epoch, appendTimeMs, control } = this.#head;
    const writer = this.#writer;
    const end = writer.length;
    writer.length = 0;
    writer.int64(baseOffset);
    writer.int32(end - 12);
    writer.int32(epoch);
    writer.int8(MAGIC);
    writer.uint32(0);
    writer.int16(control ? CONTROL : 0);
    writer.int32(this.#count - 1);
    writer.int64(appendTimeMs);
    writer.int64(appendTimeMs);
    writer.int64(-1); // no producer: id, epoch, sequence
    writer.int16(-1);
    writer.int32(-1);
    writer.int32(this.#count);
    writer.length = CRC_AT;
    writer.uint32(crc32c(writer.bytes, CHECKED_FROM, end));
    writer.length = end;
    return writer.finish();
  }

  #add(key: Uint8Array | null, write: (writer: WireWriter) => void): void {
    const writer = this.#writer;
    const start = writer.length;
    try {
      const body = writer.begin(LENGTH_BYTES);
      writer.int8(0); // attributes
      writer.varint(0); // time since the first record
      writer.varint(this.#count);
      writer.varint(key === null ? -1 : key.length);
      if (key !== null) writer.data(key);
      const value = writer.begin(LENGTH_BYTES);
      write(writer);
      writer.end(value, LENGTH_BYTES, true);
      writer.varint(0); // headers
      writer.end(body, LENGTH_BYTES, true);
    } catch (thrown) {
      writer.length = start;
      throw thrown;
    }
    this.#count++;
  }
}
