/** Empty voters must not replace a log of their cluster. */
import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { mayBegin, noteVoter } from '../../../src/raft/identity/first-leader.ts';
import { OtherLogs } from '../../../src/raft/identity/other-logs.ts';
import type { VoteResponse } from '../../../src/raft/messages.ts';
import { restored } from '../one-raft.ts';
import { fetchOf, keyFor, position, preVoteOf, readOffsetOf, voteOf } from '../peer-messages.ts';
import { coreOf, EMPTY, preVoteIn, preVoting, type Replica } from '../replica.ts';

const NO_LOG = { lastOffset: offset(0), lastOffsetEpoch: epoch(0) };
const COMMITTED = { committedVoters: [keyFor(3)] };

test.each([
  ['denies it if a voter knows of a commit', [fetchOf(3, 3, COMMITTED)], false],
  ['denies it if a voter fetches with more than first records', [fetchOf(3, 7, { lastFetchedEpoch: epoch(2) })], false],
  ['denies it if a voter campaigns with more than first records', [preVoteOf(3, 2, { lastOffset: offset(7) })], false],
  ['grants it if two leaders may have failed before a commit', [fetchOf(3, 6, { lastFetchedEpoch: epoch(2) })], true],
  ['grants it if only an observer has a log', [fetchOf(4, 3, COMMITTED)], true],
  ['grants it if that voter has been emptied since', [fetchOf(3, 3, COMMITTED), fetchOf(3, 0)], true],
  ['still denies it after a request that names no log', [fetchOf(3, 50), readOffsetOf(3)], false],
])('an empty voter that is asked to vote for an empty one %s', (_name, requests, voteGranted) => {
  expect(
    preVoting(EMPTY)
      .receive(...requests)
      .call(voteOf(2, 3, NO_LOG)),
  ).toMatchObject({ voteGranted });
});

test('an empty voter that knows of a log votes for it, and begins no epoch itself', () => {
  const node = preVoting(EMPTY).receive(fetchOf(3, 5, COMMITTED));
  for (const id of [2, 3]) node.respond(id, 'Vote', { voteGranted: true });
  expect(node.status.epoch).toBe(0);
  expect(node.call(voteOf(3, 3))).toMatchObject({ voteGranted: true });
});

test('does not wait for a voter that has said that it is empty, unless it denies its pre-vote afterwards', () => {
  const roleAfter = (node: Replica) => node.respond(2, 'Vote', { voteGranted: true }).status.role;
  expect(roleAfter(preVoting(EMPTY))).toBe('prospective');
  expect(roleAfter(preVoting(EMPTY).receive(fetchOf(3, 0)))).toBe('candidate');
  expect(roleAfter(preVoting(EMPTY).receive(fetchOf(3, 0)).respond(3, 'Vote'))).toBe('prospective');
});

test.each<[string, Partial<VoteResponse>, number]>([
  ['a denied pre-vote', {}, 500],
  ['a granted pre-vote', { voteGranted: true }, 0],
  ['a denied vote', { preVote: false }, 0],
  ['an error', { error: 'INCONSISTENT_CLUSTER_ID' }, 0],
])('restarts the wait for a voter only if %s hints at a log', (_name, fields, sinceMs) => {
  const core = coreOf(EMPTY);
  core.nowMs = 500;
  noteVoter(core, 3, { ...core.responseHead('NONE'), kind: 'Vote', preVote: true, voteGranted: false, ...fields });
  expect(core.otherLogs.quietSinceMs(3)).toBe(sinceMs);
});

test.each([
  [10_499, false],
  [10_500, true],
])('at %i ms, having waited 10 s for every voter is %s', (nowMs, isOver) => {
  const core = coreOf({ log: restored([1, 2, 3, 4, 5]) });
  const role = preVoteIn(core, [2, 3]);
  core.otherLogs.noteEnd(5, position(3, 1), false, 500);
  core.nowMs = nowMs;
  expect(mayBegin(core, role)).toBe(isOver);
});

test('remembers the log of a voter that denies a pre-vote, and has no doubt about an empty one', () => {
  const logs = new OtherLogs(0);
  logs.noteEnd(2, position(0, 0), false, 100);
  logs.noteEnd(3, position(5, 2), true, 100);
  logs.noteRefusal(3, 200);
  expect([logs.committed()?.id, logs.quietSinceMs(2)]).toEqual([3, 0]);
});
