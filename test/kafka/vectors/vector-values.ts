/**
 * The values of fields in "filled" messages of vectors.txt. They are derived from the names, as in MakeVectors.java.
 */
import { crc32 } from 'node:zlib';
import { uuidFromBytes } from '../../../src/base/uuid.ts';
import { attributesOf, type FieldSchema, type ScalarName, type Schema } from '../../../src/net/kafka/wire/schema.ts';

/** The fields that `version` of a message has. `index` distinguishes elements of arrays. */
export function filled(schema: Schema, version: number, index = 0): Record<string, unknown> {
  const fields: Record<string, unknown> = {};
  for (const [name, field] of Object.entries(schema)) {
    const { from, to } = attributesOf(textOf(field));
    if (version >= from && version <= to) fields[name] = contentOf(name, field, version, index);
  }
  return fields;
}

function textOf(field: FieldSchema): string {
  if (typeof field === 'string') return field;
  return Array.isArray(field) && field.length === 2 ? (field[0] as string) : '';
}

function contentOf(name: string, field: FieldSchema, version: number, index: number): unknown {
  const elements = (of: (index: number) => unknown): unknown[] => [of(2 * index), of(2 * index + 1)];
  if (typeof field === 'string') {
    const { type, array } = attributesOf(field);
    const scalar = (at: number): unknown => scalarOf(name, type as ScalarName, at);
    return array ? elements(scalar) : scalar(index);
  }
  const nested = (Array.isArray(field) && field.length === 2 ? field[1] : field) as Schema | readonly [Schema];
  if (!Array.isArray(nested)) return filled(nested as Schema, version, index);
  return elements((at) => filled(nested[0] as Schema, version, at));
}

function scalarOf(camelCase: string, type: ScalarName, index: number): unknown {
  const name = camelCase.toLowerCase();
  const number = (crc32(name) + index) % 2 ** 32;
  const text = `${name}·${number.toString(36)}`;
  switch (type) {
    case 'bool':
      return number % 2 === 1;
    case 'int8':
      return (number << 24) >> 24;
    case 'int16':
      return (number << 16) >> 16;
    case 'uint16':
      return number & 0xffff;
    case 'int32':
      return number | 0;
    case 'uint32':
      return number;
    case 'int64':
    case 'timestamp':
    case 'size':
      return number * 1_000_003;
    case 'float64':
      return number / 8;
    case 'uuid': {
      const bytes = new DataView(new ArrayBuffer(16));
      bytes.setBigUint64(0, BigInt(number) * 1_000_003n);
      bytes.setBigUint64(8, BigInt(number));
      return uuidFromBytes(new Uint8Array(bytes.buffer));
    }
    case 'string':
    case 'message':
      return text;
    default:
      return new Uint8Array(new TextEncoder().encode(text));
  }
}
