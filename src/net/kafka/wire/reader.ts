/**
 * Reads Kafka's numbers, texts and lengths. Every length is checked against the remaining bytes before memory is
 * allocated, and every failure is a {@link FieldError} with its position.
 */
import { readUtf8 } from '../../../base/utf8.ts';
import { type Uuid, uuidFromBytes } from '../../../base/uuid.ts';
import type { Pauses } from './pauses.ts';
import { FieldError } from './wire-error.ts';
import { MAX_INT64 } from './writer.ts';

const MAX_HIGH_WORD = 0x20_0000;

/** A cursor over the bytes of one message. */
export class WireReader {
  readonly bytes: Uint8Array;
  position: number;
  /** The end of the readable bytes, exclusive. */
  readonly end: number;
  /** null: everything is read in one step. */
  pauses: Pauses | null = null;

  constructor(bytes: Uint8Array, position = 0, end: number = bytes.length) {
    this.bytes = bytes;
    this.position = position;
    this.end = end;
  }

  fail(reason: string, at: number = this.position): never {
    throw new FieldError(`${reason} (byte ${at} of ${this.bytes.length})`);
  }

  get left(): number {
    return this.end - this.position;
  }

  int8(): number {
    return ((this.bytes[this.#take(1)] as number) << 24) >> 24;
  }

  uint16(): number {
    const at = this.#take(2);
    return ((this.bytes[at] as number) << 8) | (this.bytes[at + 1] as number);
  }

  int16(): number {
    return (this.uint16() << 16) >> 16;
  }

  int32(): number {
    const at = this.#take(4);
    const { bytes } = this;
    return (
      ((bytes[at] as number) << 24) |
      ((bytes[at + 1] as number) << 16) |
      ((bytes[at + 2] as number) << 8) |
      (bytes[at + 3] as number)
    );
  }

  uint32(): number {
    return this.int32() >>> 0;
  }

  /** A 64-bit number within ±(2^53 − 1), or {@link MAX_INT64}: the largest of all, which means "no limit" in Kafka. */
  int64(): number {
    const at = this.position;
    const high = this.int32();
    const low = this.uint32();
    if (high < -MAX_HIGH_WORD || high >= MAX_HIGH_WORD || (high === -MAX_HIGH_WORD && low === 0)) {
      if (high === 0x7fff_ffff && low === 0xffff_ffff) return MAX_INT64;
      this.fail('a number is beyond 2^53', at);
    }
    return high * 0x1_0000_0000 + low;
  }

  /** A time or a size. One beyond ±2^53, which is 285,000 years or 8 PiB, is read as ±(2^53 − 1). */
  clampedInt64(): number {
    const value = this.int32() * 0x1_0000_0000 + this.uint32();
    return Math.max(Number.MIN_SAFE_INTEGER, Math.min(value, Number.MAX_SAFE_INTEGER));
  }

  float64(): number {
    const at = this.#take(8);
    return new DataView(this.bytes.buffer, this.bytes.byteOffset + at, 8).getFloat64(0);
  }

  boolean(): boolean {
    return this.int8() !== 0;
  }

  /** An unsigned varint of 32 bits. */
  uvarint(): number {
    const start = this.position;
    let value = 0;
    for (let shift = 0; shift < 35; shift += 7) {
      const byte = this.bytes[this.#take(1)] as number;
      if (shift === 28 && byte > 15) break;
      value |= (byte & 127) << shift;
      if (byte < 128) return value >>> 0;
    }
    return this.fail('a varint does not fit 32 bits', start);
  }

  /** A zigzag varint of 32 bits. */
  varint(): number {
    const word = this.uvarint();
    return (word >>> 1) ^ -(word & 1);
  }

  uuid(): Uuid {
    return uuidFromBytes(this.bytes, this.#take(16));
  }

  /** The next `length` bytes: a view, not a copy. */
  data(length: number): Uint8Array {
    const at = this.#take(length);
    return this.bytes.subarray(at, at + length);
  }

  text(length: number): string {
    const at = this.#take(length);
    const text = readUtf8(this.bytes, at, at + length);
    return text ?? this.fail('a string is not valid UTF-8', at);
  }

  /** Checks that an array can have `count` elements of at least `minBytes` each. */
  beginArray(count: number, minBytes: number): void {
    if (count > this.left / minBytes) this.fail(`${count} elements do not fit into the ${this.left} remaining bytes`);
  }

  /** This and the next are for a reader with a limit. */
  endArray(): void {}

  /** Called before each element of an array, and before each tagged field. */
  countElement(_isTag: boolean): void {}

  /** Skips `length` bytes. */
  skip(length: number): void {
    this.#take(length);
  }

  #take(length: number): number {
    const at = this.position;
    if (length > this.end - at) this.#short(length);
    this.position = at + length;
    return at;
  }

  #short(length: number): never {
    return this.fail(`${length} bytes are needed, but only ${this.left} are left`);
  }
}
