import { expect, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { ONE_UUID } from '../../../../src/base/uuid.ts';
import { type EndOf, NO_ENDS } from '../../../../src/controller/operations/kept/open-transactions.ts';
import { planPartitions } from '../../../../src/controller/operations/kept/restore-plan.ts';
import type { DeletedPartition, KeptLog } from '../../../../src/schema/commands/reports/kept-reports.ts';
import { keptLog } from '../../../fixtures/kept-node.ts';
import { deletedTopic } from './kept-term.ts';

const OPEN = { openTransactions: [{ producerId: 7, producerEpoch: 0 }] };
const COMMITTED: EndOf = () => 'COMMIT';

/** Broker 1 was the leader, 2 was in sync, and 3 was not. `logs`: by broker id. */
function plan(
  logs: Readonly<Record<number, Partial<KeptLog>>>,
  transactions = COMMITTED,
  old: Partial<DeletedPartition> = {},
) {
  const partitions = [{ replicas: [1, 2, 3], inSync: [1, 2], leader: 1, leaderEpoch: 4, ...old }];
  const topic = { topicId: ONE_UUID, name: 'orders', deletedMs: 0, configs: [], partitions };
  const held = Object.entries(logs).map(([id, fields]) => ({ ...keptLog(fields), brokerId: Number(id) }));
  const planned = must(planPartitions(topic, held, transactions)[0], 'one partition');
  const isr = [...planned.logs].flatMap(([brokerId, { isInSync }]) => (isInSync ? brokerId : []));
  return { ...planned, isr, first: planned.logs.get(isr[0] ?? -1) };
}

test('puts the logs that end like the best one into the ISR, and lets the others follow', () => {
  const { isr, logs, shortfalls, leaderEpoch, first } = plan({ 1: {}, 2: { endOffset: 8 }, 3: {} });
  expect([isr, logs.size, shortfalls]).toEqual([[1, 3], 3, []]);
  expect([first?.markerEpoch, leaderEpoch]).toEqual([5, 6]);
});

test('prefers a log that was in sync to a longer one that has diverged', () => {
  expect(plan({ 1: { endEpoch: 4 }, 3: { endEpoch: 3, endOffset: 50 } })).toMatchObject({ isr: [1], endOffset: 10 });
  expect(plan({ 1: { endEpoch: 2 }, 3: { endEpoch: 3 } }).isr).toEqual([1]);
});

test.each([
  ['no-log', {}],
  ['out-of-sync', { 3: {} }],
  ['no-leader-log', { 2: {} }],
  ['damaged', { 1: { isDamaged: true } }],
  ['unknown-start', { 1: { latestStartOffset: 3 } }],
  ['no-early-segments', { 1: { firstOffset: 3 } }],
] as const)('names the shortfall %s', (shortfall, logs) => {
  expect(plan(logs).shortfalls).toEqual([shortfall]);
});

test('starts where DeleteRecords has put any replica that was in sync', () => {
  expect(plan({ 1: {}, 2: { startOffset: 4 } }).first?.startOffset).toBe(4);
  const withoutSegment = plan({ 1: { startOffset: 4, firstOffset: 6 }, 2: {} });
  expect(withoutSegment).toMatchObject({ isr: [2], first: { startOffset: 4 } });
});

test("does not cut off the leader's messages because a follower has removed more segments", () => {
  const planned = plan({ 1: {}, 2: { startOffset: 4, firstOffset: 4 } });
  expect(planned).toMatchObject({ isr: [1], first: { startOffset: 0 }, shortfalls: [] });
});

test('lets at most one replica copy the rest of a segment, and none if one begins at the start', () => {
  const startsOf = ({ logs }: ReturnType<typeof plan>) => [1, 2, 3].map((id) => logs.get(id)?.startOffset);
  const within = { startOffset: 4 };
  const allWithin = plan({ 1: within, 2: within, 3: within });
  expect([allWithin.isr, startsOf(allWithin)]).toEqual([[1], [4, 0, 0]]);
  const oneBegins = plan({ 1: within, 2: { startOffset: 4, firstOffset: 4 }, 3: within });
  expect([oneBegins.isr, startsOf(oneBegins)]).toEqual([[2], [0, 4, 0]]);
});

test('commits a transaction that its coordinator has committed, and aborts one whose end is not known', () => {
  expect(plan({ 1: OPEN })).toMatchObject({ first: { committedProducerIds: [7] }, shortfalls: [] });
  const unknown = plan({ 1: OPEN }, NO_ENDS);
  expect(unknown).toMatchObject({ first: { committedProducerIds: [] }, shortfalls: ['unknown-transaction'] });
});

test('commits nothing in a log that was out of sync, whose open transaction may be an older one', () => {
  const shortfalls = ['out-of-sync', 'unknown-transaction'];
  expect(plan({ 3: OPEN })).toMatchObject({ first: { committedProducerIds: [] }, shortfalls });
});

test('keeps a replica out of the ISR that would write other markers', () => {
  expect(plan({ 1: OPEN, 2: {}, 3: OPEN }).isr).toEqual([1, 3]);
});

test("keeps the messages before a follower's first cached epoch, and says that they may have been deleted", () => {
  const withLeader = plan({ 1: {}, 2: { latestStartOffset: 9 } });
  expect(withLeader).toMatchObject({ first: { startOffset: 0 }, latestStartOffset: 9, shortfalls: ['unknown-start'] });
  const alone = plan({ 2: { latestStartOffset: 9 } });
  expect(alone).toMatchObject({ first: { startOffset: 0 }, shortfalls: ['no-leader-log', 'unknown-start'] });
});

test('takes the start that a node of release 0.6.0 reports only for the latest possible one', () => {
  const { latestStartOffset: _, ...old } = keptLog({ startOffset: 9 });
  const partitions = [{ replicas: [1], inSync: [1], leader: 1, leaderEpoch: 4 }];
  const topic = { topicId: ONE_UUID, name: 'orders', deletedMs: 0, configs: [], partitions };
  const [planned] = planPartitions(topic, [{ ...old, brokerId: 1 }], NO_ENDS);
  expect([planned?.logs.get(1)?.startOffset, planned?.shortfalls]).toEqual([0, ['unknown-start']]);
});

test('uses a damaged log only if there is no other, and then lets all others copy it', () => {
  const damaged = { isDamaged: true, endEpoch: 9, endOffset: 50 } as const;
  expect([...plan({ 1: {}, 2: damaged }).logs.keys()]).toEqual([1]);
  expect([...plan({ 1: damaged, 2: damaged }).logs.keys()]).toEqual([1]);
});

test('gives a partition that was being moved one set of replicas', () => {
  const moving = { inSync: [1, 2, 3], adding: [3] };
  const whole = plan({ 1: {}, 2: {}, 3: {} }, COMMITTED, moving);
  expect([whole.replicas, [...whole.logs.keys()]]).toEqual([
    [1, 2],
    [1, 2],
  ]);
  expect(plan({ 3: {} }, COMMITTED, moving)).toMatchObject({ replicas: [3, 1], isr: [3] });
});

test('ignores the log of a broker that had no replica any more', () => {
  expect(plan({ 4: {} }).shortfalls).toEqual(['no-log']);
});

test.each([
  ['has the later epoch', { endEpoch: 3, endOffset: 50 }, { endEpoch: 4 }, -1],
  ['is longer', { endOffset: 9 }, {}, -1],
  ["is the leader's", OPEN, {}, 2],
])('of two logs that were in sync, prefers the one that %s', (_, worse, better, leader) => {
  expect(plan({ 1: worse, 2: better }, COMMITTED, { leader }).isr).toEqual([2]);
  expect(plan({ 2: better, 3: worse }, COMMITTED, { leader, inSync: [2, 3] }).isr).toEqual([2]);
});

test.each([
  [{ endOffset: 5 }, [1, 3]],
  [{ endOffset: 4 }, [1]],
  [{ firstOffset: 5 }, [1]],
  [{ firstOffset: 4, startOffset: 5 }, [1]],
])("with a start at 4 and the follower's log %j, the brokers %j get their files back", (log, brokerIds) => {
  expect([...plan({ 1: { startOffset: 4 }, 3: log }).logs.keys()]).toEqual(brokerIds);
});

test('keeps the offsets of a partition whose messages were all deleted', () => {
  expect(plan({ 1: { startOffset: 10 } }).first).toMatchObject({ startOffset: 10, endOffset: 10 });
});

test.each([
  ['is unfinished', {}, { endOffset: 3 }, []],
  ['is empty, while the log lacks its tiered segments', { firstOffset: 4 }, { endOffset: 0 }, ['no-early-segments']],
  ['is sound, while the log is damaged', { isDamaged: true }, { endOffset: 3 }, ['damaged']],
  ['has messages that the log has deleted', { startOffset: 10, firstOffset: 10, endEpoch: 0 }, { endOffset: 3 }, []],
  ['is longer, but has diverged', { endEpoch: 4 }, { endEpoch: 3, endOffset: 12 }, []],
  ['ends alike, but has fewer segments', {}, { startOffset: 4, firstOffset: 4 }, []],
] as const)("takes a broker's log, and not a copy in another directory that %s", (_, log, copy, shortfalls) => {
  const logs = [keptLog(copy), keptLog({ latestStartOffset: 0, ...log, directoryId: ONE_UUID })];
  for (const ordered of [logs, logs.toReversed()]) {
    const held = ordered.map((one) => ({ ...one, brokerId: 1 }));
    const [planned] = planPartitions(deletedTopic('orders'), held, NO_ENDS);
    expect(planned?.logs.get(1)).toMatchObject({ directoryId: ONE_UUID, endOffset: 10, isInSync: true });
    expect(planned?.shortfalls).toEqual(shortfalls);
  }
});

test("misses the leader's log also if that was broker 0, but not if there was no leader", () => {
  const old = { replicas: [0, 2], inSync: [0, 2] };
  expect(plan({ 2: {} }, COMMITTED, { ...old, leader: 0 }).shortfalls).toEqual(['no-leader-log']);
  expect(plan({ 2: {} }, COMMITTED, { ...old, leader: -1 }).shortfalls).toEqual([]);
});

test.each([
  ['the leader', 2, 4],
  ['a follower, and the leader is missing', 3, 4],
  ["a follower, and the leader's log begins earlier", 1, 0],
])('knows how late a partition may have started if a late first segment is that of %s', (_, leader, latest) => {
  const logs = { 1: {}, 2: { startOffset: 4, firstOffset: 4 } };
  expect(plan(logs, COMMITTED, { leader }).latestStartOffset).toBe(latest);
});
