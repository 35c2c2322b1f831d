/** To repeat one seed with a trace, see `main.ts`. */
import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { ACCESS_COVERAGE } from './coverage.ts';
import { drawPlan } from './plan.ts';
import { runAccess } from './run-access.ts';

/** Together they have every fault, five voters, a snapshot, and both values of allow.everyone.if.no.acl.found. */
const SEEDS = [4, 5, 8, 10, 15];
/** A few seeds need not make every command write, because that depends on the state. */
const REACHED = Object.keys(ACCESS_COVERAGE).filter((name) => !name.startsWith('wrote.'));

test('nothing is written or delivered without a right, while ACLs change and controllers fail', () => {
  const counters = new Counters();
  for (const seed of SEEDS) {
    const world = runAccess(drawPlan(seed));
    expect(world.violation, `seed ${seed}`).toBeNull();
    counters.merge(world.counters);
  }
  expect(REACHED.filter((name) => counters.get(name) === 0)).toEqual([]);
});

test('the same seed generates the same requests and faults', () => {
  const [one, other] = [runAccess(drawPlan(4)), runAccess(drawPlan(4))];
  expect(one.timeline.trace.hash()).toBe(other.timeline.trace.hash());
});
