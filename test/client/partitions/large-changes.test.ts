/** Changes and lists of more partitions than one message can have. */
import { expect, test } from 'vitest';
import { failure, QuorateError } from '../../../src/base/error.ts';
import type { Admin } from '../../../src/client/admin.ts';
import { movingPartitions, reassign } from '../../../src/client/partitions/described-partitions.ts';
import { electLeaders } from '../../../src/client/partitions/elections.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';

const COUNT = 25_000;
const MOVES = Array.from({ length: COUNT }, (_, partition) => ({ topic: 't', partition, replicas: [1, 2] }));
const PARTITIONS = MOVES.map(({ partition, replicas }) => ({
  partition,
  replicas,
  leader: 2,
  isr: [2],
  addingReplicas: partition % 2 === 0 ? [1] : [],
  removingReplicas: [],
}));

/** `sizes` gets the number of partitions in each change. The first partition of each election needs none. */
function adminOf(sizes: number[], maxChanges = Number.POSITIVE_INFINITY): Admin {
  const execute = async (command: Command): Promise<unknown> => {
    if (command.kind === 'DescribeTopics') return { topics: [{ name: 't', configs: [], partitions: PARTITIONS }] };
    if (sizes.length === maxChanges) throw new QuorateError('OUTCOME_UNKNOWN', 'no response');
    if (command.kind === 'AlterPartitionReassignments') {
      sizes.push(command.topics.flatMap(({ partitions }) => partitions).length);
      return command;
    }
    if (command.kind !== 'ElectLeaders') throw new QuorateError('MESSAGE_TOO_LARGE', 'too large');
    sizes.push(command.partitions?.length ?? COUNT);
    const needless = failure('ELECTION_NOT_NEEDED', 'it leads');
    return { partitions: command.partitions?.map((one, at) => ({ ...one, failure: at === 0 ? needless : null })) };
  };
  return { execute } as Admin;
}

test('starts a large reassignment in several requests', async () => {
  const sizes: number[] = [];
  const results = await reassign(adminOf(sizes), MOVES, false);
  expect(sizes).toEqual([10_000, 10_000, 5_000]);
  expect(results.map(({ partition }) => partition)).toEqual(MOVES.map(({ partition }) => partition));
});

test('says how far a change has come if a later request fails', async () => {
  await expect(reassign(adminOf([], 2), MOVES, false)).rejects.toMatchObject({
    code: 'OUTCOME_UNKNOWN',
    message: expect.stringContaining('the first 20000 of 25000 partitions'),
  });
});

test('elects leaders for all partitions in several requests, and reports only those that needed one', async () => {
  const sizes: number[] = [];
  const { partitions } = await electLeaders(adminOf(sizes), 'PREFERRED', null);
  expect([sizes, partitions.length]).toEqual([[10_000, 10_000, 5_000], COUNT - 3]);
});

test('finds the moving partitions among the topics if their list is too large', async () => {
  expect((await movingPartitions(adminOf([]))).length).toBe(COUNT / 2);
});
