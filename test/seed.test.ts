import fc from 'fast-check';
import { expect, test } from 'vitest';

test('property tests draw the same values in every run', () => {
  const seed = Number(process.env.QUORATE_FUZZ_SEED ?? 1);
  expect(fc.sample(fc.nat(), 20)).toEqual(fc.sample(fc.nat(), { seed, numRuns: 20 }));
});
