import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { higherSums } from './sums.ts';

function countersOf(counts: Readonly<Record<string, number>>): Counters {
  const counters = new Counters();
  for (const [name, count] of Object.entries(counts)) counters.add(`several.${name}`, count);
  return counters;
}

test('the sums fail if the watch makes partitions wait longer or tears more transactions', () => {
  const waits = { 'waitedMs.on': 2, 'waitedMs.off': 1 };
  const tears = { 'tornTransactions.on': 92, 'tornTransactions.off': 59 };
  expect(higherSums(countersOf({ seeds: 100, ...waits, ...tears }))).toEqual([
    { line: expect.stringContaining('waitedMs is 2 with the watch, and 1 without'), isKnown: false },
    { line: expect.stringContaining('tornTransactions is 92 with the watch, and 59 without'), isKnown: false },
  ]);
});

test('a few more torn transactions are a known failure, which names its goal and its limit', () => {
  const counts = { seeds: 100, 'tornTransactions.on': 91, 'tornTransactions.off': 59 };
  expect(higherSums(countersOf(counts))).toEqual([
    { line: expect.stringContaining('the goal is 59, and the limit is 91'), isKnown: true },
  ]);
});

test('the sums pass if they are equal, or if only named topics lose more messages', () => {
  const counts = { seeds: 100, 'waitedMs.on': 1, 'waitedMs.off': 1, 'lostInNamedTopics.on': 9 };
  expect(higherSums(countersOf(counts))).toEqual([]);
});

test('the sums of a few seeds say nothing', () => {
  expect(higherSums(countersOf({ seeds: 3, 'waitedMs.on': 2, 'waitedMs.off': 1 }))).toBeNull();
});
