/** To repeat one seed: `npm run sim -- --profile hand-back --seed 4711 --trace`. */
import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { reportOf } from './report.ts';
import { runHandBack } from './run-hand-back.ts';

/** For all seeds together. */
const MIN_COVERAGE: Readonly<Record<string, number>> = {
  'handBack.complete': 10,
  'handBack.undone': 2,
  'handBack.kafkaLeftOver': 2,
  'crash.at.conversion': 2,
};

test('rolling hand-backs keep all invariants, and reach the rare states', async () => {
  const counters = new Counters();
  for (let seed = 1; seed <= 30; seed++) {
    const world = await runHandBack(seed);
    expect(reportOf(world)).toBeNull();
    counters.merge(world.counters);
  }
  for (const [name, min] of Object.entries(MIN_COVERAGE)) expect(counters.get(name), name).toBeGreaterThanOrEqual(min);
  expect(counters.get('handBack.logsApart')).toBeLessThanOrEqual(1);
});

test('rolling hand-backs of controllers without a broker keep all invariants', async () => {
  const counters = new Counters();
  for (let seed = 1; seed <= 10; seed++) {
    const world = await runHandBack(seed, null, false);
    expect(reportOf(world)).toBeNull();
    counters.merge(world.counters);
  }
  for (const name of ['handBack.complete', 'crash.at.conversion']) expect(counters.get(name), name).toBeGreaterThan(0);
});
