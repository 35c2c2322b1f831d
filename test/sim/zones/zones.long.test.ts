/** To repeat one seed with a trace, see `main.ts`. */
import { expect, test } from 'vitest';
import { drawPlan } from './plan.ts';
import { runZones } from './run-zones.ts';

test.each([
  { seed: 23, kind: 'cutZones', handOvers: 1, cutOff: 0, what: "two of five brokers lose the leader's zone" },
  { seed: 71, kind: 'isolatedZone', handOvers: 0, cutOff: 2, what: 'a zone is cut off' },
  { seed: 81, kind: 'shortCut', handOvers: 0, cutOff: 0, what: 'a zone is cut off for 2 s' },
  { seed: 25, kind: 'anyCut', handOvers: 0, cutOff: 0, what: 'no voter reaches more brokers' },
  { seed: 261, kind: 'anyCut', handOvers: 1, cutOff: 0, what: 'the first voter to report misses a broker' },
])('the rules keep all invariants when $what', ({ seed, kind, handOvers, cutOff }) => {
  const plan = drawPlan(seed);
  expect(plan.kind).toBe(kind);
  const { violations, on } = runZones(plan);
  expect(violations).toEqual([]);
  const { counters } = on.world;
  expect([counters.get('log.broker-cut-off'), counters.get('cutOff')]).toEqual([handOvers, cutOff]);
});
