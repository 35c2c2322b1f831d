/** To repeat one seed with a trace, see `main.ts`. */
import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { SEPARATE_COVERAGE } from '../coverage/separate-coverage.ts';
import { drawPlan, HUNG_DEVICES } from './plan.ts';
import { runSickness } from './run-sickness.ts';

/** A link is cut, and only one of two topics without idempotence is named. */
const CUT_OFF_SEED = 354;
/** A link between two other brokers is cut, so the controller drops followers. */
const BROKEN_LINK_SEED = 330;
/** A device with XFS hangs for more than 30 s, and a topic has producers with acks=1. */
const HUNG_DEVICE_SEED = 3944;
/** Such a device lets a few writes through, the broker still responds, and the gate is open. */
const THROTTLED_SEED = 15293;
/** A partition's only replica is frozen for longer than a session, so its marker is first retried, then dropped. */
const TRANSACTIONS_SEED = 494;
/** A port is blocked three times, so that its broker must wait for a minute before it leads again. */
const RELAPSES_SEED = 113;
/** All seeds together must reach these. Otherwise the runs test less than they seem to. */
const REACHED = Object.keys(SEPARATE_COVERAGE.sickness.counts);

/** The first seed of each story and mode, of each sickness but a hung device, and of each kind of crash. */
function seedsOfEachKind(): readonly number[] {
  const seeds = new Map<string, number>();
  for (let seed = 200; seed > 0; seed--) {
    const { story, mode, faults } = drawPlan(seed);
    if (HUNG_DEVICES.some((kind) => kind === faults[0]?.kind)) continue;
    seeds.set(`${story} ${story === 'oneSick' || story === 'load' ? faults[0]?.kind : mode}`, seed);
    for (const { kind } of faults)
      if (mode === 'on' && (kind === 'crashedNode' || kind === 'resetNetwork')) seeds.set(kind, seed);
  }
  return [...new Set(seeds.values())];
}

test('the controllers keep all invariants about sick brokers', () => {
  const counters = new Counters();
  const chosen = [CUT_OFF_SEED, BROKEN_LINK_SEED, HUNG_DEVICE_SEED, THROTTLED_SEED, TRANSACTIONS_SEED, RELAPSES_SEED];
  for (const seed of [...seedsOfEachKind(), ...chosen]) {
    const world = runSickness(drawPlan(seed));
    expect(world.violation, `seed ${seed}`).toBeNull();
    counters.merge(world.counters);
  }
  expect(counters.get('check.W18')).toBeGreaterThan(0);
  expect(REACHED.filter((name) => counters.get(name) === 0)).toEqual([]);
});

test('the same seed generates the same events of a sickness', () => {
  const [one, other] = [runSickness(drawPlan(4)), runSickness(drawPlan(4))];
  expect(one.timeline.trace.hash()).toBe(other.timeline.trace.hash());
});
