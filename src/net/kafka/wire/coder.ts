/** Reads and writes single values and arrays, from which `struct-coder.ts` builds messages. */
import { totalLength } from '../../../base/bytes.ts';
import { fitUtf8 } from '../../../base/utf8.ts';
import { type Uuid, ZERO_UUID } from '../../../base/uuid.ts';
import { PAUSED } from './pauses.ts';
import type { WireReader } from './reader.ts';
import type { ScalarName } from './schema.ts';
import { FieldError, LimitReached } from './wire-error.ts';
import { MAX_TEXT_BYTES, WireWriter } from './writer.ts';

/** Reads and writes the values of one type in one version. */
export interface Coder {
  read(reader: WireReader): unknown;
  write(writer: WireWriter, value: unknown): void;
  /** The smallest size of a value, against which an array's length is checked. */
  readonly minBytes: number;
  /** The default of a field of this type. */
  readonly zero: unknown;
  isZero(value: unknown): boolean;
}

const NOTHING = new Uint8Array(0);
/** Shared by all empty arrays: otherwise a frame of millions of them would need many times its size. */
const NO_ELEMENTS: readonly unknown[] = Object.freeze([]);
const SHORT_ARRAY = 8;

const CLAMPED_INT64: Omit<Coder, 'isZero'> = {
  minBytes: 8,
  zero: 0,
  read: (from) => from.clampedInt64(),
  write: (to, value) => to.int64(value as number),
};

/** Types of a fixed size. */
const FIXED = {
  bool: {
    minBytes: 1,
    zero: false,
    read: (from) => from.boolean(),
    write: (to, value) => to.boolean(value === true),
  },
  int8: { minBytes: 1, zero: 0, read: (from) => from.int8(), write: (to, value) => to.int8(value as number) },
  int16: { minBytes: 2, zero: 0, read: (from) => from.int16(), write: (to, value) => to.int16(value as number) },
  uint16: { minBytes: 2, zero: 0, read: (from) => from.uint16(), write: (to, value) => to.uint16(value as number) },
  int32: { minBytes: 4, zero: 0, read: (from) => from.int32(), write: (to, value) => to.int32(value as number) },
  uint32: { minBytes: 4, zero: 0, read: (from) => from.uint32(), write: (to, value) => to.uint32(value as number) },
  int64: { minBytes: 8, zero: 0, read: (from) => from.int64(), write: (to, value) => to.int64(value as number) },
  timestamp: CLAMPED_INT64,
  size: CLAMPED_INT64,
  float64: {
    minBytes: 8,
    zero: 0,
    read: (from) => from.float64(),
    write: (to, value) => to.float64(value as number),
  },
  uuid: { minBytes: 16, zero: ZERO_UUID, read: (from) => from.uuid(), write: (to, value) => to.uuid(value as Uuid) },
} satisfies Record<string, Omit<Coder, 'isZero'>>;

/** The coder of a single value. `flexible`: lengths are compact; `nullable`: null is allowed. */
export function scalarCoder(type: ScalarName, flexible: boolean, nullable: boolean): Coder {
  if (type === 'string') return textCoder(flexible, nullable);
  if (type === 'message') return messageCoder(textCoder(flexible, nullable));
  if (type === 'bytes' || type === 'records') return bytesCoder(flexible, nullable);
  const fixed = FIXED[type];
  return { ...fixed, isZero: (value) => value === fixed.zero };
}

/**
 * An array whose elements are written a few at a time, ahead of its message. Their bytes take far less memory than the
 * objects.
 */
export class EncodedList<T> {
  readonly #element: Coder;
  readonly #writer = new WireWriter();
  readonly #pieces: Uint8Array[] = [];
  #count = 0;
  /** Why an element could not be written. It is thrown when the message is written. */
  #problem: FieldError | null = null;

  constructor(element: Coder) {
    this.#element = element;
  }

  get count(): number {
    return this.#count;
  }

  add(values: readonly T[]): void {
    try {
      for (const value of values) {
        this.#count++;
        this.#element.write(this.#writer, value);
      }
    } catch (thrown) {
      if (!(thrown instanceof FieldError)) throw thrown;
      this.#problem ??= thrown.within(`[${this.#count - 1}]`);
    }
    this.#pieces.push(this.#writer.finish());
  }

  /** Stands for the array in the fields of a message. It can only be written, not read. */
  asField(): readonly T[] {
    return this as unknown as readonly T[];
  }

