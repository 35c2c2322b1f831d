/** What clients can and cannot do to a protected topic. */
import { expect, test } from 'vitest';
import type { Failure } from '../../../src/base/error.ts';
import { PROTECTED_TOPICS, UNPROTECTED_TOPICS } from '../../../src/base/settings/protected-topics.ts';
import { NO_POLICIES } from '../../../src/controller/topics/policies.ts';
import type {
  AlterConfigsReply,
  ConfigEntry,
  ConfigResource,
  DeleteTopicsReply,
  TopicSelector,
} from '../../../src/schema/commands/commands.ts';
import { changeSettings, createTopics, topic, worldOf } from '../requests.ts';
import type { World } from '../world.ts';

type Values = Readonly<Record<string, string | null>>;
type Change = readonly [ConfigResource, Values];

const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;
const BROKER = { resourceType: 'BROKER', resourceName: '1' } as const;
const PAY = { resourceType: 'TOPIC', resourceName: 'pay-cards' } as const;
const DAY = 86_400_000;
const days = (count: number): string => String(count * DAY);

/** The default retention is seven days. */
function cluster(own: Readonly<Record<string, string>> = {}, kind: 'kafka' | 'native' = 'native'): World {
  const policies = { ...NO_POLICIES, protectedTopics: ['in-file'] };
  const world = worldOf(kind, { policies, remoteStorageEnable: true });
  const configs = Object.entries(own).map(([name, value]) => ({ name, value }));
  createTopics(world, [topic('pay-cards', { configs }), topic('logs')]);
  changeSettings(world, ALL_BROKERS, { [PROTECTED_TOPICS]: 'orders, pay-*' });
  return world;
}

const textOf = (failure: Failure | null): string => (failure === null ? 'done' : `${failure.code}: ${failure.message}`);

/** Runs the changes as a dry run and then for real; the results must be the same. null deletes a config. */
function alter(world: World, ...changes: readonly Change[]): readonly string[] {
  const resources = changes.map(([resource, values]) => ({
    ...resource,
    configs: Object.entries(values).map(
      ([name, value]) => ({ name, value, operation: value === null ? 'DELETE' : 'SET' }) as const,
    ),
  }));
  const [tried, done = []] = [true, false].map((validateOnly) => {
    const { reply } = world.run({ kind: 'IncrementalAlterConfigs', resources, validateOnly });
    return (reply as AlterConfigsReply).resources.map(({ failure }) => textOf(failure));
  });
  expect(tried).toEqual(done);
  return done;
}

function remove(world: World, ...topics: readonly TopicSelector[]): DeleteTopicsReply['topics'] {
  return (world.run({ kind: 'DeleteTopics', topics }).reply as DeleteTopicsReply).topics;
}

test('deletes a protected topic only while it is an exception', () => {
  const world = cluster();
  createTopics(world, [topic('in-file')]);
  const results = (...names: string[]): readonly string[] =>
    remove(world, ...names.map((name) => ({ name }))).map(({ failure }) => textOf(failure));
  const refused = (name: string): unknown =>
    expect.stringMatching(`^POLICY_VIOLATION: .*${UNPROTECTED_TOPICS}=${name}`);
  expect(results('pay-cards', 'in-file', 'logs')).toEqual([refused('pay-cards'), refused('in-file'), 'done']);
  changeSettings(world, ALL_BROKERS, { [UNPROTECTED_TOPICS]: 'in-file' });
  expect(results('pay-cards', 'in-file')).toEqual([refused('pay-cards'), 'done']);
  expect([...world.state.topics.all()].map(({ name }) => name)).toEqual(['pay-cards']);
});

test('a refusal does not name a topic that the client has not named', () => {
  const world = cluster();
  const byId = remove(world, { topicId: world.state.topics.byName('pay-cards')?.id ?? expect.unreachable() });
  const texts = [JSON.stringify(byId), ...alter(world, [ALL_BROKERS, { 'log.retention.ms': '1' }])];
  expect(texts).toEqual([expect.stringContaining('is protected'), expect.stringContaining('a protected topic')]);
  expect(texts.join()).not.toContain('pay-');
});

