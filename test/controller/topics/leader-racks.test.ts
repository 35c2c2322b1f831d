/** The config that names racks for leaders: which values are stored, and where new partitions go. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { LEADER_RACKS, LeaderRacks } from '../../../src/base/settings/leader-racks.ts';
import { layoutOf, StripedReplicaPlacer } from '../../../src/controller/topics/striped-replica-placer.ts';
import type {
  AlterConfigsReply,
  DescribeTopicsReply,
  PartitionDescription,
} from '../../../src/schema/commands/commands.ts';
import { worldWith } from '../../cli/world-admin.ts';
import { changeSettings, createTopics, heartbeat, topic, worldOf } from '../requests.ts';
import type { World } from '../world.ts';

const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;

function prefer(world: World, value: string): string | undefined {
  return changeSettings(world, ALL_BROKERS, { [LEADER_RACKS]: value })?.message;
}

function partitionsOf(world: World, name: string): readonly PartitionDescription[] {
  const { topics } = world.run({ kind: 'DescribeTopics', topics: [{ name }] }).reply as DescribeTopicsReply;
  return topics.flatMap((one) => ('partitions' in one ? one.partitions : []));
}

const leadersOf = (world: World, name: string): number[] =>
  partitionsOf(world, name)
    .map(({ leader }) => leader)
    .sort();

test.each([
  ['a, b,a', 'orders', ['a', 'b']],
  ['a,orders:b,orders:c', 'orders', ['b', 'c']],
  ['a,orders:b', 'orders-2', ['a']],
  ['pay*:a,pay-eu*:b,p*:c', 'pay-eu-1', ['b']],
  ['pay*:a,pay:b', 'pay', ['b']],
  ['pay*:a', 'orders', []],
  ['*:site:1', 'orders', ['site:1']],
  ['orders:,,a', 'orders', ['a']],
])('reads from %j that topic %s prefers %j', (value, name, racks) => {
  expect(new LeaderRacks(value).of(name)).toEqual(racks);
});

test('names a rack with a comma as its refusal spells it', () => {
  const world = worldWith(['east,east-1', 'b']);
  expect(prefer(world, 'east,east-1')).toMatch(/choose among b, east%2Ceast-1, or/);
  expect(prefer(world, 'east%2Ceast-1,b')).toBeUndefined();
  expect(new LeaderRacks('east%2Ceast-1,b').of('orders')).toEqual(['east,east-1', 'b']);
});

test.each([
  ['a,x', /names rack 'x', which no broker has; choose among a, b, or first start/],
  ['orders:A', /names rack 'A'/],
  ['orders:', /must be a list of racks/],
  [':a', /must be a list of racks/],
  ['a,,b', /must be a list of racks/],
  ['*s:a', /must be a list of racks/],
])('refuses %j', (value, message) => {
  expect(prefer(worldWith(['a', 'b']), value)).toMatch(message);
});

test('refuses any rack where the brokers have none', () => {
  expect(prefer(worldWith([null]), 'a')).toContain('set broker.rack on the brokers');
});

test("refuses a value that is too long for Kafka's brokers", () => {
  expect(prefer(worldOf('kafka'), Array(4000).fill('orders:a').join())).toContain('shorten it');
});

test('lets a stored rack stay after its last broker has gone, and places leaders in the next', () => {
  const world = worldWith(['a', 'b', 'c']);
  prefer(world, 'a');
  world.run(heartbeat(world, 1, { wantFence: true }));
  world.run({ kind: 'UnregisterBroker', brokerId: 1 });
  expect(world.state.brokers.get(1)).toBeUndefined();
  expect(prefer(world, 'a,c')).toBeUndefined();
  createTopics(world, [topic('t', { partitions: 2, replicationFactor: 2 })]);
  expect(leadersOf(world, 't')).toEqual([3, 3]);
});

test('refuses a request that replaces all defaults and would drop the config unseen', () => {
  const world = worldWith(['a']);
  prefer(world, 'a');
  const { reply } = world.run({
    kind: 'AlterConfigs',
    resources: [{ ...ALL_BROKERS, configs: [] }],
    validateOnly: false,
  });
  expect((reply as AlterConfigsReply).resources[0]?.failure?.message).toContain(`would delete ${LEADER_RACKS}`);
});

test('places the leaders of new topics and partitions in the rack, but not those of other topics or assigned ones', () => {
  const world = worldWith(['a', 'a', 'b', 'b', 'c', 'c']);
  prefer(world, 'pay-*:b');
  createTopics(world, [
    topic('pay-cards', { partitions: 2, replicationFactor: 3 }),
    topic('logs', { partitions: 6, replicationFactor: 3 }),
    topic('pay-by-hand', { assignments: [{ partition: 0, replicas: [1, 3] }] }),
  ]);
  world.run({
    kind: 'CreatePartitions',
    topics: [{ name: 'pay-cards', count: 6, assignments: null }],
    validateOnly: false,
  });
  expect(leadersOf(world, 'pay-cards')).toEqual([3, 3, 3, 4, 4, 4]);
  expect(leadersOf(world, 'logs')).toEqual([1, 2, 3, 4, 5, 6]);
  expect(leadersOf(world, 'pay-by-hand')).toEqual([1]);
});

test('lets the next rack lead a topic that is created while the first is fenced, but prefers the first', () => {
  const world = worldWith(['a', 'b', 'c']);
  prefer(world, 'a,c');
  world.run(heartbeat(world, 1, { wantFence: true }));
  createTopics(world, [topic('t', { partitions: 1, replicationFactor: 3 })]);
  expect(partitionsOf(world, 't')).toMatchObject([{ replicas: [1, 3, 2], isr: [3, 2], leader: 3 }]);
});

test('spreads the second replicas over the other racks, so that they share the load of a lost rack', () => {
  const world = worldWith(['a', 'b', 'c']);
  prefer(world, 'a');
  createTopics(world, [topic('t', { partitions: 600, replicationFactor: 3 })]);
  const inB = partitionsOf(world, 't').filter(({ replicas }) => replicas[1] === 2).length;
  expect(Math.abs(inB - 300)).toBeLessThan(30);
});

test('places replicas evenly over the racks and in their order, and the leaders evenly in the best live rack', async () => {
  const anyBrokers = fc
    .array(fc.record({ rack: fc.constantFrom(null, 'a', 'b', 'c'), fenced: fc.boolean() }), { maxLength: 12 })
    .filter((brokers) => brokers.some(({ fenced }) => !fenced))
    .map((brokers) => brokers.map((broker, brokerId) => ({ ...broker, brokerId })));
  const anyRacks = fc.shuffledSubarray(['a', 'b', 'c'], { minLength: 1 });
  await fc.assert(
    fc.property(anyBrokers, anyRacks, fc.nat(), fc.integer({ min: 1, max: 30 }), (brokers, racks, seed, count) => {
      const factor = 1 + (seed % brokers.length);
      const placer = new StripedReplicaPlacer(layoutOf(brokers), new SeededRandom(seed), racks);
      const live = brokers.filter(({ fenced }) => !fenced);
      const best = racks.find((rack) => live.some((broker) => broker.rack === rack));
      const leads = new Map(live.filter(({ rack }) => rack === best).map(({ brokerId }) => [brokerId, 0]));
      for (let partition = 0; partition < count; partition++) {
        const out = new Int32Array(factor);
        placer.place(factor, out, 0);
        const replicas = [...out].flatMap((id) => brokers[id] ?? []);
        const ranks = replicas.map(({ rack }) => [...racks, rack].indexOf(rack));
        expect(new Set(replicas).size).toBe(factor);
        expect(ranks).toEqual(ranks.toSorted());
        const used = (rack: string | null): number => replicas.filter((one) => one.rack === rack).length;
        const max = Math.max(...replicas.map(({ rack }) => used(rack)));
        for (const { rack } of brokers.filter((one) => !replicas.includes(one)))
          expect(used(rack)).toBeGreaterThanOrEqual(max - 1);
        const leader = replicas.find(({ fenced }) => !fenced);
        expect(leader).toMatchObject(best === undefined ? {} : { rack: best });
        if (leader !== undefined && best !== undefined)
          leads.set(leader.brokerId, (leads.get(leader.brokerId) ?? 0) + 1);
      }
      if (leads.size > 0) expect(Math.max(...leads.values()) - Math.min(...leads.values())).toBeLessThanOrEqual(1);
    }),
    { numRuns: 500 },
  );
});
