/** The kinds of fields in messages (`message.ts` explains the notation). */
import { ERROR_NUMBERS, type ErrorCode, errorCodeOf, type Failure, failure as failureOf } from '../base/error.ts';
import { type Epoch, epoch as epochOf, type Offset, offset as offsetOf } from '../base/ids.ts';
import type { Random } from '../base/random.ts';
import { type Uuid, uuidFromBytes, writeUuid } from '../base/uuid.ts';
import { MAX_ITEMS } from './bounded-reader.ts';
import {
  creatorOf,
  type Fields,
  type Item,
  inWords,
  item,
  joined,
  type Kind,
  LENGTH,
  message,
  type Place,
  Properties,
  type Reader,
  skip,
  VARINT,
  type Writer,
} from './message.ts';
import { refuse } from './refuse.ts';
import type { AnyFields, Shape, Unsent } from './shape.ts';

// --- values --------------------------------------------------------------------------------------------------------

const WORDS = ['', 'a', 'orders', 'Straße', '日本', 'a b', '😀', '-'];

export const text: Item<string> = item(
  {
    wireType: LENGTH,
    put: (writer, value) => writer.string(value),
    take: (reader) => reader.stringVerify(),
    sample: (random) => oneOfThese(WORDS, random),
  },
  '',
);

export const flag: Item<boolean> = item(
  {
    wireType: VARINT,
    put: (writer, value) => writer.bool(value),
    take: (reader) => reader.bool(),
    sample: (random) => random.nextInt(2) === 1,
  },
  false,
);

export const double: Item<number> = item(
  {
    wireType: 1,
    put: (writer, value) => writer.double(value),
    take: (reader) => reader.double(),
    sample: (random) => random.nextUint32() / 8,
  },
  0,
);

/** Whole numbers from `min` to `max`. */
function whole(
  min: number,
  max: number,
  must: string,
  put: (writer: Writer, value: number) => unknown,
  take: (reader: Reader, what: string) => number,
): Item<number> {
  const checked = (value: number, what: string): number =>
    Number.isInteger(value) && value >= min && value <= max ? value : refuse(`${what} must ${must}, not ${value}`);
  return item(
    {
      wireType: VARINT,
      put: (writer, value, what) => put(writer, checked(value, what)),
      take: (reader, what) => checked(take(reader, what), what),
      sample: (random) => oneOfThese([0, 1, 3, max, Math.max(min, -1), min, random.nextInt(2 ** 15)], random),
    },
    0,
  );
}

const int32Of = (reader: Reader): number => reader.int32();
const uint32Of = (reader: Reader): number => reader.uint32();

export const int32 = whole(
  -(2 ** 31),
  2 ** 31 - 1,
  'be a 32-bit integer',
  (writer, value) => writer.int32(value),
  int32Of,
);
export const uint32 = whole(
  0,
  2 ** 32 - 1,
  'be a whole number of 0 to 2^32 - 1',
  (writer, value) => writer.uint32(value),
  uint32Of,
);
/** The id of a controller or broker. */
export const nodeId = whole(0, 2 ** 31 - 1, 'not be negative', (writer, value) => writer.int32(value), int32Of);
export const port = whole(0, 65_535, 'be at most 65535', (writer, value) => writer.uint32(value), uint32Of);
/** A uint64 that JavaScript can represent exactly: at most 2^53 − 1. */
export const safe = whole(
  0,
  Number.MAX_SAFE_INTEGER,
  'be a whole number of 0 to 2^53 - 1',
  (writer, value) => (value < 2 ** 32 ? writer.uint32(value) : writer.uint64(value)),
  uint64Of,
);

/** Implemented here, because protobufjs would create an object for each number. */
function uint64Of(reader: Reader): number {
  let value = 0;
  for (let unit = 1; unit < 2 ** 70; unit *= 128) {
    if (reader.pos >= reader.len) break;
    const byte = reader.buf[reader.pos++] as number;
    value += (byte & 127) * unit;
    if (byte < 128) return value;
  }
  throw new RangeError('a number of 64 bits does not end');
}

