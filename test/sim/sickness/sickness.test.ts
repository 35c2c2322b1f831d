import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { readBugs } from '../mutants/bundled-bugs.ts';

test('every planted bug about sick brokers applies to the current source', () => {
  for (const { path } of readBugs('sickness'))
    expect(spawnSync('git', ['apply', '--check', path], { encoding: 'utf8' }).stderr, path).toBe('');
});
