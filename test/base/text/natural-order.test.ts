import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { naturalOrder } from '../../../src/base/text/natural-order.ts';

test('compares numbers by value, wherever they are in a name', () => {
  const inOrder = [
    'a',
    'a-1',
    'a-2-b10',
    'a-10-b2',
    'a-10-b10',
    't',
    't0',
    't01',
    't1',
    't2',
    't10',
    `t${'9'.repeat(20)}`,
  ];
  expect(inOrder.toReversed().toSorted(naturalOrder)).toEqual(inOrder);
});

test('is a total order in which only identical names are equal', async () => {
  const name = fc.stringMatching(/^[ab0-2.]{0,5}$/);
  await fc.assert(
    fc.property(name, name, name, (a, b, c) => {
      expect(Math.sign(naturalOrder(a, b))).toBe(0 - Math.sign(naturalOrder(b, a)));
      expect(naturalOrder(a, b) === 0).toBe(a === b);
      if (naturalOrder(a, b) < 0 && naturalOrder(b, c) < 0) expect(naturalOrder(a, c)).toBeLessThan(0);
    }),
    { numRuns: 2_000 },
  );
});
