/** CI has no time to plant the bugs, so it only checks that the seeds which find them pass without them. */
import { expect, test } from 'vitest';
import { findBug, readBugs } from '../mutants/bundled-bugs.ts';
import { drawPlan } from './plan.ts';
import { runForgetting } from './run-forgetting.ts';

test.each(readBugs('forgetting'))('does not have the bug $name', ({ seed }) => {
  expect(runForgetting(drawPlan(seed)).violation).toBeNull();
});

if (process.env.QUORATE_ALL_BUGS === '1') {
  test.each(readBugs('forgetting'))('finds the planted bug $name', async (bug) => {
    const { killer, output } = await findBug(bug);
    expect(bug.killers, output).toContain(killer);
  });
}
