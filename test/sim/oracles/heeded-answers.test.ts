import { test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { RaftRequest, RaftResponse, StoredBatch, VoteRequest } from '../../../src/raft/messages.ts';
import { fetchResponse } from '../../fixtures/raft-messages.ts';
import { breaks, fetch, node, vote, voteRequest } from './fixture.ts';
import { HeededAnswers } from './message-laws.ts';

const own = node(1, { role: 'leader', epoch: epoch(4), logEndOffset: offset(9), logEndEpoch: epoch(3) });
const law = new HeededAnswers({ view: () => own });

test('a pre-vote for a log that is behind: fires; for an equal one, or denied: silent', () => {
  const of = (lastOffset: number, lastOffsetEpoch: number): RaftRequest => ({
    ...(voteRequest(2, 4) as VoteRequest),
    preVote: true,
    lastOffset: offset(lastOffset),
    lastOffsetEpoch: epoch(lastOffsetEpoch),
  });
  law.response(1, 2, vote(4, true), of(9, 3));
  law.response(1, 2, vote(4, false), of(8, 3));
  breaks('R28', () => law.response(1, 2, vote(4, true), of(8, 3)));
  breaks('R28', () => law.response(1, 2, vote(4, true), of(20, 2)));
});

test('a newer epoch in an answer to a leader: fires where it goes on; silent where the answer teaches nothing', () => {
  const { clusterId, replica, incarnationId, voter } = voteRequest(1, 4) as VoteRequest;
  const begun = { clusterId, replica, incarnationId, voter, epoch: epoch(4), leaderEndpoints: [] } as const;
  const asked: RaftRequest = { kind: 'BeginQuorumEpoch', ...begun };
  const answer = (inEpoch: number, error: RaftResponse['error'] = 'NONE'): RaftResponse => ({
    kind: 'BeginQuorumEpoch',
    error,
    epoch: epoch(inEpoch),
    leader: null,
  });
  law.responseArrives(1, asked, answer(4), () => {});
  law.responseArrives(1, asked, answer(5, 'INVALID_VOTER_KEY'), () => {});
  for (let late = 0; late < 5; late++) law.responseArrives(1, asked, answer(5), () => {});
  breaks('R28', () => law.responseArrives(1, asked, answer(5), () => {}));
});

test('batches from another place than was asked for: fires', () => {
  const batch = (base: number): StoredBatch => ({
    baseOffset: offset(base),
    endOffset: offset(base + 1),
    epoch: epoch(4),
    control: null,
    bytes: new Uint8Array(0),
  });
  const answered = (...batches: readonly StoredBatch[]): RaftResponse =>
    fetchResponse({ epoch: epoch(4), content: { kind: 'batches', batches } });
  const asked = fetch(1, 7, 4);
  law.responseArrives(1, asked, answered(batch(7), batch(8)), () => {});
  breaks('R28', () => law.responseArrives(1, asked, answered(batch(8)), () => {}));
  breaks('R28', () => law.responseArrives(1, asked, answered(batch(7), batch(9)), () => {}));
});