export const offset: Item<Offset> = mapped(safe, offsetOf, (value) => value);
export const epoch: Item<Epoch> = mapped(safe, epochOf, (value) => value);

/** A copy, because the received bytes are part of the whole message. */
export const bytes: Item<Uint8Array> = item(
  {
    wireType: LENGTH,
    put: (writer, value) => writer.bytes(value),
    take: (reader): Uint8Array => Uint8Array.from(reader.bytes()),
    sample: (random) => random.bytes(random.nextInt(20)),
  },
  new Uint8Array() as Uint8Array,
);

/** Bytes that are a view of the received message. */
export const view: Item<Uint8Array> = item(
  { ...bytes, take: (reader): Uint8Array => plainBytes(reader.bytes()) },
  new Uint8Array() as Uint8Array,
);

/** Returns a plain Uint8Array, because slices of a Buffer share its memory. */
function plainBytes({ buffer, byteOffset, length }: Uint8Array): Uint8Array {
  return new Uint8Array(buffer, byteOffset, length);
}

/** Reused, because the writer copies bytes at once. */
const UUID_BYTES = new Uint8Array(16);

/** 16 bytes. */
export const uuid: Item<Uuid> = item({
  wireType: LENGTH,
  put: (writer, value) => {
    writeUuid(value, UUID_BYTES, 0);
    writer.bytes(UUID_BYTES);
  },
  take: (reader, what) => {
    const size = reader.size();
    const at = reader.pos;
    reader.skip(size);
    if (size === 0) refuse(`${what} is missing`);
    return size === 16 ? uuidFromBytes(reader.buf, at) : refuse(`${what} must have 16 bytes, not ${size}`);
  },
  sample: (random) => uuidFromBytes(random.bytes(16)),
});

/** The same field with another type of value in the program. */
export function mapped<A, B>(
  inner: Item<A>,
  read: (value: A, what: string) => B,
  write: (value: B, what: string) => A,
  sample: (random: Random) => B = (random) => read(inner.sample(random), ''),
): Item<B> {
  const { wireType } = inner;
  const take = (reader: Reader, what: string): B => read(inner.take(reader, what), what);
  return {
    wireType,
    take,
    sample,
    put: (writer, value, what) => inner.put(writer, write(value, what), what),
    at: (field) => {
      const place = inner.at(field);
      return {
        fields: [field],
        sample,
        write: (writer, value, what) => place.write(writer, write(value, what), what),
        read: (reader, tag, found, what) => ((tag & 7) === wireType ? take(reader, what) : skip(reader, tag, found)),
        end: (found, what) => (found as B | undefined) ?? read(place.end(undefined, what), what),
      };
    },
  };
}

/** A text with a maximum length, because it is stored or forwarded after its message is gone. */
export function shortText(max: number): Item<string> {
  const checked = (value: string, what: string): string =>
    value.length <= max ? value : refuse(`${what} has ${value.length} characters, at most ${max} are allowed`);
  return mapped<string, string>(text, checked, (value) => value);
}

/** One of the names, encoded as its number. `unset`: the meaning of 0; `unknown`: the value for numbers of a later release. */
export function oneOf<Name extends string>(
  numbers: Readonly<Record<Name, number>>,
  { unset, unknown = null }: { readonly unset?: NoInfer<Name>; readonly unknown?: NoInfer<Name> | null } = {},
): Item<Name> {
  const names = Object.keys(numbers) as Name[];
  const byNumber = new Map(names.map((name) => [numbers[name], name]));
  if (unset !== undefined) byNumber.set(0, unset);
  const known = names.map((name) => `${name} (${numbers[name]})`).join(', ');
  return mapped<number, Name>(
    int32,
    (number, what) => byNumber.get(number) ?? unknown ?? refuse(`${what} must be one of ${known}, not ${number}`),
    (name) => numbers[name],
    (random) => oneOfThese(names, random),
  );
}

