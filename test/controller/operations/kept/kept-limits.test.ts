import { expect, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { KEEP_DELETED_TOPICS, MAX_KEPT_TOPICS } from '../../../../src/base/settings/kept-topics.ts';
import { canAllBeKept } from '../../../../src/controller/operations/kept/kept-limits.ts';
import { RecentDeletions } from '../../../../src/controller/operations/kept/recent-deletions.ts';
import type { DeleteTopicsReply } from '../../../../src/schema/commands/commands.ts';
import type { ListKeptTopicsReply } from '../../../../src/schema/commands/kept-topics.ts';
import { changeSettings } from '../../requests.ts';
import { KeptCluster, restoreCommand } from './kept-cluster.ts';

const CLUSTER = { resourceType: 'BROKER', resourceName: '' } as const;

function keepingAtMost(topics: number): KeptCluster {
  const cluster = new KeptCluster();
  expect(changeSettings(cluster.world, CLUSTER, { [MAX_KEPT_TOPICS]: `${topics}` })).toBeNull();
  return cluster;
}

function createAndDelete(cluster: KeptCluster, names: readonly string[]): void {
  for (const name of names) cluster.create(name, [[1]]);
  cluster.world.run({ kind: 'DeleteTopics', topics: names.map((name) => ({ name })) });
  cluster.pass(2_000);
}

function expectKept({ world, nodes }: KeptCluster, names: readonly string[]): void {
  const { topics } = world.run({ kind: 'ListKeptTopics' }).reply as ListKeptTopicsReply;
  expect(topics.map(({ name }) => name).sort()).toEqual(names);
  for (const { copies } of nodes) expect([...copies.values()].map(({ topic }) => topic.name).sort()).toEqual(names);
}

test('the oldest deleted topics make room for newer ones, and a restore says so', () => {
  const cluster = keepingAtMost(2);
  createAndDelete(cluster, ['a']);
  expectKept(cluster, ['a', 'orders']);
  createAndDelete(cluster, ['b']);
  expectKept(cluster, ['a', 'b']);
  expect(cluster.restore(restoreCommand())).toMatchObject({
    message: expect.stringContaining('The nodes keep the last 2 deleted topics for 6 hours'),
  });
});

test('with a time of 0, no topic can be restored, and the nodes keep no further one', () => {
  const cluster = new KeptCluster();
  createAndDelete(cluster, ['a']);
  expectKept(cluster, ['a', 'orders']);
  expect(changeSettings(cluster.world, CLUSTER, { [KEEP_DELETED_TOPICS]: '0' })).toBeNull();
  createAndDelete(cluster, ['b']);
  expect(cluster.world.run({ kind: 'ListKeptTopics' }).reply).toMatchObject({ keepMs: 0, topics: [] });
  for (const { copies } of cluster.nodes)
    expect([...copies.values()].map(({ topic }) => topic.name)).not.toContain('b');
  expect(cluster.restore(restoreCommand())).toMatchObject({
    message: expect.stringContaining(`because ${KEEP_DELETED_TOPICS} is 0`),
  });
});

test('a node that was down during a fail-over brings no displaced topic back', () => {
  const cluster = keepingAtMost(2);
  cluster.stop(cluster.nodes[2]);
  for (const name of ['a', 'b']) createAndDelete(cluster, [name]);
  cluster.failOver();
  cluster.resume(cluster.nodes[2]);
  cluster.pass(4_000);
  expectKept(cluster, ['a', 'b']);
});

test('no wall clock decides when a topic goes, and a fail-over does not start its time again', () => {
  const cluster = new KeptCluster();
  const { world } = cluster;
  expect(changeSettings(world, CLUSTER, { [KEEP_DELETED_TOPICS]: '60000' })).toBeNull();
  for (const jumpMs of [8 * 3_600_000, -16 * 3_600_000]) {
    world.wallErrorMs += jumpMs;
    cluster.pass(20_000);
    expectKept(cluster, ['orders']);
  }
  const { copies } = cluster.nodes[1];
  for (const [topicId, copy] of copies) copies.set(topicId, { ...copy, ageMs: 55_000 });
  cluster.failOver();
  cluster.pass(1_500);
  expectKept(cluster, ['orders']);
  cluster.pass(8_000);
  expectKept(cluster, []);
});

test('the first deletion in the log makes room, even if the clock has gone back since', () => {
  const cluster = keepingAtMost(2);
  cluster.world.wallErrorMs = -3_600_000;
  for (const name of ['a', 'b']) createAndDelete(cluster, [name]);
  expectKept(cluster, ['a', 'b']);
});

test.each([
  [[1, 2], 6 * 3_600_000],
  [[1, 3], undefined],
])('a deletion promises to keep a topic on the brokers %j only if one of their nodes can', (replicas, keptForMs) => {
  const cluster = new KeptCluster();
  cluster.create('a', [replicas]);
  for (const node of cluster.nodes) node.cannotKeep = node.id !== 2;
  cluster.pass(1_000);
  const { reply } = cluster.world.run({ kind: 'DeleteTopics', topics: [{ name: 'a' }] });
  expect((reply as DeleteTopicsReply).keptForMs).toBe(keptForMs);
});

test('the active controller knows how many bytes each node keeps', () => {
  const { world } = new KeptCluster([[1], [1], [2]]);
  expect(Object.fromEntries(world.controller.keptBytes())).toEqual({ 1: 2_048, 2: 1_024, 3: 0 });
});

test.each([
  [['a', 'b'], 6 * 3_600_000],
  [['a', 'b', 'c'], undefined],
])('a deletion promises to keep %j only if all of them fit', (names, keptForMs) => {
  const cluster = keepingAtMost(2);
  for (const name of names) cluster.create(name, [[1]]);
  const { reply } = cluster.world.run({ kind: 'DeleteTopics', topics: names.map((name) => ({ name })) });
  expect((reply as DeleteTopicsReply).keptForMs).toBe(keptForMs);
});

test('a topic with too many partitions cannot be kept', () => {
  const { state } = new KeptCluster().world;
  expect(canAllBeKept(state, [1, 20_000])).toBe(true);
  expect(canAllBeKept(state, [1, 20_001])).toBe(false);
  expect(canAllBeKept(state, new Array(11).fill(20_000))).toBe(false);
});

test('a follower remembers no more deletions than may be kept', () => {
  const cluster = keepingAtMost(2);
  const { state } = cluster.world;
  const deletions = new RecentDeletions(state);
  for (const name of ['a', 'b', 'c']) cluster.create(name, [[1]]);
  for (const name of ['a', 'b', 'c'])
    deletions.note(must(state.topics.byName(name), 'it exists').id, 1, cluster.world.now);
  expect(deletions.since(0).map(({ topic }) => topic.name)).toEqual(['b', 'c']);
});
