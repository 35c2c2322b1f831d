/** Which delays make the timeouts longer. Two of more than 150 ms double them. */
import { expect, test } from 'vitest';
import { epoch } from '../../src/base/ids.ts';
import { advanceClock, noteResponseDelay } from '../../src/raft/delays.ts';
import type { Raft } from '../../src/raft/raft.ts';
import { onConnectionLost } from '../../src/raft/replication/follower.ts';
import { learnLeader } from '../../src/raft/transitions.ts';
import { draft } from './one-raft.ts';
import { fetchOf, keyFor, position, readOffsetOf, voteOf } from './peer-messages.ts';
import { coreOf, following, leading, NEVER } from './replica.ts';

test('counts the time by which the process missed its deadlines', () => {
  const node = following();
  for (let n = 0; n < 2; n++) node.jumpTo(node.raft.nextDeadlineMs + 200);
  expect(node.emitted('timeoutsChanged')).toMatchObject([{ factor: 2 }]);
});

test('a sole voter does not count missed deadlines', () => {
  const node = leading({ voters: [1] });
  for (const nowMs of [500, 1000]) node.receive(fetchOf(4, 6, { maxWaitMs: 100 })).jumpTo(nowMs);
  expect(node.status.timeoutFactor).toBe(1);
});

test('the clock never goes back', () => {
  const core = coreOf({ startMs: 100 });
  advanceClock(core, 50);
  expect(core.nowMs).toBe(100);
});

test.each([
  [250, 1],
  [251, 2],
])('fetches that may wait 100 ms and take %i ms lead to the factor %i', (tookMs, factor) => {
  const [fetching, serving] = [following().respond(2, 'Fetch'), leading()];
  for (const nowMs of [tookMs, 2 * tookMs]) {
    fetching.runTo(nowMs).respond(2, 'Fetch');
    serving.runTo(nowMs).receive(fetchOf(2, 6));
  }
  expect([fetching.status.timeoutFactor, serving.status.timeoutFactor]).toEqual([factor, factor]);
});

test.each([
  ['a vote without a leader', 'none', 3, voteOf(1, 3), 2, true],
  ['a fetch without a leader', 'none', 3, fetchOf(1, 5), 2, false],
  ['a read offset', 'alive', 2, readOffsetOf(1), 1, false],
  ['a vote of the leader', 'alive', 2, voteOf(1, 3), 2, false],
  ['a vote that nobody needs', 'alive', 3, voteOf(1, 3), 1, false],
  ['a vote while the leader is in doubt', 'lost', 3, voteOf(1, 3), 2, false],
])('adapts to the delay of %s only as far as needed', (_name, leaderIs, to, request, factor, extendsElections) => {
  const core = coreOf();
  if (leaderIs !== 'none') learnLeader(core, epoch(3), 2, [], 'it announced itself');
  if (leaderIs === 'lost' && core.role.kind === 'follower') onConnectionLost(core, core.role);
  for (const dueMs of [1000, 2000]) {
    core.nowMs = dueMs + 200;
    noteResponseDelay(core, { to, endpoints: [], request, dueMs, deadlineMs: NEVER });
  }
  expect([core.timeouts.factor, core.backoff.extraVoteMs(0)]).toEqual([factor, extendsElections ? 400 : 0]);
});

test('a leader does not count a late vote that it no longer needs', () => {
  const node = leading().runTo(200, fetchOf(2, 6)).respond(3, 'Vote');
  expect(node.runTo(500).receive(fetchOf(2, 6)).status.timeoutFactor).toBe(1);
});

test.each<[string, (raft: Raft, nowMs: number) => unknown]>([
  ['append', (raft, nowMs) => raft.append(draft(1), nowMs)],
  ['beginRead', (raft, nowMs) => raft.beginRead(nowMs)],
  ['askReadOffset', (raft, nowMs) => raft.askReadOffset(nowMs)],
  ['changeVoters', (raft, nowMs) => raft.changeVoters({ kind: 'remove', ...keyFor(3) }, true, nowMs)],
  ['transferLeadership', (raft, nowMs) => raft.transferLeadership(null, true, nowMs)],
  ['fetchSnapshotFrom', (raft, nowMs) => raft.fetchSnapshotFrom(position(5, 2), 0, nowMs)],
  ['snapshotAbandoned', (raft, nowMs) => raft.snapshotAbandoned(nowMs)],
  ['snapshotReceived', (raft, nowMs) => raft.snapshotReceived(position(5, 2), [], nowMs)],
])('notices a pause that ends with a call of %s', (_name, call) => {
  const node = following().jumpTo(500);
  call(node.raft, 1000);
  expect(node.status.timeoutFactor).toBe(2);
});
