/** To repeat one seed with a trace, see `main.ts`. */
import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { SEPARATE_COVERAGE } from '../coverage/separate-coverage.ts';
import { drawPlan, HUNG_DEVICES } from './plan.ts';
import { runSickness } from './run-sickness.ts';

/** A link of the active controller is cut, and a topic has producers with acks=1. */
const CUT_OFF_SEED = 546;
/** A device with XFS hangs for more than 30 s, and a topic has producers with acks=1. */
const HUNG_DEVICE_SEED = 1803;
/** The same, but Linux lets a few writes through, and the broker still responds. */
const THROTTLED_SEED = 3053;
/** The only replica of a partition is lost for longer than a session, so its marker is first retried, then dropped. */
const TRANSACTIONS_SEED = 51;
/** The port of a leader is blocked, and its node cannot save the tails. */
const UNSAVED_SEED = 197;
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
  const chosen = [CUT_OFF_SEED, HUNG_DEVICE_SEED, THROTTLED_SEED, TRANSACTIONS_SEED, UNSAVED_SEED, RELAPSES_SEED];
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
