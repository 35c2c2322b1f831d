/** The types of fields in messages (`message.ts` explains the notation). */
import { ERROR_NUMBERS, type ErrorCode, errorCodeOf, type Failure, failure as failureOf } from '../base/error.ts';
import { type Epoch, epoch as epochOf, type Offset, offset as offsetOf } from '../base/ids.ts';
import type { Random } from '../base/random.ts';
import { type Uuid, uuidFromBytes, writeUuid } from '../base/uuid.ts';
import { MAX_ITEMS } from './bounded-reader.ts';
import {
  creatorOf,
  type FieldCodec,
  type Fields,
  type FieldType,
  inWords,
  joined,
  LENGTH,
  message,
  Properties,
  type Reader,
  skip,
  VARINT,
  type ValueCodec,
  valueCodec,
  type Writer,
} from './message.ts';
import { type IntegerType, MESSAGE_ONLY, type ProtoType } from './proto-type.ts';
import { refuse } from './refuse.ts';
import type { AnyFields, Shape } from './shape.ts';

// --- values --------------------------------------------------------------------------------------------------------

const SAMPLE_STRINGS = ['', 'a', 'orders', 'Straße', '日本', 'a b', '😀', '-'];

export const string: ValueCodec<string> = valueCodec(
  {
    proto: { kind: 'string' },
    wireType: LENGTH,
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
    wireType: 1,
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
    wireType: LENGTH,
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

/** 16 bytes. */
export const uuid: ValueCodec<Uuid> = valueCodec({
  proto: { kind: 'uuid' },
  wireType: LENGTH,
  writeValue: (writer, value) => {
    writeUuid(value, UUID_BYTES, 0);
    writer.bytes(UUID_BYTES);
  },
  readValue: (reader, label) => {
    const size = reader.size();
    const at = reader.pos;
    reader.skip(size);
    if (size === 0) refuse(`${label} is missing`);
    return size === 16 ? uuidFromBytes(reader.buf, at) : refuse(`${label} must have 16 bytes, not ${size}`);
  },
  sample: (random) => uuidFromBytes(random.bytes(16)),
});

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

function pick<T>(values: readonly T[], random: Random): T {
  return values[random.nextInt(values.length)] as T;
}

// --- optional and repeated fields ------------------------------------------------------------------------------------

/** A field that may be absent. The value `none` is encoded by omitting the field; all others are written, even 0 or ''. */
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

export function repeated<T>(inner: ValueCodec<T>, max: number = MAX_ITEMS): FieldType<readonly T[]> {
  const isPacked = inner.wireType !== LENGTH;
  return {
    proto: { kind: 'repeated', inner: inner.proto },
    at: (field) => ({
      fields: [field],
      write: (writer, values, label) => {
        if (values.length === 0) return;
        if (isPacked) {
          writer.uint32((field << 3) | LENGTH).fork();
          for (const value of values) inner.writeValue(writer, value, label);
          writer.ldelim();
        } else {
          for (const value of values) inner.writeValue(writer.uint32((field << 3) | LENGTH), value, label);
        }
      },
      read: (reader, tag, found, label) => {
        const values = (found as T[] | undefined) ?? [];
        const wireType = tag & 7;
        if (values.length >= max) {
          // Only counted, for the error message: the items take far more memory than their bytes.
          skip(reader, tag, null);
          values.length++;
          return values;
        }
        if (wireType === inner.wireType) values.push(inner.readValue(reader, label));
        else if (isPacked && wireType === LENGTH) {
          const size = reader.size();
          const end = reader.pos + size;
          while (reader.pos < end) values.push(inner.readValue(reader, label));
        } else skip(reader, tag, null);
        return values;
      },
      finish: (found, label) => {
        const values = (found as T[] | undefined) ?? EMPTY;
        if (values.length > max) refuse(`${label}: ${values.length} items, at most ${max} are allowed in one message`);
        return values;
      },
      sample: (random) => Array.from({ length: random.nextInt(4) }, () => inner.sample(random)),
    }),
  };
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

// --- oneof -----------------------------------------------------------------------------------------------------------

/** The value is in one of two fields: in the second one if `isSecond` returns true. */
export function either<A, B>(
  [firstField, first]: readonly [number, ValueCodec<A>],
  [secondField, second]: readonly [number, ValueCodec<B>],
  isSecond: (value: A | B) => boolean,
): FieldCodec<A | B> {
  const a = first.at(firstField);
  const b = second.at(secondField);
  return {
    fields: [firstField, secondField],
    write: (writer, value, label) =>
      isSecond(value) ? b.write(writer, value as B, label) : a.write(writer, value as A, label),
    read: (reader, tag, found, label) => (tag >>> 3 === firstField ? a : b).read(reader, tag, found, label),
    finish: (found, label) => (found as A | B | undefined) ?? refuse(`${label} is missing, or unknown to this release`),
    sample: (random) => (random.nextInt(2) === 0 ? first : second).sample(random),
  };
}

type Cases<T extends { readonly kind: string }> = {
  readonly [K in T['kind']]: readonly [field: number, type: ValueCodec<Omit<Extract<T, { readonly kind: K }>, 'kind'>>];
};

/** A case of a oneof, after the compiler has checked it against its declared type. */
type AnyCase<T> = readonly [field: number, type: ValueCodec<T>];

/**
 * A oneof for a union whose members differ in `kind`. A kind with the field number 0 is not encoded. `none` is the value if
 * the field is absent, or belongs to a later release.
 */
export function oneofKind<T extends { readonly kind: string }>(
  choices: Cases<T>,
  none: T | null = null,
): FieldCodec<T> {
  const byKind = choices as Readonly<Record<string, AnyCase<object>>>;
  const encoded = Object.entries(byKind).filter(([, [field]]) => field > 0);
  const byField = new Map(encoded.map(([kind, [field, inner]]) => [field, { kind, codec: inner.at(field) }]));
  return {
    fields: [...byField.keys()],
    write: (writer, value, label) => {
      const choice = byKind[value.kind];
      if (choice !== undefined && choice[0] > 0)
        choice[1].writeValue(writer.uint32((choice[0] << 3) | LENGTH), value, label);
    },
    read: (reader, tag, found, label) => {
      const choice = byField.get(tag >>> 3);
      const value = choice?.codec.read(reader, tag, undefined, label);
      return value === undefined ? found : { kind: choice?.kind, ...(value as object) };
    },
    finish: (found, label) =>
      (found as T | undefined) ?? none ?? refuse(`${label} is missing, or unknown to this release`),
    sample: (random) => {
      const [kind, [, inner]] = pick(encoded, random);
      return { kind, ...inner.sample(random) } as T;
    },
  };
}

type KeyOf<T> = T extends unknown ? keyof T & string : never;
type ValueAt<T, K extends string> = T extends Readonly<Record<K, infer V>> ? V : never;

/** A message with one oneof, for an object that has exactly one of these properties. `problem` is the error for none. */
export function oneofProperty<T extends object>(
  choices: { readonly [K in KeyOf<T>]: readonly [field: number, type: ValueCodec<ValueAt<T, K>>] },
  problem: string,
): ValueCodec<T> {
  const entries = Object.entries(choices as Readonly<Record<string, AnyCase<unknown>>>);
  const byTag = new Map(
    entries.map(([name, [field, inner]]) => [
      (field << 3) | inner.wireType,
      { inner, label: inWords(name), create: creatorOf([name]) },
    ]),
  );
  return valueCodec<T>({
    proto: MESSAGE_ONLY,
    wireType: LENGTH,
    writeValue: (writer, value, label) => {
      const [name, [field, inner]] = entries.find(([each]) => each in value) ?? refuse(problem);
      writer.fork().uint32((field << 3) | inner.wireType);
      inner.writeValue(writer, (value as Readonly<Record<string, unknown>>)[name], label);
      writer.ldelim();
    },
    readValue: (reader) => {
      const size = reader.size();
      const end = reader.pos + size;
      let found: object | null = null;
      while (reader.pos < end) {
        const tag = reader.tag();
        const choice = byTag.get(tag);
        if (choice === undefined) skip(reader, tag, null);
        else found = choice.create([choice.inner.readValue(reader, choice.label)]);
      }
      return (found ?? refuse(problem)) as T;
    },
    sample: (random) => {
      const [name, [, inner]] = pick(entries, random);
      return { [name]: inner.sample(random) } as T;
    },
  });
}

// --- failures --------------------------------------------------------------------------------------------------------

/** A failure as encoded in messages. */
export const WIRE_ERROR = { code: [1, int32], name: [2, string], message: [3, string] } as const;
type WireError = Shape<typeof WIRE_ERROR>;

export function toFailure({ code: number, name, message: text }: WireError): Failure {
  const code = errorCodeOf(number);
  // The name of an unknown code from a later release is kept in the text.
  const isUnknown = code === 'UNKNOWN_SERVER_ERROR' && name !== 'UNKNOWN_SERVER_ERROR';
  return failureOf(code, isUnknown ? `${name} (${number}): ${text}` : text);
}

export function toWireError({ code, message: text }: Failure): WireError {
  return { code: ERROR_NUMBERS[code], name: code, message: text };
}

const CODES = Object.keys(ERROR_NUMBERS) as ErrorCode[];

export const failed: ValueCodec<Failure> = mapped<WireError, Failure>(
  message(WIRE_ERROR),
  toFailure,
  toWireError,
  (random) => failureOf(pick(CODES, random), string.sample(random)),
);

export function isFailure(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'code' in value;
}

/** The result in one field, or the failure in another. */
export function outcome<T>(done: readonly [number, ValueCodec<T>], failureField: number): FieldCodec<T | Failure> {
  return either<T, Failure>(done, [failureField, failed], isFailure);
}

/** A message with a description in field 1, or else in field 2 a failure and the `subject` that it concerns. */
export function describedOrFailed<T extends object, F extends AnyFields>(
  description: ValueCodec<T>,
  subject: F,
): ValueCodec<T | (Failure & Shape<F>)> {
  return joined<T | (Failure & Shape<F>), object>(
    either([1, description], [2, joined([2, failed], subject)], isFailure),
    {},
  );
}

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

/** A result whose properties are fields of the message itself, or the failure in a field of its own. */
export function inlineOutcome<F extends AnyFields>(fields: F, failureField: number): FieldCodec<Shape<F> | Failure> {
  const done = inline(fields);
  const failure = failed.at(failureField);
  return {
    fields: [...done.fields, failureField],
    write: (writer, value, label) =>
      isFailure(value) ? failure.write(writer, value as Failure, label) : done.write(writer, value as Shape<F>, label),
    read: (reader, tag, before, label) => {
      const [result, error] = (before as [unknown, unknown] | undefined) ?? [undefined, undefined];
      return tag >>> 3 === failureField
        ? [result, failure.read(reader, tag, error, label)]
        : [done.read(reader, tag, result, label), error];
    },
    finish: (before, label) => {
      const [result, error] = (before as [unknown, Failure | undefined] | undefined) ?? [undefined, undefined];
      return error ?? done.finish(result, label);
    },
    sample: (random) => (random.nextInt(2) === 0 ? done : failed).sample(random),
  };
}
