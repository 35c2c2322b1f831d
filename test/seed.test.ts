import * as fc from 'fast-check';
import { expect, test } from 'vitest';

test('property tests draw the same values in every run', async () => {
  const seed = Number(process.env.QUORATE_FUZZ_SEED ?? 1);
  expect(await fc.sample(fc.nat(), { numRuns: 20 })).toEqual(await fc.sample(fc.nat(), { seed, numRuns: 20 }));
});
