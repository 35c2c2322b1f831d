import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROLE_CHANGE_CAUSES } from '../../../src/raft/role-change-reason.ts';
import { SingleNode } from './single-node.ts';
import { SmallCluster } from './small-cluster.ts';

const SCRIPTS = join(import.meta.dirname, '..', '..', 'raft', 'scripts');
/**
 * Causes that only the driver can produce. They are tested below, except for a record that cannot be applied, which
 * would be a bug.
 */
const OF_THE_DRIVER = ['no-space', 'not-writable'];

function reported(node: SingleNode): string[] {
  return node.roleChanges.map(({ from, to, cause }) => `${from} -> ${to}: ${cause}`);
}

function create(name: string): Parameters<SingleNode['submit']>[0] {
  const topic = { name, partitions: 1, replicationFactor: 1, assignments: null, configs: [] };
  return { kind: 'CreateTopics', topics: [topic], validateOnly: false };
}

test('every cause of a role change in raft appears in a golden script', () => {
  const stories = readdirSync(SCRIPTS).map((file) => readFileSync(join(SCRIPTS, file), 'utf8'));
  const shown = new Set(stories.flatMap((text) => [...text.matchAll(/ -> \w+: .*\(([a-z-]+)\)$/gm)].map((m) => m[1])));
  const missing = Object.keys(ROLE_CHANGE_CAUSES).filter((cause) => !shown.has(cause));
  expect(missing.sort()).toEqual(OF_THE_DRIVER);
});

test('reports the first election with its wall time, epoch and leader', () => {
  const node = new SingleNode();
  expect(reported(node)).toEqual([
    'unattached -> prospective: no-leader',
    'prospective -> candidate: pre-vote-won',
    'candidate -> leader: election-won',
  ]);
  expect(node.roleChanges.at(-1)).toEqual({
    wallMs: 0,
    epoch: 1,
    from: 'candidate',
    to: 'leader',
    leaderId: 1,
    cause: 'election-won',
    reason: 'elected by 1',
  });
});

test('reports each of several role changes in one turn with its own epoch and leader', () => {
  const node = new SingleNode();
  const place = (): unknown[] => node.roleChanges.map(({ to, epoch, leaderId }) => [to, epoch, leaderId]);
  expect(place()).toEqual([
    ['prospective', 0, null],
    ['candidate', 1, null],
    ['leader', 1, 1],
  ]);
  node.roleChanges.length = 0;
  node.crash();
  expect(place()).toEqual([
    ['prospective', 1, null],
    ['candidate', 2, null],
    ['leader', 2, 1],
  ]);
});

test('a leader whose disk stalls resigns with the cause slow-flush, and another controller takes over', () => {
  const cluster = new SmallCluster([1, 2, 3], []);
  cluster.until('a leader', () => cluster.leader !== null);
  const slow = cluster.leader ?? 0;
  cluster.stalledDisks.add(slow);
  cluster.driver(slow).submit({ kind: 'CheckHealth' }, () => undefined);
  cluster.until('another leader', () => cluster.leader !== null && cluster.leader !== slow);
  const causes = cluster.events(slow).flatMap(({ event, detail }) => (event === 'role-changed' ? [detail.cause] : []));
  expect(causes).toContain('slow-flush');
});

test('a leader whose disk stalls keeps leading if the disks of the others stall too', () => {
  const cluster = new SmallCluster([1, 2, 3], []);
  cluster.until('a leader', () => cluster.leader !== null);
  const leader = cluster.leader ?? 0;
  const { epoch } = cluster.driver(leader).status();
  for (const id of [1, 2, 3]) cluster.stalledDisks.add(id);
  cluster.driver(leader).submit({ kind: 'CheckHealth' }, () => undefined);
  cluster.until('a stall', () => cluster.events(leader).some(({ event }) => event === 'flush-stalled'));
  expect(cluster.driver(leader).status()).toMatchObject({ role: 'leader', epoch });
});

test('a sole controller keeps leading when its disk stalls', () => {
  const node = new SingleNode();
  node.addBroker(1);
  node.roleChanges.length = 0;
  node.submit(create('t'));
  node.settleWithoutDisk();
  node.advanceWithoutDisk(10_000);
  expect(reported(node)).toEqual([]);
  expect(node.events).toContain('flush-stalled');
});

test('a stall of the disk is logged once, and so is the next one', () => {
  const node = new SingleNode();
  node.addBroker(1);
  for (const stalls of [1, 2]) {
    node.submit({ kind: 'CheckHealth' });
    node.settleWithoutDisk();
    for (let step = 0; step < 3; step++) node.advanceWithoutDisk(10_000);
    expect(node.events.filter((event) => event === 'flush-stalled')).toHaveLength(stalls);
    node.settle();
  }
});

test('a leader whose disk is full resigns with the cause no-space', () => {
  const node = new SingleNode();
  node.addBroker(1);
  node.roleChanges.length = 0;
  node.disk.fault = (op) => (op.kind === 'preallocate' ? { code: 'NO_SPACE', message: 'full' } : null);
  for (let n = 0; n < 1000 && node.roleChanges.length === 0; n++) {
    node.submit(create(`t${n}`));
    node.settle();
  }
  expect(reported(node)[0]).toBe('leader -> resigned: no-space');
  expect(node.driver.status().diskIsFull).toBe(true);
});
