/** With each bug of the folder `bugs`, the first invariant that breaks must be one that its header names. */
import { expect, test } from 'vitest';
import { findBug, readBugs } from '../mutants/bundled-bugs.ts';

/** Releases up to 0.5.0 had these bugs. Planting all others takes a minute, so only the nightly workflow does it. */
const RELEASED = ['trusts-old-acls', 'verdict-at-arrival', 'deletes-on-another-state', 'stream-outlives-its-right'];
const BUGS = readBugs('access').filter(({ name }) => process.env.QUORATE_ALL_BUGS === '1' || RELEASED.includes(name));

test.each(BUGS)('finds the planted bug $name', async (bug) => {
  const { killer, output } = await findBug(bug);
  expect(bug.killers, output).toContain(killer);
});
