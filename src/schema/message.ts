/**
 * The notation for messages: maps each property to its field of a protobuf message.
 *
 * ```ts
 * const example = message({
 *   name: [1, text],
 *   rack: [2, optional(text)],                    // null when the field is left out
 *   partitions: [3, leftOut(-1, int32)],          // -1 when the field is left out
 *   replicas: [4, list(int32)],
 *   state: [5, oneOf({ ONLINE: 1, OFFLINE: 2 })],
 *   result: either([6, created], [7, failed]),    // one of two fields
 *   secret: unsent<string>(),                     // an optional property without a field
 * });
 * interface Example extends ValueOf<typeof example> {}
 * ```
 *
 * The type follows from the declaration, with the doc comments of its fields. For a type that is defined elsewhere, write
 * `message<Example>({ … })`, and the compiler compares the two. A test compares each declaration with `proto/`.
 *
 * Values are checked when they are written and read, so nothing is truncated silently. Invalid content causes a QuorateError with
 * the code INVALID_REQUEST and the name of the property.
 *
 * `fields.ts` has the kinds of fields.
 */
import protobuf from 'protobufjs/minimal.js';
import type { Random } from '../base/random.ts';
import { boundedReader } from './bounded-reader.ts';
import { readBytes, refuse } from './refuse.ts';
import type { AnyFields, Shape } from './shape.ts';

export type Writer = protobuf.Writer;
export type Reader = protobuf.Reader;

/** Wire types of protobuf. */
export const VARINT = 0;
export const LENGTH = 2;

/** The representation of a property in a message. `what` is its name in errors. */
export interface Place<T> {
  /** The numbers of its fields. */
  readonly fields: readonly number[];
  /** Writes nothing if the value is the default of a missing field. */
  readonly write: (writer: Writer, value: T, what: string) => void;
  /** Reads one field. `found`: the result of the fields before it; undefined: there were none. */
  readonly read: (reader: Reader, tag: number, found: unknown, what: string) => unknown;
  /** Returns the property when all fields have been read; undefined: it is left out. Throws if a required field is missing. */
  readonly end: (found: unknown, what: string) => T;
  /** A random value, for tests. */
  readonly sample: (random: Random) => T;
}

/** The representation of a property in one field of any number. */
export interface Kind<T> {
  readonly at: (field: number) => Place<T>;
}

/** One value, in its own field or in a list. */
export interface Item<T> extends Kind<T> {
  readonly wireType: number;
  readonly put: (writer: Writer, value: T, what: string) => void;
  readonly take: (reader: Reader, what: string) => T;
  readonly sample: (random: Random) => T;
}

export interface Message<T> extends Item<T> {
  readonly encode: (value: T) => Uint8Array;
  /** Throws MALFORMED_MESSAGE for invalid bytes. */
  readonly decode: (bytes: Uint8Array) => T;
}

export type Holder<T> = readonly [field: number, kind: Kind<T>] | Place<T>;

/** The field of each property; null: the property is never sent. */
export type Fields<T> = {
  readonly [K in keyof T]-?: Record<never, never> extends Pick<T, K> ? Holder<T[K] | undefined> | null : Holder<T[K]>;
};

/** `zero`: the value of a missing field. Without it the field is required. */
export function item<T>(base: Omit<Item<T>, 'at'>, zero?: T): Item<T> {
  const { wireType, put, take, sample } = base;
  const at = (field: number): Place<T> => ({
    fields: [field],
    sample,
    write: (writer, value, what) => {
      if (zero === undefined || value !== zero) put(writer.uint32((field << 3) | wireType), value, what);
    },
    read: (reader, tag, found, what) => ((tag & 7) === wireType ? take(reader, what) : skip(reader, tag, found)),
    end: (found, what) => (found as T | undefined) ?? zero ?? refuse(`${what} is missing`),
  });
  return { ...base, at };
}

/** Skips a field that this release does not know, or that has the wrong wire type. */
export function skip<T>(reader: Reader, tag: number, found: T): T {
  reader.skipType(tag & 7, 0, tag >>> 3);
  return found;
}

export function message<F extends AnyFields>(fields: F): Message<Shape<F>>;
export function message<T extends object>(fields: Fields<T>): Message<T>;
export function message<T extends object>(fields: Fields<T>): Message<T> {
  return messageOf(new Properties(fields));
}

/** A message with the properties of `fields` and those of the object in `inner`. */
export function joined<S extends object, F extends AnyFields>(inner: Holder<S>, fields: F): Message<S & Shape<F>>;
export function joined<S extends object, R extends object>(inner: Holder<S>, fields: Fields<R>): Message<S & R>;
export function joined<S extends object, R extends object>(inner: Holder<S>, fields: Fields<R>): Message<S & R> {
  return messageOf(
    new Properties<S & R>(fields as unknown as Fields<S & R>, placeOf(inner) as unknown as Place<S & R>),
  );
}

