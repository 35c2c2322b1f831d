/** New partitions that would take the cluster down. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isFailure } from '../../../src/base/error.ts';
import { ACCEPTED_RISKS } from '../../../src/base/settings/accepted-risks.ts';
import type { PartitionMove } from '../../../src/metadata/moves/move-records.ts';
import type {
  AlterPartitionReassignmentsReply,
  CreatePartitionsReply,
  CreateTopicsReply,
  NewTopic,
} from '../../../src/schema/commands/commands.ts';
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

test('names the tools that can accept a risk, because the kafka-configs of 3.9 cannot take that back', () => {
  const world = threeBrokers();
  create(world, [everywhere('__consumer_offsets', 5)]);
  const [refused] = grow(world, ['__consumer_offsets'], 12);
  expect(refused).toContain(`quorate configs alter --broker-defaults --add-config ${ACCEPTED_RISKS}=`);
  expect(refused).toContain('(with kafka-configs 4.0 or later: --entity-type brokers --entity-default)');
});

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

test('counts them also beside many other open files, until the next measurement', () => {
  const world = threeBrokers();
  reportFiles(world, 2, 800);
  expect(create(world, [everywhere('a', 100)])).toEqual(['done']);
  reportFiles(world, 2, 800);
  expect(create(world, [everywhere('b', 100)])).toEqual([expect.stringContaining('for only 72:')]);
  reportFiles(world, 2, 901);
  expect(create(world, [everywhere('b', 100)])).toEqual([expect.stringContaining('for only 71:')]);
});

test('refuses only until the next measurement if a burst of connections has used the open files', () => {
  const world = threeBrokers();
  reportFiles(world, 2, 1000);
  expect(create(world, [everywhere('a', 10)])).toEqual([expect.stringContaining('for only 0:')]);
  reportFiles(world, 2, 300);
  expect(create(world, [everywhere('a', 10)])).toEqual(['done']);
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

test('no sequence of new topics and partitions takes a broker above its open files', async () => {
  const names = fc.subarray(['a', 'b', 'c', 'd'], { minLength: 1 });
  const step = fc.record({
    names,
    count: fc.integer({ min: 1, max: 30 }),
    replicationFactor: fc.integer({ min: 1, max: 3 }),
    grows: fc.boolean(),
  });
  let refusals = 0;
  const property = fc.property(fc.array(step, { minLength: 5, maxLength: 10 }), (steps) => {
    const world = threeBrokers();
    // 95% of the limit leaves 28 files.
    reportFiles(world, 2, 200, 240);
    for (const { names, count, replicationFactor, grows } of steps) {
      const results = grows
        ? grow(world, names, count)
        : create(
            world,
            names.map((name) => topic(name, { partitions: count, replicationFactor })),
          );
      if (results.join().includes('open files')) refusals++;
      expect(world.state.partitions.inIsrOf(2)).toBeLessThanOrEqual(28);
    }
  });
  await fc.assert(property, { numRuns: 20 });
  expect(refusals).toBeGreaterThan(3);
});

/** Broker 1 has ten partitions of the topic `a`. Broker 2 has one of the topic `b`, and open files for two more. */
function nearlyFull(): World {
  const world = threeBrokers();
  const on = (id: number, length: number): Partial<NewTopic> => ({
    assignments: Array.from({ length }, (_, partition) => ({ partition, replicas: [id] })),
  });
  create(world, [topic('a', on(1, 10)), topic('b', on(2, 1))]);
  reportFiles(world, 2, 970);
  return world;
}

test('reassigns only the partitions that a broker has open files for, until the risk is accepted', () => {
  const world = nearlyFull();
  const reassign = (...targets: readonly number[][]): readonly string[] => {
    const topics = [{ name: 'a', partitions: targets.map((replicas, partition) => ({ partition, replicas })) }];
    const { reply } = world.run({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange: true });
    return (reply as AlterPartitionReassignmentsReply).topics.flatMap(({ partitions }) =>
      partitions.map(({ failure }) => failure?.message ?? 'done'),
    );
  };
  const results = reassign([2], [1, 2], [2], [3]);
  expect(results).toEqual(['done', 'done', expect.stringContaining('broker 2 would get 1 new replica'), 'done']);
  expect(reassign([2], [2, 1], [2])).toEqual(['done', 'done', results[2]]);
  reportFiles(world, 2, 972);
  expect(reassign([2], [2, 1], [2])).toEqual(['done', 'done', results[2]]);
  takeWayOut(world, results[2]);
  expect(reassign([2], [2, 1], [2])).toEqual(['done', 'done', 'done']);
});

test('refuses a job after which a broker would have more replicas than open files', () => {
  const world = nearlyFull();
  const start = (moves: readonly PartitionMove[]): unknown =>
    world.run({
      kind: 'StartMoveJob',
      type: 'REBALANCE',
      reason: '',
      brokerIds: [],
      throttleBytesPerSecond: 1_000_000,
      moves,
      validateOnly: true,
    }).reply;
  const arriving = [0, 1, 2].map((partition) => ({ topic: 'a', partition, from: [1], to: [2], bytes: 0 }));
  expect(start(arriving)).toMatchObject({
    message: expect.stringContaining('3 new replicas, but has open files for only 2'),
  });
  expect(start([...arriving, { topic: 'b', partition: 0, from: [2], to: [3], bytes: 0 }])).toMatchObject({ jobId: 1 });
});

test('refuses nothing for a broker whose open files are no longer known', () => {
  const world = threeBrokers();
  reportFiles(world, 2, 300);
  reportFiles(world, 2, null);
  expect(create(world, [everywhere('big', 1200)])).toEqual(['done']);
});
