/** Invariants on messages between controllers: the smallest history that breaks each one, and a valid one. */
import { test } from 'vitest';
import { epoch, MAX_EPOCH, offset } from '../../../src/base/ids.ts';
import type { RaftRequest, RaftResponse, StoredBatch, VoteRequest } from '../../../src/raft/messages.ts';
import type { RaftStatus } from '../../../src/raft/status.ts';
import { fetchResponse } from '../../fixtures/raft-messages.ts';
import { breaks, fetch, node, vote, voteRequest } from './fixture.ts';
import { ForeignEpochs, ProcessedResponses } from './message-invariants.ts';
import { RetryBackoff } from './node-invariants.ts';
import type { NodeView } from './oracle.ts';
import { FreshReadOffsets } from './read-invariants.ts';

const OUTSIDER = 9;
const FOLLOWER = 2;

/** Node 1 leads epoch 1. Node 2 follows it, and has just received an answer. */
function led(leader: Partial<RaftStatus> = {}) {
  let nowMs = 0;
  const views = new Map<number, NodeView>([
    [1, node(1, { role: 'leader', ...leader })],
    [FOLLOWER, node(FOLLOWER, { leader: { id: 1, endpoints: [] } })],
  ]);
  const oracle = new ForeignEpochs({ view: (id) => views.get(id) ?? null, now: () => nowMs });
  oracle.requestArrives(1, fetch(FOLLOWER, 0), () => {});
  oracle.onResponse(FOLLOWER, fetchResponse());
  return {
    oracle,
    later: (ms: number) => {
      nowMs += ms;
    },
    take: () => views.set(FOLLOWER, node(FOLLOWER, { role: 'unattached', epoch: epoch(5) })),
  };
}

test("reports a follower that adopts a non-voter's epoch right after hearing from its leader (R25)", () => {
  const { oracle, take } = led();
  breaks('R25', () => oracle.requestArrives(FOLLOWER, voteRequest(OUTSIDER, 5), take));
});

test('accepts a newer epoch from a voter, or after the leader went silent or resigned (R25)', () => {
  const first = led();
  first.oracle.requestArrives(FOLLOWER, voteRequest(3, 5), first.take);
  const second = led();
  second.later(100);
  second.oracle.requestArrives(FOLLOWER, voteRequest(OUTSIDER, 5), second.take);
  const third = led({ role: 'resigned' });
  third.oracle.requestArrives(FOLLOWER, voteRequest(OUTSIDER, 5), third.take);
});

test('reports a node that adopts the maximum epoch, but not the one before it (R25)', () => {
  const { oracle } = led();
  oracle.afterEvent(node(1, { epoch: epoch(MAX_EPOCH - 1) }));
  breaks('R25', () => oracle.afterEvent(node(1, { epoch: epoch(MAX_EPOCH) })));
});

const own = node(1, { role: 'leader', epoch: epoch(4), logEndOffset: offset(9), logEndEpoch: epoch(3) });
const oracle = new ProcessedResponses({ view: () => own });

test('reports a pre-vote that is granted to a node whose log is behind', () => {
  const of = (lastOffset: number, lastOffsetEpoch: number): RaftRequest => ({
    ...(voteRequest(2, 4) as VoteRequest),
    preVote: true,
    lastOffset: offset(lastOffset),
    lastOffsetEpoch: epoch(lastOffsetEpoch),
  });
  oracle.response(1, 2, vote(4, true), of(9, 3));
  oracle.response(1, 2, vote(4, false), of(8, 3));
  breaks('R28', () => oracle.response(1, 2, vote(4, true), of(8, 3)));
  breaks('R28', () => oracle.response(1, 2, vote(4, true), of(20, 2)));
});

test('reports a leader that keeps leading after a valid response with a newer epoch', () => {
  const { clusterId, replica, incarnationId, voter } = voteRequest(1, 4) as VoteRequest;
  const begun = { clusterId, replica, incarnationId, voter, epoch: epoch(4), leaderEndpoints: [] } as const;
  const asked: RaftRequest = { kind: 'BeginQuorumEpoch', ...begun };
  const response = (inEpoch: number, error: RaftResponse['error'] = 'NONE'): RaftResponse => ({
    kind: 'BeginQuorumEpoch',
    error,
    epoch: epoch(inEpoch),
    leader: null,
  });
  oracle.responseArrives(1, asked, response(4), () => {});
  oracle.responseArrives(1, asked, response(5, 'INVALID_VOTER_KEY'), () => {});
  for (let late = 0; late < 5; late++) oracle.responseArrives(1, asked, response(5), () => {});
  breaks('R28', () => oracle.responseArrives(1, asked, response(5), () => {}));
});

test('reports batches that do not start at the requested offset', () => {
  const batch = (base: number): StoredBatch => ({
    baseOffset: offset(base),
    endOffset: offset(base + 1),
    epoch: epoch(4),
    control: null,
    bytes: new Uint8Array(0),
  });
  const responded = (...batches: readonly StoredBatch[]): RaftResponse =>
    fetchResponse({ epoch: epoch(4), content: { kind: 'batches', batches } });
  const asked = fetch(1, 7, 4);
  oracle.responseArrives(1, asked, responded(batch(7), batch(8)), () => {});
  breaks('R28', () => oracle.responseArrives(1, asked, responded(batch(8)), () => {}));
  breaks('R28', () => oracle.responseArrives(1, asked, responded(batch(7), batch(9)), () => {}));
});

/** Sends requests of node 1 to node 2 at this interval. Every tenth gets this answer. */
const ask = (everyMs: number, error: 'NONE' | 'NOT_LEADER_OR_FOLLOWER'): void => {
  let nowMs = 0;
  const oracle = new RetryBackoff({ now: () => nowMs });
  for (let i = 1; i <= 400; i++) {
    nowMs += everyMs;
    oracle.request(1, 2, voteRequest(1, 1));
    if (i % 10 === 0) oracle.response(2, 1, { ...vote(1, false), error });
  }
};

test('reports a node that repeats a failing request without backoff (R26)', () => {
  breaks('R26', () => ask(0.4, 'NOT_LEADER_OR_FOLLOWER'));
  ask(5, 'NOT_LEADER_OR_FOLLOWER');
  ask(0.4, 'NONE');
});

test('reports a read offset below what was committed when the request arrived (R27)', () => {
  let committed = 7;
  const oracle = new FreshReadOffsets({ committedEnd: () => committed });
  const { clusterId, replica, incarnationId } = fetch(2, 0);
  const received: RaftRequest = { kind: 'ReadOffset', clusterId, replica, incarnationId, epoch: epoch(1) };
  oracle.arrived(1, received);
  committed = 9;
  const reported = (readOffset: number): RaftResponse => {
    return { kind: 'ReadOffset', error: 'NONE', epoch: epoch(1), leader: null, readOffset: offset(readOffset) };
  };
  oracle.response(1, 2, reported(7), received);
  breaks('R27', () => oracle.response(1, 2, reported(6), received));
});
