/** Who gets a pre-vote, and how a node's own pre-vote ends. */
import { expect, test } from 'vitest';
import { offset } from '../../../src/base/ids.ts';
import { hintOf, keyFor, MOVED, preVoteOf, voteOf } from '../peer-messages.ts';
import { following, preVoting } from '../replica.ts';

const LONGER = { lastOffset: offset(6) };
const SHORTER = { lastOffset: offset(4) };

test.each([
  ['gives way to a longer log', preVoteOf(2, 3, LONGER), 'unattached'],
  ['gives way to an equal log with a lower id', preVoteOf(2, 3, { replica: keyFor(0, 9) }), 'unattached'],
  ['goes before an equal log with a higher id', preVoteOf(2, 3), 'prospective'],
  ['goes before a shorter log', preVoteOf(2, 3, SHORTER), 'prospective'],
  ['goes on when it repeats an earlier vote', voteOf(2, 3, LONGER), 'prospective'],
])('a node that asks for pre-votes %s', (_name, request, role) => {
  expect(preVoting({ state: { votedId: 2 } }).receive(request).status.role).toBe(role);
});

test('gives way only once in an epoch', () => {
  const node = preVoting().receive(preVoteOf(2, 3, LONGER));
  expect(node.timeOfRole('prospective')).toBe(150);
  expect(node.receive(preVoteOf(2, 3, LONGER)).status.role).toBe('prospective');
});

test('does not return to a leader that has no address', () => {
  expect(preVoting({ state: { leaderId: 4 } }).runTo(150).status.role).toBe('unattached');
});

test('tries the bootstrap servers after a lost pre-vote only if no majority has responded', () => {
  const doubting = () =>
    following({ options: { bootstrapPeers: [hintOf(-1, MOVED)] } })
      .runTo(400)
      .fail(2, 'Vote');
  expect(doubting().fail(3, 'Vote').status.role).toBe('unattached');
  expect(doubting().respond(3, 'Vote').status.role).toBe('follower');
});

test('grants a pre-vote before its leader has served it, but not under the id of that leader', () => {
  expect([3, 2].map((id) => following().call(preVoteOf(id, 3)))).toMatchObject([
    { voteGranted: true },
    { voteGranted: false },
  ]);
});

test.each([
  [399, false],
  [400, true],
])('after %i ms without a response from the leader, granting a pre-vote is %s', (nowMs, voteGranted) => {
  const node = following().respond(2, 'Fetch');
  node.nowMs = nowMs;
  expect(node.call(preVoteOf(3, 3))).toMatchObject({ voteGranted });
});

test('does not take a late vote request of its leader for a second process', () => {
  expect(following().respond(2, 'Fetch').call(voteOf(2, 3))?.error).toBe('NONE');
});

test.each([
  ['at once if the only other candidate cannot win', preVoteOf(3, 3, SHORTER), 0],
  ['in its turn if another node cannot win', preVoteOf(4, 3, SHORTER), 3],
  ['in its turn after a late vote request', voteOf(3, 3), 3],
])('a follower that has lost its connection campaigns %s', (_name, request, atMs) => {
  expect(following().step({ kind: 'connectionLost', to: 2 }).receive(request).timeOfRole('prospective')).toBe(atMs);
});

test.each([[[1, 2]], [[1, 2, 3, 4, 5]]])('with the voters %j, a random delay replaces the fixed turns', (voters) => {
  expect(following({ voters }).step({ kind: 'connectionLost', to: 2 }).timeOfRole('prospective')).toBe(0);
});
