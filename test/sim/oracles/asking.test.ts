/** Laws on requests between controllers: the smallest history that breaks each one, and a valid one. */
import { test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import { breaks, fetch, vote, voteRequest } from './fixture.ts';
import { PatientAsking } from './node-laws.ts';
import { FreshReadOffsets } from './read-laws.ts';

/** Sends requests of node 1 to node 2 at this interval. Every tenth gets this answer. */
const ask = (everyMs: number, error: 'NONE' | 'NOT_LEADER_OR_FOLLOWER'): void => {
  let nowMs = 0;
  const oracle = new PatientAsking({ now: () => nowMs });
  for (let i = 1; i <= 400; i++) {
    nowMs += everyMs;
    oracle.request(1, 2, voteRequest(1, 1));
    if (i % 10 === 0) oracle.response(2, 1, { ...vote(1, false), error });
  }
};

test('R26: asks in vain without a pause: fires; with pauses, or answered: silent', () => {
  breaks('R26', () => ask(0.4, 'NOT_LEADER_OR_FOLLOWER'));
  ask(5, 'NOT_LEADER_OR_FOLLOWER');
  ask(0.4, 'NONE');
});

test('R27: more was committed when the question came: fires; only after it: silent', () => {
  let committed = 7;
  const oracle = new FreshReadOffsets({ committedEnd: () => committed });
  const { clusterId, replica, incarnationId } = fetch(2, 0);
  const question: RaftRequest = { kind: 'ReadOffset', clusterId, replica, incarnationId, epoch: epoch(1) };
  oracle.arrived(1, question);
  committed = 9;
  const told = (readOffset: number): RaftResponse => {
    return { kind: 'ReadOffset', error: 'NONE', epoch: epoch(1), leader: null, readOffset: offset(readOffset) };
  };
  oracle.response(1, 2, told(7), question);
  breaks('R27', () => oracle.response(1, 2, told(6), question));
});
