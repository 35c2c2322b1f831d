import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { minimize } from './list-removal.ts';

test('keeps only the items that a failure needs, in order', async () => {
  const problem = fc
    .uniqueArray(fc.nat(60), { maxLength: 30 })
    .chain((items) => fc.record({ items: fc.constant(items), needed: fc.subarray(items) }));
  await fc.assert(
    fc.property(problem, ({ items, needed }) => {
      const left = minimize(items, (some) => needed.every((item) => some.includes(item)));
      expect(left).toEqual(needed);
    }),
  );
});

test('the minimized list still fails, and passes without any one of its items', async () => {
  const items = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 20 });
  await fc.assert(
    fc.property(items, (numbers) => {
      const sum = numbers.reduce((a, b) => a + b, 0);
      const fails = (some: readonly number[]): boolean => some.reduce((a, b) => a + b, 0) * 2 >= sum;
      const left = minimize(numbers, fails);
      expect(fails(left)).toBe(true);
      for (const index of left.keys()) expect(fails(left.toSpliced(index, 1))).toBe(false);
    }),
  );
});
