/** To repeat one seed with a trace, see `main.ts`. */
import { expect, test } from 'vitest';
import { drawPlan } from './plan.ts';
import { runComparison } from './run-comparison.ts';

test.each([
  { seed: 61, kind: 'frozenBroker', what: 'a long pause behind a load balancer' },
  { seed: 5311, kind: 'cutZones', what: "a cut between the active controller's zone and another" },
  { seed: 873, kind: 'cutZones', what: 'such a cut, if no broker can be fenced' },
])('the watch is no worse than doing nothing at $what', ({ seed, kind }) => {
  const plan = drawPlan(seed);
  expect(plan.incidents).toMatchObject([{ kind }]);
  expect(runComparison(plan).violations).toEqual([]);
});
