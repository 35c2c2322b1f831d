import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Outcome, Search } from './search.ts';

const ALL = Array.from({ length: 12 }, (_, number) => number);

function killedBy(run: (on: readonly number[]) => Outcome): readonly number[] | null {
  const trials = new Search().killedAmong(ALL);
  let step = trials.next();
  while (!step.done) step = trials.next(run(step.value));
  return step.value;
}

test('finds exactly the mutants that fail alone, though some hide others or fail only together', async () => {
  await fc.assert(
    fc.property(fc.subarray(ALL), fc.subarray(ALL, { minLength: 2 }), fc.subarray(ALL), (fatal, together, hiding) => {
      const killed = killedBy((on) => {
        const reached = on.filter((number) => !(hiding.includes(number - 1) && on.includes(number - 1)));
        const isReached = (number: number): boolean => reached.includes(number);
        return { hasFailed: fatal.some(isReached) || together.every(isReached), reached: new Set(reached) };
      });
      expect(new Set(killed)).toEqual(new Set(fatal));
    }),
  );
});

test('counts nothing for a test that fails whenever it runs again', () => {
  expect(killedBy(() => ({ hasFailed: true, reached: new Set(ALL) }))).toBeNull();
});
