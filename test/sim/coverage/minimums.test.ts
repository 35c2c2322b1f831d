import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { FAULT_KINDS } from '../generate/faults.ts';
import { COMMAND_COVERAGE } from './command-coverage.ts';
import { FAULT_COVERAGE } from './fault-coverage.ts';
import { INVARIANT_COVERAGE } from './invariant-coverage.ts';
import { markCoverage, marksOfSource, RARE, UNREACHED } from './marks.ts';
import { shortfalls } from './minimums.ts';

test('every coverage mark occurs once in the source, and the exception lists name only existing marks', () => {
  const marks = marksOfSource();
  expect(marks.length).toBeGreaterThan(100);
  expect(marks.filter((mark, index) => marks.indexOf(mark) !== index || mark.endsWith('?'))).toEqual([]);
  expect([...Object.keys(UNREACHED), ...RARE].filter((mark) => !marks.includes(mark))).toEqual([]);
});

test('reports a count below its minimum coverage, scaled to the seeds and allowing for chance', () => {
  const counters = new Counters();
  const minimums = [{ name: 'a', min: 100 }];
  counters.add('a', 5);
  expect(shortfalls(minimums, counters, 2_000)).toEqual([{ name: 'a', min: 100, count: 5, wanted: 6 }]);
  counters.add('a');
  expect(shortfalls(minimums, counters, 2_000)).toEqual([]);
  counters.add('a', 193);
  expect(shortfalls(minimums, counters, 20_000)).toEqual([{ name: 'a', min: 100, count: 199, wanted: 200 }]);
  counters.add('a');
  expect(shortfalls(minimums, counters, 20_000)).toEqual([]);
});

test('every kind of generated fault has a minimum coverage', () => {
  const named = FAULT_COVERAGE.map(({ name }) => name);
  expect(FAULT_KINDS.filter((kind) => !named.includes(`fault.${kind}`))).toEqual([]);
});

test('no minimum coverage is zero', () => {
  const all = [...markCoverage(), ...FAULT_COVERAGE, ...COMMAND_COVERAGE, ...INVARIANT_COVERAGE];
  expect(all.filter((minimum) => minimum.min <= 0)).toEqual([]);
});

test('every metadata invariant from M3 to M19 has a minimum coverage', () => {
  const invariants = Array.from({ length: 17 }, (_, index) => `M${index + 3}`);
  expect(
    invariants.filter((oracle) => !INVARIANT_COVERAGE.some(({ name }) => name.startsWith(`invariant.${oracle}: `))),
  ).toEqual([]);
});
