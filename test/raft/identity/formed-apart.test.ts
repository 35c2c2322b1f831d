/** Two logs under one cluster id. */
import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { isForeignLeader, isUnheardOf } from '../../../src/raft/identity/formed-apart.ts';
import { MAX_REMOVED } from '../../../src/raft/membership/voters.ts';
import type { RaftRequest } from '../../../src/raft/messages.ts';
import { learnLeader } from '../../../src/raft/transitions.ts';
import { beginOf, hintOf, keyFor, MOVED, preVoteOf, voteOf } from '../peer-messages.ts';
import { coreOf, EMPTY, following, NEVER, type Setup, voterOf } from '../replica.ts';

/** The sender has the id of voter 3 on another disk, and does not know the directory of node 1. */
const APART = { replica: keyFor(3, 9), voter: { id: 1, directoryId: null } };
const NO_LOG = { lastOffset: offset(0), lastOffsetEpoch: epoch(0) };

test.each([
  ['an announcement', beginOf(3, 4, APART)],
  ['a pre-vote with a log', preVoteOf(3, 4, APART)],
  ['a vote request without a log', voteOf(3, 4, { ...APART, ...NO_LOG })],
])('rejects %s from a cluster that was formed again', (_name, request) => {
  const node = following();
  expect(node.call(request)?.error).toBe('INVALID_VOTER_KEY');
  expect(node.status.epoch).toBe(3);
});

test.each<[string, RaftRequest, Setup]>([
  ['an empty node asks for a pre-vote', preVoteOf(3, 4, { ...APART, ...NO_LOG }), {}],
  ['the sender knows this directory', beginOf(3, 4, { replica: APART.replica }), {}],
  ['the sender runs on its recorded directory', beginOf(3, 4, { voter: APART.voter }), {}],
  ['no voters are committed', beginOf(3, 4, APART), EMPTY],
  ['its own directory is not recorded', beginOf(3, 4, APART), { voters: [voterOf(1, { directoryId: null }), 2, 3] }],
])('suspects no other log if %s', (_name, request, setup) => {
  expect(following(setup).call(request)).toMatchObject({ error: 'NONE', epoch: 4 });
});

test('ignores hints at the leader of another log, but only for the epoch that it has announced', () => {
  const leaderAfter = (request: RaftRequest, hinted: number) =>
    following()
      .receive(request)
      .respond(2, 'Fetch', { epoch: epoch(hinted), leader: hintOf(3) }).status.leader?.id;
  expect(leaderAfter(beginOf(3, 4, APART), 4)).toBe(2);
  expect(leaderAfter(beginOf(3, 4, APART), 5)).toBe(3);
  expect(leaderAfter(voteOf(3, 4, APART), 4)).toBe(3);
});

test('takes a second leader of its epoch for the leader of another log', () => {
  const core = coreOf({ state: { leaderId: 2 } });
  learnLeader(core, epoch(3), 3, MOVED, 'a response named it');
  expect([
    isForeignLeader(core, 3, epoch(3)),
    isForeignLeader(core, 2, epoch(3)),
    isForeignLeader(core, 3, epoch(4)),
  ]).toEqual([true, false, false]);
});

test('does not return to the leader of another log after a lost pre-vote', () => {
  const node = following().respond(2, 'Fetch', { error: 'INVALID_VOTER_KEY' });
  expect(node.timeOfRole('follower')).toBe(NEVER);
});

test('calls a directory unknown only if its log would have named it', () => {
  const removing = (length: number) => coreOf({ removed: Array.from({ length }, (_, i) => keyFor(10 + i, 8)) });
  expect(isUnheardOf(coreOf(), keyFor(3, 2))).toBe(true);
  expect(isUnheardOf(coreOf(), { id: 3, directoryId: null })).toBe(false);
  expect(isUnheardOf(coreOf(EMPTY), keyFor(3, 9))).toBe(false);
  expect([MAX_REMOVED - 1, MAX_REMOVED].map((count) => isUnheardOf(removing(count), keyFor(3, 9)))).toEqual([
    true,
    false,
  ]);
});
