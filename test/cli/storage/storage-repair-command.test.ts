import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import { offset } from '../../../src/base/ids.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import { lockDirectory } from '../../../src/engine/storage/directory-lock.ts';
import { readFormatted } from '../../../src/engine/storage/format.ts';
import { LOG_DIRECTORY } from '../../../src/engine/storage/layout.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import type { QuorumDescription } from '../../../src/schema/descriptions.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { FakeAdmin } from '../fake-admin.ts';
import { writeClusterFile, writeLogDirectory } from '../log-directory.ts';
import { type Outcome, run } from '../run-in-process.ts';

const HEALTH = {
  kind: 'CheckHealth',
  partitions: 0,
  offlinePartitions: 0,
  underReplicatedPartitions: 0,
  underMinIsrPartitions: 0,
  failedDirectories: [],
} as const;
/** In the middle of the first segment. */
const DAMAGED_BYTE = 150;

const dir = scratchForEachTest();
const own = join(dir, 'c1');

beforeEach(() => {
  writeClusterFile(dir, [1, 2, 3]);
  mkdirSync(own);
  writeLogDirectory(own);
});

function firstSegment(): string {
  const [name = ''] = readdirSync(join(own, LOG_DIRECTORY)).filter((file) => file.endsWith('.log'));
  return join(own, LOG_DIRECTORY, name);
}

function damage(): void {
  const bytes = readFileSync(firstSegment());
  bytes.writeUInt8(bytes.readUInt8(DAMAGED_BYTE) ^ 0xff, DAMAGED_BYTE);
  writeFileSync(firstSegment(), bytes);
}

function directoryId(): Uuid {
  return readFormatted(new NodeDisk(own)).metaProperties.directoryId;
}

/** The other two controllers, led by controller 2, with all committed records. */
function others(more: Partial<QuorumDescription> = {}): FakeAdmin {
  const admin = new FakeAdmin({ CheckHealth: () => HEALTH });
  const voters = admin.quorum.voters.map((voter) =>
    voter.id === 1 ? { ...voter, directoryId: directoryId() } : voter,
  );
  admin.quorum = { ...admin.quorum, clusterId: 'log-cluster', highWatermark: offset(120), voters, ...more };
  return admin;
}

async function repair(admin: FakeAdmin | QuorateError, ...args: string[]): Promise<Outcome> {
  const asked: string[] = [];
  const outcome = await run(['storage', 'repair', '-c', join(dir, 'cluster.yaml'), '--node-id', '1', ...args], {
    openAdmin: async ({ bootstrap }) => {
      asked.push(...bootstrap);
      if (admin instanceof QuorateError) throw admin;
      return admin;
    },
  });
  expect(asked.includes('127.0.0.1:19091')).toBe(false);
  return outcome;
}

function files(): string[] {
  return readdirSync(own, { recursive: true, encoding: 'utf8' })
    .filter((name) => !name.includes('.lock'))
    .sort();
}

test('a dry run reports the corruption, the plan and the next steps, and changes nothing', async () => {
  damage();
  const before = files();
  const { exitCode, out } = await repair(others(), '--dry-run');
  expect(exitCode).toBe(0);
  expect(out).toContain('damaged: __cluster_metadata-0/00000000000000000000.log at byte');
  expect(out).toContain('controller 2 leads epoch 7; the others have everything that is committed, up to offset 120');
  expect(out).toContain('this is one of its 3 voters');
  expect(out).toMatch(
    /2\. quorate quorum describe --replication .*\n {2}3\. quorate quorum replace-controller --controller-id 1/,
  );
  expect(out).toContain('Nothing was changed. To do it, use --yes');
  expect(files()).toEqual(before);
});

test('with --yes, moves all files aside, assigns a new directory id and reports what it did', async () => {
  damage();
  const old = directoryId();
  const damaged = readFileSync(firstSegment());
  const name = firstSegment().slice(own.length);
  const admin = others();
  const { exitCode, out } = await repair(admin, '--yes', '-o', 'json');
  expect(exitCode).toBe(0);
  const reported = JSON.parse(out);
  expect(reported).toMatchObject({
    done: true,
    role: 'voter',
    directoryId: old,
    asideDirectory: `before-repair-${old}`,
  });
  expect(directoryId()).toBe(reported.newDirectoryId);
  expect(directoryId()).not.toBe(old);
  expect(readFileSync(join(own, reported.asideDirectory, name))).toEqual(damaged);
  expect(readdirSync(join(own, LOG_DIRECTORY))).toEqual(['quorum-state']);
  expect(JSON.parse(readFileSync(join(own, reported.auditFile), 'utf8'))).toMatchObject({ directoryId: old });
  expect(admin.asked).toMatchObject([{ kind: 'CheckHealth' }]);
});

