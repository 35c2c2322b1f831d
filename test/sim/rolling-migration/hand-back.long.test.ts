/** To repeat one seed: `npm run sim -- --profile hand-back --seed 4711 --trace`. */
import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { SEPARATE_COVERAGE } from '../coverage/separate-coverage.ts';
import { reportOf } from './report.ts';
import { runHandBack } from './run-hand-back.ts';

const COVERAGE = SEPARATE_COVERAGE['hand-back'];

test('rolling hand-backs keep all invariants, and reach the rare states', async () => {
  const counters = new Counters();
  for (let seed = 1; seed <= COVERAGE.seeds; seed++) {
    const world = await runHandBack(seed);
    expect(reportOf(world)).toBeNull();
    counters.merge(world.counters);
  }
  for (const [name, min] of Object.entries(COVERAGE.counts))
    expect(counters.get(name), name).toBeGreaterThanOrEqual(min);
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
