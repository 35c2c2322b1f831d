import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { readBugs } from '../mutants/bundled-bugs.ts';

test.each(['sickness', 'comparison', 'zones', 'restart', 'restore', 'access', 'disks'])(
  'every planted bug of the profile %s applies to the current source',
  (profile) => {
    for (const { path } of readBugs(profile))
      expect(spawnSync('git', ['apply', '--check', path], { encoding: 'utf8' }).stderr, path).toBe('');
  },
);