test('requires exactly one of --dry-run and --yes', async () => {
  expect((await repair(others())).exitCode).toBe(2);
  expect((await repair(others(), '--dry-run', '--yes')).exitCode).toBe(2);
});

test.each<[name: string, admin: () => FakeAdmin | QuorateError, why: string]>([
  [
    'no controller is reachable',
    () => new QuorateError('UNREACHABLE', 'nobody answers'),
    'this directory may hold data that no other controller has',
  ],
  [
    'the quorum cannot commit without this controller',
    () => {
      const admin = others();
      admin.replies.CheckHealth = () => {
        throw new QuorateError('OUTCOME_UNKNOWN', 'no majority within 5000 ms');
      };
      return admin;
    },
    'no leader can commit without this controller (no majority within 5000 ms)',
  ],
  [
    'the controllers belong to another cluster',
    () => others({ clusterId: 'elsewhere' }),
    'the leader belongs to cluster elsewhere',
  ],
])('refuses and changes nothing if %s', async (_name, admin, why) => {
  const before = files();
  const { exitCode, err } = await repair(admin(), '--yes');
  expect(exitCode).toBe(5);
  expect(err).toContain(why);
  expect(files()).toEqual(before);
});

test.each([
  ['changed', (text: string) => text.replace('node.id=1', 'node.id=2'), 'is corrupt'],
  ['of another kind', () => 'version=2\n', 'version 2 is not supported'],
  ['missing', () => null, 'is not formatted'],
])('rejects a meta.properties that is %s, and names the directory', async (_name, damaged, why) => {
  const admin = others();
  const file = join(own, 'meta.properties');
  const text = damaged(readFileSync(file, 'utf8'));
  if (text === null) rmSync(file);
  else writeFileSync(file, text);
  const before = files();
  const { exitCode, err } = await repair(admin, '--yes');
  expect([exitCode, err]).toEqual([5, expect.stringContaining(why)]);
  expect(err).toContain(own);
  expect(files()).toEqual(before);
});

test('reports that a file in place of the directory cannot be repaired', async () => {
  const admin = others();
  rmSync(own, { recursive: true });
  writeFileSync(own, 'precious');
  const { exitCode, err } = await repair(admin, '--yes');
  expect([exitCode, err]).toEqual([1, `error: cannot repair ${own}: ${own} is not a directory. Nothing was changed\n`]);
});

test('reports a missing certificate as a usage error, not as a problem of the quorum', async () => {
  const { exitCode, err } = await repair(new QuorateError('INVALID_ARGUMENT', 'cannot read the key file x'), '--yes');
  expect([exitCode, err]).toEqual([2, 'error: cannot read the key file x\n']);
});

test('refuses while a controller is running on the directory', async () => {
  const lock = lockDirectory(own);
  try {
    const { exitCode, err } = await repair(others(), '--yes');
    expect(exitCode).toBe(5);
    expect(err).toContain('in use');
  } finally {
    lock.release();
  }
});

test('refuses if the configuration names no other controller', async () => {
  writeClusterFile(dir, [1]);
  const { exitCode, err } = await repair(others(), '--yes');
  expect(exitCode).toBe(5);
  expect(err).toContain('there is no leader to repair it from');
});

test('tells a node with a broker to start with quorate server', async () => {
  const file = join(dir, 'server.properties');
  const lines = [
    'process.roles=broker,controller',
    'node.id=1',
    'controller.quorum.voters=1@127.0.0.1:19091,2@127.0.0.1:19092,3@127.0.0.1:19093',
    'controller.listener.names=CONTROLLER',
    'listeners=PLAINTEXT://127.0.0.1:19191,CONTROLLER://127.0.0.1:19091',
    `log.dirs=${join(dir, 'logs')}`,
  ];
  writeFileSync(file, lines.join('\n'));
  cpSync(own, join(dir, 'logs', '__cluster_metadata-1'), { recursive: true });
  const { out } = await run(['storage', 'repair', '-c', file, '--dry-run'], { openAdmin: async () => others() });
  expect(out).toContain(`1. quorate server -c ${file}\n`);
});