/** The same in a filter: null matches any value, and is encoded as 0. */
export function oneOfOrAny<Name extends string>(numbers: Readonly<Record<Name, number>>): Item<Name | null> {
  const named = oneOf<Name | 'ANY'>({ ...numbers, ANY: 0 } as Readonly<Record<Name | 'ANY', number>>);
  return mapped<Name | 'ANY', Name | null>(
    named,
    (name) => (name === 'ANY' ? null : (name as Name)),
    (name) => name ?? 'ANY',
  );
}

/** One of the words, encoded as text. */
export function word<Word extends string>(words: readonly Word[]): Item<Word> {
  return mapped<string, Word>(
    text,
    (found, what) => words.find((each) => each === found) ?? refuse(`${what} '${found}' is not known`),
    (value) => value,
    (random) => oneOfThese(words, random),
  );
}

function oneOfThese<T>(values: readonly T[], random: Random): T {
  return values[random.nextInt(values.length)] as T;
}

// --- fields that may be missing, and lists ---------------------------------------------------------------------------

/** `none`: the value for which the field is omitted. */
export function leftOut<T, None>(none: None, inner: Item<T>): Kind<T | None> {
  return {
    at: (field) => {
      const { fields, read } = inner.at(field);
      return {
        fields,
        read,
        write: (writer, value, what) => {
          if (value !== none) inner.put(writer.uint32((field << 3) | inner.wireType), value as T, what);
        },
        end: (found) => (found === undefined ? none : (found as T)),
        sample: (random) => (random.nextInt(3) === 0 ? none : inner.sample(random)),
      };
    },
  };
}

/** null: the field is omitted. */
export function optional<T>(inner: Item<T>): Kind<T | null> {
  return leftOut(null, inner);
}

/** If the property is undefined, the field is omitted. */
export function maybe<T>(inner: Item<T>): Kind<T | undefined> {
  return leftOut(undefined, inner);
}

/** True, or omitted. */
export const mark: Kind<true | undefined> = maybe(
  mapped<boolean, true>(
    flag,
    () => true,
    () => true,
  ),
);

/** An optional property that has no field, because it never leaves the process. */
export function unsent<T>(): Unsent<T> | null {
  return null;
}

const EMPTY: readonly never[] = [];

export function list<T>(inner: Item<T>, max: number = MAX_ITEMS): Kind<readonly T[]> {
  const isPacked = inner.wireType !== LENGTH;
  return {
    at: (field) => ({
      fields: [field],
      write: (writer, values, what) => {
        if (values.length === 0) return;
        if (isPacked) {
          writer.uint32((field << 3) | LENGTH).fork();
          for (const value of values) inner.put(writer, value, what);
          writer.ldelim();
        } else {
          for (const value of values) inner.put(writer.uint32((field << 3) | LENGTH), value, what);
        }
      },
      read: (reader, tag, found, what) => {
        const values = (found as T[] | undefined) ?? [];
        const wireType = tag & 7;
        if (values.length >= max) {
          // Only counted, for the error message: the items take far more memory than their bytes.
          skip(reader, tag, null);
          values.length++;
          return values;
        }
        if (wireType === inner.wireType) values.push(inner.take(reader, what));
        else if (isPacked && wireType === LENGTH) {
          const size = reader.size();
          const end = reader.pos + size;
          while (reader.pos < end) values.push(inner.take(reader, what));
        } else skip(reader, tag, null);
        return values;
      },
      end: (found, what) => {
        const values = (found as T[] | undefined) ?? EMPTY;
        if (values.length > max) refuse(`${what}: ${values.length} items, at most ${max} are allowed in one message`);
        return values;
      },
      sample: (random) => Array.from({ length: random.nextInt(4) }, () => inner.sample(random)),
    }),
  };
}

/** A list of messages with these fields. */
export function listOf<F extends AnyFields>(fields: F): Kind<readonly Shape<F>[]> {
  return list(message(fields));
}

