/**
 * Messages from the .proto files: usual values, of which one or two become odd or get a wrong encoding. A message is
 * written field by field, so that no damage can change an address in it.
 */
import protobuf from 'protobufjs';
import { protoType } from '../../schema/proto.ts';
import { type Described, damaged, NOTHING } from './bytes.ts';
import type { Draw } from './draw.ts';
import type { Fields, Place } from './trees.ts';
import { LOOPBACK, longListLength, oddNumber, oddText, shown, usualNumber, usualText } from './values.ts';

const MAX_DEPTH = 6;
const [VARINT, FIXED_64, WITH_LENGTH] = [0, 1, 2];
const ADDRESS_FIELDS = ['host', 'port', 'address'];

/** The calls of all services. */
export const METHODS: readonly protobuf.Method[] = [
  'quorate.v1.AdminService',
  'quorate.v1.BrokerService',
  'quorate.v1.RaftService',
  'grpc.health.v1.Health',
  'grpc.reflection.v1.ServerReflection',
].flatMap((name) => protoType('Error').root.lookupService(name).methodsArray);

export function pathOf(method: protobuf.Method): string {
  return `/${method.parent?.fullName.slice(1)}/${method.name}`;
}

/** The list of results in a response on a stream of commands; undefined: the method is no such stream. */
export function resultsFieldOf({ name, resolvedResponseType }: protobuf.Method): protobuf.Field | undefined {
  return name === 'Commands' || name === 'Session' ? resolvedResponseType?.fieldsArray[0] : undefined;
}

/** A field that is given as its encoded bytes, with its tag. */
class Encoded {
  readonly bytes: Buffer;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }
}

/** Every address in it is `port` on the loopback. It has no error. */
export function usualMessage(draw: Draw, type: protobuf.Type, port: number, depth = 0): Fields {
  const isWanted = (field: protobuf.Field): boolean => field.resolvedType?.name !== 'Error';
  const chosen = type.oneofsArray.map(({ fieldsArray }) => draw.pick(fieldsArray.filter(isWanted)));
  const fields = type.fieldsArray.filter((field) => isWanted(field) && (!field.partOf || chosen.includes(field)));
  const message: Fields = {};
  for (const field of fields) {
    const { name, resolvedType, repeated } = field;
    const isNested = resolvedType instanceof protobuf.Type;
    // A context names another principal, which most clients may not do.
    const isRare = name === 'context' || name === 'principal' || field.options?.proto3_optional === true;
    if (!ADDRESS_FIELDS.includes(name) && ((isNested && depth >= MAX_DEPTH) || (isRare && draw.chance(0.7)))) continue;
    const one = (): unknown =>
      isNested ? usualMessage(draw, resolvedType, port, depth + 1) : usualScalar(draw, field, port);
    message[name] = repeated ? draw.some(1, 2, one) : one();
  }
  return message;
}

function usualScalar(draw: Draw, { name, type, resolvedType }: protobuf.Field, port: number): unknown {
  if (name === 'host') return LOOPBACK;
  if (name === 'port') return port;
  if (name === 'address') return `${LOOPBACK}:${port}`;
  if (resolvedType instanceof protobuf.Enum) return draw.pick(Object.values(resolvedType.values).slice(-4));
  if (type === 'string') return usualText(draw, name);
  if (type === 'bytes') return Buffer.alloc(16, 1 + usualNumber(draw));
  return type === 'bool' ? draw.below(2) : usualNumber(draw);
}

function oddScalar(draw: Draw, { type }: protobuf.Field): unknown {
  if (type === 'string') return draw.chance(0.9) ? oddText(draw) : draw.bytes(1, 8);
  if (type === 'bytes') return draw.bytes(draw.pick([0, 1, 15, 16, 17, 300]));
  if (type === 'double') return draw.pick([Number.NaN, Number.POSITIVE_INFINITY, -1, 1e300]);
  return oddNumber(draw, -(2 ** 63), 2 ** 63);
}

function varint(value: number): Buffer {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, BigInt(value));
  for (; rest > 0x7fn; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
  return Buffer.from([...bytes, Number(rest)]);
}

function withLength(id: number, content: Uint8Array): Buffer {
  return Buffer.concat([varint(8 * id + WITH_LENGTH), varint(content.length), content]);
}

