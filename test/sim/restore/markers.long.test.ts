/** Transactions across a stop of all brokers, and a restore. To repeat one seed, call `runMarkers` with it. */
import { expect, test } from 'vitest';
import { findBug, readBugs } from '../mutants/bundled-bugs.ts';
import { runMarkers } from './run-markers.ts';

const SEEDS = Array.from({ length: 40 }, (_, index) => index + 1);

test('no coordinator drops a marker when the brokers return one after the other', () => {
  const results = SEEDS.map((seed) => ({ seed, ...runMarkers(seed) }));
  expect(results.filter(({ violation }) => violation !== null)).toEqual([]);
  for (const isRestore of [false, true])
    expect(results.filter((one) => one.isRestore === isRestore && one.hadToWait).length).toBeGreaterThan(5);
});

test.each(readBugs('restore'))('finds the planted bug $name', async (bug) => {
  const { killer, output } = await findBug(bug);
  expect(bug.killers, output).toContain(killer);
});
