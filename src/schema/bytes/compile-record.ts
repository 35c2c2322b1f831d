/**
 * Builds the codec of a log record from its declaration. Records use the notation of messages (`../message.ts`), but
 * not their codec, for two reasons:
 *
 * - Speed. Every commit encodes records, and every start decodes a snapshot of them. This codec writes a whole batch
 *   into one reused buffer.
 * - Strictness. A message may come from any client, so its codec skips a field with the wrong wire type. In the log,
 *   such a field means corruption: it causes a QuorateError with the code MALFORMED_MESSAGE and the position.
 *
 * A record cannot have a oneof, an inline object or a negative int32; such a declaration fails when its module is
 * loaded. The limits on the length of lists do not apply.
 */
import { assert, assertNever, broken } from '../../base/assert.ts';
import type { Uuid } from '../../base/uuid.ts';
import { creatorOf, inWords } from '../message.ts';
import { type EnumType, type IntegerType, type MappedType, type ProtoType, protoFields } from '../proto-type.ts';
import { LENGTH_DELIMITED } from '../wire-types.ts';
import type { ByteReader } from './byte-reader.ts';
import type { ByteWriter } from './byte-writer.ts';

/** Writes and reads the fields of one message. */
export interface RecordCodec<T> {
  write(writer: ByteWriter, record: T): void;
  read(reader: ByteReader): T;
}

interface RecordField<T = unknown> {
  /** Writes the field, even if it has its default value. */
  write(writer: ByteWriter, field: number, value: T): void;
  /** Reads the current field. `found` is the result of an earlier field with this number, or else `absent`. */
  read(reader: ByteReader, found: T | undefined): T;
  /** The value of an absent field; undefined if the field is required, or if its property is then left out. */
  readonly absent: T | undefined;
  /** Whether the field is omitted for this value. */
  isAbsent(value: T): boolean;
}

/** The codec for a declared message. If `kind` is given, each decoded object has it as its first property. */
export function compileRecord(message: ProtoType, kind?: string): RecordCodec<object> {
  const properties = protoFields(message).map(({ name, number, type }, index) => {
    return { name, number, index, field: compileField(type) };
  });
  const byNumber: ((typeof properties)[number] | undefined)[] = [];
  for (const property of properties) byNumber[property.number] = property;
  const defaults = properties.map(({ field }) => field.absent);
  const names = properties.map(({ name }) => name);
  const create = creatorOf(names, kind);
  const mayBeLeftOut = protoFields(message).map(({ type }) => type.kind === 'absentAs');
  return {
    write: (writer, record) => {
      for (const { name, number, field } of properties) {
        const value = (record as Readonly<Record<string, unknown>>)[name];
        if (!field.isAbsent(value)) field.write(writer, number, value);
      }
    },
    read: (reader) => {
      const found = defaults.slice();
      for (let number = reader.nextField(); number !== 0; number = reader.nextField()) {
        const property = byNumber[number];
        if (property === undefined) reader.skip();
        else found[property.index] = property.field.read(reader, found[property.index]);
      }
      const missing = found.includes(undefined)
        ? names.find((_, index) => found[index] === undefined && mayBeLeftOut[index] !== true)
        : undefined;
      if (missing !== undefined) reader.fail(`a record has no ${inWords(missing)}`);
      return create(found);
    },
  };
}

function compileField(type: ProtoType): RecordField {
  switch (type.kind) {
    case 'string':
    case 'bool':
    case 'double':
    case 'bytes':
    case 'uuid':
      return SCALARS[type.kind];
    case 'integer':
      return integerField(type);
    case 'enum':
      return enumField(type);
    case 'message':
      return messageField(compileRecord(type));
    case 'repeated':
      return repeatedField(type.inner);
    case 'absentAs':
      return optionalField(compileField(type.inner), type.none);
    case 'mapped':
      return mappedField(compileField(type.inner), type);
    case 'messageOnly':
      return broken('a record is declared with a type that only messages can have');
    default:
      return assertNever(type);
  }
}

function singleField<T>(write: RecordField<T>['write'], read: (reader: ByteReader) => T, absent?: T): RecordField<T> {
  return { write, read, absent, isAbsent: (value) => value === absent };
}

