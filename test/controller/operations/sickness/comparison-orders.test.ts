/** The orders and timeouts of a comparison of logs, and the successor that its result chooses. */

import { expect, test } from 'vitest';
import { type Leadership, LogComparison } from '../../../../src/controller/operations/sickness/log-comparison.ts';
import { chooseSuccessor, type Move } from '../../../../src/controller/operations/sickness/successor.ts';
import type { ComparedLogEnd } from '../../../../src/schema/commands/commands.ts';
import { comparisonAt, LEADERSHIP, logEnd, report, TAIL } from './evidence.ts';

const ENDS = { logEnds: { orderId: 7, ends: [logEnd(10)] } };
/** Retention has removed all its batches. */
const EMPTIED: ComparedLogEnd = { ...logEnd(10), endEpoch: 0, plainEndOffset: 0, plainEpoch: 0 };

test('has each node that can read logs read those that it could lead', () => {
  const leaderships: Leadership[] = [LEADERSHIP, { ...LEADERSHIP, partition: 1, successors: [2, 4] }];
  const comparison = new LogComparison(
    { orderId: 7, leaderId: 1, readsLeader: false },
    leaderships,
    (id) => id !== 4,
    0,
  );
  const orders = [1, 2, 3, 4].map((id) => comparison.ordersFor(id).readEnds?.logs.map(({ partition }) => partition));
  expect(orders).toEqual([undefined, [0, 1], [0], undefined]);
});

test('waits for the ends for 1.5 s and a millisecond for each log, or until all have come', () => {
  const comparison = comparisonAt(1_000, false);
  comparison.noteReport(report(2, ENDS), 1_000);
  expect([comparison.isPending(2_500), comparison.isPending(2_501)]).toEqual([true, false]);
  comparison.noteReport(report(3, ENDS), 1_000);
  expect([comparison.isPending(1_000), comparison.ordersFor(3)]).toEqual([false, {}]);
});

test('takes a lock-out, the ends and the end of the lock-out as new evidence, each only once', () => {
  const comparison = comparisonAt(5_000);
  for (const each of [report(1), report(2, { lockOutId: 1 })]) expect(comparison.noteReport(each, 5_000)).toBe(false);
  for (const each of [report(1, { lockOutId: 1 }), report(2, ENDS), report(1)]) {
    expect(comparison.isBroken).toBe(false);
    expect([comparison.noteReport(each, 5_000), comparison.noteReport(each, 5_000)]).toEqual([true, false]);
  }
  expect(comparison.isBroken).toBe(true);
  expect(comparison.endAt(LEADERSHIP, 2, 5_000)).toEqual(logEnd(10));
});

test("ignores a lock-out if the leader's logs are not read", () => {
  const comparison = comparisonAt(0, false);
  comparison.noteReport(report(1, { lockOutId: 1 }), 0);
  expect(comparison.isLockedOut(0)).toBe(false);
});

test("has the leader's node save the tails until it confirms that order, and waits 1.5 s for it", () => {
  const comparison = comparisonAt(0);
  comparison.orderSaving([TAIL], 8, 5_000);
  for (const other of [report(2, { savedOrderId: 8 }), report(1, { savedOrderId: 7 })])
    comparison.noteReport(other, 5_000);
  expect([1, 2].map((id) => comparison.ordersFor(id))).toEqual([{ saveTails: { orderId: 8, tails: [TAIL] } }, {}]);
  expect([comparison.hasSaved, comparison.isPending(6_499), comparison.isPending(6_500)]).toEqual([false, true, false]);
  const saved = report(1, { savedOrderId: 8 });
  expect([comparison.noteReport(saved, 5_000), comparison.noteReport(saved, 5_000)]).toEqual([true, false]);
  expect([comparison.hasSaved, comparison.isPending(5_000), comparison.ordersFor(1)]).toEqual([true, false, {}]);
});

test('an order covers only tails that begin no earlier than its own', () => {
  const comparison = comparisonAt(0);
  const ordered = { ...TAIL, fromEpoch: 3 };
  comparison.orderSaving([ordered], 8, 0);
  const covered = [{}, { fromOffset: 11 }, { fromEpoch: 4 }, { fromEpoch: undefined }];
  const all = [...covered, { fromOffset: 9 }, { fromEpoch: 2 }, { partition: 1 }];
  expect(all.filter((fields) => comparison.hasOrdered([ordered, { ...ordered, ...fields }]))).toEqual(covered);
});

test.each<[string, Record<number, ComparedLogEnd>, Move]>([
  ['the best follower leads if no end is known', {}, { kind: 'risky', leader: 2, tail: null }],
  ['a follower that lacks nothing leads', { 1: logEnd(10), 2: logEnd(9), 3: logEnd(10) }, { kind: 'safe', leader: 3 }],
  [
    'the best follower leads if its log is as empty as that of the leader',
    { 1: EMPTIED, 2: EMPTIED, 3: logEnd(10, 5) },
    { kind: 'safe', leader: 2 },
  ],
  [
    'an emptied log does not beat one with later messages',
    { 2: EMPTIED, 3: logEnd(11, 5) },
    { kind: 'risky', leader: 3, tail: null },
  ],
  [
    'the longest log leads',
    { 1: logEnd(10), 2: logEnd(8), 3: logEnd(9) },
    { kind: 'risky', leader: 3, tail: { fromOffset: 9 } },
  ],
  [
    'the tail has all epochs that the follower lacks',
    { 1: logEnd(10, 5), 3: logEnd(12, 2) },
    { kind: 'risky', leader: 3, tail: { fromOffset: 12, fromEpoch: 3 } },
  ],
])('%s', (_, ends, move) => {
  expect(chooseSuccessor(LEADERSHIP, 1, (id) => ends[id])).toEqual(move);
});

test("a move of the brokers' own topics is always safe", () => {
  expect(chooseSuccessor({ ...LEADERSHIP, topic: '__consumer_offsets' }, 1, () => undefined)).toEqual({
    kind: 'safe',
    leader: 2,
  });
});
