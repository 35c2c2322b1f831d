/** Writes numbers and lengths, and damages bytes in one place. */
import type { Draw } from './draw.ts';

export const NOTHING: Buffer = Buffer.alloc(0);

/** Bytes, with the words for them in a report. */
export interface Described {
  readonly text: string;
  readonly bytes: Buffer;
}

/** In network order. A value that does not fit loses its highest bits. */
export function uint(size: number, value: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt.asUintN(64, BigInt(value)));
  return bytes.subarray(8 - size);
}

/** The parts, after their length in `size` bytes. */
export function sized(size: number, ...parts: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(parts);
  return Buffer.concat([uint(size, content.length), content]);
}

/** A length that is nearly right, or extreme. */
export function wrongLength(draw: Draw, length: number): number {
  return draw.pick([0, 1, length - 1, length + 1, 2 * length, 2 ** 20, 2 ** 24 - 1, 2 ** 31 - 1, 2 ** 31, -1]);
}

const DAMAGES: Readonly<Record<string, (draw: Draw, rest: Buffer) => readonly Buffer[]>> = {
  'a flipped bit': (draw, rest) => [uint(1, (rest[0] ?? 0) ^ (1 << draw.below(8))), rest.subarray(1)],
  'an extreme byte': (draw, rest) => [uint(1, draw.pick([0, 0x7f, 0x80, 0xff])), rest.subarray(1)],
  'an extreme number': (draw, rest) => [uint(4, draw.pick([0, -1, -2, 2 ** 31 - 1, 2 ** 31])), rest.subarray(4)],
  'a long varint': (draw, rest) => [Buffer.alloc(draw.pick([3, 4, 9, 11]), 0xff), uint(1, 7), rest.subarray(1)],
  'a missing byte': (_, rest) => [rest.subarray(1)],
  'further bytes': (draw, rest) => [draw.bytes(1, 8), rest],
  'an early end': () => [],
};

export function damaged(draw: Draw, bytes: Uint8Array): Described {
  const whole = Buffer.from(bytes);
  const at = draw.below(whole.length);
  const [name, damage] = draw.entry(DAMAGES);
  const parts = damage(draw, whole.subarray(at));
  return { text: `${name} at byte ${at}`, bytes: Buffer.concat([whole.subarray(0, at), ...parts]) };
}
