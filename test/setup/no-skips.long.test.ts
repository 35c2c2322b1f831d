import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { scratchForAllTests } from '../fixtures/scratch.ts';

const emptyDir = scratchForAllTests();

test.each([
  ['fails in CI', '1', 'promtool', 1],
  ['passes elsewhere', '', 'promtool', 0],
  ['passes in CI if the selected test is optional', '1', 'hadolint', 0],
])('a run that lacks a tool %s', (_name, TEST_NO_SKIPS, tool, exitCode) => {
  const args = ['node_modules/vitest/vitest.mjs', 'run', '--project', 'unit', 'deploy/checkers', '-t', tool];
  const env = { PATH: emptyDir, TEST_NO_SKIPS };
  const { status, stderr } = spawnSync(process.execPath, args, { env, encoding: 'utf8' });
  expect([status, stderr.includes(`checkers.test.ts: ${tool} accepts`)], stderr).toEqual([exitCode, exitCode === 1]);
});
