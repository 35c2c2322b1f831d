import { gzipSync, zstdCompressSync } from 'node:zlib';
import { compressionsAlgorithms } from '@platformatic/kafka';
import { expect, test } from 'vitest';
import { limitDecompression } from '../../../src/brokers/console/decompression.ts';

limitDecompression();

test("decompresses Snappy both in Java's block framing and as raw data", () => {
  const { compressSync, decompressSync } = compressionsAlgorithms.snappy;
  const header = Buffer.from([0x82, ...Buffer.from('SNAPPY'), 0, 0, 0, 0, 1, 0, 0, 0, 1]);
  const raw = (text: string): Buffer => compressSync(Buffer.from(text));
  const block = (text: string): Buffer => Buffer.concat([Buffer.from([0, 0, 0, raw(text).length]), raw(text)]);
  expect(decompressSync(Buffer.concat([header, block('one'), block(' two')])).toString()).toBe('one two');
  expect(decompressSync(raw('one')).toString()).toBe('one');
});

test.each([
  ['gzip', gzipSync],
  ['zstd', zstdCompressSync],
] as const)('refuses a batch of %s that is too large when decompressed', (name, compress) => {
  const { decompressSync } = compressionsAlgorithms[name];
  expect(decompressSync(compress('one')).toString()).toBe('one');
  expect(() => decompressSync(compress(Buffer.alloc(65 * 1024 * 1024)))).toThrow('larger than 64 MB');
});
