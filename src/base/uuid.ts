/**
 * Uuids. In the domain a uuid is 22 characters of URL-safe base64 without padding, as Kafka prints it; in codecs and
 * tables it is 16 bytes. Only the canonical text is accepted. Base64 has several texts for the same 16 bytes (the last
 * character has 4 unused bits), and operators have lost clusters to ids whose text changed on its way to disk.
 */
import { assert } from './assert.ts';
import type { Random } from './random.ts';

/** 16 bytes as 22 characters of URL-safe base64, as Kafka writes its ids. */
export type Uuid = string & { readonly __brand: 'Uuid' };

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
const CODES = Uint8Array.from(ALPHABET, (letter) => letter.charCodeAt(0));
const VALUE_OF = new Int8Array(128).fill(-1);
for (let i = 0; i < 64; i++) VALUE_OF[ALPHABET.charCodeAt(i)] = i;

/** All zero: "no id" on the wire; as a directory id, Kafka's MIGRATING. */
export const ZERO_UUID: Uuid = 'AAAAAAAAAAAAAAAAAAAAAA' as Uuid;
/** (0, 1): the topic id of `__cluster_metadata`; as a directory id, Kafka's UNASSIGNED. */
export const ONE_UUID: Uuid = 'AAAAAAAAAAAAAAAAAAAAAQ' as Uuid;
/** (0, 2): as a directory id, Kafka's LOST. */
export const TWO_UUID: Uuid = 'AAAAAAAAAAAAAAAAAAAAAg' as Uuid;

/**
 * The text of 16 bytes. It is created in one call: a text that is built letter by letter costs several times as much
 * when used as a key.
 */
export function uuidFromBytes(bytes: Uint8Array, at = 0): Uuid {
  assert(bytes.length - at >= 16, 'a uuid has 16 bytes');
  const a = wordAt(bytes, at);
  const b = wordAt(bytes, at + 3);
  const c = wordAt(bytes, at + 6);
  const d = wordAt(bytes, at + 9);
  const e = wordAt(bytes, at + 12);
  const f = (bytes[at + 15] as number) << 4;
  // biome-ignore format: four letters for each word
  return String.fromCharCode(
    codeOf(a >>> 18), codeOf(a >>> 12), codeOf(a >>> 6), codeOf(a),
    codeOf(b >>> 18), codeOf(b >>> 12), codeOf(b >>> 6), codeOf(b),
    codeOf(c >>> 18), codeOf(c >>> 12), codeOf(c >>> 6), codeOf(c),
    codeOf(d >>> 18), codeOf(d >>> 12), codeOf(d >>> 6), codeOf(d),
    codeOf(e >>> 18), codeOf(e >>> 12), codeOf(e >>> 6), codeOf(e),
    codeOf(f >>> 6), codeOf(f),
  ) as Uuid;
}

/** Three bytes, which become four letters. */
function wordAt(bytes: Uint8Array, at: number): number {
  return ((bytes[at] as number) << 16) | ((bytes[at + 1] as number) << 8) | (bytes[at + 2] as number);
}

/** The letter for the lowest six bits. */
function codeOf(bits: number): number {
  return CODES[bits & 63] as number;
}

/** Writes a uuid's 16 bytes to `out` at `at`. */
export function writeUuid(uuid: Uuid, out: Uint8Array, at: number): void {
  let position = at;
  for (let i = 0; i < 20; i += 4) {
    const word =
      (valueAt(uuid, i) << 18) | (valueAt(uuid, i + 1) << 12) | (valueAt(uuid, i + 2) << 6) | valueAt(uuid, i + 3);
    out[position++] = word >>> 16;
    out[position++] = word >>> 8;
    out[position++] = word;
  }
  out[position] = (valueAt(uuid, 20) << 2) | (valueAt(uuid, 21) >>> 4);
}

export function uuidToBytes(uuid: Uuid): Uint8Array {
  const out = new Uint8Array(16);
  writeUuid(uuid, out, 0);
  return out;
}

/** Why `text` is not a canonical uuid, or null if it is one. */
export function uuidProblem(text: string): string | null {
  if (text.length !== 22) return `a uuid has 22 characters, this has ${text.length}`;
  for (let i = 0; i < 22; i++) {
    if (valueAt(text, i) < 0) return `the character '${text.charAt(i)}' is not URL-safe base64`;
  }
  if ((valueAt(text, 21) & 15) !== 0) {
    const canonical = text.slice(0, 21) + ALPHABET.charAt(valueAt(text, 21) & 48);
    return `its last character is not canonical (did you mean ${canonical}?)`;
  }
  return null;
}

/** Parses a canonical uuid, or returns null. */
export function parseUuid(text: string): Uuid | null {
  return uuidProblem(text) === null ? (text as Uuid) : null;
}

/**
 * A version 4 uuid. It is never a reserved one, and its text never starts with '-', so that it can be a CLI argument.
 */
export function randomUuid(random: Random): Uuid {
  for (;;) {
    const bytes = random.bytes(16);
    bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40;
    bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
    const uuid = uuidFromBytes(bytes);
    if (!uuid.startsWith('-')) return uuid;
  }
}

/** Directory ids below 100 are reserved (migrating, unassigned, lost) and name no directory. */
export function isReservedDirectoryId(uuid: Uuid): boolean {
  const bytes = uuidToBytes(uuid);
  return bytes.subarray(0, 15).every((byte) => byte === 0) && (bytes[15] ?? 0) < 100;
}

function valueAt(text: string, index: number): number {
  const code = text.charCodeAt(index);
  return code < 128 ? (VALUE_OF[code] ?? -1) : -1;
}
