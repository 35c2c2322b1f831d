/** The types of fields in messages (`message.ts` explains the notation). See also `oneof.ts` and `failures.ts`. */
import { type Epoch, epoch as epochOf, type Offset, offset as offsetOf } from '../base/ids.ts';
import type { Random } from '../base/random.ts';
import { type Uuid, uuidFromBytes, writeUuid } from '../base/uuid.ts';
import { MAX_ITEMS } from './bounded-reader.ts';
import { KnownUuids } from './bytes/known-uuids.ts';
import {
  type FieldCodec,
  type Fields,
  type FieldType,
  message,
  Properties,
  type Reader,
  skip,
  type ValueCodec,
  valueCodec,
  type Writer,
} from './message.ts';
import { type IntegerType, MESSAGE_ONLY, type ProtoType } from './proto-type.ts';
import { refuse } from './refuse.ts';
import type { AnyFields, Shape } from './shape.ts';
import { FIXED64, LENGTH_DELIMITED, VARINT } from './wire-types.ts';

// --- values --------------------------------------------------------------------------------------------------------

const SAMPLE_STRINGS = ['', 'a', 'orders', 'Straße', '日本', 'a b', '😀', '-'];

export const string: ValueCodec<string> = valueCodec(
  {
    proto: { kind: 'string' },
    wireType: LENGTH_DELIMITED,
    writeValue: (writer, value) => writer.string(value),
    readValue: (reader) => reader.stringVerify(),
    sample: (random) => pick(SAMPLE_STRINGS, random),
  },
  '',
);

export const bool: ValueCodec<boolean> = valueCodec(
  {
    proto: { kind: 'bool' },
    wireType: VARINT,
    writeValue: (writer, value) => writer.bool(value),
    readValue: (reader) => reader.bool(),
    sample: (random) => random.nextInt(2) === 1,
  },
  false,
);

export const double: ValueCodec<number> = valueCodec(
  {
    proto: { kind: 'double' },
    wireType: FIXED64,
    writeValue: (writer, value) => writer.double(value),
    readValue: (reader) => reader.double(),
    sample: (random) => random.nextUint32() / 8,
  },
  0,
);

type IntegerEncoding = readonly [write: (writer: Writer, value: number) => unknown, read: (reader: Reader) => number];

const INTEGER_ENCODINGS: Readonly<Record<IntegerType['encoding'], IntegerEncoding>> = {
  int32: [(writer, value) => writer.int32(value), (reader) => reader.int32()],
  uint32: [(writer, value) => writer.uint32(value), (reader) => reader.uint32()],
  sint32: [(writer, value) => writer.sint32(value), (reader) => reader.sint32()],
  uint64: [(writer, value) => (value < 2 ** 32 ? writer.uint32(value) : writer.uint64(value)), uint64Of],
};

/** Integers from `min` to `max`. `must` completes the error message for other numbers. */
function integer(encoding: IntegerType['encoding'], min: number, max: number, must: string): ValueCodec<number> {
  const [write, read] = INTEGER_ENCODINGS[encoding];
  const checked = (value: number, label: string): number =>
    Number.isInteger(value) && value >= min && value <= max ? value : refuse(`${label} must ${must}, not ${value}`);
  return valueCodec(
    {
      proto: { kind: 'integer', encoding, min, max },
      wireType: VARINT,
      writeValue: (writer, value, label) => write(writer, checked(value, label)),
      readValue: (reader, label) => checked(read(reader), label),
      sample: (random) => pick([0, 1, 3, max, Math.max(min, -1), min, random.nextInt(2 ** 15)], random),
    },
    0,
  );
}

export const int32 = integer('int32', -(2 ** 31), 2 ** 31 - 1, 'be a 32-bit integer');
export const uint32 = integer('uint32', 0, 2 ** 32 - 1, 'be a whole number of 0 to 2^32 - 1');
/** A uint64 that JavaScript can represent exactly: at most 2^53 − 1. */
export const uint64 = integer('uint64', 0, Number.MAX_SAFE_INTEGER, 'be a whole number of 0 to 2^53 - 1');
/** 0 to 2^31 − 1. In this range, int32 and uint32 have the same bytes. */
export const nonNegativeInt32 = integer('int32', 0, 2 ** 31 - 1, 'not be negative');
/** The id of a controller or broker. */
export const nodeId = nonNegativeInt32;
export const nodeIdOrNone = integer('int32', -1, 2 ** 31 - 1, 'be a node id or -1');
/** The id of a partition's leader, or −1 for none, as a sint32. */
export const signedLeaderId = integer('sint32', -1, 2 ** 31 - 1, 'be a broker id or -1');
export const port = integer('uint32', 0, 65_535, 'be at most 65535');

