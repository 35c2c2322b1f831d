/** Tests with directories that are not writable. Root may write anywhere, so the built CLI runs as another user. */

import { spawnSync } from 'node:child_process';
import { chmodSync, chownSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { LOG_DIRECTORY } from '../../src/engine/storage/layout.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';

const dir = scratchForEachTest();

const CLI = resolve('bin/quorate');
const NOBODY = ['--reuid=65534', '--regid=65534', '--clear-groups'];

beforeAll(() => {
  expect(existsSync('dist/cli/main.js'), 'build first: npm run build').toBe(true);
});

function asNobody(file: string, ...command: readonly string[]) {
  const args = [CLI, ...command, '-c', file, '--node-id', '1'];
  const isRoot = process.getuid?.() === 0;
  const [program, all] = isRoot ? ['setpriv', [...NOBODY, process.execPath, ...args]] : [process.execPath, args];
  return spawnSync(program, all, { encoding: 'utf8' });
}

test('without permission, storage format prints one line, exits with 1 and changes nothing', () => {
  const file = join(dir, 'cluster.yaml');
  writeFileSync(file, 'controllers: [{id: 1, dir: mine/c1, listeners: {QUORATE: "127.0.0.1:19091"}}]\n');
  mkdirSync(join(dir, 'mine'));
  chmodSync(join(dir, 'mine'), 0o555);
  chmodSync(dir, 0o755);
  const { status, stderr } = asNobody(file, 'storage', 'format', '-t', 'vPeOCWypqUOSepEvx0cbog');
  expect({ status, stderr }).toEqual({
    status: 1,
    stderr: `error: cannot format ${join(dir, 'mine', 'c1')}: no permission to write in ${join(dir, 'mine')}. Nothing was changed\n`,
  });
  expect(readdirSync(join(dir, 'mine'))).toEqual([]);
  chmodSync(join(dir, 'mine'), 0o755);
});

test('doctor reports a log directory that is not writable', () => {
  const log = join(dir, 'c1', LOG_DIRECTORY);
  const file = join(dir, 'cluster.yaml');
  writeFileSync(file, 'controllers: [{id: 1, dir: c1, listeners: {QUORATE: "127.0.0.1:19091"}}]\n');
  mkdirSync(log, { recursive: true });
  chmodSync(dir, 0o755);
  chmodSync(join(dir, 'c1'), 0o777);
  if (process.getuid?.() === 0) chownSync(log, 65534, 65534);
  chmodSync(log, 0o555);
  const { status, stdout } = asNobody(file, 'doctor', '--timeout', '1');
  expect(stdout).toContain(`problem  directory  this user cannot read and write in ${log} (EACCES`);
  expect(status).toBe(10);
  chmodSync(log, 0o755);
});

test("log verify reports another user's files as unreadable, not as corrupt", () => {
  const file = join(dir, 'cluster.yaml');
  writeFileSync(file, 'controllers: [{id: 1, dir: c1, listeners: {QUORATE: "127.0.0.1:19091"}}]\n');
  const format = ['storage', 'format', '-t', 'vPeOCWypqUOSepEvx0cbog', '-c', file, '--node-id', '1'];
  expect(spawnSync(process.execPath, [CLI, ...format]).status).toBe(0);
  for (const path of [dir, join(dir, 'c1'), join(dir, 'c1', LOG_DIRECTORY)]) chmodSync(path, 0o755);
  const unreadable = join(dir, 'c1', LOG_DIRECTORY, 'quorum-state');
  chmodSync(unreadable, 0);
  const { status, stdout, stderr } = asNobody(file, 'log', 'verify');
  expect({ status, stdout, stderr }).toEqual({
    status: 1,
    stdout: '',
    stderr: `error: no permission to read ${unreadable}: run the command as the controller's user\n`,
  });
});
