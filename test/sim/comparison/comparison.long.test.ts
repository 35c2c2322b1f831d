/** To repeat one seed with a trace, see `main.ts`. */
import { expect, test } from 'vitest';
import { drawPlan } from './plan.ts';
import { runComparison } from './run-comparison.ts';

test.each([
  { seed: 207, kind: 'hungDisk', what: 'a long hang behind a load balancer' },
  { seed: 181, kind: 'cutZones', what: 'a cut between two zones' },
  { seed: 463, kind: 'cutZones', what: "a cut between the active controller's zone and another" },
])('the watch is no worse than doing nothing at $what', ({ seed, kind }) => {
  const plan = drawPlan(seed);
  expect(plan.incidents).toMatchObject([{ kind }]);
  const { violations, on } = runComparison(plan);
  expect(violations).toEqual([]);
  const { counters } = on.world;
  expect(counters.get('single.waitedMs.on')).toBeLessThan(counters.get('single.waitedMs.off'));
});
