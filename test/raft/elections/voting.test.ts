/** Whom node 1 gives its vote in epoch 4. Its log has 5 records of epoch 2. */
import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { QuorumState } from '../../../src/raft/events.ts';
import type { VoteRequest } from '../../../src/raft/messages.ts';
import type { Raft } from '../../../src/raft/raft.ts';
import { ask, directoryOf, NO_STATE, raftOf, responses, restored, voteRequest } from '../one-raft.ts';

const LOG_END = { lastOffset: offset(5), lastOffsetEpoch: epoch(2) };

function voter(state: Partial<QuorumState> = {}): Raft {
  const quorumState = { ...NO_STATE, leaderEpoch: epoch(4), ...state };
  const epochs = [{ epoch: epoch(2), startOffset: offset(0) }];
  return raftOf(1, restored([1, 2, 3], { quorumState, epochs, logEndOffset: LOG_END.lastOffset }));
}

function votesFor(raft: Raft, candidate: number, fields: Partial<VoteRequest> = {}): boolean {
  ask(raft, voteRequest(candidate, 4, { ...LOG_END, ...fields }));
  const effects = raft.takeEffects();
  for (const effect of effects)
    if (effect.kind === 'persistState') raft.step({ kind: 'statePersisted', version: effect.version }, 0);
  const sent = responses([...effects, ...raft.takeEffects()]).map(({ response }) => response);
  expect(sent).toMatchObject([{ kind: 'Vote', error: 'NONE' }]);
  return sent.some((response) => response.kind === 'Vote' && response.voteGranted);
}

test('gives a stored vote without a directory id only to the same candidate', () => {
  const raft = voter({ votedId: 2 });
  expect([votesFor(raft, 3), votesFor(raft, 2)]).toEqual([false, true]);
});

test('gives its vote again only to the same process on the same disk', () => {
  const raft = voter();
  const [first, second] = [directoryOf(3), directoryOf(4)];
  expect(votesFor(raft, 2, { incarnationId: first })).toBe(true);
  expect(votesFor(raft, 2, { incarnationId: second })).toBe(false);
  expect(votesFor(raft, 2, { incarnationId: first, replica: { id: 2, directoryId: directoryOf(4) } })).toBe(false);
  expect(votesFor(raft, 2, { incarnationId: first })).toBe(true);
});

test('gives no vote in an epoch that has a leader', () => {
  expect(votesFor(voter({ leaderId: 3 }), 2)).toBe(false);
});

test.each([
  ['a shorter log of the same epoch', 4, 2, false],
  ['a longer log of an older epoch', 99, 1, false],
  ['a shorter log of a newer epoch', 4, 3, true],
])('compares its log with %s', (_name, end, lastEpoch, isGranted) => {
  expect(votesFor(voter(), 2, { lastOffset: offset(end), lastOffsetEpoch: epoch(lastEpoch) })).toBe(isGranted);
});
