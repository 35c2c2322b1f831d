import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ONE_UUID } from '../../../../src/base/uuid.ts';
import { type Leadership, LogComparison } from '../../../../src/controller/operations/sickness/log-comparison.ts';
import { chooseSuccessor } from '../../../../src/controller/operations/sickness/successor.ts';
import type { ComparedLogEnd, ReportNodeCommand } from '../../../../src/schema/commands/commands.ts';

const LEADERSHIP: Leadership = { topic: 't', topicId: ONE_UUID, partition: 0, leaderEpoch: 4, successors: [2] };
const ORDER_ID = 7;

/** It has one message. */
interface Batch {
  readonly epoch: number;
  readonly hasProducerId: boolean;
}

function reportOf(nodeId: number, fields: Partial<ReportNodeCommand>): ReportNodeCommand {
  return { kind: 'ReportNode', nodeId, hasBroker: true, isOverloaded: false, disks: [], brokers: [], ...fields };
}

function endOf(log: readonly Batch[]): ComparedLogEnd {
  const plainEndOffset = log.findLastIndex(({ hasProducerId }) => !hasProducerId) + 1;
  const [endEpoch, plainEpoch] = [log.at(-1)?.epoch ?? 0, log[plainEndOffset - 1]?.epoch ?? 0];
  return { topic: 't', partition: 0, endOffset: log.length, endEpoch, plainEndOffset, plainEpoch };
}

function newComparison(readsLeader = true): LogComparison {
  return new LogComparison({ orderId: ORDER_ID, leaderId: 1, readsLeader }, [LEADERSHIP], () => true, 0);
}

function compared(leader: readonly Batch[] = [], follower: readonly Batch[] = [], orderId = ORDER_ID): LogComparison {
  const comparison = newComparison();
  comparison.noteReport(reportOf(1, { lockOutId: 1, logEnds: { orderId, ends: [endOf(leader)] } }), 0);
  comparison.noteReport(reportOf(2, { logEnds: { orderId, ends: [endOf(follower)] } }), 0);
  return comparison;
}

test('finds no tail exactly if the follower has every batch without a producer id, and otherwise all that it lacks', async () => {
  const batches = (epoch: number): fc.Arbitrary<Batch[]> =>
    fc.array(fc.record({ epoch: fc.constant(epoch), hasProducerId: fc.boolean() }), { maxLength: 4 });
  await fc.assert(
    fc.property(batches(3), batches(4), batches(3), fc.option(fc.nat(8), { freq: 2 }), (old, own, stale, copied) => {
      const leader = [...old, ...own];
      const follower = copied === null ? [...old, ...stale] : leader.slice(0, copied);
      const hasAll = leader.every((batch) => batch.hasProducerId || follower.includes(batch));
      const comparison = compared(leader, follower);
      const move = chooseSuccessor(LEADERSHIP, 1, (id) => comparison.endAt(LEADERSHIP, id, 0));
      expect(move.kind).toBe(hasAll ? 'safe' : 'risky');
      if (move.kind === 'safe') return;
      const { fromOffset, fromEpoch = Number.POSITIVE_INFINITY } =
        move.tail ?? expect.unreachable('both logs were read');
      const tail = leader.filter(({ epoch }, at) => at >= fromOffset || epoch >= fromEpoch);
      expect(tail).toEqual(leader.filter((batch) => !follower.includes(batch)));
    }),
  );
});

test('has no log read before the clients are locked out', () => {
  const comparison = newComparison();
  expect(comparison.ordersFor(1)).toEqual({});
  comparison.noteReport(reportOf(1, { lockOutId: 1 }), 0);
  expect(comparison.ordersFor(1).readEnds?.logs).toEqual([{ topic: 't', topicId: ONE_UUID, partition: 0 }]);
});

test("has only the followers' logs read, at once, if the leader's node is lost", () => {
  const comparison = newComparison(false);
  expect([1, 2].map((nodeId) => comparison.ordersFor(nodeId).readEnds?.logs.length)).toEqual([undefined, 1]);
});

test('prefers a newer epoch to a higher offset, because the older log has yet to be truncated', () => {
  const logs = [[], [], [3, 3, 3], [3, 4]].map((epochs) => epochs.map((epoch) => ({ epoch, hasProducerId: false })));
  const endAt = (id: number): ComparedLogEnd | undefined => (id === 1 ? undefined : endOf(logs[id] ?? []));
  expect(chooseSuccessor({ topic: 't', successors: [2, 3] }, 1, endAt)).toEqual({
    kind: 'risky',
    leader: 3,
    tail: null,
  });
});

test.each([undefined, 2])("drops the leader's ends when the id of the lock-out becomes %s", (lockOutId) => {
  const comparison = compared();
  comparison.noteReport(reportOf(1, { lockOutId }), 0);
  expect(comparison.endAt(LEADERSHIP, 1, 0)).toBeUndefined();
});

test("drops the leader's ends well before the lease of a silent node ends", () => {
  expect([1_499, 1_500].map((nowMs) => compared().endAt(LEADERSHIP, 1, nowMs))).toEqual([endOf([]), undefined]);
});

test('knows nothing of another leadership, or from the result of another order', () => {
  expect(compared().endAt({ ...LEADERSHIP, leaderEpoch: 6 }, 2, 0)).toBeUndefined();
  expect(compared([], [], ORDER_ID - 1).endAt(LEADERSHIP, 2, 0)).toBeUndefined();
});
