/** To repeat one seed with a trace, see `main.ts`. */
import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { bugsToPlant, findBug } from '../mutants/bundled-bugs.ts';
import { drawPlan, FAULTS } from './plan.ts';
import { DisksRun } from './run-disks.ts';

test('jobs between disks keep all invariants through faults', () => {
  const counters = new Counters();
  for (let seed = 1; seed <= 40; seed++) {
    const run = new DisksRun(drawPlan(seed)).run();
    expect(run.violation, `seed ${seed}`).toBeNull();
    counters.merge(run.counters);
  }
  expect(FAULTS.filter((kind) => counters.get(`fault.${kind}`) === 0)).toEqual([]);
});

test.each(bugsToPlant('disks', ['ignores-the-source', 'waits-for-a-standing-copy']))(
  'finds the planted bug $name',
  async (bug) => {
    const { killer, output } = await findBug(bug);
    expect(bug.killers, output).toContain(killer);
  },
);
