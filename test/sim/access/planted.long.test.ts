/** With each bug of the folder `bugs`, the first invariant that breaks must be one that its header names. */
import { expect, test } from 'vitest';
import { bugsToPlant, findBug } from '../mutants/bundled-bugs.ts';

/** Releases up to 0.5.0 had these bugs. */
const RELEASED = ['trusts-old-acls', 'verdict-at-arrival', 'deletes-on-another-state', 'stream-outlives-its-right'];

test.each(bugsToPlant('access', RELEASED))('finds the planted bug $name', async (bug) => {
  const { killer, output } = await findBug(bug);
  expect(bug.killers, output).toContain(killer);
});