function encodeField({ id, type, resolvedType }: protobuf.Field, value: unknown): Buffer {
  if (value instanceof Encoded) return value.bytes;
  if (resolvedType instanceof protobuf.Type) return withLength(id, encodeMessage(resolvedType, value as Fields));
  if (typeof value !== 'number') return withLength(id, Buffer.from(value as string));
  if (type === 'double') return Buffer.concat([varint(8 * id + FIXED_64), Buffer.from(Float64Array.of(value).buffer)]);
  return Buffer.concat([varint(8 * id + VARINT), varint(value)]);
}

export function encodeMessage(type: protobuf.Type, message: Fields): Buffer {
  return Buffer.concat(
    type.fieldsArray.flatMap((field) => [message[field.name] ?? []].flat().map((value) => encodeField(field, value))),
  );
}

function canHaveAddress(type: protobuf.Field['resolvedType'], depth = 0): boolean {
  if (!(type instanceof protobuf.Type)) return false;
  const has = ({ name, resolvedType }: protobuf.Field): boolean =>
    ADDRESS_FIELDS.includes(name) || canHaveAddress(resolvedType, depth + 1);
  return depth > MAX_DEPTH || type.fieldsArray.some(has);
}

interface Choices {
  readonly draw: Draw;
  readonly port: number;
  /** How often a field may be repeated. */
  readonly maxCount: number;
}

/** Other contents for a field, each with the words for it. */
function changesOf(
  { draw, port, maxCount }: Choices,
  field: protobuf.Field,
  first: unknown,
): Record<string, () => unknown> {
  const { id, resolvedType } = field;
  const ofAny = {
    'left out': () => undefined,
    'with another wire type': () => new Encoded(varint(8 * id + draw.pick([3, 4, 6, 7]))),
    'as an unknown field': () => new Encoded(withLength(draw.pick([0, 99, 2 ** 29 - 1]), draw.bytes(0, 8))),
    ...(first === undefined ? {} : { repeated: () => Array(draw.pick([2, 2, maxCount])).fill(first) }),
  };
  if (!(resolvedType instanceof protobuf.Type)) {
    const odd = (): unknown => oddScalar(draw, field);
    return draw.chance(0.7) ? { '=': odd } : ofAny;
  }
  const usual = (): Fields => usualMessage(draw, resolvedType, port, MAX_DEPTH - 3);
  if (canHaveAddress(resolvedType)) return { ...ofAny, '=': usual };
  const damage = (): Encoded => new Encoded(withLength(id, damaged(draw, encodeMessage(resolvedType, usual())).bytes));
  return { ...ofAny, '=': usual, empty: () => new Encoded(withLength(id, NOTHING)), damaged: damage };
}

function placesIn(choices: Choices, type: protobuf.Type, message: Fields): readonly Place[] {
  return type.fieldsArray.flatMap((field): readonly Place[] => {
    const { name, resolvedType, partOf } = field;
    const [first] = [message[name] ?? []].flat();
    const isOneOfMany = first === undefined && (partOf?.fieldsArray.length ?? 0) > 8 && resolvedType?.name !== 'Error';
    if (ADDRESS_FIELDS.includes(name) || first instanceof Encoded || isOneOfMany) return [];
    const place = (): string => {
      const [words, change] = choices.draw.entry(changesOf(choices, field, first));
      message[name] = change();
      return words === '=' ? `${name} = ${shown(message[name])}` : `${name} ${words}`;
    };
    const isNested = resolvedType instanceof protobuf.Type && first !== undefined;
    return [place, ...(isNested ? placesIn(choices, resolvedType, first as Fields) : [])];
  });
}

/** Encodes `message` after breaking it in `count` places. */
export function brokenMessage(
  draw: Draw,
  type: protobuf.Type,
  message: Fields,
  port: number,
  count: number,
): Described {
  const words = [`${type.name} ${shown(message)}`];
  for (let done = 0; done < count; done++) {
    const places = placesIn({ draw, port, maxCount: longListLength(count) }, type, message);
    if (places.length > 0) words.push(draw.pick(places)());
  }
  return { text: words.join(', with '), bytes: encodeMessage(type, message) };
}

/** null: the bytes are no such message. */
export function decodedMessage(type: protobuf.Type, bytes: Uint8Array): Fields | null {
  try {
    return type.toObject(type.decode(bytes), { longs: Number });
  } catch {
    // protobufjs has no class for its errors.
    return null;
  }
}
