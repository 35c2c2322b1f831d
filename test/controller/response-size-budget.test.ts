/** Queries whose responses are too large to send. */

import { expect, test } from 'vitest';
import { decodeResultFrame, encodeResultFrame } from '../../src/schema/command-frames.ts';
import type { ReadCommand } from '../../src/schema/commands/commands.ts';
import { createTopics, named, startBroker, topic, worldOf } from './requests.ts';
import { activeWorld, type World } from './world.ts';

const QUERIES: readonly ReadCommand[] = [
  { kind: 'ListTopics' },
  { kind: 'DescribeTopics', topics: null },
  { kind: 'DescribeTopics', topics: [{ name: 'a' }, { name: 'none' }, { name: 'a' }] },
  { kind: 'DescribeBrokers', brokerIds: null },
  { kind: 'DescribeBrokers', brokerIds: [1, 7, 1] },
];

function cluster(maxResponseBytes?: number): World {
  const world = activeWorld(maxResponseBytes === undefined ? {} : { maxResponseBytes });
  startBroker(world, 1, { logDirs: [named('one'), named('two')], rack: 'r' });
  startBroker(world, 2);
  const configs = [{ name: 'leader.replication.throttled.replicas', value: '0:1,'.repeat(50).slice(0, -1) }];
  const topics = [topic('a', { partitions: 20, configs }), topic('b', { partitions: 3, replicationFactor: 2 })];
  createTopics(world, topics);
  return world;
}

function bytesOf(reply: unknown): number {
  const frame = encodeResultFrame(1, { kind: 'reply', reply: reply as never });
  expect(decodeResultFrame('commands', frame)).toHaveLength(1);
  return frame.length;
}

test.each(QUERIES)('answers $kind if the response fits the size limit', (query) => {
  const reply = cluster().run(query).reply;
  expect(cluster(bytesOf(reply)).run(query).reply).toEqual(reply);
});

test.each(QUERIES)('rejects $kind if the response would exceed the size limit', (query) => {
  const capacity = Math.ceil(bytesOf(cluster().run(query).reply) / 10);
  expect(cluster(capacity).run(query).reply).toMatchObject({ code: 'MESSAGE_TOO_LARGE' });
});

test('rejects a request that repeats a topic until the response is too large', () => {
  const world = worldOf('native', { maxResponseBytes: 100_000 });
  createTopics(world, [topic('a', { partitions: 1000 })]);
  const again = (times: number) =>
    world.run({ kind: 'DescribeTopics', topics: Array.from({ length: times }, () => ({ name: 'a' })) }).reply;
  expect(again(4)).toMatchObject({ kind: 'DescribeTopics' });
  expect(again(5)).toMatchObject({ code: 'MESSAGE_TOO_LARGE' });
});

test('rejects a request that repeats a large config until the response is too large', () => {
  const world = worldOf('native');
  const configs = [{ name: 'follower.replication.throttled.replicas', value: `0:${'1'.repeat(1_000_000)}` }];
  createTopics(world, [topic('a', { partitions: 1, configs })]);
  const topics = Array.from({ length: 50 }, () => ({ name: 'a' }));
  expect(world.run({ kind: 'DescribeTopics', topics }).reply).toMatchObject({ code: 'MESSAGE_TOO_LARGE' });
});

test("counts neither configs nor directories for Kafka's Metadata, which has a larger limit", () => {
  const all = { kind: 'DescribeTopics', topics: null } as const;
  expect(cluster(130).run(all).reply).toMatchObject({ code: 'MESSAGE_TOO_LARGE' });
  expect(cluster(130).run({ ...all, ignoresConfigs: true }).reply).toMatchObject({ topics: { length: 2 } });
  expect(cluster(100).run({ ...all, ignoresConfigs: true }).reply).toMatchObject({ code: 'MESSAGE_TOO_LARGE' });
});
