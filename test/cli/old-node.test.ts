/** npm only warns if Node is older than package.json allows. So the program must refuse that Node itself. */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const OLDEST = Number(JSON.parse(readFileSync('package.json', 'utf8')).engines.node.replace('>=', ''));

function runOnNode(version: string): SpawnSyncReturns<string> {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  return spawnSync(process.execPath, ['--import', pretend, 'bin/quorate', '--version'], { encoding: 'utf8' });
}

test('refuses an older Node than package.json allows, and says what to install', () => {
  const version = `${OLDEST - 1}.9.0`;
  expect(runOnNode(version)).toMatchObject({
    status: 1,
    stdout: '',
    stderr: expect.stringContaining(`error: Quorate needs Node ${OLDEST}, but this is Node ${version}: install it`),
  });
});

test('runs on the oldest Node that package.json allows', () => {
  expect(runOnNode(`${OLDEST}.0.0`)).toMatchObject({ status: 0, stderr: '' });
});
