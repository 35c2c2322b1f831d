/** The position of a broker, compared with a log that has 5 records of epoch 2 and, at a leader, one of epoch 4. */
import { expect, test } from 'vitest';
import { epoch } from '../../../src/base/ids.ts';
import { type BrokerClaim, type PositionVerdict, REPORT_FOR_MS } from '../../../src/raft/identity/broker-positions.ts';
import { position } from '../peer-messages.ts';
import { elected, following, leading, preVoting, type Replica } from '../replica.ts';

function verdictOn(
  { raft }: Replica,
  end: number,
  lastEpoch: number,
  more: Partial<BrokerClaim> = {},
): PositionVerdict {
  const claim = { brokerId: 7, brokerKind: 'kafka', position: position(end, lastEpoch), isUnserved: false } as const;
  return raft.checkPosition({ ...claim, ...more }, 0);
}

test.each([
  ['a follower', following, []],
  ['a leader without a commit', elected, [4]],
  ['a leader with a commit', leading, [3, 4]],
])('%s refuses at once only in the epochs that it knows completely', (_name, start, epochs) => {
  const node = start();
  expect([3, 4, 5].filter((each) => verdictOn(node, 9, each) === 'refused')).toEqual(epochs);
  expect(verdictOn(node, 5, 2)).toBe('admitted');
});

test('a leader that has refused a broker goes on leading, and serves other brokers', () => {
  const node = leading({ voters: [1] });
  const before = node.status;
  for (const lastEpoch of [3, 4, 5]) expect(verdictOn(node, 9, lastEpoch)).toBe('refused');
  expect(node.step({ kind: 'tick' }).status).toEqual(before);
  expect(node.raft.lostRecords).toBeNull();
  expect(verdictOn(node, 5, 2, { brokerId: 8 })).toBe('admitted');
});

test('only a leader refuses a broker that has records of its epoch which it has not sent', () => {
  const isUnserved = true;
  expect(verdictOn(leading(), 6, 4, { isUnserved })).toBe('refused');
  expect(verdictOn(leading(), 6, 4)).toBe('admitted');
  expect(verdictOn(leading(), 5, 2, { isUnserved })).toBe('admitted');
  expect(verdictOn(following({ state: { leaderEpoch: epoch(2) } }), 5, 2, { isUnserved })).toBe('admitted');
});

test('a refused position stays refused when nothing else tells it from this log', () => {
  const node = leading();
  verdictOn(node, 6, 4, { isUnserved: true });
  expect(verdictOn(node, 6, 4)).toBe('refused');
});

test('an unknown node that names the id of a broker does not keep that broker from its next position', () => {
  const node = leading();
  verdictOn(node, 5, 2);
  expect(verdictOn(node, 6, 4, { isUnserved: true })).toBe('refused');
  expect(verdictOn(node, 6, 4)).toBe('admitted');
});

test('a refused broker gets records after its copy of the metadata was removed', () => {
  const node = leading();
  verdictOn(node, 9, 4);
  expect(verdictOn(node, 0, 0)).toBe('admitted');
});

test('a refused broker is announced once, and reported only while it keeps asking', () => {
  const node = leading();
  for (const end of [9, 9, 10]) verdictOn(node, end, 4);
  expect(node.step({ kind: 'tick' }).emitted('otherHistory')).toHaveLength(1);
  const history = { brokerId: 7, brokerKind: 'kafka', endOffset: 10, epoch: 4 };
  expect(node.raft.otherHistories(REPORT_FOR_MS - 1)).toEqual([history]);
  expect(node.raft.otherHistories(REPORT_FOR_MS)).toEqual([]);
});

test('refuses a broker that has records of its epoch from another leader', () => {
  expect(verdictOn(following(), 6, 3, { sentBy: 3 })).toBe('refused');
  expect(verdictOn(leading(), 6, 4, { sentBy: 3 })).toBe('refused');
});

test.each([
  ['from its own leader', following, 3, 2],
  ['from an unknown leader', following, 3, undefined],
  ['from the leader of an earlier epoch', following, 2, 3],
  ['from the leader of a later epoch', following, 4, 3],
  ['while it knows no leader', preVoting, 3, 3],
])('does not refuse records %s', (_name, start, lastEpoch, sentBy) => {
  expect(verdictOn(start(), 6, lastEpoch, { sentBy })).not.toBe('refused');
});
