/** Invariants on two processes of one replica: the smallest history that breaks each one, and a valid one. */

import { beforeEach, test } from 'vitest';
import { ONE_UUID, type Uuid, ZERO_UUID } from '../../../src/base/uuid.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import { fetchResponse } from '../../fixtures/raft-messages.ts';
import { FIRST_COPY_ID } from '../scenario.ts';
import { breaks, endOfEpoch, Fixture, fetch, node, vote, voteRequest } from './fixture.ts';
import { OneVotePerEpoch, Succession } from './leader-invariants.ts';
import { OneProcessServed, RefusedProcessStops } from './second-processes.ts';

const FETCH_TIMEOUT_MS = 400;
const FIRST = ONE_UUID;
const SECOND = ZERO_UUID;

function fetchBy(incarnationId: Uuid, fetchOffset = 0): RaftRequest {
  return { ...fetch(2, fetchOffset), incarnationId };
}

function response(error: 'NONE' | 'DUPLICATE_INCARNATION'): RaftResponse {
  return fetchResponse({ error });
}

let nowMs = 0;
beforeEach(() => {
  nowMs = 0;
});

/** A process at this host sends a request to the leader, which answers after a while. */
const ask = (oracle: OneProcessServed, incarnationId: Uuid, error: 'NONE' | 'DUPLICATE_INCARNATION'): RaftRequest => {
  const request = fetchBy(incarnationId);
  oracle.arrived(1, request);
  nowMs += 10;
  oracle.response(1, incarnationId === FIRST ? 2 : FIRST_COPY_ID, response(error), request);
  return request;
};

test('reports two processes of one replica that are served within a fetch timeout (R23)', () => {
  const oracle = new OneProcessServed({ now: () => nowMs, fetchTimeoutMs: FETCH_TIMEOUT_MS });
  ask(oracle, FIRST, 'NONE');
  ask(oracle, SECOND, 'DUPLICATE_INCARNATION');
  ask(oracle, FIRST, 'NONE');
  nowMs += FETCH_TIMEOUT_MS;
  ask(oracle, SECOND, 'NONE');
  breaks('R23', () => ask(oracle, FIRST, 'NONE'));
});

test('accepts a second process once the first has disconnected, but not the first again (R23)', () => {
  const oracle = new OneProcessServed({ now: () => nowMs, fetchTimeoutMs: FETCH_TIMEOUT_MS });
  oracle.cancelled(1, ask(oracle, FIRST, 'NONE'));
  const parked = ask(oracle, SECOND, 'NONE');
  oracle.cancelled(1, parked);
  ask(oracle, SECOND, 'NONE');
  breaks('R23', () => ask(oracle, FIRST, 'NONE'));
});

const refuse = (oracle: RefusedProcessStops, untilMs: number): void => {
  for (; nowMs < untilMs; nowMs += 20) {
    oracle.response(1, FIRST_COPY_ID, response('DUPLICATE_INCARNATION'), fetchBy(SECOND));
  }
};

test('reports a process that keeps running after four fetch timeouts of rejections (R22)', () => {
  const oracle = new RefusedProcessStops({ now: () => nowMs, fetchTimeoutMs: FETCH_TIMEOUT_MS });
  refuse(oracle, 4 * FETCH_TIMEOUT_MS);
  nowMs += FETCH_TIMEOUT_MS;
  refuse(oracle, 8 * FETCH_TIMEOUT_MS);
  oracle.response(1, FIRST_COPY_ID, response('NONE'), fetchBy(SECOND));
  refuse(oracle, 12 * FETCH_TIMEOUT_MS);
  breaks('R22', () => refuse(oracle, 14 * FETCH_TIMEOUT_MS));
});

test('reports a process that gives up before it has been rejected for long enough (R22)', () => {
  const oracle = new RefusedProcessStops({ now: () => nowMs, fetchTimeoutMs: FETCH_TIMEOUT_MS });
  breaks('R22', () => oracle.gaveUp(FIRST_COPY_ID));
  refuse(oracle, 3 * FETCH_TIMEOUT_MS);
  breaks('R22', () => oracle.gaveUp(FIRST_COPY_ID));
  refuse(oracle, 4 * FETCH_TIMEOUT_MS);
  oracle.gaveUp(FIRST_COPY_ID);
});

test('reports a vote that is granted to both processes of a replica in one epoch (R2)', () => {
  const world = new Fixture();
  world.saveEpoch(1, 3, 2);
  const oracle = new OneVotePerEpoch(world);
  oracle.response(1, FIRST_COPY_ID, vote(3, true), voteRequest(2, 3));
  oracle.response(1, FIRST_COPY_ID, vote(3, true), voteRequest(2, 3));
  oracle.response(1, 2, vote(3, false), voteRequest(2, 3));
  breaks('R2', () => oracle.response(1, 2, vote(3, true), voteRequest(2, 3)));
});

test('ignores the log end that a rejected process claims (R18)', () => {
  const oracle = new Succession();
  const leader = node(1, { role: 'leader' }, [0, 0, 0, 0]);
  oracle.afterEvent(leader);
  const followers: [RaftRequest, number][] = [
    [fetchBy(FIRST, 3), 2],
    [fetch(3, 2), 3],
  ];
  for (const [request, from] of followers) {
    oracle.arrived(1, request);
    oracle.response(1, from, response('NONE'), request);
    oracle.afterEvent(leader);
  }
  oracle.arrived(1, fetchBy(SECOND, 1));
  oracle.afterEvent(leader);
  oracle.request(1, 2, endOfEpoch([2, 3]));
  oracle.arrived(1, fetchBy(FIRST, 3));
  oracle.afterEvent(leader);
  breaks('R18', () => oracle.request(1, 2, endOfEpoch([3, 2])));
});
