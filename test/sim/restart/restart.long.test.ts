/** To repeat one seed with a trace, see `main.ts`. */
import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { SEPARATE_COVERAGE } from '../coverage/separate-coverage.ts';
import { bugsToPlant, findBug, readBugs } from '../mutants/bundled-bugs.ts';
import { drawPlan } from './plan.ts';
import { runRestart } from './run-restart.ts';

const BUGS = readBugs('restart');
/** All seeds together must reach these. */
const REACHED = Object.keys(SEPARATE_COVERAGE.restart.counts);

/** The first seed of each fault and each obstacle. */
function seedsOfEachKind(): readonly number[] {
  const seeds = new Map<string, number>();
  for (let seed = 200; seed > 0; seed--) {
    const { faults, obstacle } = drawPlan(seed);
    for (const { kind } of [...faults, obstacle]) seeds.set(kind, seed);
  }
  return [...seeds.values()];
}

test('rolling restarts keep all invariants through faults', async () => {
  const counters = new Counters();
  for (const seed of new Set([...seedsOfEachKind(), ...BUGS.map((bug) => bug.seed)])) {
    const { violation, cluster } = await runRestart(drawPlan(seed));
    expect(violation, `seed ${seed}`).toBeNull();
    counters.merge(cluster.counters);
  }
  expect(REACHED.filter((name) => counters.get(name) === 0)).toEqual([]);
});

test('a restart completes after a node with many partitions has stopped beside a slow link', async () => {
  const faults = [
    { kind: 'stoppedNode', node: 1, peer: 2, atMs: 10_000, durationMs: 3_000 },
    { kind: 'slowLink', node: 2, peer: 3, atMs: 10_650, durationMs: 20_000 },
  ] as const;
  const world = await runRestart({ ...drawPlan(1009), faults, demotedNodes: [], obstacle: { kind: 'none' } });
  expect([world.violation, world.job?.state]).toEqual([null, 'COMPLETED']);
});

test('the same seed generates the same events of a restart', async () => {
  const [one, other] = [await runRestart(drawPlan(4)), await runRestart(drawPlan(4))];
  expect(one.cluster.timeline.trace.hash()).toBe(other.cluster.timeline.trace.hash());
});

test.each(bugsToPlant('restart', ['stops-a-leader', 'done-when-started']))(
  'finds the planted bug $name',
  async (bug) => {
    const { killer, output } = await findBug(bug);
    expect(bug.killers, output).toContain(killer);
  },
);