/** Implemented here, because protobufjs would create an object for each number. */
function uint64Of(reader: Reader): number {
  let value = 0;
  for (let unit = 1; unit < 2 ** 70; unit *= 128) {
    if (reader.pos >= reader.len) break;
    const byte = reader.buf[reader.pos++] as number;
    value += (byte & 127) * unit;
    if (byte < 128) return value;
  }
  throw new RangeError('a 64-bit number is truncated or too long');
}

export const offset: ValueCodec<Offset> = mapped(uint64, offsetOf, (value) => value);
export const epoch: ValueCodec<Epoch> = mapped(uint64, epochOf, (value) => value);

/** A copy, because the received bytes are part of the whole message. */
export const bytes: ValueCodec<Uint8Array> = valueCodec(
  {
    proto: { kind: 'bytes' },
    wireType: LENGTH_DELIMITED,
    writeValue: (writer, value) => writer.bytes(value),
    readValue: (reader): Uint8Array => Uint8Array.from(reader.bytes()),
    sample: (random) => random.bytes(random.nextInt(20)),
  },
  new Uint8Array() as Uint8Array,
);

/** Bytes that are a view of the received message. */
export const bytesView: ValueCodec<Uint8Array> = valueCodec(
  { ...bytes, readValue: (reader): Uint8Array => plainBytes(reader.bytes()) },
  new Uint8Array() as Uint8Array,
);

/** Returns a plain Uint8Array, because slices of a Buffer share its memory. */
function plainBytes({ buffer, byteOffset, length }: Uint8Array): Uint8Array {
  return new Uint8Array(buffer, byteOffset, length);
}

/** Reused, because the writer copies bytes at once. */
const UUID_BYTES = new Uint8Array(16);

function reusedBytesOf(value: Uuid): Uint8Array {
  writeUuid(value, UUID_BYTES, 0);
  return UUID_BYTES;
}

function uuidCodec(
  read: (bytes: Uint8Array, at: number) => Uuid,
  bytesOf: (value: Uuid) => Uint8Array,
): ValueCodec<Uuid> {
  return valueCodec({
    proto: { kind: 'uuid' },
    wireType: LENGTH_DELIMITED,
    writeValue: (writer, value) => writer.bytes(bytesOf(value)),
    readValue: (reader, label) => {
      const size = reader.size();
      const at = reader.pos;
      reader.skip(size);
      if (size === 0) refuse(`${label} is missing`);
      return size === 16 ? read(reader.buf, at) : refuse(`${label} must have 16 bytes, not ${size}`);
    },
    sample: (random) => uuidFromBytes(random.bytes(16)),
  });
}

/** 16 bytes. */
export const uuid: ValueCodec<Uuid> = uuidCodec(uuidFromBytes, reusedBytesOf);

const KNOWN_UUIDS = new KnownUuids();

/** A uuid that occurs many times in a message, such as that of a log directory. Equal ones share their string. */
export const frequentUuid: ValueCodec<Uuid> = uuidCodec(
  (bytes, at) => KNOWN_UUIDS.read(bytes, at),
  (value) => KNOWN_UUIDS.bytesOf(value),
);

