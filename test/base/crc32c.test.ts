import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { crc32c } from '../../src/base/crc32c.ts';

/** The checksum, computed bit by bit from its definition. */
function naive(bytes: Uint8Array): number {
  let crc = 0xffffffff;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0x82f63b78 : crc >>> 1;
  }
  return ~crc >>> 0;
}

test('the checksum of "123456789" is the check value of RFC 3720', () => {
  expect(crc32c(new TextEncoder().encode('123456789'))).toBe(0xe3069283);
});

test('matches the bitwise definition for any bytes, whole or in two parts', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200 }), fc.nat(200), (bytes, cut) => {
      const expected = naive(bytes);
      const at = Math.min(cut, bytes.length);
      expect(crc32c(bytes)).toBe(expected);
      expect(crc32c(bytes, at, bytes.length, crc32c(bytes, 0, at))).toBe(expected);
    }),
  );
});
