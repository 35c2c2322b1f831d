/** To repeat one seed with a trace, see `main.ts`. */
import { expect, test } from 'vitest';
import { drawPlan } from './plan.ts';
import { runZones } from './run-zones.ts';

test.each([
  { seed: 70, kind: 'cutZones', what: 'the link between two other zones is cut', sendingAway: 0 },
  { seed: 195, kind: 'cutZones', what: "a zone loses the active controller's zone", sendingAway: 2 },
  { seed: 31, kind: 'cutBroker', what: 'one broker loses the active controller', sendingAway: 1 },
  { seed: 64, kind: 'isolatedZone', what: 'a zone is cut off', sendingAway: 2 },
  { seed: 109, kind: 'shortCut', what: 'a cut lasts for 2 s', sendingAway: 0 },
  { seed: 1162, kind: 'cutLargeRack', what: 'most brokers are cut off for less than a session', sendingAway: 0 },
  { seed: 8, kind: 'cutZones', what: 'the probes do not show all links', sendingAway: 0 },
])('the rules keep all invariants when $what', ({ seed, kind, sendingAway }) => {
  const plan = drawPlan(seed);
  expect(plan.kind).toBe(kind);
  const { violations, on } = runZones(plan);
  expect(violations).toEqual([]);
  expect(on.world.counters.get('cutOff')).toBe(sendingAway);
});
