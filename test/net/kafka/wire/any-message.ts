/** Random contents for any message, made from its description. */
import * as fc from 'fast-check';
import { type Uuid, uuidFromBytes } from '../../../../src/base/uuid.ts';
import { attributesOf, type FieldSchema, type ScalarName, type Schema } from '../../../../src/net/kafka/wire/schema.ts';
import { MAX_INT64 } from '../../../../src/net/kafka/wire/writer.ts';

const SCALARS: { readonly [N in ScalarName]: fc.Arbitrary<unknown> } = {
  bool: fc.boolean(),
  int8: fc.integer({ min: -128, max: 127 }),
  int16: fc.integer({ min: -32_768, max: 32_767 }),
  uint16: fc.integer({ min: 0, max: 65_535 }),
  int32: fc.integer(),
  uint32: fc.integer({ min: 0, max: 0xffff_ffff }),
  int64: fc.oneof(fc.maxSafeInteger(), fc.constant(MAX_INT64), fc.integer({ min: -2, max: 300 })),
  timestamp: fc.maxSafeInteger(),
  size: fc.maxSafeInteger(),
  float64: fc.double({ noNaN: true }).map((value) => value + 0),
  string: fc.oneof(fc.string({ unit: 'grapheme', maxLength: 150 }), fc.string({ maxLength: 12 })),
  message: fc.string({ unit: 'grapheme', maxLength: 40 }),
  uuid: fc.uint8Array({ minLength: 16, maxLength: 16 }).map((bytes): Uuid => uuidFromBytes(bytes)),
  bytes: fc.uint8Array({ maxLength: 200 }),
  records: fc.uint8Array({ maxLength: 200 }),
};

/** The fields that `version` of a struct has, with any values. */
export function anyStruct(schema: Schema, version: number): fc.Arbitrary<Record<string, unknown>> {
  const fields: Record<string, fc.Arbitrary<unknown>> = {};
  for (const [name, field] of Object.entries(schema)) {
    const text = typeof field === 'string' ? field : typeof field[0] === 'string' ? field[0] : '';
    const { from, to } = attributesOf(text);
    if (version >= from && version <= to) fields[name] = anyField(field, version);
  }
  return fc.record(fields);
}

function anyField(field: FieldSchema, version: number): fc.Arbitrary<unknown> {
  if (typeof field === 'string') {
    const { type, array, nullable } = attributesOf(field);
    const scalar = SCALARS[type as ScalarName];
    return orNull(array ? fc.array(scalar, { maxLength: 4 }) : scalar, nullable);
  }
  if (Array.isArray(field)) {
    const [first, second] = field as readonly [string | Schema, FieldSchema?];
    if (typeof first !== 'string') return fc.array(anyStruct(first, version), { maxLength: 3 });
    return orNull(anyField(second ?? {}, version), attributesOf(first).nullable);
  }
  return anyStruct(field as Schema, version);
}

function orNull(value: fc.Arbitrary<unknown>, nullable: boolean): fc.Arbitrary<unknown> {
  return nullable ? fc.option(value, { nil: null }) : value;
}