/** Encodes a value as `inner` does, and converts it to and from another type. */
export function mapped<A, B>(
  inner: ValueCodec<A>,
  read: (value: A, label: string) => B,
  write: (value: B, label: string) => A,
  sample: (random: Random) => B = (random) => read(inner.sample(random), ''),
): ValueCodec<B> {
  const { wireType } = inner;
  const readValue = (reader: Reader, label: string): B => read(inner.readValue(reader, label), label);
  return {
    proto: { kind: 'mapped', inner: inner.proto, read, write },
    wireType,
    readValue,
    sample,
    writeValue: (writer, value, label) => inner.writeValue(writer, write(value, label), label),
    at: (field) => {
      const codec = inner.at(field);
      return {
        fields: [field],
        sample,
        write: (writer, value, label) => codec.write(writer, write(value, label), label),
        read: (reader, tag, found, label) =>
          (tag & 7) === wireType ? readValue(reader, label) : skip(reader, tag, found),
        finish: (found, label) => (found as B | undefined) ?? read(codec.finish(undefined, label), label),
      };
    },
  };
}

/** A string with a maximum length, for values that are stored or forwarded after their message is gone. */
export function limitedString(max: number): ValueCodec<string> {
  const checked = (value: string, label: string): string =>
    value.length <= max ? value : refuse(`${label} has ${value.length} characters, at most ${max} are allowed`);
  return mapped<string, string>(string, checked, (value) => value);
}

interface EnumOptions<Name> {
  /** The value for 0, if no name has that number. */
  readonly unset?: Name;
  /** The value for numbers of a later release. Without it, they are rejected. */
  readonly unknown?: Name | null;
  /** What the enum is called in the error for an unknown number in a record. */
  readonly noun?: string;
}

/** One of the names, encoded as its number. */
export function enumOf<Name extends string>(
  numbers: Readonly<Record<Name, number>>,
  { unset, unknown = null, noun = 'enum value' }: EnumOptions<NoInfer<Name>> = {},
): ValueCodec<Name> {
  const names = Object.keys(numbers) as Name[];
  const byNumber = new Map(names.map((name) => [numbers[name], name]));
  if (unset !== undefined) byNumber.set(0, unset);
  const known = names.map((name) => `${name} (${numbers[name]})`).join(', ');
  const codec = mapped<number, Name>(
    int32,
    (number, label) => byNumber.get(number) ?? unknown ?? refuse(`${label} must be one of ${known}, not ${number}`),
    (name) => numbers[name],
    (random) => pick(names, random),
  );
  const proto: ProtoType = unset === undefined && unknown === null ? { kind: 'enum', numbers, noun } : MESSAGE_ONLY;
  return { ...codec, proto };
}

/** An enum in a filter: null matches any value, and is encoded as 0. */
export function enumOrAny<Name extends string>(numbers: Readonly<Record<Name, number>>): ValueCodec<Name | null> {
  const named = enumOf<Name | 'ANY'>({ ...numbers, ANY: 0 } as Readonly<Record<Name | 'ANY', number>>);
  return mapped<Name | 'ANY', Name | null>(
    named,
    (name) => (name === 'ANY' ? null : (name as Name)),
    (name) => name ?? 'ANY',
  );
}

/** One of the names, encoded as a string. */
export function stringEnum<Name extends string>(names: readonly Name[]): ValueCodec<Name> {
  return mapped<string, Name>(
    string,
    (found, label) => names.find((each) => each === found) ?? refuse(`${label} '${found}' is not known`),
    (value) => value,
    (random) => pick(names, random),
  );
}

/** A random one of the values, for `sample`. */
export function pick<T>(values: readonly T[], random: Random): T {
  return values[random.nextInt(values.length)] as T;
}

// --- optional and repeated fields ------------------------------------------------------------------------------------

/**
 * A field that may be absent. The value `none` is encoded by omitting the field; all others are written, even 0 or ''.
 */
export function absentAs<T, None>(none: None, inner: ValueCodec<T>): FieldType<T | None> {
  return {
    proto: { kind: 'absentAs', inner: inner.proto, none },
    at: (field) => {
      const { fields, read } = inner.at(field);
      return {
        fields,
        read,
        write: (writer, value, label) => {
          if (value !== none) inner.writeValue(writer.uint32((field << 3) | inner.wireType), value as T, label);
        },
        finish: (found) => (found === undefined ? none : (found as T)),
        sample: (random) => (random.nextInt(3) === 0 ? none : inner.sample(random)),
      };
    },
  };
}

/** A field that is absent for null. */
export function optional<T>(inner: ValueCodec<T>): FieldType<T | null> {
  return absentAs(null, inner);
}

