/** To repeat one seed with a trace, see `main.ts`. */
import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { drawPlan, SICKNESSES } from './plan.ts';
import { runSickness } from './run-sickness.ts';

const SEEDS = 30;
/** All seeds together must reach these. Otherwise the runs test less than they seem to. */
const REACHED = [
  ...[...SICKNESSES, 'overload', 'pausedMachine', 'crashedNode'].map((kind) => `fault.${kind}`),
  ...['broker-sick', 'broker-recovering', 'broker-well', 'broker-cut-off'].map((event) => `log.${event}`),
  ...['check.W1', 'check.W7', 'order'],
];

test('the controllers keep all invariants about sick brokers', () => {
  const counters = new Counters();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const world = runSickness(drawPlan(seed));
    expect(world.invariants.violation, `seed ${seed}`).toBeNull();
    counters.merge(world.counters);
  }
  expect(REACHED.filter((name) => counters.get(name) === 0)).toEqual([]);
});

test('the same seed generates the same events of a sickness', () => {
  const [one, other] = [runSickness(drawPlan(4)), runSickness(drawPlan(4))];
  expect(one.timeline.trace.hash()).toBe(other.timeline.trace.hash());
});
