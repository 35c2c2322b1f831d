import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import type { AdminClient } from '../../../src/client/admin-client.ts';
import { ClusterLayout, type SizesOf } from '../../../src/client/moves/cluster-layout.ts';
import type { DescribeTopicsCommand } from '../../../src/schema/commands/commands.ts';
import { declaredPartition } from '../../../src/schema/partition-description.ts';

const SIZE = 3_000;
const TOPICS = Array.from({ length: 8 }, (_, at) => ({ name: `${at}`, partitions: SIZE }));
const SAMPLE = declaredPartition.sample(new SeededRandom(1));
const partitions = Array.from({ length: SIZE }, (_, partition) => ({ ...SAMPLE, partition, leader: 1 }));

/** Each partition has as many bytes as its index says. */
const indexes: SizesOf = async (places) => places.map(({ topic, partition }) => Number(topic) * SIZE + partition);

function read(sizesOf: SizesOf, goodRequests = TOPICS.length): Promise<ClusterLayout> {
  let requests = 0;
  const execute = async ({ topics }: DescribeTopicsCommand) => {
    if (++requests > goodRequests) throw new Error(`request ${requests} has failed`);
    return { topics: topics?.map((topic) => ({ ...topic, partitions })) };
  };
  return ClusterLayout.read({ execute } as unknown as AdminClient, TOPICS, sizesOf, () => ({ replicas: [1] }));
}

test('gives each partition its size, also where a reading ends within a topic', async () => {
  const { layout, readings, unsized } = await read(indexes);
  expect([layout.size, unsized, readings.map(({ first }) => first)]).toEqual([24_000, 0, [0, 10_000, 20_000]]);
  expect(Array.from({ length: layout.size }).findIndex((_, index) => layout.bytesOf(index) !== index)).toBe(-1);
});

test('keeps the sizes so far if the brokers fail, and does not ask them again', async () => {
  let calls = 0;
  const { unsized, sizeProblem } = await read(async (places) => (++calls === 1 ? indexes(places) : 'no response'));
  expect([unsized, sizeProblem, calls]).toEqual([14_000, 'no response', 2]);
});

test('throws the first error of several open requests', async () => {
  await expect(read(indexes, 1)).rejects.toThrow('request 2 has failed');
});
