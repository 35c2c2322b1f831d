/**
 * Programs that were installed without being built: as npm does with --ignore-scripts, and in a checkout with
 * --omit=dev.
 */

import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { scratchForEachTest } from '../fixtures/scratch.ts';

const dir = scratchForEachTest();

beforeEach(() => {
  copyFileSync('package.json', join(dir, 'package.json'));
  mkdirSync(join(dir, 'bin'));
});

/** Runs a copy of the program in an otherwise empty directory. */
function run(program: string): { readonly status: number | null; readonly stderr: string } {
  const copy = join(dir, 'bin', basename(program));
  copyFileSync(program, copy);
  const { status, stderr } = spawnSync(copy, ['--version'], { encoding: 'utf8' });
  return { status, stderr };
}

test('in an unbuilt checkout, bin/quorate says in one line how to build it', () => {
  mkdirSync(join(dir, 'src'));
  const stderr = `error: Quorate is not built yet: run \`npm ci --include=dev && npm run build\` in ${dir}/\n`;
  expect(run('bin/quorate')).toEqual({ status: 1, stderr });
});

test('in a package without build output, bin/quorate says in one line how to install it', () => {
  const todo = 'build a tarball with `npm ci && npm pack` in a clone, and install that in place of this package';
  expect(run('bin/quorate')).toEqual({ status: 1, stderr: `error: Quorate is not built yet: ${todo}\n` });
});

test('in an unbuilt checkout, the log broker says in one line how to build it', () => {
  const { status, stderr } = run('examples/log-broker/log-broker');
  expect(status).toBe(1);
  expect(stderr).toMatch(
    /^error: the log broker is not built yet: run `npm ci --include=dev && npm run build` in .*\n$/,
  );
});
