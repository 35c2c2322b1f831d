/** Node 1 asks for votes, or waits for another candidate. */
import { expect, test } from 'vitest';
import { epoch } from '../../../src/base/ids.ts';
import { VoteTally } from '../../../src/raft/elections/vote-tally.ts';
import type { VoteResponse } from '../../../src/raft/messages.ts';
import { endOf, preVoteOf, voteOf } from '../peer-messages.ts';
import { campaigning, following, preVoting, voterOf } from '../replica.ts';

test.each<[string, Partial<VoteResponse>]>([
  ['with an error', { error: 'INVALID_REQUEST' }],
  ['of a pre-vote', { preVote: true }],
  ['of an older epoch', { epoch: epoch(3) }],
])('does not count a granted vote %s', (_name, fields) => {
  expect(campaigning().respond(2, 'Vote', { voteGranted: true, ...fields }).status.role).toBe('candidate');
});

test('a candidate gives up early only when it cannot win', () => {
  const rejectedOnce = () => campaigning().respond(2, 'Vote');
  expect(rejectedOnce().timeOfRole('prospective')).toBe(150);
  expect(rejectedOnce().respond(3, 'Vote').timeOfRole('prospective')).toBe(30);
  expect(rejectedOnce().fail(3, 'Vote').timeOfRole('prospective')).toBe(30);
  expect(rejectedOnce().runTo(140).respond(3, 'Vote').timeOfRole('prospective')).toBe(150);
});

test('a candidate asks an unreachable voter again, and can win with its vote', () => {
  const node = campaigning().fail(2, 'Vote');
  expect(node.timeOfNext('Vote', 2)).toBe(20);
  expect(node.respond(2, 'Vote', { voteGranted: true }).status.role).toBe('leader');
});

test('a candidate asks silent voters again at once, and keeps its whole election time', () => {
  const node = campaigning({ options: { electionTimeoutMs: 1000 } });
  expect([node.timeOfNext('Vote', 2), node.timeOfRole('prospective')]).toEqual([300, 1000]);
});

test('after a resignation, asks again for a pre-vote that was denied, but not after an error', () => {
  const node = following().receive(endOf(2, 3, [1]));
  node.respond(2, 'Vote', { error: 'INVALID_REQUEST' }).respond(3, 'Vote').runTo(5);
  expect(node.sent('Vote').map(({ to }) => to)).toEqual([2, 3, 3]);
});

test('denied pre-votes are no sign of a second process, however long they go on', () => {
  const node = preVoting();
  while (node.timeOfNext('Vote', 2) < 2000) node.respond(2, 'Vote');
  expect(node.emitted('anotherProcess')).toEqual([]);
});

test('a voter whose vote took 500 ms to flush gives the candidate twice that time from then on', () => {
  const node = following({ startMs: 1000 });
  node.hasSlowDisk = true;
  node.receive(preVoteOf(3, 4)).runTo(1100).receive(voteOf(3, 4)).runTo(1500).persistState();
  // A repeated report of the same flush changes nothing.
  expect(node.runTo(1600).persistState().timeOfRole('prospective')).toBe(2500);
});

test('a slow flush of an epoch without a vote does not delay the election any further', () => {
  const node = following();
  node.hasSlowDisk = true;
  expect(node.receive(preVoteOf(3, 4)).runTo(500).persistState().status.role).toBe('prospective');
});

test('only the first response of a voter counts, and it is not asked again', () => {
  const tally = new VoteTally([voterOf(1), voterOf(2), voterOf(3)], 0);
  tally.settle(2, 'granted');
  tally.noteFailed(2, 0);
  tally.askAgain(2, 0);
  expect([tally.granted(), tally.due(0)]).toEqual([[2], [1, 3]]);
});
