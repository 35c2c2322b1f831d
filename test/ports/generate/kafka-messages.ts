/** Kafka's messages from their schemas: usual values, of which one or two become odd. */
import { uuidFromBytes, ZERO_UUID } from '../../../src/base/uuid.ts';
import { attributesOf, type FieldSchema, type Schema } from '../../../src/net/kafka/wire/schema.ts';
import { WireError } from '../../../src/net/kafka/wire/wire-error.ts';
import { type Described, damaged } from './bytes.ts';
import type { Draw } from './draw.ts';
import { type Fields, fieldsIn, type Place } from './trees.ts';
import { LOOPBACK, longListLength, oddNumber, oddText, shown, usualNumber, usualText } from './values.ts';

const MAX_SAFE = Number.MAX_SAFE_INTEGER;
const RANGES: Readonly<Record<string, readonly [number, number]>> = {
  int8: [-128, 127],
  int16: [-32_768, 32_767],
  uint16: [0, 65_535],
  int32: [-(2 ** 31), 2 ** 31 - 1],
  uint32: [0, 2 ** 32 - 1],
};

/** A field of a schema, in one form for all its notations. */
interface Shape {
  /** The name of a scalar, or the fields of a struct. */
  readonly element: string | Schema;
  readonly isArray: boolean;
  readonly isNullable: boolean;
}

function shapeOf(field: FieldSchema): Shape {
  if (typeof field === 'string') {
    const { type, array, nullable } = attributesOf(field);
    return { element: type, isArray: array, isNullable: nullable };
  }
  if (!Array.isArray(field)) return { element: field as Schema, isArray: false, isNullable: false };
  const [first, second] = field as readonly [string | Schema, FieldSchema?];
  if (typeof first !== 'string') return { element: first, isArray: true, isNullable: false };
  return { ...shapeOf(second ?? {}), isNullable: attributesOf(first).nullable };
}

/** Every address in it is `port` on the loopback. */
export function usualStruct(draw: Draw, schema: Schema, port: number): Fields {
  const entries = Object.entries(schema).map(([name, field]) => {
    const { element, isArray } = shapeOf(field);
    const one = (): unknown =>
      typeof element === 'string' ? usualScalar(draw, name, element, port) : usualStruct(draw, element, port);
    return [name, isArray ? draw.some(1, 2, one) : one()];
  });
  return Object.fromEntries(entries);
}

function usualScalar(draw: Draw, name: string, type: string, port: number): unknown {
  if (name === 'host') return LOOPBACK;
  if (name === 'port') return port;
  if (name === 'errorCode') return 0;
  if (type === 'bool') return draw.chance(0.3);
  if (type === 'string' || type === 'message') return usualText(draw, name);
  if (type === 'uuid') return draw.chance(0.3) ? ZERO_UUID : uuidFromBytes(Buffer.alloc(16, usualNumber(draw)));
  if (type === 'bytes' || type === 'records') return draw.bytes(draw.pick([4, 16, 32]));
  return usualNumber(draw);
}

function oddScalar(draw: Draw, name: string, type: string): unknown {
  if (name === 'errorCode') return draw.below(135) - 1;
  if (type === 'bool') return draw.chance(0.5);
  if (type === 'string' || type === 'message') return oddText(draw).slice(0, 10_000);
  if (type === 'uuid') return uuidFromBytes(draw.bytes(16));
  if (type === 'bytes' || type === 'records') return draw.bytes(0, draw.pick([0, 3, 300]));
  if (type === 'float64') return draw.pick([Number.NaN, Number.POSITIVE_INFINITY, -1, 0, 1e300]);
  return oddNumber(draw, ...(RANGES[type] ?? [-MAX_SAFE, MAX_SAFE]));
}

function placesIn(draw: Draw, schema: Schema, struct: Fields, maxCount: number): readonly Place[] {
  return Object.entries(schema).flatMap(([name, field]): readonly Place[] => {
    if (name === 'host' || name === 'port') return [];
    const { element, isArray, isNullable } = shapeOf(field);
    const elements: readonly unknown[] = [struct[name] ?? []].flat();
    const change =
      (make: () => unknown): Place =>
      () => {
        struct[name] = make();
        return `${name} = ${shown(struct[name])}`;
      };
    const places = isNullable ? [change(() => null)] : [];
    const counts = [0, 2, maxCount];
    if (isArray && elements.length > 0) places.push(change(() => Array(draw.pick(counts)).fill(elements[0])));
    if (typeof element !== 'string')
      return [
        ...places,
        ...elements.slice(0, 2).flatMap((inner) => placesIn(draw, element, inner as Fields, maxCount)),
      ];
    const odd = (): unknown => oddScalar(draw, name, element);
    return [...places, change(() => (isArray ? [odd()] : odd()))];
  });
}

/** Gives one field of `struct` an odd value, and returns the words for that. `breaks`: of the whole message. */
export function breakStruct(draw: Draw, schema: Schema, struct: Fields, breaks = 1): string {
  const places = placesIn(draw, schema, struct, longListLength(breaks));
  return places.length === 0 ? 'no field to break' : draw.pick(places)();
}

/** Damages an encoded message, unless `decode` would then read another address from it than `port` on the loopback. */
export function damagedMessage(
  draw: Draw,
  bytes: Uint8Array,
  port: number,
  decode: (bytes: Uint8Array) => unknown,
): Described {
  const result = damaged(draw, bytes);
  const isForeign = fieldsIn(unlessMalformed(() => decode(result.bytes))).some(
    ([name, value]) => (name === 'host' && value !== LOOPBACK) || (name === 'port' && value !== port),
  );
  return isForeign ? { text: 'its last byte missing', bytes: Buffer.from(bytes.subarray(0, -1)) } : result;
}

/** null: the bytes are no message. */
export function unlessMalformed<T>(decode: () => T): T | null {
  try {
    return decode();
  } catch (thrown) {
    if (thrown instanceof WireError) return null;
    throw thrown;
  }
}
