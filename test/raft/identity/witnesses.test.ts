/** The position of a broker, compared with a log that has 5 records of epoch 2 and, at a leader, one of epoch 4. */
import { expect, test } from 'vitest';
import { epoch } from '../../../src/base/ids.ts';
import type { WitnessVerdict } from '../../../src/raft/identity/witnesses.ts';
import { because } from '../../../src/raft/role-change-reason.ts';
import { position } from '../peer-messages.ts';
import { elected, following, leading, preVoting, type Replica } from '../replica.ts';

function verdictOn({ raft }: Replica, end: number, lastEpoch: number, isUnserved = false): WitnessVerdict {
  return raft.admitWitness({ witness: 'kafka-broker', witnessId: 7, position: position(end, lastEpoch), isUnserved });
}

test.each([
  ['a follower', following, []],
  ['a leader without a commit', elected, [4]],
  ['a leader with a commit', leading, [3, 4]],
])('%s is sure of a loss only in the epochs that it knows completely', (_name, start, epochs) => {
  const { raft } = start();
  expect([3, 4, 5].filter((each) => raft.hasLost(position(9, each)))).toEqual(epochs);
  expect(raft.hasLost(position(5, 2))).toBe(false);
});

test('a leader without a commit lets an earlier epoch wait, but is held back at once by its own', () => {
  const node = elected();
  expect([verdictOn(node, 9, 3), verdictOn(node, 9, 4)]).toEqual(['waits', 'raises-suspicion']);
  expect(node.step({ kind: 'tick' }).raft.lostRecords).toMatchObject({ witnessId: 7, startOffset: 5, endOffset: 9 });
});

test('admits no broker once it suspects a loss or is held back', () => {
  const node = leading();
  expect([verdictOn(node, 4, 3), verdictOn(node, 5, 2)]).toEqual(['raises-suspicion', 'waits']);
  expect(node.step({ kind: 'tick' }).raft.lostRecords).toMatchObject({ startOffset: 3, endOffset: 4 });
  expect(verdictOn(node.step({ kind: 'tick' }), 5, 2)).toBe('waits');
});

test('only a leader suspects a broker that has records of its epoch which it has not sent', () => {
  expect(verdictOn(leading(), 6, 4, true)).toBe('raises-suspicion');
  expect(verdictOn(leading(), 6, 4)).toBe('admitted');
  expect(verdictOn(leading(), 5, 2, true)).toBe('admitted');
  expect(verdictOn(following({ state: { leaderEpoch: epoch(2) } }), 5, 2, true)).toBe('admitted');
});

test('drops an unconfirmed suspicion when it resigns', () => {
  const node = leading();
  expect(verdictOn(node, 9, 5)).toBe('raises-suspicion');
  node.step({ kind: 'resign', reason: because('slow-flush', 'the disk is slow') });
  expect(verdictOn(node, 5, 2)).toBe('admitted');
});

test('is held back by a proven loss even if it resigns first', () => {
  const node = leading();
  verdictOn(node, 9, 4);
  node.step({ kind: 'resign', reason: because('slow-flush', 'the disk is slow') });
  expect(node.raft.lostRecords).toMatchObject({ endOffset: 9 });
});

function lossAfter(node: Replica, lastEpoch: number, sentBy: number | undefined): Replica['raft']['lostRecords'] {
  node.raft.admitWitness({
    witness: 'kafka-broker',
    witnessId: 7,
    position: position(6, lastEpoch),
    isUnserved: false,
    sentBy,
  });
  return node.step({ kind: 'tick' }).raft.lostRecords;
}

test('is held back if a broker has records of its epoch from another leader', () => {
  const lost = { witness: 'kafka-broker', witnessId: 7, startOffset: 5, endOffset: 6 };
  expect(lossAfter(following(), 3, 3)).toEqual({ ...lost, leaderId: 2, epoch: 3 });
  expect(lossAfter(leading(), 4, 3)).toEqual({ ...lost, leaderId: 1, epoch: 4 });
});

test.each([
  ['from its own leader', following, 3, 2],
  ['from an unknown leader', following, 3, undefined],
  ['from the leader of an earlier epoch', following, 2, 3],
  ['from the leader of a later epoch', following, 4, 3],
  ['while it knows no leader', preVoting, 3, 3],
])('is not held back by records %s', (_name, start, lastEpoch, sentBy) => {
  expect(lossAfter(start(), lastEpoch, sentBy)).toBeNull();
});
