import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { withoutHidden } from '../../../src/controller/access/hidden-topics.ts';
import { demotedBrokerIds, demotionOf } from '../../../src/metadata/demotions.ts';
import { ELIGIBLE_LEADER_REPLICAS, ELR_FEATURE, METADATA_VERSION } from '../../../src/metadata/features.ts';
import { defaultMinimums } from '../../../src/metadata/min-isr.ts';
import { totalOffsetSpan } from '../../../src/metadata/records.ts';
import { unfinishedMoveWarnings } from '../../../src/migration/kafka-files/unfinished-work.ts';
import type { DescribeLeadershipsReply } from '../../../src/schema/commands/commands.ts';
import { countRows, noCounts } from '../../../src/server/metrics/row-counts.ts';
import { hiding } from '../access/clients.ts';
import { BROKERS, catchUp, moveWorld, partitionsNamed, successorOf } from '../operations/moves/move-world.ts';
import { changeSettings, createTopics, demotion, heartbeat, named, startBroker, topic } from '../requests.ts';
import type { World } from '../world.ts';

const ENABLE_ELR = [
  { kind: 'FeatureLevel', name: METADATA_VERSION, level: ELIGIBLE_LEADER_REPLICAS },
  { kind: 'FeatureLevel', name: ELR_FEATURE, level: 1 },
] as const;

function create(world: World, lists: readonly (readonly number[])[]): void {
  createTopics(world, [topic('t', { assignments: lists.map((replicas, partition) => ({ partition, replicas })) })]);
}

/** Lets time pass while the brokers that serve send heartbeats. */
function pass(world: World, ms: number): void {
  for (const { brokerId } of world.state.brokers.active()) world.run(heartbeat(world, brokerId));
  world.nowMs += ms;
  while (world.tick() !== null);
}

const leaders = (world: World): number[] => partitionsNamed(world, 't').map(({ leader }) => leader);
const promote = (world: World, brokerId: number): unknown =>
  world.run({ kind: 'PromoteBrokers', brokerIds: [brokerId], validateOnly: false });

test('moves exactly the leaders that it has announced, to undemoted members of the ISR, and changes nothing else', async () => {
  const lists = fc.array(fc.shuffledSubarray([...BROKERS], { minLength: 1 }), { minLength: 1, maxLength: 12 });
  const some = (minLength: number): fc.Arbitrary<number[]> => fc.subarray([...BROKERS], { minLength });
  await fc.assert(
    fc.property(lists, some(0), some(0), some(1), fc.boolean(), (replicas, fenced, back, demoted, hasElr) => {
      const world = moveWorld({ autoLeaderRebalance: false });
      if (hasElr) world.write(ENABLE_ELR);
      create(world, replicas);
      changeSettings(world, { resourceType: 'TOPIC', resourceName: 't' }, { 'unclean.leader.election.enable': 'true' });
      for (const id of fenced) world.run({ ...heartbeat(world, id), wantFence: true });
      for (const id of back) world.run(heartbeat(world, id));
      pass(world, 1);
      const before = partitionsNamed(world, 't');
      const said = world.run({ kind: 'DescribeLeaderships', brokerIds: demoted }).reply as DescribeLeadershipsReply;
      world.run(demotion(demoted, { force: true }));
      pass(world, 1);
      const expected = before.map((partition) => {
        const successor = partition.replicas.find((id) => partition.isr.includes(id) && !demoted.includes(id));
        if (!demoted.includes(partition.leader) || successor === undefined) return partition;
        const { leaderEpoch, partitionEpoch } = partition;
        return { ...partition, leader: successor, leaderEpoch: leaderEpoch + 1, partitionEpoch: partitionEpoch + 1 };
      });
      expect(partitionsNamed(world, 't')).toEqual(expected);
      expect(said.movablePartitions).toBe(expected.filter((partition) => !before.includes(partition)).length);
      expect(said.keptPartitions).toBe(expected.filter(({ leader }) => demoted.includes(leader)).length);
    }),
    { numRuns: 100 },
  );
});

test('moves many leaders in steps of a limited size', () => {
  const world = moveWorld({ maxElectionsPerTick: 10 });
  create(world, new Array<number[]>(35).fill([1, 2]));
  world.run(demotion([1]));
  const sizes = [0, 1, 2, 3, 4].map(() => {
    world.nowMs += 50;
    return totalOffsetSpan(world.tick()?.batches.flat() ?? []);
  });
  expect(sizes).toEqual([10, 10, 10, 5, 0]);
  expect(world.state.partitions.leadsOf(1)).toBe(0);
});

