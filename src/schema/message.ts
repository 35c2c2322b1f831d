/**
 * The notation for protobuf messages: maps each property of an object to its field.
 *
 * ```ts
 * const example = message<Example>({
 *   name: [1, string],
 *   rack: [2, optional(string)],                     // null when the field is absent
 *   partitions: [3, absentAs(-1, int32)],            // -1 when the field is absent
 *   replicas: [4, repeated(int32)],
 *   state: [5, enumOf({ ONLINE: 1, OFFLINE: 2 })],
 *   result: outcome([6, created], 7),                // a value in field 6, or an error in field 7
 *   secret: localOnly,                               // an optional property that is never encoded
 * });
 * ```
 *
 * The compiler compares the declaration with `Example`. Without a type argument, the type follows from the declaration:
 * `ValueOf<typeof example>`. The messages in `proto/` are generated from the declarations: see tools/proto/README.md.
 *
 * Values are checked when they are written and read, so nothing is truncated silently. Invalid content causes a
 * QuorateError with the code INVALID_REQUEST and the name of the property.
 *
 * `fields.ts`, `oneof.ts` and `failures.ts` have the types of fields. The records of the log are declared in the same
 * way, but have a codec of their own (`bytes/compile-record.ts`).
 */
import protobuf from 'protobufjs/minimal.js';
import { PAUSE, type Pausing } from '../base/collections/steps.ts';
import type { Random } from '../base/random.ts';
import type { RequestSize } from '../base/request-size.ts';
import { BoundedReader, OVER_LIMIT, PAUSED, type Steps } from './bounded-reader.ts';
import { MESSAGE_ONLY, type ProtoType } from './proto-type.ts';
import { readBytes, refuse } from './refuse.ts';
import type { AnyFields, Shape } from './shape.ts';
import { LENGTH_DELIMITED } from './wire-types.ts';

/** Decoding this much takes about a millisecond. */
const BYTES_PER_STEP = 16 * 1024;

export type Writer = protobuf.Writer;
export type Reader = protobuf.Reader;

/** Encodes one property of a message, in fields whose numbers are fixed. `label` names the property in errors. */
export interface FieldCodec<T> {
  /** The numbers of its fields. */
  readonly fields: readonly number[];
  /** Writes nothing if the value is the default of a missing field. */
  readonly write: (writer: Writer, value: T, label: string) => void;
  /** Reads one field. `found` is the result of the previous call for this message, or undefined in the first call. */
  readonly read: (reader: Reader, tag: number, found: unknown, label: string) => unknown;
  /** Returns the property after the last field, or undefined to omit it. Throws if a required field is missing. */
  readonly finish: (found: unknown, label: string) => T;
  /** A random value, for tests. */
  readonly sample: (random: Random) => T;
}

/** The type of a field, such as `repeated(string)`. `at` gives it a field number. */
export interface FieldType<T> {
  readonly proto: ProtoType;
  readonly at: (field: number) => FieldCodec<T>;
}

/** Encodes one value without its tag. Such a type can also be repeated or optional. */
export interface ValueCodec<T> extends FieldType<T> {
  readonly wireType: number;
  readonly writeValue: (writer: Writer, value: T, label: string) => void;
  readonly readValue: (reader: Reader, label: string) => T;
  readonly sample: (random: Random) => T;
}

export interface Message<T> extends ValueCodec<T> {
  readonly encode: (value: T) => Uint8Array;
  /** Throws MALFORMED_MESSAGE for invalid bytes. */
  readonly decode: (bytes: Uint8Array) => T;
  /** The same in steps, with a limit or without. null: the message exceeds it. */
  readonly decodeInSteps: (bytes: Uint8Array, limit: RequestSize | null) => Pausing<T | null>;
  /** Like `readValue`, in steps: each call of the result reads some fields, and returns null until the last one. */
  readonly readInSteps: (reader: BoundedReader) => () => T | null;
}

/** A field number with a type, or a codec that has its field numbers already. */
export type FieldDeclaration<T> = readonly [field: number, type: FieldType<T>] | FieldCodec<T>;

/** The field of each property. An optional property that is never encoded has null. */
export type Fields<T> = {
  readonly [K in keyof T]-?: Record<never, never> extends Pick<T, K>
    ? FieldDeclaration<T[K] | undefined> | null
    : FieldDeclaration<T[K]>;
};