test.each<readonly [string, Readonly<Record<string, string>>, ...Change]>([
  [`retention.ms cannot fall from ${days(7)} to 2592000.`, {}, PAY, { 'retention.ms': '2592000' }],
  ['retention.bytes cannot fall from unlimited to 1.', {}, PAY, { 'retention.bytes': '1' }],
  ['cleanup.policy cannot change from delete to compact.', {}, PAY, { 'cleanup.policy': 'compact' }],
  ['cleanup.policy cannot change from delete to none.', {}, PAY, { 'cleanup.policy': '' }],
  ['cannot change from compact to delete.', { 'cleanup.policy': 'compact' }, PAY, { 'cleanup.policy': null }],
  [`cannot fall from ${days(30)} to ${days(7)}.`, { 'retention.ms': days(30) }, PAY, { 'retention.ms': null }],
  ['retention.ms cannot fall', {}, ALL_BROKERS, { 'log.retention.ms': days(6) }],
  ['retention.bytes cannot fall', {}, BROKER, { 'log.retention.bytes': '1' }],
  ['cleanup.policy cannot change', {}, ALL_BROKERS, { 'log.cleanup.policy': 'compact' }],
  [
    'would delete its remote data',
    { 'remote.storage.enable': 'true' },
    PAY,
    { 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' },
  ],
])('refuses with "%s" until the topic is an exception', (text, own, resource, values) => {
  const world = cluster(own);
  expect(alter(world, [resource, values])).toEqual([expect.stringContaining(text)]);
  changeSettings(world, ALL_BROKERS, { [UNPROTECTED_TOPICS]: '*' });
  expect(alter(world, [resource, values])).toEqual(['done']);
});

test.each<readonly [string, Readonly<Record<string, string>>, ...Change]>([
  ['a longer retention', {}, PAY, { 'retention.ms': days(8) }],
  ['another config', {}, PAY, { 'segment.ms': '60000' }],
  ['a short retention of another topic', {}, { ...PAY, resourceName: 'logs' }, { 'retention.ms': '1' }],
  ['a short default that the topic does not use', { 'retention.ms': '5' }, ALL_BROKERS, { 'log.retention.ms': '1' }],
  ['a short default for a compacted topic', { 'cleanup.policy': 'compact' }, BROKER, { 'log.retention.ms': '1' }],
])('allows %s', (_, own, resource, values) => {
  expect(alter(cluster(own), [resource, values])).toEqual(['done']);
});

test('refuses the second of two changes that shorten a retention only together', () => {
  const drop: Change = [PAY, { 'retention.ms': null }];
  const lower: Change = [ALL_BROKERS, { 'log.retention.ms': days(1) }];
  for (const changes of [
    [drop, lower],
    [lower, drop],
  ])
    expect(alter(cluster({ 'retention.ms': days(5) }), ...changes)).toEqual(['done', expect.stringContaining('fall')]);
});

test('one request cannot both lift a protection and use that', () => {
  const results = alter(cluster(), [ALL_BROKERS, { [PROTECTED_TOPICS]: null }], [PAY, { 'retention.ms': '1' }]);
  expect(results).toEqual(['done', expect.stringContaining('is protected')]);
});

test('a request that replaces all configs drops neither a cleanup policy nor the protection', () => {
  const world = cluster({ 'cleanup.policy': 'compact' });
  const resources = [PAY, ALL_BROKERS].map((resource) => ({ ...resource, configs: [] }));
  const reply = world.run({ kind: 'AlterConfigs', resources, validateOnly: false }).reply as AlterConfigsReply;
  expect(reply.resources.map(({ failure }) => textOf(failure))).toEqual([
    expect.stringContaining('from compact to delete'),
    expect.stringContaining(`would delete ${PROTECTED_TOPICS}`),
  ]);
});

test.each([
  ['quorate.lossless.topics', 'pay'],
  ['quorate.keep.deleted.topics.ms', '86400000'],
  ['quorate.keep.deleted.topics.max', '50000'],
])("a request that replaces all of the brokers' defaults must name %s", (name, value) => {
  const world = cluster();
  expect(alter(world, [ALL_BROKERS, { [PROTECTED_TOPICS]: null, [name]: value }])).toEqual(['done']);
  const replace = (...configs: readonly ConfigEntry[]): readonly string[] => {
    const resources = [{ ...ALL_BROKERS, configs }];
    const reply = world.run({ kind: 'AlterConfigs', resources, validateOnly: false }).reply as AlterConfigsReply;
    return reply.resources.map(({ failure }) => textOf(failure));
  };
  expect(replace()).toEqual([expect.stringContaining(`would delete ${name}`)]);
  expect(replace({ name, value })).toEqual(['done']);
});

test("allows only an unlimited retention while the default in the brokers' files is not known", () => {
  const world = cluster({}, 'kafka');
  expect(alter(world, [PAY, { 'retention.ms': days(30) }])).toEqual([
    expect.stringContaining('no broker has reported'),
  ]);
  expect(alter(world, [PAY, { 'retention.ms': '-1' }])).toEqual(['done']);
});

test.each(['min.compaction.lag.ms', 'delete.retention.ms'])('keeps the history of a compacted topic: %s', (name) => {
  const world = cluster({ 'cleanup.policy': 'compact', [name]: days(30) }, 'kafka');
  const results = [days(1), null, days(60)].flatMap((value) => alter(world, [PAY, { [name]: value }]));
  expect(results).toEqual([expect.stringContaining('is protected'), expect.stringContaining('is protected'), 'done']);
});

test('turns on no unclean elections for a protected topic, by its own config or by the default', () => {
  const [world, name] = [cluster(), 'unclean.leader.election.enable'];
  expect(alter(world, [PAY, { [name]: 'true' }])).toEqual([expect.stringContaining('truncate its messages')]);
  expect(alter(world, [ALL_BROKERS, { [name]: 'true' }])).toEqual([expect.stringContaining('give each its own')]);
  expect(alter(world, [PAY, { [name]: 'false' }])).toEqual(['done']);
  expect(alter(world, [ALL_BROKERS, { [name]: 'true' }])).toEqual(['done']);
  expect(alter(world, [PAY, { [name]: null }])).toEqual([expect.stringContaining('truncate its messages')]);
});
