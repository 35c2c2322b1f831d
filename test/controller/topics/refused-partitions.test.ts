/** New partitions that would take the cluster down. */
import { expect, test } from 'vitest';
import { isFailure } from '../../../src/base/error.ts';
import { ACCEPTED_RISKS } from '../../../src/base/settings/accepted-risks.ts';
import type { CreatePartitionsReply, CreateTopicsReply, NewTopic } from '../../../src/schema/commands/commands.ts';
import { changeSettings, startKafkaBroker, topic } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;

function threeBrokers(): World {
  const world = activeWorld();
  for (const id of [1, 2, 3]) startKafkaBroker(world, id);
  return world;
}

function reportFiles(world: World, nodeId: number, used: number | null, limit = 1024): void {
  const brokerFiles = used === null ? undefined : { name: 'broker-files', used, limit };
  world.run({ kind: 'ReportNode', nodeId, hasBroker: true, isOverloaded: false, disks: [], brokers: [], brokerFiles });
}

const everywhere = (name: string, partitions: number): NewTopic => topic(name, { partitions, replicationFactor: 3 });

function create(world: World, topics: readonly NewTopic[], validateOnly = false): readonly string[] {
  const reply = world.run({ kind: 'CreateTopics', topics, validateOnly }).reply as CreateTopicsReply;
  return reply.topics.map(({ result }) => (isFailure(result) ? `${result.code}: ${result.message}` : 'done'));
}

function grow(world: World, names: readonly string[], count: number): readonly string[] {
  const topics = names.map((name) => ({ name, count, assignments: null }));
  const reply = world.run({ kind: 'CreatePartitions', topics, validateOnly: false }).reply as CreatePartitionsReply;
  return reply.topics.map(({ failure }) => (failure === null ? 'done' : `${failure.code}: ${failure.message}`));
}

/** Sets the config that a refusal names. */
function takeWayOut(world: World, message = ''): void {
  const [, name = '', value = ''] = /--add-config (\S+)=(\S+)`/.exec(message) ?? [];
  expect(changeSettings(world, ALL_BROKERS, { [name]: value })).toBeNull();
}

test.each(['__consumer_offsets', '__transaction_state', '__share_group_state', '__remote_log_metadata'])(
  'refuses more partitions for %s until the risk is accepted, and grows the other topics',
  (name) => {
    const world = threeBrokers();
    create(world, [everywhere(name, 5), everywhere('__orders', 5)]);
    changeSettings(world, ALL_BROKERS, { [ACCEPTED_RISKS]: 'open-files' });
    const [refused, other] = grow(world, [name, '__orders'], 12);
    expect([refused, other]).toEqual([expect.stringMatching(/^POLICY_VIOLATION: .* cannot get more part/), 'done']);
    expect(world.state.topics.byName(name)?.partitionCount).toBe(5);
    takeWayOut(world, refused);
    expect(grow(world, [name], 12)).toEqual(['done']);
  },
);

test('rejects a risk with a typing error', () => {
  expect(changeSettings(threeBrokers(), ALL_BROKERS, { [ACCEPTED_RISKS]: 'open-file' })?.code).toBe('INVALID_CONFIG');
});

test('refuses more partitions than a broker has open files for until the risk is accepted', () => {
  const world = threeBrokers();
  reportFiles(world, 2, 300);
  const [refused] = create(world, [everywhere('big', 1200)]);
  expect(refused).toMatch(/^POLICY_VIOLATION: broker 2 would get 1200 new replicas, but has open files for only 672:/);
  expect(create(world, [everywhere('big', 1200)], true)).toEqual([refused]);
  expect(world.state.topics.byName('big')).toBeUndefined();
  takeWayOut(world, refused);
  expect(create(world, [everywhere('big', 1200)])).toEqual(['done']);
});

test('the topics of a request share the open files, and a refused one takes none', () => {
  const world = threeBrokers();
  reportFiles(world, 2, 300);
  const results = create(world, [everywhere('a', 600), everywhere('b', 73), everywhere('c', 72)]);
  expect(results).toEqual(['done', expect.stringContaining('for only 72:'), 'done']);
});

test('counts the partitions that were created since the node measured its open files', () => {
  const world = threeBrokers();
  reportFiles(world, 2, 200);
  create(world, [everywhere('a', 700)]);
  expect(grow(world, ['a'], 773)).toEqual([expect.stringContaining('73 new replicas, but has open files for only 72')]);
  expect(grow(world, ['a'], 772)).toEqual(['done']);
});

test('counts only the replicas that a broker gets', () => {
  const world = threeBrokers();
  reportFiles(world, 2, 300);
  expect(create(world, [topic('spread', { partitions: 1800, replicationFactor: 1 })])).toEqual(['done']);
  expect(world.state.partitions.inIsrOf(2)).toBe(600);
  reportFiles(world, 2, 1020);
  const on = (id: number): NewTopic => topic(`on-${id}`, { assignments: [{ partition: 0, replicas: [id] }] });
  expect(create(world, [on(1), on(2)])).toEqual(['done', expect.stringContaining('for only 0:')]);
});

test('refuses nothing for a broker whose open files are no longer known', () => {
  const world = threeBrokers();
  reportFiles(world, 2, 300);
  reportFiles(world, 2, null);
  expect(create(world, [everywhere('big', 1200)])).toEqual(['done']);
});