/** A message with a single field for the value, so that a list can be omitted, or be part of another list. */
export function boxed<T>(inner: Kind<T>): Item<T> {
  return mapped(
    message<{ value: T }>({ value: [1, inner] } as unknown as Fields<{ value: T }>),
    ({ value }) => value,
    (value) => ({ value }),
  );
}

/** null: the list is omitted. */
export function optionalList<T>(inner: Item<T>): Kind<readonly T[] | null> {
  return optional(boxed(list(inner)));
}

// --- one of several --------------------------------------------------------------------------------------------------

/** The value is in one of two fields: in the second one if `isSecond` returns true. */
export function either<A, B>(
  [firstField, first]: readonly [number, Item<A>],
  [secondField, second]: readonly [number, Item<B>],
  isSecond: (value: A | B) => boolean,
): Place<A | B> {
  const a = first.at(firstField);
  const b = second.at(secondField);
  return {
    fields: [firstField, secondField],
    write: (writer, value, what) =>
      isSecond(value) ? b.write(writer, value as B, what) : a.write(writer, value as A, what),
    read: (reader, tag, found, what) => (tag >>> 3 === firstField ? a : b).read(reader, tag, found, what),
    end: (found, what) => (found as A | B | undefined) ?? refuse(`${what} is missing, or unknown to this release`),
    sample: (random) => (random.nextInt(2) === 0 ? first : second).sample(random),
  };
}

type Kinds<T extends { readonly kind: string }> = {
  readonly [K in T['kind']]: readonly [field: number, item: Item<Omit<Extract<T, { readonly kind: K }>, 'kind'>>];
};

/** One of several kinds of objects, each in its own field (0: no field). `none`: the value if the field is missing or of a later release. */
export function kinds<T extends { readonly kind: string }>(choices: Kinds<T>, none: T | null = null): Place<T> {
  const entries = Object.entries(choices) as unknown as readonly [T['kind'], readonly [number, Item<object>]][];
  const held = entries.filter(([, [field]]) => field > 0);
  const byField = new Map(held.map(([kind, [field, inner]]) => [field, { kind, place: inner.at(field) }]));
  return {
    fields: [...byField.keys()],
    write: (writer, value, what) => {
      const choice = choices[value.kind as T['kind']] as unknown as readonly [number, Item<object>] | undefined;
      if (choice !== undefined && choice[0] > 0) choice[1].put(writer.uint32((choice[0] << 3) | LENGTH), value, what);
    },
    read: (reader, tag, found, what) => {
      const choice = byField.get(tag >>> 3);
      const value = choice?.place.read(reader, tag, undefined, what);
      return value === undefined ? found : { kind: choice?.kind, ...(value as object) };
    },
    end: (found, what) => (found as T | undefined) ?? none ?? refuse(`${what} is missing, or unknown to this release`),
    sample: (random) => {
      const [kind, [, inner]] = oneOfThese(held, random);
      return { kind, ...inner.sample(random) } as unknown as T;
    },
  };
}

type KeyOf<T> = T extends unknown ? keyof T & string : never;
type ValueAt<T, K extends string> = T extends Readonly<Record<K, infer V>> ? V : never;

/** An object with exactly one of these properties. */
export function selector<T extends object>(
  choices: { readonly [K in KeyOf<T>]: readonly [field: number, kind: Item<ValueAt<T, K>>] },
  problem: string,
): Item<T> {
  const entries = Object.entries(choices) as unknown as readonly [string, readonly [number, Item<unknown>]][];
  const byTag = new Map(
    entries.map(([name, [field, inner]]) => [
      (field << 3) | inner.wireType,
      { inner, what: inWords(name), create: creatorOf([name]) },
    ]),
  );
  return item<T>({
    wireType: LENGTH,
    put: (writer, value, what) => {
      const [name, [field, inner]] = entries.find(([each]) => each in value) ?? refuse(problem);
      writer.fork().uint32((field << 3) | inner.wireType);
      inner.put(writer, (value as Readonly<Record<string, unknown>>)[name], what);
      writer.ldelim();
    },
    take: (reader) => {
      const size = reader.size();
      const end = reader.pos + size;
      let found: object | null = null;
      while (reader.pos < end) {
        const tag = reader.tag();
        const choice = byTag.get(tag);
        if (choice === undefined) skip(reader, tag, null);
        else found = choice.create([choice.inner.take(reader, choice.what)]);
      }
      return (found ?? refuse(problem)) as T;
    },
    sample: (random) => {
      const [name, [, inner]] = oneOfThese(entries, random);
      return { [name]: inner.sample(random) } as T;
    },
  });
}