test('keeps the mark in a snapshot, and hands over only to a broker that the new controller has heard from', () => {
  const first = moveWorld();
  create(first, [[1, 2]]);
  first.run(demotion([1], { reason: 'new disk' }));
  const world = successorOf(first);
  expect(demotionOf(world.state, 1)).toEqual({
    by: 'OPERATOR',
    reason: 'new disk',
    sinceTimestampMs: first.now.wallMs,
  });
  while (world.tick() !== null);
  expect(leaders(world)).toEqual([1]);
  pass(world, 1_000);
  expect(leaders(world)).toEqual([2]);
});

test('gives a restarted broker nothing while it is demoted, and does not count that as an imbalance', () => {
  const world = moveWorld();
  create(world, [[1, 2]]);
  world.run(demotion([1]));
  for (const _ of [1, 2]) world.run({ ...heartbeat(world, 1), wantShutDown: true });
  const { brokerEpoch, features, logDirs } = must(world.state.brokers.get(1), 'broker 1');
  const next = { incarnationId: named('next'), previousBrokerEpoch: brokerEpoch };
  startBroker(world, 1, { brokerKind: 'kafka', features, logDirs, ...next });
  expect(world.state.brokers.get(1)).toMatchObject({ incarnationId: named('next'), fenced: false });
  for (const view of partitionsNamed(world, 't')) catchUp(world, 't', view);
  pass(world, world.options.leaderImbalanceCheckIntervalMs);
  expect(partitionsNamed(world, 't')).toMatchObject([{ leader: 2, isr: [1, 2] }]);
  expect(demotedBrokerIds(world.state)).toEqual([1]);
  const notPreferred = (): number => {
    const counts = noCounts();
    countRows(world.state, defaultMinimums([], 1), 0, world.state.partitions.rowEnd, counts);
    return counts.notPreferred;
  };
  expect(notPreferred()).toBe(0);
  promote(world, 1);
  expect(notPreferred()).toBe(1);
});

test('gives partitions back after a promotion also without the leader balance, as the broker catches up', () => {
  const world = moveWorld({ autoLeaderRebalance: false, leaderImbalanceCheckIntervalMs: 1 });
  create(world, [[1, 2]]);
  world.run(demotion([1]));
  world.run({ ...heartbeat(world, 1), wantFence: true });
  world.run(heartbeat(world, 1));
  promote(world, 1);
  pass(world, 2_000);
  expect(leaders(world)).toEqual([2]);
  for (const view of partitionsNamed(world, 't')) catchUp(world, 't', view);
  pass(world, 2_000);
  expect(leaders(world)).toEqual([1]);
});

test('elects an undemoted replica when a reassignment removes the leader', () => {
  const world = moveWorld();
  create(world, [[1, 2, 3]]);
  world.run(demotion([2]));
  const topics = [{ name: 't', partitions: [{ partition: 0, replicas: [2, 3] }] }];
  world.run({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange: true });
  expect(partitionsNamed(world, 't')).toMatchObject([{ replicas: [2, 3], leader: 3 }]);
});

test('refuses to demote the only broker that serves, though it is a minority', () => {
  const world = moveWorld();
  for (const id of BROKERS.slice(1)) world.run({ ...heartbeat(world, id), wantFence: true });
  expect(world.run(demotion([1])).reply).toMatchObject({ message: expect.stringContaining('all brokers that serve') });
});

test('warns before a hand-back or an export that Kafka ignores the mark', () => {
  const world = moveWorld();
  world.run(demotion([2, 1]));
  expect(unfinishedMoveWarnings(world.state)).toEqual([expect.stringContaining('let these brokers lead again: 1, 2.')]);
});

test('names no kept partition of a topic that the client may not describe', () => {
  const world = moveWorld();
  create(world, [[1]]);
  const reply = world.run({ kind: 'DescribeLeaderships', brokerIds: [1] }).reply as DescribeLeadershipsReply;
  expect(withoutHidden(reply, hiding()).topics).toHaveLength(1);
  expect(withoutHidden(reply, hiding('t'))).toMatchObject({ keptPartitions: 1, topics: [] });
});
