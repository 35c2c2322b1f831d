import { expect, test } from 'vitest';
import {
  type ConfigWrite,
  concernsRetention,
  RetentionChanges,
} from '../../../src/controller/losses/retention-changes.ts';
import { defaultLosses, ownLosses, retentionLosses } from '../../../src/controller/losses/retention-losses.ts';
import type { Loss } from '../../../src/schema/commands/previews.ts';
import { createTopics, named, startBroker, topic, worldOf } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const [HOUR, DAY, WEEK, MONTH] = ['3600000', '86400000', '604800000', '2592000000'];
const UNKNOWN = "the unknown value in the brokers' files";

function ofOrders(name: string, before: string | null, value: string | null): ConfigWrite {
  return { resourceType: 'TOPIC', resourceName: 'orders', name, before, value };
}

function ofBroker(resourceName: string, value: string, name = 'log.retention.ms'): ConfigWrite {
  return { resourceType: 'BROKER', resourceName, name, value };
}

function threeBrokers(): World {
  const world = activeWorld();
  for (const id of [1, 2, 3]) startBroker(world, id);
  return world;
}

function allLosses(world: World, writes: readonly ConfigWrite[]): { losses: readonly Loss[]; pauses: number } {
  const steps = retentionLosses(new RetentionChanges(world, writes), world.state.topics);
  for (let pauses = 0; ; pauses++) {
    const step = steps.next();
    if (step.done === true) return { losses: step.value, pauses };
  }
}

test.each([
  ['retention.ms', HOUR, '0', [expect.stringMatching(/^retention of orders: 1 hour to 0/)]],
  ['retention.ms', HOUR, DAY, []],
  ['retention.ms', HOUR, '-5', []],
  ['retention.ms', HOUR, null, [`retention of orders: 1 hour to ${UNKNOWN}`]],
  ['retention.ms', null, WEEK, [`retention of orders: ${UNKNOWN} to 7 days`]],
  ['retention.ms', null, '-1', []],
  ['retention.bytes', '2097153', '2097152', ['retention per partition of orders: 2097153 bytes to 2097152 bytes']],
  ['cleanup.policy', '', 'delete', ['cleanup policy of orders: none to delete']],
])(
  "says what a topic loses by %s from %j to %j while the brokers' files are unknown",
  (name, before, value, losses) => {
    expect(ownLosses(new RetentionChanges(worldOf('kafka'), [ofOrders(name, before, value)]), 'orders')).toEqual(
      losses,
    );
  },
);

test("does not call a retention shorter that equals Kafka's assumed default", () => {
  const changes = new RetentionChanges(worldOf('kafka'), [ofOrders('retention.ms', null, WEEK)]);
  expect(changes.ofTopic('orders')).toMatchObject([{ isShorter: false }]);
});

test.each([
  ['has the change alone', [ofBroker('2', HOUR)], 2],
  ['is not registered now', [ofBroker('9', HOUR)], 9],
  ['gets a shorter retention than the others', [ofBroker('', MONTH), ofBroker('2', HOUR)], 2],
  ['is the first of several with the same change', [ofBroker('3', HOUR), ofBroker('2', HOUR)], 2],
])('names a broker that %s', (_, writes, brokerId) => {
  expect(defaultLosses(new RetentionChanges(threeBrokers(), writes))).toEqual([
    `default retention on broker ${brokerId}: 7 days to 1 hour`,
  ]);
});

test('finds no loss in a shorter default that every broker overrides', () => {
  const writes = [ofBroker('', HOUR), ofBroker('1', WEEK)];
  expect(defaultLosses(new RetentionChanges(worldOf('native'), writes))).toEqual([]);
});

test("reports a shorter default before any broker has registered, and not as a topic's own loss", () => {
  const changes = new RetentionChanges(activeWorld(), [ofBroker('', HOUR)]);
  expect(defaultLosses(changes)).toEqual(['default retention: 7 days to 1 hour']);
  expect(ownLosses(changes, 'orders')).toEqual([]);
});

test('applies a retention as long as one broker deletes by default', () => {
  const changes = new RetentionChanges(threeBrokers(), [ofBroker('1', 'compact', 'log.cleanup.policy')]);
  expect(changes.applies('orders', 'retention.ms')).toBe(true);
});

test('ignores other configs, and resources that have no messages', () => {
  const changes = new RetentionChanges(activeWorld(), [ofOrders('segment.ms', DAY, HOUR), ofBroker('1', HOUR)]);
  expect([...changes.namedTopics]).toEqual([]);
  expect(concernsRetention({ resourceType: 'GROUP', name: 'retention.ms' })).toBe(false);
});

test.each([
  [0, [], 0],
  [1_000, [false], 2],
  [2_000, [true], 2],
])('lists up to 1,000 of %i topics that a default reaches, and reads no further', (count, hasMore, pauses) => {
  const world = activeWorld();
  for (let at = 0; at < count; at++)
    world.state.apply({ kind: 'Topic', name: `t${at}`, topicId: named(`t${at}`) }, world.endOffset++);
  expect(allLosses(world, [ofBroker('', HOUR)])).toMatchObject({
    losses: hasMore.map((hasMoreTopics) => ({ hasMoreTopics })),
    pauses,
  });
});

test('pauses once in 500 named topics', () => {
  const write = ofOrders('retention.ms', HOUR, HOUR);
  const writes = Array.from({ length: 1_000 }, (_, at) => ({ ...write, resourceName: `t${at}` }));
  expect(allLosses(activeWorld(), writes).pauses).toBe(2);
});

test('previews the losses of a dry run too', () => {
  const world = worldOf('native');
  createTopics(world, [topic('orders')]);
  const configs = [{ name: 'retention.ms', value: HOUR }];
  const resources = [{ resourceType: 'TOPIC', resourceName: 'orders', configs }] as const;
  const { reply } = world.run({
    kind: 'PreviewChange',
    change: { kind: 'AlterConfigs', resources, validateOnly: true },
  });
  expect(reply).toMatchObject({ losses: [{ text: 'retention of orders: 7 days to 1 hour' }] });
});
