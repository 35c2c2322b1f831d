import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import { rowOf } from '../../../src/metadata/topics.ts';
import type { DescribeStopImpactReply } from '../../../src/schema/commands/commands.ts';
import { createTopic, worldWith } from '../../cli/world-admin.ts';
import { changeSettings, createTopics, heartbeat, newIsr, startBroker, startKafkaBroker, topic } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const BROKERS = [1, 2, 3, 4];
const NAME = 'min.insync.replicas';

function impactOf(world: World, brokerIds: readonly number[], brokerMinInsyncReplicas = 0): DescribeStopImpactReply {
  return world.run({ kind: 'DescribeStopImpact', brokerIds, brokerMinInsyncReplicas }).reply as DescribeStopImpactReply;
}

function setMinimum(world: World, name: string, minimum: number): void {
  expect(changeSettings(world, { resourceType: 'TOPIC', resourceName: name }, { [NAME]: `${minimum}` })).toBeNull();
}

function setIsr(world: World, name: string, isr: readonly number[]): void {
  world.run(newIsr(world, isr[0] ?? -1, name, 0, { isr: isr.map((brokerId) => ({ brokerId, brokerEpoch: -1 })) }));
}

const randomTopic = fc.record({
  replicas: fc.shuffledSubarray(BROKERS, { minLength: 1 }),
  inSync: fc.integer({ min: 1, max: 4 }),
  minimum: fc.integer({ min: 1, max: 3 }),
});

test('predicts what happens to each partition when the brokers are really fenced', async () => {
  const seen = new Set<string>();
  const topics = fc.array(randomTopic, { minLength: 1, maxLength: 6 });
  await fc.assert(
    fc.property(topics, fc.subarray(BROKERS, { minLength: 1 }), (wanted, stopping) => {
      const world = activeWorld({ maxScanRowsPerStep: 32 });
      for (const id of BROKERS) startKafkaBroker(world, id);
      for (const [index, { replicas, inSync, minimum }] of wanted.entries()) {
        createTopic(world, `t${index}`, [replicas]);
        setMinimum(world, `t${index}`, minimum);
        setIsr(world, `t${index}`, replicas.slice(0, inSync));
      }
      const impact = impactOf(world, stopping);
      for (const id of stopping) world.run(heartbeat(world, id, { wantFence: true }));

      const { partitions } = world.state;
      const actual = wanted.flatMap(({ replicas, minimum }, index) => {
        const found = world.state.topics.byName(`t${index}`);
        if (found === undefined || !replicas.some((id) => stopping.includes(id))) return [];
        const row = rowOf(found, 0);
        if (partitions.leaderOf(row) < 0) return [[found.name, 'offline']];
        return partitions.isrOf(row).length < Math.min(minimum, replicas.length) ? [[found.name, 'underMinIsr']] : [];
      });
      expect(impact.topics.map(({ name, offline }) => [name, offline.count > 0 ? 'offline' : 'underMinIsr'])).toEqual(
        actual,
      );
      expect(impact.offlinePartitions + impact.underMinIsrPartitions).toBe(actual.length);
      for (const [, harm = ''] of actual) seen.add(harm);
    }),
  );
  expect([...seen].sort()).toEqual(['offline', 'underMinIsr']);
});

test("uses the brokers' min.insync.replicas only for topics without a value of their own", () => {
  const world = worldWith([null, null]);
  createTopic(world, 'default', [[1, 2]]);
  createTopic(world, 'own', [[1, 2]]);
  setMinimum(world, 'own', 1);
  expect(impactOf(world, [1]).topics).toEqual([]);
  expect(impactOf(world, [1], 2).topics).toMatchObject([{ name: 'default', minInsyncReplicas: 2 }]);
});

test('counts a replica that is catching up, but not one whose broker is already fenced', () => {
  const world = worldWith([null, null]);
  createTopic(world, 'orders', [[1, 2]]);
  setMinimum(world, 'orders', 2);
  world.run(heartbeat(world, 2, { wantFence: true }));
  expect(impactOf(world, [2]).underMinIsrPartitions).toBe(0);
  world.run(heartbeat(world, 2));
  expect(impactOf(world, [2]).underMinIsrPartitions).toBe(1);
});

