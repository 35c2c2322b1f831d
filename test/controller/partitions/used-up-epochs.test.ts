/** A partition whose epoch is close to the maximum. */

import { expect, test } from 'vitest';
import { DIRECTORY_UNASSIGNED } from '../../../src/metadata/partitions/directory-table.ts';
import type { PartitionRecord } from '../../../src/metadata/records.ts';
import { partitionRecord } from '../../fixtures/records.ts';
import { brokerEpochOf, named, newIsr, startBroker } from '../requests.ts';
import { activeWorld } from '../world.ts';

const TOPIC = named('topic');

/** The leader requests an ISR for the only partition, which is on brokers 1 and 2 and has the given partition epoch. */
function askForIsr(partitionEpoch: number, members: readonly number[]): unknown {
  const world = activeWorld();
  for (const brokerId of [1, 2]) startBroker(world, brokerId);
  const partition: PartitionRecord = partitionRecord({
    topicId: TOPIC,
    replicas: [1, 2],
    leader: 1,
    leaderEpoch: 3,
    partitionEpoch,
    directories: [DIRECTORY_UNASSIGNED, DIRECTORY_UNASSIGNED],
  });
  const topic = { kind: 'Topic', name: 't', topicId: TOPIC } as const;
  for (const record of [topic, partition]) world.state.apply(record, world.endOffset++);
  world.watch.afterBatch([topic, partition], world.state);
  const isr = members.map((brokerId) => ({
    brokerId,
    brokerEpoch: brokerEpochOf(world, brokerId),
  }));
  const { reply } = world.run(newIsr(world, 1, 't', 0, { isr }));
  return (reply as { topics: { partitions: { result: unknown }[] }[] }).topics[0]?.partitions[0]?.result;
}

test('rejects an ISR change near the maximum partition epoch, to leave epochs for the controller', () => {
  expect(askForIsr(2 ** 31 - 2 ** 24, [1])).toMatchObject({
    code: 'OPERATION_NOT_ATTEMPTED',
    message: expect.stringContaining('t-0: its partition epoch is too close to the maximum'),
  });
});

test('accepts the last ISR change below the partition epoch limit', () => {
  expect(askForIsr(2 ** 31 - 2 ** 24 - 1, [1])).toMatchObject({ isr: [1], partitionEpoch: 2 ** 31 - 2 ** 24 });
});

test('returns the current state for an unchanged ISR at the partition epoch limit', () => {
  expect(askForIsr(2 ** 31 - 2 ** 24, [1, 2])).toMatchObject({ isr: [1, 2], partitionEpoch: 2 ** 31 - 2 ** 24 });
});
