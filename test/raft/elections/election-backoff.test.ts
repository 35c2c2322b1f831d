import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { ElectionBackoff } from '../../../src/raft/elections/election-backoff.ts';
import { blankQuorumState } from '../../../src/raft/transitions.ts';
import { beginOf, voteOf } from '../peer-messages.ts';
import { coreOf, following, leading } from '../replica.ts';

test('elections take longer from the third epoch without a leader on', () => {
  const core = coreOf();
  const timeouts = [4, 5, 6, 7, 8, 9].map((each) => {
    core.changeQuorumState(blankQuorumState(epoch(each)));
    core.changeQuorumState({ ...core.quorumState, votedId: 2 });
    return core.randomElectionTimeoutMs();
  });
  expect(timeouts).toEqual([150, 150, 300, 600, 1200, 1200]);
});

test('elections have their usual time again once a leader has responded', () => {
  const node = following().receive(beginOf(2, 4), beginOf(2, 5), beginOf(2, 6)).respond(2, 'Fetch');
  expect(node.receive(voteOf(3, 7)).timeOfRole('prospective')).toBe(150);
});

test('an epoch in which this node has committed a record does not count as failed', () => {
  expect(
    leading()
      .receive(voteOf(2, 5), voteOf(2, 6, { lastOffset: offset(6), lastOffsetEpoch: epoch(4) }))
      .timeOfRole('prospective'),
  ).toBe(150);
});

test('waits twice as long as the slowest vote took, but not for a hung disk, and only until there is a leader', () => {
  const backoff = new ElectionBackoff();
  const waits = [50, 500, 100, 99_000].map((tookMs) => {
    backoff.noteVoteTook(tookMs);
    return 150 + backoff.extraVoteMs(150);
  });
  expect(waits).toEqual([150, 1000, 1000, 60_000]);
  backoff.noteLeader();
  expect(backoff.extraVoteMs(150)).toBe(0);
});

test('three lost elections within a minute are a problem', () => {
  const backoff = new ElectionBackoff();
  expect([0, 10, 60_000, 60_011].map((nowMs) => backoff.noteLost(nowMs))).toEqual([false, false, true, false]);
});