test('counts the fenced broker that is the last member of an ISR, and expects nothing of it', () => {
  const world = worldWith([null, null]);
  createTopic(world, 'orders', [[1, 2]]);
  setIsr(world, 'orders', [1]);
  world.run(heartbeat(world, 1, { wantFence: true }));
  expect(impactOf(world, [1]).offlinePartitions).toBe(1);
  expect(impactOf(world, [2]).offlinePartitions).toBe(1);
});

test.each([
  ['is fenced', { wantFence: true }],
  ['is shutting down', { wantShutDown: true }],
])('expects an eligible leader replica to lead, unless it stops too or %s', (_name, leaving) => {
  const world = worldWith([null, null, null]);
  world.write([{ kind: 'FeatureLevel', name: ELR_FEATURE, level: 1 }]);
  createTopic(world, 'orders', [[1, 2]]);
  // A broker that leads nothing is fenced at once when it asks to shut down.
  createTopic(world, 'other', [[2, 3]]);
  setMinimum(world, 'orders', 2);
  setIsr(world, 'orders', [1]);
  expect(impactOf(world, [1])).toMatchObject({ offlinePartitions: 0, underMinIsrPartitions: 1 });
  expect(impactOf(world, [1, 2]).offlinePartitions).toBe(1);
  world.run(heartbeat(world, 2, leaving));
  expect(impactOf(world, [1]).offlinePartitions).toBe(1);
});

test('lists at most 1,000 topics and ten partitions of each, and counts all of them', () => {
  const world = activeWorld();
  startBroker(world, 1);
  createTopics(world, [topic('a', { partitions: 12, replicationFactor: 1 })]);
  createTopics(
    world,
    Array.from({ length: 1_000 }, (_, index) => topic(`t${index}`, { partitions: 1, replicationFactor: 1 })),
  );
  const { offlinePartitions, topics } = impactOf(world, [1]);
  expect([offlinePartitions, topics.length]).toEqual([1_012, 1_000]);
  expect(topics[0]?.offline).toEqual({ count: 12, examples: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], withoutSpare: 12 });
});

test('counts as without a spare exactly the harmed partitions that are as well as they can be', async () => {
  const seen = new Set<number>();
  await fc.assert(
    fc.property(randomTopic, ({ replicas, inSync, minimum }) => {
      const world = activeWorld();
      for (const id of BROKERS) startKafkaBroker(world, id);
      createTopic(world, 't', [replicas]);
      setMinimum(world, 't', minimum);
      const whenHealthy = impactOf(world, [1]).topics.length;
      const isr = replicas.slice(0, inSync);
      setIsr(world, 't', isr);
      const { lastingOffline, lastingUnderMinIsr } = impactOf(world, [1]);
      const counted = (lastingOffline?.withoutSpare ?? 0) + (lastingUnderMinIsr?.withoutSpare ?? 0);
      expect(counted).toBe(replicas.every((id) => id === 1 || isr.includes(id)) ? whenHealthy : 0);
      seen.add(counted);
    }),
  );
  expect(seen.size).toBe(2);
});

test('calls no harm lasting that ends when a silent broker is back, or when a move is done', () => {
  const world = worldWith([null, null, null]);
  createTopic(world, 'on-silent', [[2]]);
  createTopic(world, 'pair', [[1, 2]]);
  createTopic(world, 'moving', [[1]]);
  setMinimum(world, 'pair', 2);
  setMinimum(world, 'moving', 2);
  const topics = [{ name: 'moving', partitions: [{ partition: 0, replicas: [2] }] }];
  world.run({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange: true });
  const query = { kind: 'DescribeStopImpact', brokerIds: [1, 2], brokerMinInsyncReplicas: 0 } as const;
  expect(world.run({ ...query, silentBrokerIds: [2] }).reply).toMatchObject({
    offlinePartitions: 3,
    lastingOffline: { withoutSpare: 0, losingSeveral: 0 },
  });
  expect(world.run(query).reply).toMatchObject({ lastingOffline: { withoutSpare: 1, losingSeveral: 1 } });
});
