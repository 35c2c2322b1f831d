/** Usual and extreme values for the fields of any protocol. */
import * as fc from 'fast-check';
import type { Draw } from './draw.ts';

export const LOOPBACK = '127.0.0.1';
export const CLUSTER_ID = 'vPeOCWypqUOSepEvx0cbog';
/** A topic that exists, and that requests name. */
export const KNOWN_TOPIC = 'orders';
/** Part of every password and name that a client without permissions must not see. No generated message has it. */
export const HIDDEN = 'hush7qz';

const USUAL_TEXTS = [KNOWN_TOPIC, 'new-topic', '1', 'admin', 'bob', 'User', 'User:bob', '*', 'kafka-cluster'];
const TEXTS_BY_FIELD: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^clusterId$/, [CLUSTER_ID]],
  [/^topic(Name)?$/, [KNOWN_TOPIC, '__cluster_metadata']],
  [/^principalType$/i, ['User']],
  [/^principal$/, ['User:bob', 'User:admin', 'User:CN=admin']],
  [/^(feature|key)$/, ['metadata.version', 'retention.ms', 'producer_byte_rate']],
];
const ODD_TEXTS = [
  '',
  ' ',
  '\0',
  '..',
  '__proto__',
  'constructor',
  '%',
  '%s%n',
  '\r\n',
  '\uFEFF',
  '-1',
  'NaN',
  'throw',
];
const ANY_TEXT = fc.string({ unit: 'binary', maxLength: 20 });
const LIMITS = [7, 8, 15, 16, 24, 31, 32, 53].flatMap((bits) => [2 ** bits - 1, 2 ** bits, -(2 ** bits)]);

export function usualText(draw: Draw, field: string): string {
  return draw.pick(TEXTS_BY_FIELD.find(([pattern]) => pattern.test(field))?.[1] ?? USUAL_TEXTS);
}

export function oddText(draw: Draw): string {
  if (draw.chance(0.5)) return draw.pick(ODD_TEXTS);
  if (draw.chance(0.5)) return draw.from(ANY_TEXT);
  return draw.pick(['a', '.', '\u20AC', '=', '\\']).repeat(draw.pick([249, 250, 1024, 10_000, 32_767]));
}

export function usualNumber(draw: Draw): number {
  return draw.pick([0, 1, 1, 1, 2, 2, 3, 4]);
}

/** A number at a limit of some type, between `min` and `max`. */
export function oddNumber(draw: Draw, min: number, max: number): number {
  return draw.pick([-2, -1, 0, 1000, min, max, ...LIMITS].filter((number) => number >= min && number <= max));
}

/** For a message with so many breaks. A long list in a long list, or of long texts, would have gigabytes. */
export function longListLength(breaks: number): number {
  return breaks === 1 ? 12_000 : 50;
}

/** A value in a line of the report. */
export function shown(value: unknown): string {
  // The second argument has been through `toJSON` already, which turns a Buffer into a list.
  const text = JSON.stringify(value, function (this: Record<string, unknown>, key: string, inner: unknown) {
    const original = this[key];
    return original instanceof Uint8Array ? Buffer.from(original).toString('hex') : inner;
  });
  return text !== undefined && text.length > 300 ? `${text.slice(0, 300)}… (${text.length} letters)` : String(text);
}
