import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { concatenated } from '../../../../src/base/bytes.ts';
import { renameVoter } from '../../../../src/net/kafka/log/rename-voter.ts';
import { WireError } from '../../../../src/net/kafka/wire/wire-error.ts';
import { topicBatch, votersBatch } from './voter-batches.ts';

const ALIAS = 2_147_483_646;

test('gives the bytes that the batches would have with the other id, and leaves the original alone', async () => {
  const anyBatch = fc.oneof(fc.string(), fc.uniqueArray(fc.integer({ min: 0, max: 5 }), { minLength: 1 }));
  const logOf = (batches: readonly (string | number[])[], id: number): Uint8Array =>
    concatenated(
      batches.map((batch) =>
        typeof batch === 'string' ? topicBatch(batch) : votersBatch(batch.map((each) => (each === 1 ? id : each))),
      ),
    );
  await fc.assert(
    fc.property(fc.array(anyBatch, { maxLength: 5 }), (batches) => {
      // A Buffer, because its slices share their memory.
      const original = Buffer.from(logOf(batches, 1));
      const { bytes, reachesMetadata } = renameVoter(original, 1, ALIAS);
      expect(Buffer.compare(bytes, logOf(batches, ALIAS))).toBe(0);
      expect(Buffer.compare(original, logOf(batches, 1))).toBe(0);
      expect(reachesMetadata).toBe(batches.some((batch) => typeof batch === 'string'));
    }),
  );
});

test('leaves an incomplete batch at the end as it is', () => {
  const last = votersBatch([1, 2]);
  for (let length = 0; length < last.length; length++) {
    const ending = (first: Uint8Array): Uint8Array => concatenated([first, last.subarray(0, length)]);
    const { bytes } = renameVoter(ending(votersBatch([1])), 1, ALIAS);
    expect(Buffer.compare(bytes, ending(votersBatch([ALIAS])))).toBe(0);
  }
});

test('rejects a damaged batch instead of giving it a valid checksum', () => {
  const damaged = votersBatch([1, 2]);
  damaged[damaged.length - 20] = 0xee;
  expect(() => renameVoter(damaged, 1, ALIAS)).toThrow(/checksum/);
  const endless = topicBatch('a');
  new DataView(endless.buffer, endless.byteOffset).setInt32(8, -12);
  expect(() => renameVoter(endless, 1, ALIAS)).toThrow(WireError);
});
