/** With each bug of the folder `bugs`, the first invariant that breaks must be one that its header names. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { plant, readBugs } from './bugs.ts';

const MAX_SEEDS = 400;

test.each(readBugs())('finds the planted bug $name', async (bug) => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-planted-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const args = [await plant(bug, directory), `${MAX_SEEDS}`, `${bug.seed}`, '--bail'];
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(bug.killers, stdout + stderr).toContain(/^seed \d+: (J\d)/.exec(stdout)?.[1]);
});