// --- failures --------------------------------------------------------------------------------------------------------

/** A failure as encoded in messages. */
export const WIRE_ERROR = { code: [1, int32], name: [2, text], message: [3, text] } as const;
type WireError = Shape<typeof WIRE_ERROR>;

export function toFailure({ code: number, name, message: words }: WireError): Failure {
  const code = errorCodeOf(number);
  // The name of an unknown code from a later release is kept in the text.
  const isForeign = code === 'UNKNOWN_SERVER_ERROR' && name !== 'UNKNOWN_SERVER_ERROR';
  return failureOf(code, isForeign ? `${name} (${number}): ${words}` : words);
}

export function toWireError({ code, message: words }: Failure): WireError {
  return { code: ERROR_NUMBERS[code], name: code, message: words };
}

const CODES = Object.keys(ERROR_NUMBERS) as ErrorCode[];

export const failed: Item<Failure> = mapped<WireError, Failure>(message(WIRE_ERROR), toFailure, toWireError, (random) =>
  failureOf(oneOfThese(CODES, random), text.sample(random)),
);

export function isFailure(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'code' in value;
}

/** The result in one field, or the failure in another. */
export function outcome<T>(done: readonly [number, Item<T>], failureField: number): Place<T | Failure> {
  return either<T, Failure>(done, [failureField, failed], isFailure);
}

/** A message with a description in field 1, or else in field 2 a failure and the `subject` that it concerns. */
export function describedOrFailed<T extends object, F extends AnyFields>(
  description: Item<T>,
  subject: F,
): Item<T | (Failure & Shape<F>)> {
  return joined<T | (Failure & Shape<F>), object>(
    either([1, description], [2, joined([2, failed], subject)], isFailure),
    {},
  );
}

/** An object whose properties are fields of the surrounding message. */
export function within<F extends AnyFields>(fields: F): Place<Shape<F>>;
export function within<T extends object>(fields: Fields<T>): Place<T>;
export function within<T extends object>(fields: Fields<T>): Place<T> {
  const properties = new Properties(fields);
  return {
    fields: properties.fields,
    write: (writer, value) => properties.write(writer, value),
    read: (reader, tag, before) => {
      const found = (before as unknown[] | undefined) ?? properties.begin();
      properties.read(reader, tag, found);
      return found;
    },
    end: (found) => properties.end((found as unknown[] | undefined) ?? properties.begin()),
    sample: (random) => properties.sample(random),
  };
}

/** A result whose properties are fields of the message itself, or the failure in a field of its own. */
export function outcomeWithin<F extends AnyFields>(fields: F, failureField: number): Place<Shape<F> | Failure> {
  const done = within(fields);
  const failure = failed.at(failureField);
  return {
    fields: [...done.fields, failureField],
    write: (writer, value, what) =>
      isFailure(value) ? failure.write(writer, value as Failure, what) : done.write(writer, value as Shape<F>, what),
    read: (reader, tag, before, what) => {
      const [own, why] = (before as [unknown, unknown] | undefined) ?? [undefined, undefined];
      return tag >>> 3 === failureField
        ? [own, failure.read(reader, tag, why, what)]
        : [done.read(reader, tag, own, what), why];
    },
    end: (before, what) => {
      const [own, why] = (before as [unknown, Failure | undefined] | undefined) ?? [undefined, undefined];
      return why ?? done.end(own, what);
    },
    sample: (random) => (random.nextInt(2) === 0 ? done : failed).sample(random),
  };
}