const SCALARS = {
  string: singleField<string>(
    (writer, field, value) => writer.string(field, value),
    (reader) => reader.string(),
    '',
  ),
  bool: singleField<boolean>(
    (writer, field, value) => writer.bool(field, value),
    (reader) => reader.bool(),
    false,
  ),
  double: singleField<number>(
    (writer, field, value) => writer.double(field, value),
    (reader) => reader.double(),
    0,
  ),
  bytes: {
    write: (writer, field, value) => writer.data(field, value),
    read: (reader) => reader.data(),
    absent: new Uint8Array(),
    isAbsent: (value) => value.length === 0,
  } satisfies RecordField<Uint8Array>,
  uuid: singleField<Uuid>(
    (writer, field, value) => writer.uuid(field, value),
    (reader) => reader.uuid(),
  ),
};

function integerField({ encoding, min, max }: IntegerType): RecordField<number> {
  if (encoding === 'sint32') {
    return singleField(
      (writer, field, value) => writer.sint32(field, value),
      (reader) => reader.sint32(min),
      0,
    );
  }
  assert(min === 0, 'a negative number in a record is declared as a sint32');
  return singleField(
    (writer, field, value) => writer.presentUnsigned(field, value),
    (reader) => reader.unsigned(max),
    0,
  );
}

function enumField({ numbers, noun }: EnumType): RecordField<string> {
  const names = new Map(Object.entries(numbers).map(([name, number]) => [number, name]));
  return {
    write: (writer, field, name) => writer.presentUnsigned(field, numbers[name] as number),
    read: (reader) => {
      const number = reader.int31();
      return names.get(number) ?? reader.fail(`${noun} ${number} is not known`);
    },
    absent: names.get(0),
    isAbsent: (name) => numbers[name] === 0,
  };
}

function messageField(codec: RecordCodec<object>): RecordField<object> {
  return singleField<object>(
    (writer, field, value) => {
      writer.tag(field, LENGTH_DELIMITED);
      const start = writer.begin();
      codec.write(writer, value);
      writer.end(start);
    },
    (reader) => reader.nested(codec.read),
  );
}

/** Shared by all empty lists. */
const EMPTY: never[] = [];

/** The list to which the next field adds its values. */
function growing<T>(found: readonly T[] | undefined): T[] {
  return found === undefined || found === EMPTY ? [] : (found as T[]);
}

const PACKED_INT32: RecordField<readonly number[]> = {
  write: (writer, field, values) => writer.packedUnsigned(field, values),
  read: (reader, found) => {
    const values = growing(found);
    reader.int31s(values);
    return values;
  },
  absent: EMPTY,
  isAbsent: (values) => values.length === 0,
};

function repeatedField(item: ProtoType): RecordField<readonly unknown[]> {
  if (item.kind === 'integer' && item.encoding === 'int32' && item.min === 0) return PACKED_INT32;
  assert(isLengthDelimited(item), 'the only packed field that a record can have is repeated(nonNegativeInt32)');
  const inner = compileField(item);
  return {
    write: (writer, field, values) => {
      for (const value of values) inner.write(writer, field, value);
    },
    read: (reader, found) => {
      const values = growing(found);
      values.push(inner.read(reader, undefined));
      return values;
    },
    absent: EMPTY,
    isAbsent: (values) => values.length === 0,
  };
}

function isLengthDelimited(type: ProtoType): boolean {
  if (type.kind === 'mapped') return isLengthDelimited(type.inner);
  return ['string', 'bytes', 'uuid', 'message'].includes(type.kind);
}

function optionalField({ write, read }: RecordField, none: unknown): RecordField {
  return { write, read: (reader) => read(reader, undefined), absent: none, isAbsent: (value) => value === none };
}

function mappedField(inner: RecordField, { read, write }: MappedType): RecordField {
  return {
    write: (writer, field, value) => inner.write(writer, field, write(value, 'a field')),
    read: (reader) => read(inner.read(reader, undefined), 'a field'),
    absent: inner.absent === undefined ? undefined : read(inner.absent, 'a field'),
    isAbsent: (value) => inner.isAbsent(write(value, 'a field')),
  };
}
