/** A string in Kafka's records has at most 32,767 bytes. */

import { expect, test } from 'vitest';
import { changeSettings, createTopics, topic, worldOf } from '../requests.ts';
import type { World } from '../world.ts';

const LIST = 'leader.replication.throttled.replicas';
const replicas = (from: number, to: number): string =>
  Array.from({ length: to - from }, (_, at) => `${from + at}:1`).join();

function world(): World {
  const world = worldOf('kafka');
  createTopics(world, [topic('t')]);
  return world;
}

test('rejects an append that makes a list config too long, but allows smaller appends and removals', () => {
  const one = world();
  const t = { resourceType: 'TOPIC', resourceName: 't' } as const;
  expect(changeSettings(one, t, { [LIST]: replicas(0, 4000) })).toBeNull();
  expect(changeSettings(one, t, { [LIST]: replicas(4000, 7500) }, 'APPEND')).toMatchObject({
    code: 'INVALID_CONFIG',
    message: expect.stringContaining('at most 32767'),
  });
  expect(changeSettings(one, t, { [LIST]: replicas(4000, 4500) }, 'APPEND')).toBeNull();
  expect(changeSettings(one, t, { [LIST]: replicas(1, 4500) }, 'SUBTRACT')).toBeNull();
  expect(one.state.configs.valueOf('TOPIC', 't', LIST)).toBe('0:1');
});

test('leaves out empty items when it appends to a list', () => {
  const one = world();
  const t = { resourceType: 'TOPIC', resourceName: 't' } as const;
  expect(changeSettings(one, t, { [LIST]: '0:1,' })).toBeNull();
  expect(changeSettings(one, t, { [LIST]: '1:1,' }, 'APPEND')).toBeNull();
  expect(one.state.configs.valueOf('TOPIC', 't', LIST)).toBe('0:1,1:1');
});

test.each([
  ['BROKER', '', 'some.plugin'],
  ['BROKER', '1', 'some.plugin'],
  ['GROUP', 'g', 'errors.deadletterqueue.topic.name'],
  ['CLIENT_METRICS', 'm', 'metrics'],
] as const)('%s %j accepts 32,767 bytes for %s and rejects one more', (resourceType, resourceName, name) => {
  const resource = { resourceType, resourceName };
  expect(changeSettings(world(), resource, { [name]: 'x'.repeat(32_767) })).toBeNull();
  expect(changeSettings(world(), resource, { [name]: 'é'.repeat(16_384) })?.code).toBe('INVALID_CONFIG');
});

test('rejects a new topic with a config value that is too long', () => {
  const configs = [{ name: LIST, value: replicas(0, 7500) }];
  const { reply } = world().run({ kind: 'CreateTopics', topics: [topic('u', { configs })], validateOnly: false });
  expect(reply).toMatchObject({ topics: [{ result: { code: 'INVALID_CONFIG' } }] });
});
