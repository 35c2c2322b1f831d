import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SeededRandom } from '../../src/base/random.ts';
import {
  isReservedDirectoryId,
  ONE_UUID,
  parseUuid,
  randomUuid,
  uuidFromBytes,
  uuidProblem,
  uuidToBytes,
  ZERO_UUID,
} from '../../src/base/uuid.ts';

const sixteenBytes = fc.uint8Array({ minLength: 16, maxLength: 16 });

test('any 16 bytes are encoded as base64url and decode to the same bytes', async () => {
  await fc.assert(
    fc.property(sixteenBytes, (bytes) => {
      const text = uuidFromBytes(bytes);
      expect(text).toBe(Buffer.from(bytes).toString('base64url'));
      expect(uuidToBytes(text)).toEqual(bytes);
      expect(parseUuid(text)).toBe(text);
    }),
  );
});

test('rejects a uuid with a non-canonical last character, and suggests the canonical one', () => {
  expect(uuidProblem('4L6g3nShT-eMCtK--X86sT')).toContain('4L6g3nShT-eMCtK--X86sQ');
});

test('rejects a uuid of the wrong length or alphabet, and says why', () => {
  expect(uuidProblem('abc')).toContain('this has 3');
  expect(uuidProblem('4L6g3nShT+eMCtK--X86sw')).toContain("'+'");
  expect(parseUuid('4L6g3nShT-eMCtK--X86é')).toBeNull();
});

test('random uuids have version 4, are distinct and never start with a dash', () => {
  const random = new SeededRandom(7);
  const seen = new Set<string>();
  for (let i = 0; i < 2000; i++) {
    const uuid = randomUuid(random);
    const bytes = uuidToBytes(uuid);
    expect((bytes[6] ?? 0) >>> 4).toBe(4);
    expect((bytes[8] ?? 0) >>> 6).toBe(2);
    expect(uuid.startsWith('-')).toBe(false);
    seen.add(uuid);
  }
  expect(seen.size).toBe(2000);
});

test('rejects the reserved ids below 100 as directory ids', () => {
  expect(isReservedDirectoryId(ZERO_UUID)).toBe(true);
  expect(isReservedDirectoryId(ONE_UUID)).toBe(true);
  const bytes = new Uint8Array(16);
  bytes[15] = 100;
  expect(isReservedDirectoryId(uuidFromBytes(bytes))).toBe(false);
});
