import { expect, test } from 'vitest';
import { ValueChanges, type WatchedCommand } from '../../../src/controller/losses/value-changes.ts';
import type { Command, ConfigResource } from '../../../src/schema/commands/commands.ts';
import { allow } from '../access/clients.ts';
import { createTopics, topic, worldOf } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const ORDERS = { resourceType: 'TOPIC', resourceName: 'orders' } as const;
const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;
const HOUR = '3600000';
const validateOnly = false;

function watch(world: World, command: Command): ValueChanges {
  const watched: WatchedCommand = { ...command, valueChanges: new ValueChanges() };
  world.run(watched);
  return watched.valueChanges;
}

/** Replaces all configs of these resources. */
function replacing(...wanted: readonly (readonly [ConfigResource, Record<string, string>])[]): Command {
  const resources = wanted.map(([resource, values]) => ({
    ...resource,
    configs: Object.entries(values).map(([name, value]) => ({ name, value })),
  }));
  return { kind: 'AlterConfigs', resources, validateOnly };
}

function withOrders(): World {
  const world = worldOf('native');
  createTopics(world, [topic('orders', { partitions: 2 })]);
  return world;
}

test('has the old and new values of the configs that are changed, added or dropped', () => {
  const world = withOrders();
  world.run(replacing([ORDERS, { 'flush.ms': '1', 'segment.ms': HOUR, preallocate: 'true' }]));
  const changes = watch(world, replacing([ORDERS, { 'flush.ms': '2', 'segment.ms': HOUR, 'flush.messages': '3' }]));
  expect(new Set(changes.ofConfigs(ORDERS)?.values)).toEqual(
    new Set([
      { name: 'flush.ms', before: '1', after: '2' },
      { name: 'flush.messages', before: null, after: '3' },
      { name: 'preallocate', before: 'true', after: null },
    ]),
  );
  expect(changes.ofConfigs(ORDERS)?.losses).toEqual([]);
  expect([...changes.ofBrokers()]).toEqual([]);
});

test('shows that a secret is new but not its value, and nothing if it is written again', () => {
  const world = worldOf('native');
  const broker = { resourceType: 'BROKER', resourceName: '1' } as const;
  const name = 'listener.name.broker.ssl.key.password';
  const command = replacing([broker, { [name]: 'sesame' }]);
  expect(watch(world, command).ofConfigs(broker)?.values).toEqual([
    { name, before: null, after: expect.not.stringContaining('sesame') },
  ]);
  expect(watch(world, command).ofConfigs(broker)).toBeUndefined();
});

test('gives a topic its own losses, and the brokers those of their default', () => {
  const command = replacing([ORDERS, { 'retention.ms': HOUR }], [ALL_BROKERS, { 'log.retention.ms': HOUR }]);
  const changes = watch(withOrders(), command);
  expect(changes.ofConfigs(ORDERS)?.losses).toEqual(['retention of orders: 7 days to 1 hour']);
  expect([...changes.ofBrokers()]).toMatchObject([['', { losses: ['default retention: 7 days to 1 hour'] }]]);
});

test('gives the loss of a default to the broker whose retention changes', () => {
  const broker = { resourceType: 'BROKER', resourceName: '1' } as const;
  const command = replacing([ALL_BROKERS, { 'num.io.threads': '8' }], [broker, { 'log.retention.ms': HOUR }]);
  expect(watch(withOrders(), command).ofConfigs(broker)?.losses).toHaveLength(1);
});

test('knows the old values of a command that is written in several batches', () => {
  const world = worldOf('native', { maxBatchOffsets: 16 });
  const resources = Array.from({ length: 20 }, (_, at) => ({ ...ORDERS, resourceName: `t${at}` }));
  createTopics(
    world,
    resources.map(({ resourceName }) => topic(resourceName)),
  );
  const changes = watch(world, replacing(...resources.map((each) => [each, { 'retention.ms': HOUR }] as const)));
  for (const resource of resources) {
    expect(changes.ofConfigs(resource)?.losses).toEqual([`retention of ${resource.resourceName}: 7 days to 1 hour`]);
    expect(world.state.configs.valueOf('TOPIC', resource.resourceName, 'retention.ms')).toBe(HOUR);
  }
});

test('notes no more topics than are needed, but every broker', () => {
  const world = withOrders();
  createTopics(world, [topic('other')]);
  const other = { ...ORDERS, resourceName: 'other' };
  const values = { 'retention.ms': HOUR, 'flush.ms': '1' };
  const command = replacing([ORDERS, values], [other, values], [ALL_BROKERS, { 'log.retention.ms': HOUR }]);
  const valueChanges = new ValueChanges(1);
  world.run({ ...command, valueChanges } as WatchedCommand);
  const counts = [ORDERS, other, ALL_BROKERS].map((resource) => valueChanges.ofConfigs(resource)?.values.length);
  expect(counts).toEqual([2, undefined, 1]);
});

test('has the old and new number of partitions', () => {
  const topics = [{ name: 'orders', count: 5, assignments: null }];
  expect(
    watch(withOrders(), { kind: 'CreatePartitions', topics, validateOnly }).ofPartitions('orders')?.values,
  ).toEqual([{ name: 'partitions', before: '2', after: '5' }]);
});

test('has the levels of a feature and why they cannot be undone, unless the upgrade fails', () => {
  const feature = 'quorate.version';
  const upgradeTo = (maxVersionLevel: number): ValueChanges =>
    watch(activeWorld(), {
      kind: 'UpdateFeatures',
      updates: [{ feature, maxVersionLevel, upgradeType: 'UPGRADE' }],
      validateOnly,
    });
  expect(upgradeTo(1).ofFeature(feature)).toEqual({
    values: [{ name: feature, before: '0', after: '1' }],
    losses: [expect.stringContaining('cannot be lowered')],
  });
  expect(upgradeTo(999).ofFeature(feature)).toBeUndefined();
});

test('finds the quotas of an entity whatever the order of its parts', () => {
  const [world, key] = [activeWorld(), 'producer_byte_rate'];
  const entity = [
    { type: 'user', name: 'alice' },
    { type: 'client-id', name: 'shop' },
  ] as const;
  const setTo = (value: number): ValueChanges =>
    watch(world, { kind: 'AlterClientQuotas', entries: [{ entity, changes: [{ key, value }] }], validateOnly });
  expect(setTo(100).ofQuotas(entity)?.values).toEqual([{ name: key, before: null, after: '100' }]);
  expect(setTo(200).ofQuotas(entity.toReversed())?.values).toEqual([{ name: key, before: '100', after: '200' }]);
});

test('knows which ACLs of a request are new', () => {
  const [world, old, added] = [activeWorld(), allow('READ', 'orders'), allow('WRITE', 'orders')];
  world.run({ kind: 'CreateAcls', acls: [old], validateOnly });
  const changes = watch(world, { kind: 'CreateAcls', acls: [old, added], validateOnly });
  expect([changes.isNew(old), changes.isNew(added)]).toEqual([false, true]);
});
