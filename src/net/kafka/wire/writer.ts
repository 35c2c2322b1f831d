/** Writes Kafka's numbers, texts and lengths into a buffer that grows. */
import { writeUtf8 } from '../../../base/utf8.ts';
import { type Uuid, writeUuid } from '../../../base/uuid.ts';
import type { Pauses } from './pauses.ts';
import { FieldError } from './wire-error.ts';

/** Kafka's largest 64-bit number, 2^63 − 1, which means "no limit". In JavaScript it becomes 2^63. */
export const MAX_INT64: number = 2 ** 63;
/** Kafka refuses longer texts, whatever the type of their length. */
export const MAX_TEXT_BYTES = 0x7fff;

/** A growing buffer. Bytes written so far are [0, length). */
export class WireWriter {
  bytes: Uint8Array;
  length = 0;
  /** null: everything is written in one step. */
  pauses: Pauses | null = null;

  constructor(capacity = 256) {
    this.bytes = new Uint8Array(capacity);
  }

  /** Returns the written bytes in an array of their own. The writer is empty afterwards and may be used again. */
  finish(): Uint8Array {
    const result = this.bytes.slice(0, this.length);
    this.length = 0;
    return result;
  }

  /** Makes space for `count` more bytes. */
  reserve(count: number): void {
    const needed = this.length + count;
    if (needed <= this.bytes.length) return;
    const grown = new Uint8Array(Math.max(needed, this.bytes.length * 2));
    grown.set(this.bytes.subarray(0, this.length));
    this.bytes = grown;
  }

  int8(value: number): void {
    if ((value << 24) >> 24 !== value) outOfRange(value, 'int8');
    this.reserve(1);
    this.bytes[this.length++] = value;
  }

  int16(value: number): void {
    if ((value << 16) >> 16 !== value) outOfRange(value, 'int16');
    this.#two(value);
  }

  uint16(value: number): void {
    if ((value & 0xffff) !== value) outOfRange(value, 'uint16');
    this.#two(value);
  }

  int32(value: number): void {
    if ((value | 0) !== value) outOfRange(value, 'int32');
    this.#four(value);
  }

  uint32(value: number): void {
    if (value >>> 0 !== value) outOfRange(value, 'uint32');
    this.#four(value);
  }

  int64(value: number): void {
    if (Number.isSafeInteger(value)) {
      this.#four(Math.floor(value / 0x1_0000_0000));
      this.#four(value);
    } else if (value === MAX_INT64) {
      this.#four(0x7fff_ffff);
      this.#four(-1);
    } else outOfRange(value, 'int64 within 2^53');
  }

  float64(value: number): void {
    this.reserve(8);
    new DataView(this.bytes.buffer).setFloat64(this.length, value);
    this.length += 8;
  }

  boolean(value: boolean): void {
    this.reserve(1);
    this.bytes[this.length++] = value ? 1 : 0;
  }

  /** An unsigned varint of 32 bits. */
  uvarint(value: number): void {
    if (value >>> 0 !== value) outOfRange(value, 'uint32');
    this.reserve(5);
    this.length = this.#putVarint(value, this.length);
  }

  /** A zigzag varint of 32 bits. */
  varint(value: number): void {
    if ((value | 0) !== value) outOfRange(value, 'int32');
    this.uvarint(((value << 1) ^ (value >> 31)) >>> 0);
  }

  uuid(value: Uuid): void {
    this.reserve(16);
    writeUuid(value, this.bytes, this.length);
    this.length += 16;
  }

  data(value: Uint8Array): void {
    this.reserve(value.length);
    this.bytes.set(value, this.length);
    this.length += value.length;
  }

  /** Writes a text after its length in 16 bits. */
  text(value: string): void {
    this.reserve(2 + value.length * 3);
    const start = this.length + 2;
    const size = this.#utf8(value, start);
    this.#two(size);
    this.length = start + size;
  }

  /** Writes a text after its length plus one, as an unsigned varint. */
  compactText(value: string): void {
    this.reserve(3 + value.length * 3);
    // Most texts are ASCII, so the size of the length is usually known in advance.
    const kept = varintSize(value.length + 1);
    const start = this.length + kept;
    const size = this.#utf8(value, start);
    this.#close(start, size, kept, size + 1);
  }

  /** Starts a part with its size before it, for which `kept` bytes are reserved. Pass the result to {@link end}. */
  begin(kept = 1): number {
    this.reserve(kept);
    this.length += kept;
    return this.length;
  }

  /** Ends the part that {@link begin} started. Its size is an unsigned varint, or a signed one. */
  end(start: number, kept = 1, signed = false): void {
    const size = this.length - start;
    this.reserve(4);
    this.#close(start, size, kept, signed ? 2 * size : size);
  }

  /**
   * Writes `prefix` before the `size` bytes at `start`, which have `kept` free bytes before them, and moves them if
   * need be.
   */
  #close(start: number, size: number, kept: number, prefix: number): void {
    const first = start - kept + varintSize(prefix);
    if (first !== start) this.bytes.copyWithin(first, start, start + size);
    this.#putVarint(prefix, start - kept);
    this.length = first + size;
  }

  /** Writes a varint without growing the buffer or changing the bytes after it. Returns the end. */
  #putVarint(value: number, at: number): number {
    let position = at;
    let rest = value;
    while (rest > 127) {
      this.bytes[position++] = (rest & 127) | 128;
      rest >>>= 7;
    }
    this.bytes[position++] = rest;
    return position;
  }

  #utf8(value: string, start: number): number {
    const size = writeUtf8(value, this.bytes, start) - start;
    if (size < 0) throw new FieldError('a string has a lone surrogate and is not valid Unicode');
    if (size > MAX_TEXT_BYTES)
      throw new FieldError(`a string has ${size} bytes, but at most ${MAX_TEXT_BYTES} are allowed`);
    return size;
  }

  #two(value: number): void {
    this.reserve(2);
    this.bytes[this.length++] = value >> 8;
    this.bytes[this.length++] = value;
  }

  #four(value: number): void {
    this.reserve(4);
    const { bytes, length } = this;
    bytes[length] = value >>> 24;
    bytes[length + 1] = value >>> 16;
    bytes[length + 2] = value >>> 8;
    bytes[length + 3] = value;
    this.length = length + 4;
  }
}

/** How many bytes an unsigned varint takes. */
function varintSize(value: number): number {
  return value < 0x80 ? 1 : value < 0x4000 ? 2 : value < 0x20_0000 ? 3 : value < 0x1000_0000 ? 4 : 5;
}

/** A separate function, so that its callers build no text if all is well. */
function outOfRange(value: number, type: string): never {
  throw new FieldError(`${value} is not a valid ${type}`);
}