/** A bool whose presence means true. Use it with `absentAs(undefined, …)`. */
export const onlyTrue: ValueCodec<true> = mapped<boolean, true>(
  bool,
  () => true,
  () => true,
);

/** An optional property that has no field, because it never leaves the process. */
export const localOnly = null;

const EMPTY: readonly never[] = [];
const SHORT_LIST = 8;

export function repeated<T>(inner: ValueCodec<T>, max: number = MAX_ITEMS): FieldType<readonly T[]> {
  const isPacked = inner.wireType !== LENGTH_DELIMITED;
  return {
    proto: { kind: 'repeated', inner: inner.proto },
    at: (field) => ({
      fields: [field],
      write: (writer, values, label) => {
        if (values.length === 0) return;
        const tag = (field << 3) | LENGTH_DELIMITED;
        // Arrays of all kinds get here, so `for of` would create an iterator for each.
        if (isPacked) {
          writer.uint32(tag).fork();
          for (let i = 0; i < values.length; i++) inner.writeValue(writer, values[i] as T, label);
          writer.ldelim();
        } else {
          for (let i = 0; i < values.length; i++) inner.writeValue(writer.uint32(tag), values[i] as T, label);
        }
      },
      read: (reader, tag, found, label) => {
        const wireType = tag & 7;
        // An array literal of its own lets V8 keep these lists as arrays of integers.
        if (found === undefined && isPacked && wireType === LENGTH_DELIMITED)
          return readPacked(inner, reader, [], label);
        const values = (found as T[] | undefined) ?? [];
        if (values.length >= max) {
          // Only counted, for the error message: the items take far more memory than their bytes.
          skip(reader, tag, null);
          values.length++;
          return values;
        }
        if (wireType === inner.wireType) values.push(inner.readValue(reader, label));
        else if (isPacked && wireType === LENGTH_DELIMITED) readPacked(inner, reader, values, label);
        else skip(reader, tag, null);
        return values;
      },
      finish: (found, label) => {
        if (found === undefined) return EMPTY;
        const values = found as T[];
        if (values.length > max) refuse(`${label}: ${values.length} items, at most ${max} are allowed in one message`);
        // An array that has grown has room for 16 more items. For a short list, that is most of its memory.
        return values.length > 0 && values.length <= SHORT_LIST ? values.slice() : values;
      },
      sample: (random) => Array.from({ length: random.nextInt(4) }, () => inner.sample(random)),
    }),
  };
}

/** Appends the items of a packed field to `values`, and returns that. */
function readPacked<T>(inner: ValueCodec<T>, reader: Reader, values: T[], label: string): T[] {
  const size = reader.size();
  const end = reader.pos + size;
  while (reader.pos < end) values.push(inner.readValue(reader, label));
  return values;
}

/** A repeated message with these fields. */
export function repeatedMessage<F extends AnyFields>(fields: F): FieldType<readonly Shape<F>[]> {
  return repeated(message(fields));
}

/** A message with a single field for the value, like protobuf's wrapper types. */
export function wrapped<T>(inner: FieldType<T>): ValueCodec<T> {
  return mapped(
    message<{ value: T }>({ value: [1, inner] }),
    ({ value }) => value,
    (value) => ({ value }),
  );
}

/** A list in a message of its own. With `optional`, an absent list differs from an empty one. */
export function wrappedList<T>(inner: ValueCodec<T>): ValueCodec<readonly T[]> {
  return wrapped(repeated(inner));
}

// --- inline objects --------------------------------------------------------------------------------------------------

/** An object whose properties are fields of the surrounding message. */
export function inline<F extends AnyFields>(fields: F): FieldCodec<Shape<F>>;
export function inline<T extends object>(fields: Fields<T>): FieldCodec<T>;
export function inline<T extends object>(fields: Fields<T>): FieldCodec<T> {
  const properties = new Properties<T>(fields);
  return {
    fields: properties.fields,
    write: (writer, value) => properties.write(writer, value),
    read: (reader, tag, before) => {
      const found = (before as unknown[] | undefined) ?? properties.begin();
      properties.read(reader, tag, found);
      return found;
    },
    finish: (found) => properties.finish((found as unknown[] | undefined) ?? properties.begin()),
    sample: (random) => properties.sample(random),
  };
}
