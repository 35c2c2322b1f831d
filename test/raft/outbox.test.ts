/** Messages that wait for the quorum state. */
import { expect, test } from 'vitest';
import type { CorrelationId, ReplyTo } from '../../src/raft/events.ts';
import { Outbox } from '../../src/raft/outbox.ts';
import { fetchResponse } from '../fixtures/raft-messages.ts';
import { NO_STATE } from './one-raft.ts';
import { voteOf } from './peer-messages.ts';
import { following } from './replica.ts';

/** Requests and responses with the ids 1 and 2 wait for version 1. */
function holding(): Outbox {
  const outbox = new Outbox();
  outbox.persist(NO_STATE, true);
  outbox.take();
  for (const id of [1, 2]) {
    outbox.post({ kind: 'request', to: 2, endpoints: [], correlationId: id as CorrelationId, request: voteOf(1, 3) });
    outbox.post({ kind: 'respond', replyTo: id as ReplyTo, response: fetchResponse() });
  }
  return outbox;
}

test('drops only the messages that are named, and keeps the order of the others', () => {
  const outbox = holding();
  outbox.dropHeldRequests(new Set([1 as CorrelationId]));
  outbox.dropHeldResponse(2 as ReplyTo);
  outbox.notePersisted(1);
  expect(outbox.take()).toMatchObject([{ replyTo: 1 }, { correlationId: 2 }]);
});

test('ignores the report of a version that it has not written, or that is out of date', () => {
  const outbox = holding();
  outbox.notePersisted(2);
  expect(outbox.take()).toEqual([]);
  outbox.persist(NO_STATE, true);
  outbox.notePersisted(2);
  outbox.notePersisted(1);
  expect(outbox.isHolding).toBe(false);
});

test('sends no vote to a candidate that left while the vote was being written', () => {
  const node = following();
  node.hasSlowDisk = true;
  node.receive(voteOf(3, 4)).step({ kind: 'requestCancelled', replyTo: node.lastReplyTo });
  expect(node.persistState().responseTo()).toBeUndefined();
});