  writeElements(writer: WireWriter): void {
    if (this.#problem !== null) throw this.#problem;
    // With space for the fields that follow, so that the buffer is not copied for them.
    writer.reserve(totalLength(this.#pieces) + 256);
    for (const piece of this.#pieces) writer.data(piece);
  }
}

class ConvertedList {
  readonly items: readonly unknown[];
  readonly convert: (item: unknown, at: number) => unknown;

  constructor(items: readonly unknown[], convert: (item: never, at: number) => unknown) {
    this.items = items;
    this.convert = convert as ConvertedList['convert'];
  }

  get length(): number {
    return this.items.length;
  }
}

/**
 * Like `items.map(convert)`, for an array in the fields of a message. Each item is converted when it is written, once
 * and in order, so no step converts all of them. The result can only be written, not read.
 */
export function converted<T, U>(items: readonly T[], convert: (item: T, at: number) => U): readonly U[] {
  return new ConvertedList(items, convert) as unknown as readonly U[];
}

/** An array of elements that `element` reads. */
export function arrayCoder(element: Coder, flexible: boolean, nullable: boolean): Coder {
  const minBytes = Math.max(1, element.minBytes);
  return {
    read: (reader) => {
      const { pauses } = reader;
      const place = pauses?.takePlace<{ readonly values: unknown[]; readonly length: number }>();
      const length = place?.value.length ?? readLength(reader, flexible);
      if (length < 0) return nullOf(reader, length, nullable);
      if (length === 0) return NO_ELEMENTS;
      if (place === undefined) reader.beginArray(length, minBytes);
      const values = place?.value.values ?? [];
      try {
        while (values.length < length) {
          if (pauses?.isContinuing !== true) {
            pauses?.beforeElement();
            reader.countElement(false);
          }
          values.push(element.read(reader));
        }
      } catch (thrown) {
        if (thrown === PAUSED) pauses?.keep(values.length, { values, length });
        if (thrown instanceof LimitReached) thrown.beginning = beginningOf(values, thrown.beginning);
        throw thrown instanceof FieldError ? thrown.within(`[${values.length}]`) : thrown;
      }
      reader.endArray();
      // An array that has grown has space for 16 more elements. For a short one, that is most of its memory.
      return length <= SHORT_ARRAY ? values.slice() : values;
    },
    write: (writer, value) => {
      if (value === null) {
        writeNull(writer, flexible, 4);
        return;
      }
      if (value instanceof EncodedList) {
        writeLength(writer, value.count, flexible);
        value.writeElements(writer);
        return;
      }
      const { pauses } = writer;
      const list = value instanceof ConvertedList ? value : null;
      const values = list?.items ?? (value as readonly unknown[]);
      const place = pauses?.takePlace();
      if (place === undefined) writeLength(writer, values.length, flexible);
      let i = place?.at ?? 0;
      let current = place?.value;
      try {
        for (; i < values.length; i++) {
          if (pauses?.isContinuing !== true) {
            pauses?.beforeElement();
            current = list === null ? values[i] : list.convert(values[i], i);
          }
          element.write(writer, current);
        }
      } catch (thrown) {
        if (thrown === PAUSED) pauses?.keep(i, current);
        throw thrown instanceof FieldError ? thrown.within(`[${i}]`) : thrown;
      }
    },
    minBytes: flexible ? 1 : 4,
    zero: NO_ELEMENTS,
    isZero: (value) => (value as readonly unknown[]).length === 0,
  };
}

/** An unfinished element may lack its name. It is kept only if there is no other to which a response can refer. */
function beginningOf(finished: readonly unknown[], unfinished: unknown): readonly unknown[] {
  return finished.length === 0 && unfinished !== undefined ? [unfinished] : finished;
}

/** A nullable struct. The byte before it marks whether it is null. */
export function nullableCoder(struct: Coder): Coder {
  return {
    ...struct,
    read: (reader) => (reader.pauses?.isContinuing !== true && reader.int8() < 0 ? null : struct.read(reader)),
    write: (writer, value) => {
      if (writer.pauses?.isContinuing !== true) writer.int8(value === null ? -1 : 1);
      if (value !== null) struct.write(writer, value);
    },
    minBytes: 1,
  };
}

function textCoder(flexible: boolean, nullable: boolean): Coder {
  return {
    read: (reader) => {
      const length = flexible ? reader.uvarint() - 1 : reader.int16();
      return length < 0 ? nullOf(reader, length, nullable) : reader.text(length);
    },
    write: (writer, value) => {
      if (value === null) writeNull(writer, flexible, 2);
      else if (flexible) writer.compactText(value as string);
      else writer.text(value as string);
    },
    minBytes: flexible ? 1 : 2,
    zero: '',
    isZero: (value) => value === '',
  };
}

function messageCoder(text: Coder): Coder {
  return {
    ...text,
    write: (writer, value) => text.write(writer, value === null ? null : fitUtf8(value as string, MAX_TEXT_BYTES)),
  };
}

function bytesCoder(flexible: boolean, nullable: boolean): Coder {
  return {
    read: (reader) => {
      const length = readLength(reader, flexible);
      return length < 0 ? nullOf(reader, length, nullable) : reader.data(length);
    },
    write: (writer, value) => {
      if (value === null) {
        writeNull(writer, flexible, 4);
        return;
      }
      writeLength(writer, (value as Uint8Array).length, flexible);
      writer.data(value as Uint8Array);
    },
    minBytes: flexible ? 1 : 4,
    zero: NOTHING,
    isZero: (value) => (value as Uint8Array).length === 0,
  };
}

function readLength(reader: WireReader, flexible: boolean): number {
  return flexible ? reader.uvarint() - 1 : reader.int32();
}

function writeLength(writer: WireWriter, length: number, flexible: boolean): void {
  if (flexible) writer.uvarint(length + 1);
  else writer.int32(length);
}

/** Checks a negative `length`: -1 means null, if that is allowed. */
function nullOf(reader: WireReader, length: number, nullable: boolean): null {
  if (length !== -1) reader.fail(`the length ${length} is invalid`);
  return nullable ? null : reader.fail('null is not allowed here');
}

/** Writes null, which takes the place of a length of `size` bytes. */
function writeNull(writer: WireWriter, flexible: boolean, size: 2 | 4): void {
  if (flexible) writer.uvarint(0);
  else if (size === 2) writer.int16(-1);
  else writer.int32(-1);
}
