/** How many partitions one request may create. */

import { expect, test } from 'vitest';
import { topic, worldOf } from '../requests.ts';

const request = (...partitions: number[]) =>
  ({
    kind: 'CreateTopics',
    topics: partitions.map((count, at) => topic(`t${at}`, { partitions: count, replicationFactor: 1 })),
    validateOnly: false,
  }) as const;

test("creates no topic if a request to Kafka's brokers has 10,001 partitions in total", () => {
  const world = worldOf('kafka');
  const { reply, batches } = world.run(request(1, 10_000));
  expect(reply).toMatchObject({ code: 'POLICY_VIOLATION', message: expect.stringContaining('10001 new partitions') });
  expect(batches).toEqual([]);
});

test.each([
  ['kafka', {}, [1, 9_999]],
  ['kafka', { maxKafkaPartitionsPerRequest: 10_001 }, [1, 10_000]],
  ['native', {}, [1, 10_000]],
] as const)(
  'with %s brokers and options %j, creates topics of %j partitions in one request',
  (kind, options, partitions) => {
    const world = worldOf(kind, options);
    world.run(request(...partitions));
    expect(world.state.topics.byName('t1')?.partitionCount).toBe(partitions[1]);
  },
);

test("counts only the added partitions against the request limit for Kafka's brokers", () => {
  const world = worldOf('kafka');
  world.run(request(9_000, 1));
  const grow = (...counts: number[]): unknown => {
    const topics = counts.map((count, at) => ({ name: `t${at}`, count, assignments: null }));
    return world.run({ kind: 'CreatePartitions', topics, validateOnly: false }).reply;
  };
  expect(grow(14_001, 5_001)).toMatchObject({ code: 'POLICY_VIOLATION' });
  expect(grow(14_000, 5_001)).toMatchObject({
    kind: 'CreatePartitions',
    topics: [{ failure: null }, { failure: null }],
  });
});
