/** With each bug of the folder `bugs`, the first invariant that breaks must be one that its header names. */
import { expect, test } from 'vitest';
import { findBug, readBugs } from '../mutants/bundled-bugs.ts';

test.each(readBugs('comparison'))('finds the planted bug $name', async (bug) => {
  const { killer, output } = await findBug(bug);
  expect(bug.killers, output).toContain(killer);
  // An invariant of the run itself breaks first. The messages must show the harm too.
  if (bug.killers.includes('D5')) expect(output).toContain('violation.D5');
});
