/** Finds the end of a run of zeros in a file that is read in chunks. */
import { expect, test } from 'vitest';
import { ChunkedFile } from '../../../src/engine/storage/chunked-file.ts';
import type { DiskReader } from '../../../src/engine/storage/disk.ts';

const CHUNK = 4096;

function fileOf(bytes: Uint8Array): ChunkedFile {
  const disk: Pick<DiskReader, 'size' | 'readSync'> = {
    size: () => bytes.length,
    readSync: (_path, position, length) => bytes.subarray(position, position + length),
  };
  return new ChunkedFile(disk as DiskReader, 'log', CHUNK);
}

test.each([0, 1, CHUNK - 1, CHUNK, 2 * CHUNK + 7, 3 * CHUNK - 1])(
  'finds a non-zero byte at position %i from any earlier position',
  (at) => {
    const bytes = new Uint8Array(3 * CHUNK);
    bytes[at] = 1;
    const file = fileOf(bytes);
    for (const from of [0, at >> 1, at]) expect(file.nextNonZero(from)).toBe(at);
    expect(file.nextNonZero(at + 1)).toBe(null);
  },
);

test('finds a non-zero byte in a chunk of identical bytes', () => {
  expect(fileOf(new Uint8Array(CHUNK).fill(7)).nextNonZero(5)).toBe(5);
});
