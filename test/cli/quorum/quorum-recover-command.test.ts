import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { openSilentAdmin } from '../fake-admin.ts';
import { writeLogDirectory } from '../log-directory.ts';
import { type Outcome, type RunEnvironment, run } from '../run-in-process.ts';

const dir = scratchForEachTest();
const own = join(dir, 'survivor');

beforeEach(() => {
  mkdirSync(own);
  writeLogDirectory(own);
});

/** The directory is that of controller 1 of the cluster `log-cluster`. */
function recover(
  how: string,
  { nodeId = 1, clusterId = 'log-cluster' } = {},
  more: RunEnvironment = {},
): Promise<Outcome> {
  const controllers = [1, 2, 3].map((id) => {
    const of = id === nodeId ? 'survivor' : `c${id}`;
    return `  - {id: ${id}, dir: ${of}, listeners: {QUORATE: "127.0.0.1:1909${id}"}}`;
  });
  const file = join(dir, 'cluster.yaml');
  writeFileSync(file, `clusterId: ${clusterId}\ncontrollers:\n${controllers.join('\n')}\n`);
  const openAdmin = openSilentAdmin;
  return run(['quorum', 'recover', '-c', file, '--node-id', String(nodeId), ...how.split(' ')], { openAdmin, ...more });
}

/** The names and contents of all files except the lock. */
function content(): readonly string[] {
  return readdirSync(own, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== '.lock')
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((path) => `${path} ${readFileSync(path).toString('base64')}`);
}

test.each(['--dry-run', '--accept-data-loss'])(
  'with %s, rejects the directory of another node or cluster and changes nothing',
  async (how) => {
    const before = content();
    const otherNode = await recover(how, { nodeId: 2 });
    expect(otherNode.err).toContain(`the node id is 2, but ${join(own, 'meta.properties')} has node.id=1`);
    expect(otherNode.exitCode).toBe(5);
    const otherCluster = await recover(how, { clusterId: 'another' });
    expect(otherCluster.err).toContain('the cluster id is another');
    expect(otherCluster.exitCode).toBe(5);
    expect(content()).toEqual(before);
  },
);

test('rejects corrupt files, and names their directory', async () => {
  writeFileSync(join(own, 'bootstrap.checkpoint'), 'no snapshot');
  const before = content();
  const { exitCode, err } = await recover('--accept-data-loss');
  expect([exitCode, err]).toEqual([1, expect.stringContaining(`error: CORRUPT: ${own}: bootstrap.checkpoint`)]);
  expect(content()).toEqual(before);
});

test("inspects the node's directory in a dry run without changing it, and then recovers it", async () => {
  const before = content();
  const looked = await recover('--dry-run');
  expect(looked.err).toBe('');
  expect(looked.out).toContain('Nothing was changed.');
  expect(content()).toEqual(before);
  const done = await recover('--accept-data-loss');
  expect(done.err).toContain(`Controller 1 will be the only voter, with the log in ${own}`);
  expect(done.out).toContain('controller 1 is the only voter');
  const written = /written .+/.exec(looked.out)?.[0];
  expect(written).toMatch(/^written 20/);
  // Only a snapshot is left, and it has the cluster id too.
  expect((await recover('--dry-run')).out).toContain(written);
});

test('changes nothing without --yes if QUORATE_CONFIRM=always', async () => {
  const before = content();
  expect((await recover('--accept-data-loss', {}, { mustConfirm: true })).exitCode).toBe(2);
  expect(content()).toEqual(before);
  expect((await recover('--accept-data-loss --yes', {}, { mustConfirm: true })).exitCode).toBe(0);
});
