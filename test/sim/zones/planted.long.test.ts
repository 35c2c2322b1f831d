/** With each bug of the folder `bugs`, the first invariant that breaks must be one that its header names. */
import { expect, test } from 'vitest';
import { bugsToPlant, findBug } from '../mutants/bundled-bugs.ts';

test.each(bugsToPlant('zones', ['holds-its-clients']))('finds the planted bug $name', async (bug) => {
  const { killer, output } = await findBug(bug);
  expect(bug.killers, output).toContain(killer);
});
