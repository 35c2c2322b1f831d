/**
 * Writes the protobuf wire format into a buffer that grows. Owns the buffer until {@link ByteWriter.finish}.
 *
 * The length of a nested message is written before its bytes, but is only known afterwards. One byte is reserved for
 * it; in the rare case that it needs more, the message is moved.
 */
import { InvariantError } from '../../base/assert.ts';
import { QuorateError } from '../../base/error.ts';
import { writeUtf8 } from '../../base/utf8.ts';
import { type Uuid, writeUuid } from '../../base/uuid.ts';
import { FIXED64, LENGTH_DELIMITED, VARINT } from '../wire-types.ts';

/** The largest buffer that is kept when the writer is used again. */
const MAX_KEPT_BYTES = 1024 * 1024;

/** A growing protobuf buffer. Methods with a field number also write a default value, unless they say otherwise. */
export class ByteWriter {
  /** Bytes written so far are [0, length). Public for the column writers only. */
  bytes: Uint8Array;
  length = 0;

  constructor(capacity = 256) {
    this.bytes = new Uint8Array(capacity);
  }

  /** Starts again with an empty buffer. */
  reset(): void {
    this.length = 0;
    if (this.bytes.length > MAX_KEPT_BYTES) this.bytes = new Uint8Array(4096);
  }

  /** Returns the written bytes in an array of their own. The writer is empty afterwards and may be used again. */
  finish(): Uint8Array {
    const result = this.bytes.slice(0, this.length);
    this.length = 0;
    return result;
  }

  /** Grows the buffer, if needed, to hold `count` more bytes. */
  reserve(count: number): void {
    const needed = this.length + count;
    if (needed <= this.bytes.length) return;
    const grown = new Uint8Array(Math.max(needed, this.bytes.length * 2));
    grown.set(this.bytes.subarray(0, this.length));
    this.bytes = grown;
  }

  /** A whole number in 0 … 2^53 − 1. */
  varint(value: number): void {
    this.reserve(8);
    if (value >= 0 && value < 128 && (value | 0) === value) {
      this.bytes[this.length++] = value;
      return;
    }
    if (!Number.isSafeInteger(value) || value < 0) notANumber(value);
    let rest = value;
    while (rest >= 0x8000_0000) {
      this.bytes[this.length++] = (rest % 128) | 128;
      rest = Math.floor(rest / 128);
    }
    while (rest > 127) {
      this.bytes[this.length++] = (rest & 127) | 128;
      rest >>>= 7;
    }
    this.bytes[this.length++] = rest;
  }

  tag(field: number, wireType: number): void {
    this.varint((field << 3) | wireType);
  }

  /** An unsigned field; 0 is omitted. */
  unsigned(field: number, value: number): void {
    if (value !== 0) this.presentUnsigned(field, value);
  }

  /** An unsigned field that is written even when it is 0. */
  presentUnsigned(field: number, value: number): void {
    this.tag(field, VARINT);
    this.varint(value);
  }

  sint32(field: number, value: number): void {
    if ((value | 0) !== value) notANumber(value);
    this.tag(field, VARINT);
    this.varint(((value << 1) ^ (value >> 31)) >>> 0);
  }

  bool(field: number, value: boolean): void {
    this.presentUnsigned(field, value ? 1 : 0);
  }

  double(field: number, value: number): void {
    this.tag(field, FIXED64);
    this.reserve(8);
    new DataView(this.bytes.buffer, this.bytes.byteOffset).setFloat64(this.length, value, true);
    this.length += 8;
  }

  /** Throws INVALID_REQUEST if the string is not valid Unicode. */
  string(field: number, value: string): void {
    this.tag(field, LENGTH_DELIMITED);
    const start = this.begin();
    this.reserve(value.length * 3);
    const end = writeUtf8(value, this.bytes, this.length);
    if (end < 0) {
      throw new QuorateError('INVALID_REQUEST', 'a string has a lone surrogate and is not valid Unicode');
    }
    this.length = end;
    this.end(start);
  }

  /** A bytes field; empty is omitted. */
  data(field: number, value: Uint8Array): void {
    if (value.length === 0) return;
    this.tag(field, LENGTH_DELIMITED);
    this.varint(value.length);
    this.reserve(value.length);
    this.bytes.set(value, this.length);
    this.length += value.length;
  }

  /** A uuid as a bytes field of 16. */
  uuid(field: number, value: Uuid): void {
    this.tag(field, LENGTH_DELIMITED);
    this.varint(16);
    this.reserve(16);
    writeUuid(value, this.bytes, this.length);
    this.length += 16;
  }

  /** A packed field of unsigned numbers; an empty list is omitted. */
  packedUnsigned(field: number, values: ArrayLike<number>): void {
    if (values.length === 0) return;
    this.tag(field, LENGTH_DELIMITED);
    const start = this.begin();
    for (let i = 0; i < values.length; i++) this.varint(values[i] as number);
    this.end(start);
  }

  /** Starts a nested message (or packed field) whose tag was just written. Pass the result to {@link end}. */
  begin(): number {
    this.reserve(1);
    return ++this.length;
  }

  /** Ends the message that {@link begin} started: writes its length before it. */
  end(start: number): void {
    const size = this.length - start;
    if (size < 128) {
      this.bytes[start - 1] = size;
      return;
    }
    const more = size < 0x4000 ? 1 : size < 0x20_0000 ? 2 : size < 0x1000_0000 ? 3 : 4;
    this.reserve(more);
    this.bytes.copyWithin(start + more, start, this.length);
    const end = this.length + more;
    this.length = start - 1;
    this.varint(size);
    this.length = end;
  }
}

/** A separate function, so that its callers build the message only when they fail. */
function notANumber(value: number): never {
  throw new InvariantError(`the number ${value} is out of range for the log`);
}
