/** Mistakes with Quorate's own configs. */
import { expect, test } from 'vitest';
import { changeSettings, topic, worldOf } from '../requests.ts';

const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;

test.each([
  ['quorate.early.failover.topic', 'quorate.early.failover.topics'],
  ['quorate.early.fail-over.topics', 'quorate.early.failover.topics'],
  ['quorate.losless.topics', 'quorate.lossless.topics'],
])('refuses the mistyped name %s, and gives the right one', (typed, meant) => {
  expect(changeSettings(worldOf('kafka'), ALL_BROKERS, { [typed]: 'orders' })).toMatchObject({
    code: 'INVALID_CONFIG',
    message: expect.stringContaining(`did you mean ${meant}?`),
  });
});

test("stores a plug-in's config with a similar name, as Kafka does", () => {
  expect(changeSettings(worldOf('kafka'), ALL_BROKERS, { 'acme.lossless.topics': 'orders' })).toBeNull();
});

test('says where such a config belongs if it is given to a topic', () => {
  const topics = [topic('t', { configs: [{ name: 'quorate.early.failover.topics', value: 't' }] })];
  expect(worldOf('kafka').run({ kind: 'CreateTopics', topics, validateOnly: false }).reply).toMatchObject({
    topics: [{ result: { message: expect.stringContaining('set it as a default of all brokers') } }],
  });
});
