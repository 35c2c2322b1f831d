import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FairLimiter } from '../../src/base/collections/fair-limiter.ts';

test('takes the oldest item from the owner that has the most, until the shares are equal', () => {
  const ended: string[] = [];
  const limiter = new FairLimiter<string>('streams', 4, (item) => ended.push(item));
  const admitted = (owner: string, count: number): readonly boolean[] =>
    Array.from({ length: count }, (_, index) => limiter.tryAdd(owner, `${owner} ${index}`));
  expect(admitted('bob', 5)).toEqual([true, true, true, true, false]);
  expect(admitted('alice', 3)).toEqual([true, true, false]);
  expect(ended).toEqual(['bob 0', 'bob 1']);
  expect(limiter.use()).toEqual({ name: 'streams', inUse: 4, limit: 4, refused: 4 });
});

test('counts a large item as several', () => {
  const ended: string[] = [];
  const limiter = new FairLimiter<string>('calls', 10, (item) => ended.push(item));
  for (const item of ['a', 'b', 'c']) limiter.tryAdd('bob', item, 3);
  expect([limiter.tryAdd('alice', 'huge', 9), limiter.tryAdd('alice', 'd', 5)]).toEqual([false, true]);
  expect([ended, limiter.size]).toEqual([['a', 'b'], 8]);
});

test('keeps its limit, and refuses only an owner that has nearly the most', async () => {
  const steps = fc.array(fc.record({ owner: fc.constantFrom('a', 'b', 'c'), isAdded: fc.boolean() }), {
    size: 'medium',
  });
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 6 }), steps, (limit, drawn) => {
      const open = new Set<{ readonly owner: string }>();
      const limiter = new FairLimiter<{ readonly owner: string }>('items', limit, (item) => open.delete(item));
      const itemsOf = (owner: string) => [...open].filter((item) => item.owner === owner);
      for (const { owner, isAdded } of drawn) {
        const item = isAdded ? { owner } : (itemsOf(owner)[0] ?? { owner });
        if (!isAdded) {
          limiter.delete(item);
          open.delete(item);
        } else if (limiter.tryAdd(owner, item)) open.add(item);
        else for (const other of 'abc') expect(itemsOf(other).length).toBeLessThanOrEqual(itemsOf(owner).length + 1);
        expect([...limiter]).toEqual([...open]);
        expect(open.size).toBeLessThanOrEqual(limit);
      }
    }),
  );
});
