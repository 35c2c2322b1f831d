import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { FAULT_KINDS } from '../generate/faults.ts';
import { COMMAND_FLOORS } from './command-floors.ts';
import { FAULT_FLOORS } from './fault-floors.ts';
import { shortfalls } from './floors.ts';
import { LAW_FLOORS } from './law-floors.ts';
import { markFloors, marksOfSource, RARE, UNREACHED } from './marks.ts';

test('every coverage mark occurs once in the source, and the exception lists name only existing marks', () => {
  const marks = marksOfSource();
  expect(marks.length).toBeGreaterThan(100);
  expect(marks.filter((mark, index) => marks.indexOf(mark) !== index || mark.endsWith('?'))).toEqual([]);
  expect([...Object.keys(UNREACHED), ...RARE].filter((mark) => !marks.includes(mark))).toEqual([]);
});

test('reports a count below its minimum coverage, scaled to the seeds and allowing for chance', () => {
  const counters = new Counters();
  const floors = [{ name: 'a', least: 100 }];
  counters.add('a', 5);
  expect(shortfalls(floors, counters, 2_000)).toEqual([{ name: 'a', least: 100, count: 5, wanted: 6 }]);
  counters.add('a');
  expect(shortfalls(floors, counters, 2_000)).toEqual([]);
  counters.add('a', 193);
  expect(shortfalls(floors, counters, 20_000)).toEqual([{ name: 'a', least: 100, count: 199, wanted: 200 }]);
  counters.add('a');
  expect(shortfalls(floors, counters, 20_000)).toEqual([]);
  expect(shortfalls(floors, new Counters(), 999)).toEqual([]);
});

test('every kind of generated fault has a minimum coverage', () => {
  const named = FAULT_FLOORS.map(({ name }) => name);
  expect(FAULT_KINDS.filter((kind) => !named.includes(`fault.${kind}`))).toEqual([]);
});

test('no minimum coverage is zero', () => {
  const all = [...markFloors(), ...FAULT_FLOORS, ...COMMAND_FLOORS, ...LAW_FLOORS];
  expect(all.filter((floor) => floor.least <= 0)).toEqual([]);
});

test('every metadata invariant from M3 to M19 has a minimum coverage', () => {
  const laws = Array.from({ length: 17 }, (_, index) => `M${index + 3}`);
  expect(laws.filter((law) => !LAW_FLOORS.some(({ name }) => name.startsWith(`law.${law}: `)))).toEqual([]);
});