/** `zero` is the value of an absent field. Without it, the field is required. */
export function valueCodec<T>(base: Omit<ValueCodec<T>, 'at'>, zero?: T): ValueCodec<T> {
  const { wireType, writeValue, readValue, sample } = base;
  const at = (field: number): FieldCodec<T> => ({
    fields: [field],
    sample,
    write: (writer, value, label) => {
      if (zero === undefined || value !== zero) writeValue(writer.uint32((field << 3) | wireType), value, label);
    },
    read: (reader, tag, found, label) => ((tag & 7) === wireType ? readValue(reader, label) : skip(reader, tag, found)),
    finish: (found, label) => (found as T | undefined) ?? zero ?? refuse(`${label} is missing`),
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
  return messageCodec(new Properties<T>(fields), { kind: 'message', declarations: fields });
}

/** A message with the properties of `fields` and those of the object in `inner`. */
export function joined<S extends object, F extends AnyFields>(
  inner: FieldDeclaration<S>,
  fields: F,
): Message<S & Shape<F>>;
export function joined<S extends object, R extends object>(
  inner: FieldDeclaration<S>,
  fields: Fields<R>,
): Message<S & R>;
export function joined<S extends object, R extends object>(
  inner: FieldDeclaration<S>,
  fields: Fields<R>,
): Message<S & R> {
  return messageCodec(new Properties<S & R>(fields, codecOf(inner) as FieldCodec<unknown>), MESSAGE_ONLY);
}

function messageCodec<T extends object>(properties: Properties<T>, proto: ProtoType): Message<T> {
  const readTo = (reader: Reader, end: number): T => {
    const isLarge = end - reader.pos > BYTES_PER_STEP && reader instanceof BoundedReader;
    const found = isLarge && reader.steps !== null ? readLarge(reader, end, reader.steps) : properties.begin();
    while (reader.pos < end) properties.read(reader, reader.tag(), found);
    if (reader.pos > end) throw new RangeError('a field ends beyond its message');
    return properties.finish(found);
  };
  // After a pause, each message around this one reads its unfinished field again, and so gets here again.
  const readLarge = (reader: BoundedReader, end: number, { pauseAt, places }: Steps): Found => {
    const start = reader.pos;
    const { pos, found } = places.get(start) ?? { pos: start, found: properties.begin() };
    places.delete(start);
    reader.pos = pos;
    let fieldStart = pos;
    try {
      for (; reader.pos < end; fieldStart = reader.pos) {
        if (fieldStart >= pauseAt) throw PAUSED;
        properties.read(reader, reader.tag(), found);
      }
      return found;
    } catch (thrown) {
      if (thrown !== PAUSED) throw thrown;
      if (reader.pos > fieldStart) reader.forgetTag();
      places.set(start, { pos: fieldStart, found });
      throw thrown;
    }
  };
  const stepsTo = (reader: BoundedReader, end: number): (() => T | null) => {
    if (end - reader.pos <= BYTES_PER_STEP) return () => readTo(reader, end);
    const start = reader.pos;
    const steps: Steps = { pauseAt: start, places: new Map() };
    return () => {
      steps.pauseAt = reader.pos + BYTES_PER_STEP;
      reader.pos = start;
      reader.steps = steps;
      try {
        return readTo(reader, end);
      } catch (thrown) {
        if (thrown === PAUSED) return null;
        throw thrown;
      } finally {
        reader.steps = null;
      }
    };
  };
  const nested = valueCodec<T>({
    proto,
    wireType: LENGTH_DELIMITED,
    writeValue: (writer, value) => {
      properties.write(writer.fork(), value);
      writer.ldelim();
    },
    readValue: (reader) => readTo(reader, readEnd(reader)),
    sample: (random) => properties.sample(random),
  });
  return {
    ...nested,
    encode: (value) => {
      const writer = protobuf.Writer.create();
      properties.write(writer, value);
      return writer.finish();
    },
    decode: (bytes) => readBytes('message', () => readTo(new BoundedReader(bytes), bytes.length)),
    *decodeInSteps(bytes, limit) {
      const reader = new BoundedReader(bytes);
      const read = stepsTo(reader, bytes.length);
      try {
        if (limit !== null) readBytes('message', () => reader.limitMessage(0, bytes.length, limit));
        for (;;) {
          const value = readBytes('message', read);
          if (value !== null) return value;
          yield PAUSE;
        }
      } catch (thrown) {
        if (thrown === OVER_LIMIT) return null;
        throw thrown;
      }
    },
    readInSteps: (reader) => stepsTo(reader, readEnd(reader)),
  };
}

/** Reads the size of a nested message, and returns where it ends. */
function readEnd(reader: Reader): number {
  const size = reader.size();
  const end = reader.pos + size;
  if (end > reader.len) throw new RangeError('a message is longer than the remaining bytes');
  return end;
}

/** A constant value without a field. */
export function constant<T>(value: T): FieldCodec<T> {
  return { fields: [], write: () => {}, read: () => value, finish: () => value, sample: () => value };
}

function codecOf<T>(declaration: FieldDeclaration<T>): FieldCodec<T> {
  return 'write' in declaration ? declaration : declaration[1].at(declaration[0]);
}

interface Property {
  readonly index: number;
  readonly name: string;
  /** The name in errors, such as `broker id`. */
  readonly label: string;
  readonly codec: FieldCodec<unknown>;
}

/** What has been read of a message so far, by the index of the property. */
type Found = unknown[];

/** Encodes the properties of an object as fields. The caller's signature checks that the declarations match `T`. */
export class Properties<T extends object> {
  readonly fields: readonly number[];
  readonly #all: readonly Property[];
  readonly #inOrder: readonly Property[];
  readonly #byField: (Property | undefined)[] = [];
  readonly #create: (found: Found) => object;
  /** The part of a {@link joined} message that has a codec of its own. */
  readonly #inner: Property | null;

  constructor(fields: object, inner: FieldCodec<unknown> | null = null) {
    const declarations = Object.entries(fields as Readonly<Record<string, FieldDeclaration<unknown> | null>>);
    const all: Property[] = [];
    for (const [name, declaration] of declarations) {
      if (declaration !== null)
        all.push({ index: all.length, name, label: inWords(name), codec: codecOf(declaration) });
    }
    this.#all = all;
    this.#inner = inner === null ? null : { index: all.length, name: '', label: 'result', codec: inner };
    this.#create = creatorOf(all.map(({ name }) => name));
    const properties = this.#inner === null ? all : [...all, this.#inner];
    this.#inOrder = properties.toSorted((a, b) => (a.codec.fields[0] ?? 0) - (b.codec.fields[0] ?? 0));
    for (const property of properties) for (const field of property.codec.fields) this.#byField[field] = property;
    this.fields = properties.flatMap(({ codec }) => codec.fields);
  }

  write(writer: Writer, value: T): void {
    const source = value as Readonly<Record<string, unknown>>;
    for (const property of this.#inOrder) {
      const { name, label, codec } = property;
      codec.write(writer, property === this.#inner ? value : source[name], label);
    }
  }

  begin(): Found {
    return new Array(this.#inOrder.length);
  }

  read(reader: Reader, tag: number, found: Found): void {
    const property = this.#byField[tag >>> 3];
    if (property === undefined) skip(reader, tag, null);
    else found[property.index] = property.codec.read(reader, tag, found[property.index], property.label);
  }

  finish(found: Found): T {
    const all = this.#all;
    for (let i = 0; i < all.length; i++) {
      const { label, codec } = all[i] as Property;
      found[i] = codec.finish(found[i], label);
    }
    const value = this.#create(found);
    if (this.#inner === null) return value as T;
    return Object.assign(value, this.#inner.codec.finish(found[this.#inner.index], this.#inner.label)) as T;
  }

  sample(random: Random): T {
    const samples = this.#all.map(({ name, codec }): [string, unknown] => [name, codec.sample(random)]);
    const value = Object.fromEntries(samples.filter(([, own]) => own !== undefined));
    return Object.assign(value, this.#inner?.codec.sample(random)) as T;
  }
}

/** `brokerId` → `broker id` */
export function inWords(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

/**
 * Returns a function that creates an object from its properties, without undefined ones. A separate object literal for
 * each message takes half the time of a loop over the names. If `kind` is given, each object has it as its first
 * property.
 */
export function creatorOf(names: readonly string[], kind?: string): (found: Found) => object {
  const fields = names.map((name, i) => `${JSON.stringify(name)}: found[${i}]`);
  if (kind !== undefined) fields.unshift(`kind: ${JSON.stringify(kind)}`);
  // Compiled when first needed, because a process uses few of all messages.
  let create: ((found: Found) => object) | null = null;
  return (found) => {
    if (!found.includes(undefined)) {
      create ??= new Function('found', `return { ${fields.join(', ')} }`) as (found: Found) => object;
      return create(found);
    }
    const value: Record<string, unknown> = kind === undefined ? {} : { kind };
    for (let i = 0; i < names.length; i++) if (found[i] !== undefined) value[names[i] as string] = found[i];
    return value;
  };
}
