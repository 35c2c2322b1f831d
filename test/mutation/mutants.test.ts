import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { mutantsOf, withSwitches } from './mutants.ts';

const SOURCE = `const SIZE = 1 + 1; // …
function f(a, b) { assert(a > 0); if (a < b && b) return Math.max(a, SIZE); return a - b; }`;
const MUTANTS = mutantsOf('f.ts', SOURCE);

function call(args: string, isMutantOn: (number: number) => boolean): unknown {
  const source = withSwitches(SOURCE, new Map(MUTANTS.entries()));
  return runInNewContext(`${source}; f(${args})`, { assert: () => undefined, isMutantOn });
}

test('changes conditions, operators and methods, but neither constants nor assertions', () => {
  const replacements = ['true', 'false', 'a < b', 'b', '(a) <= (b)', 'Math.min(a, SIZE)', '(a) + (b)'];
  expect(MUTANTS.map(({ replacement }) => replacement)).toEqual(replacements);
  expect(MUTANTS.map((_, on) => call('3, 3', (number) => number === on))).toEqual([3, 0, 0, 3, 3, 0, 6]);
});

test('notes which mutants a call reaches, and leaves its result alone', () => {
  const reached = new Set<number>();
  const note = (number: number): boolean => {
    reached.add(number);
    return false;
  };
  expect(call('1, 3', note)).toBe(2);
  expect(reached).toEqual(new Set([0, 1, 2, 3, 4, 5]));
});
