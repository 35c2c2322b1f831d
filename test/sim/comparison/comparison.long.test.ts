/** To repeat one seed with a trace, see `main.ts`. */
import { expect, test } from 'vitest';
import { drawPlan } from './plan.ts';
import { runComparison } from './run-comparison.ts';

test.each([
  { seed: 5636, kind: 'hungDisk', what: 'a long hang behind a load balancer' },
  { seed: 181, kind: 'cutZones', what: 'a cut between two zones' },
])('the watch is no worse than doing nothing at $what', ({ seed, kind }) => {
  const plan = drawPlan(seed);
  expect(plan.incidents).toMatchObject([{ kind }]);
  const { violations, on } = runComparison(plan);
  expect(violations).toEqual([]);
  const { counters } = on.world;
  expect(counters.get('single.waitedMs.on')).toBeLessThan(counters.get('single.waitedMs.off'));
});

test.each([
  { seed: 4479, kinds: ['frozenBroker'], what: 'a short pause of a leader with acks=0' },
  {
    seed: 3,
    kinds: ['frozenBroker', 'lostMachine'],
    what: 'the pause of the only follower, and the death of its leader',
  },
])('the watch costs no message at $what', ({ seed, kinds }) => {
  const plan = drawPlan(seed);
  expect(plan.incidents.map(({ kind }) => kind)).toEqual(kinds);
  expect(runComparison(plan).violations).toEqual([]);
});