function messageOf<T extends object>(properties: Properties<T>): Message<T> {
  const readTo = (reader: Reader, end: number): T => {
    const found = properties.begin();
    while (reader.pos < end) properties.read(reader, reader.tag(), found);
    if (reader.pos > end) throw new RangeError('a field ends beyond its message');
    return properties.end(found);
  };
  const whole = item<T>({
    wireType: LENGTH,
    put: (writer, value) => {
      properties.write(writer.fork(), value);
      writer.ldelim();
    },
    take: (reader) => {
      const size = reader.size();
      const end = reader.pos + size;
      if (end > reader.len) throw new RangeError('a message ends beyond the bytes');
      return readTo(reader, end);
    },
    sample: (random) => properties.sample(random),
  });
  return {
    ...whole,
    encode: (value) => {
      const writer = protobuf.Writer.create();
      properties.write(writer, value);
      return writer.finish();
    },
    decode: (bytes) => readBytes('message', () => readTo(boundedReader(bytes), bytes.length)),
  };
}

/** A constant value without a field. */
export function constant<T>(value: T): Place<T> {
  return { fields: [], write: () => {}, read: () => value, end: () => value, sample: () => value };
}

export function placeOf<T>(holder: Holder<T>): Place<T> {
  return 'write' in holder ? holder : holder[1].at(holder[0]);
}

interface Property {
  readonly index: number;
  readonly name: string;
  /** The name as words. */
  readonly what: string;
  readonly place: Place<unknown>;
}

/** The results of the fields so far, by the index of the property. */
type Found = unknown[];

/** The properties of an object and their fields in a message. */
export class Properties<T extends object> {
  readonly fields: readonly number[];
  readonly #all: readonly Property[];
  readonly #inOrder: readonly Property[];
  readonly #byField: (Property | undefined)[] = [];
  readonly #create: (found: Found) => object;
  /** Properties of the same object that are encoded together. */
  readonly #inner: Property | null;

  constructor(fields: Fields<T>, inner: Place<T> | null = null) {
    const holders = Object.entries(fields as Readonly<Record<string, Holder<unknown> | null>>);
    const all: Property[] = [];
    for (const [name, holder] of holders) {
      if (holder !== null) all.push({ index: all.length, name, what: inWords(name), place: placeOf(holder) });
    }
    this.#all = all;
    this.#inner =
      inner === null
        ? null
        : { index: all.length, name: '', what: 'result', place: inner as unknown as Place<unknown> };
    this.#create = creatorOf(all.map(({ name }) => name));
    const places = this.#inner === null ? all : [...all, this.#inner];
    this.#inOrder = places.toSorted((a, b) => (a.place.fields[0] ?? 0) - (b.place.fields[0] ?? 0));
    for (const property of places) for (const field of property.place.fields) this.#byField[field] = property;
    this.fields = places.flatMap(({ place }) => place.fields);
  }

  write(writer: Writer, value: T): void {
    const source = value as Readonly<Record<string, unknown>>;
    for (const property of this.#inOrder) {
      const { name, what, place } = property;
      place.write(writer, property === this.#inner ? value : source[name], what);
    }
  }

  begin(): Found {
    return new Array(this.#inOrder.length);
  }

  read(reader: Reader, tag: number, found: Found): void {
    const property = this.#byField[tag >>> 3];
    if (property === undefined) skip(reader, tag, null);
    else found[property.index] = property.place.read(reader, tag, found[property.index], property.what);
  }

  end(found: Found): T {
    const all = this.#all;
    for (let i = 0; i < all.length; i++) {
      const { what, place } = all[i] as Property;
      found[i] = place.end(found[i], what);
    }
    const value = this.#create(found);
    if (this.#inner === null) return value as T;
    return Object.assign(value, this.#inner.place.end(found[this.#inner.index], this.#inner.what)) as T;
  }

  sample(random: Random): T {
    const samples = this.#all.map(({ name, place }): [string, unknown] => [name, place.sample(random)]);
    const value = Object.fromEntries(samples.filter(([, own]) => own !== undefined));
    return Object.assign(value, this.#inner?.place.sample(random)) as T;
  }
}

/** `brokerId` → `broker id` */
export function inWords(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

/**
 * Returns a function that creates an object from its properties, without undefined ones. A separate object literal for
 * each message takes half the time of a loop over the names. `kind`: a constant property.
 */
export function creatorOf(names: readonly string[], kind?: string): (found: Found) => object {
  const fields = names.map((name, i) => `${JSON.stringify(name)}: found[${i}]`);
  if (kind !== undefined) fields.unshift(`kind: ${JSON.stringify(kind)}`);
  // Compiled when first needed, because a process uses few of all messages.
  let whole: ((found: Found) => object) | null = null;
  return (found) => {
    if (!found.includes(undefined)) {
      whole ??= new Function('found', `return { ${fields.join(', ')} }`) as (found: Found) => object;
      return whole(found);
    }
    return Object.fromEntries(names.flatMap((name, i) => (found[i] === undefined ? [] : [[name, found[i]]])));
  };
}
