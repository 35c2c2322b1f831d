import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { ClusterLayout, type SizesOf } from '../../../src/client/moves/cluster-layout.ts';
import type { TopicDescription } from '../../../src/schema/commands/commands.ts';
import { declaredPartition } from '../../../src/schema/partition-description.ts';

const SIZE = 3_000;
const TOPICS = 8;
const SAMPLE = declaredPartition.sample(new SeededRandom(1));
const partitions = Array.from({ length: SIZE }, (_, partition) => ({ ...SAMPLE, partition, leader: 1 }));

/** Each partition has as many bytes as its index says. */
const indexes: SizesOf = async (places) => places.map(({ topic, partition }) => Number(topic) * SIZE + partition);

function read(sizesOf: SizesOf): Promise<ClusterLayout> {
  async function* topics(): AsyncGenerator<TopicDescription> {
    for (let at = 0; at < TOPICS; at++) yield { name: `${at}`, topicId: ONE_UUID, partitions, configs: [] };
  }
  return ClusterLayout.read(topics(), sizesOf, () => ({ replicas: [1] }));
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
