import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { closestName, didYouMean } from '../../../src/base/text/closest-name.ts';

/** The definition, with a table of all starts of the two texts. */
function edits(a: string, b: string): number {
  const table = new Map<string, number>();
  const at = (i: number, j: number): number => (i === 0 || j === 0 ? i + j : (table.get(`${i} ${j}`) ?? Number.NaN));
  for (let i = 1; i <= a.length; i++)
    for (let j = 1; j <= b.length; j++) {
      const ways = [at(i - 1, j) + 1, at(i, j - 1) + 1, at(i - 1, j - 1) + Number(a[i - 1] !== b[j - 1])];
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) ways.push(at(i - 2, j - 2) + 1);
      table.set(`${i} ${j}`, Math.min(...ways));
    }
  return at(a.length, b.length);
}

test('finds the first of the names with the fewest edits, if those are within the limit', async () => {
  const name = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 9 });
  await fc.assert(
    fc.property(name, fc.array(name, { maxLength: 4 }), fc.nat(8), (typed, names, max) => {
      const fewest = Math.min(max, ...names.map((one) => edits(typed, one)));
      expect(closestName(typed, names, max)).toBe(names.find((one) => edits(typed, one) === fewest) ?? null);
    }),
    { numRuns: 1_000 },
  );
});

test('suggests a very long name with a few mistakes, and none with many', () => {
  const name = 'orders.'.repeat(20_000);
  expect(didYouMean(`x${name}y`, [name])).toBe(` (did you mean ${name}?)`);
  expect(didYouMean(name.replaceAll('d', 't'), [name])).toBe('');
});
