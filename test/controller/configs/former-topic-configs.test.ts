/** Topic settings that brokers of Kafka 3.9 have and those of 4.0 do not. */

import { expect, test } from 'vitest';
import { FORMER_TOPIC_CONFIGS } from '../../../src/controller/configs/former-topic-configs.ts';
import type { AlterConfigsReply, DescribeConfigsReply } from '../../../src/schema/commands/commands.ts';
import { createTopics, startKafkaBroker, topic } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const KAFKA_3_9 = 21;
const KAFKA_4_0 = 25;
const FORMAT = { name: 'message.format.version', value: '2.8' };
const RETENTION = { name: 'retention.ms', value: '1000' };
const T = { resourceType: 'TOPIC', resourceName: 't' } as const;
type Settings = readonly { readonly name: string; readonly value: string }[];

function worldOf(...newestVersions: number[]): World {
  const world = activeWorld();
  for (const [at, version] of newestVersions.entries()) startKafkaBroker(world, at + 1, version);
  return world;
}

/** Replaces all configs of the topic. Returns the error code, or null. */
function replace(world: World, configs: Settings): string | null {
  const { reply } = world.run({ kind: 'AlterConfigs', resources: [{ ...T, configs }], validateOnly: false });
  return (reply as AlterConfigsReply).resources[0]?.failure?.code ?? null;
}

test.each([
  [[KAFKA_4_0, KAFKA_3_9], /"topicId"/],
  [[KAFKA_4_0], /INVALID_CONFIG/],
])(
  'allows message.format.version only while a broker runs Kafka 3.9 (metadata.version up to %j)',
  (versions, expected) => {
    expect(JSON.stringify(createTopics(worldOf(...versions), [topic('t', { configs: [FORMAT] })]))).toMatch(expected);
  },
);

test('an existing message.format.version can be resubmitted, described and deleted without old brokers', () => {
  const world = worldOf(KAFKA_4_0);
  createTopics(world, [topic('t')]);
  const other = { name: 'some.distribution.setting', value: 'x' };
  world.write([FORMAT, other].map((config) => ({ kind: 'Config', ...T, ...config })));
  expect(replace(world, [RETENTION, FORMAT, other])).toBeNull();
  const { reply } = world.run({ kind: 'DescribeConfigs', resources: [{ ...T, names: null }] });
  const [described] = (reply as DescribeConfigsReply).resources;
  expect(described?.result).toMatchObject({
    configs: expect.arrayContaining([
      expect.objectContaining({ ...FORMAT, source: 'DYNAMIC_TOPIC_CONFIG', type: 'STRING' }),
      expect.objectContaining({ ...other, value: null, source: 'DYNAMIC_TOPIC_CONFIG', type: 'STRING' }),
    ]),
  });
  expect(replace(world, [{ ...FORMAT, value: '2.7' }, other])).toBe('INVALID_CONFIG');
  expect(replace(world, [RETENTION])).toBeNull();
  expect([...world.state.configs.configsOf('TOPIC', 't').keys()]).toEqual(['retention.ms']);
});

// The results of LogConfig.validate in Kafka 3.9.2.
test.each([
  [
    'message.format.version',
    '0.8.0 0.8.2 0.9.0 0.10.0 0.10.0-IV1 0.10.2 0.11.0-IV2 0.11.0 1.0 1.0-IV0 1.1 2.0 2.0.1 2.1-IV2 2.8 2.8-IV1 3.0 3.0-IV1 3.1 3.3.1 3.9 3.9-IV0',
    '0.8 0.9 0.10 0.11 1 3.0-IV9 4.0 4.4 5.0 x -1 0 7 true 2.8-IV7',
  ],
  ['message.downconversion.enable', 'true TRUE', '0 x'],
  ['message.timestamp.difference.max.ms', '0 7', '-1 1.0 x'],
])('%s accepts the same values as in Kafka 3.9', (name, good, bad) => {
  const problemOf = (value: string) => FORMER_TOPIC_CONFIGS.get(name)?.values.problemOf(value);
  for (const value of good.split(' ')) expect([value, problemOf(value)]).toEqual([value, null]);
  for (const value of bad.split(' ')) expect([value, problemOf(value)]).toEqual([value, expect.any(String)]);
});
