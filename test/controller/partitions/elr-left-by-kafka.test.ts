/** Kafka turns eligible leader replicas off without clearing them, so an adopted partition can still have some. */
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { partitionsOf } from '../../../src/metadata/image-readers.ts';
import type { PartitionChangeRecord } from '../../../src/metadata/records.ts';
import { createTopics, heartbeat, startBroker, topic } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

/** A partition on brokers 1 to 3 with this change. The feature is off, and the brokers in `fenced` are. */
function worldWith(fenced: readonly number[], change: Partial<PartitionChangeRecord>): World {
  const world = activeWorld();
  for (const id of [1, 2, 3]) startBroker(world, id);
  createTopics(world, [topic('orders', { assignments: [{ partition: 0, replicas: [1, 2, 3] }] })]);
  for (const id of fenced) world.run(heartbeat(world, id, { wantFence: true }));
  const record: PartitionChangeRecord = {
    ...{ kind: 'PartitionChange', topicId: must(world.state.topics.byName('orders'), 'it exists').id, partition: 0 },
    ...{ replicas: null, directories: null, addingReplicas: null, removingReplicas: null, leaderRecoveryState: null },
    ...{ isr: null, leader: null, elr: null, lastKnownElr: null, ...change },
  };
  world.state.apply(record, world.endOffset++);
  return world;
}

/** Unlike `World.run`, it checks no invariants: the state breaks them from the start. */
function sendHeartbeat(world: World, brokerId: number, wantFence: boolean): object | undefined {
  const outcome = world.controller.execute(heartbeat(world, brokerId, { wantFence }), world.now, world.endOffset);
  for (const record of outcome.kind === 'records' ? outcome.records : []) world.state.apply(record, world.endOffset++);
  return partitionsOf(world.state, must(world.state.topics.byName('orders'), 'it exists'))[0];
}

test.each([[[]], [[3]]])(
  'elects the first eligible replica that returns, with the last known ELR %j',
  (lastKnownElr) => {
    const world = worldWith([1, 2, 3], { isr: [], elr: [2, 3], lastKnownElr });
    expect(sendHeartbeat(world, 1, false)).toMatchObject({ leader: -1, isr: [], elr: [2, 3] });
    expect(sendHeartbeat(world, 2, false)).toMatchObject({
      leader: 2,
      isr: [2],
      elr: [],
      leaderRecoveryState: 'RECOVERED',
    });
  },
);

test('clears the ELR of a partition that has a leader at its next change, because nothing keeps it current', () => {
  const world = worldWith([3], { elr: [3] });
  expect(sendHeartbeat(world, 1, true)).toMatchObject({ leader: 2, isr: [2], elr: [] });
});
