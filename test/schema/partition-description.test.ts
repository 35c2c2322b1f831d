import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { messageOf } from '../../src/base/error.ts';
import { SeededRandom } from '../../src/base/random.ts';
import { repeated } from '../../src/schema/fields.ts';
import { message } from '../../src/schema/message.ts';
import { declaredPartition, partitionDescription } from '../../src/schema/partition-description.ts';

const byHand = message({ partitions: [1, repeated(partitionDescription)] });
const declared = message({ partitions: [1, repeated(declaredPartition)] });
const samples = fc.nat().map((seed) => declared.sample(new SeededRandom(seed)));

function outcomeOf(work: () => unknown): unknown {
  try {
    return work();
  } catch (thrown) {
    return messageOf(thrown);
  }
}

test('writes the bytes of the declaration, and reads them back', async () => {
  await fc.assert(
    fc.property(samples, (value) => {
      expect(byHand.encode(value)).toEqual(declared.encode(value));
      expect(byHand.decode(declared.encode(value))).toEqual(value);
    }),
  );
});

test('gives the value or the error of the declaration for damaged bytes', async () => {
  await fc.assert(
    fc.property(samples, fc.nat(), fc.nat(255), (value, at, byte) => {
      const bytes = declared.encode(value);
      bytes[at % bytes.length] = byte;
      expect(outcomeOf(() => byHand.decode(bytes))).toEqual(outcomeOf(() => declared.decode(bytes)));
    }),
    { numRuns: 2_000 },
  );
});

test.each([{ leaderEpoch: 2 ** 31 }, { isr: [1.5] }])('refuses to write %j', (wrong) => {
  const partitions = [{ ...declaredPartition.sample(new SeededRandom(1)), ...wrong }];
  expect(() => byHand.encode({ partitions })).toThrow(/^(leader epoch|isr) must be a 32-bit integer/);
});
