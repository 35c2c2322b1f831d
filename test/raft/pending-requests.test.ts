import { expect, test } from 'vitest';
import { type PendingRequest, PendingRequests } from '../../src/raft/pending-requests.ts';
import { voteOf } from './peer-messages.ts';

function requestTo(to: number, deadlineMs = 300): PendingRequest {
  return { to, endpoints: [], request: voteOf(1, 3), dueMs: 0, deadlineMs };
}

test('takes a response only from the node that was asked', () => {
  const pending = new PendingRequests(0);
  const id = pending.add(requestTo(2));
  expect([3, 2, 2].map((from) => pending.settle(id, from))).toEqual([undefined, requestTo(2), undefined]);
});

test('postpones only the requests to one node, and shortens no deadline', () => {
  const pending = new PendingRequests(0);
  for (const each of [requestTo(2), requestTo(3), requestTo(2, 900)]) pending.add(each);
  pending.postpone(2, 500);
  expect(pending.takeExpired(1000).map(({ deadlineMs }) => deadlineMs)).toEqual([500, 300, 900]);
});

test('remembers the last 64 requests that it gave up', () => {
  const pending = new PendingRequests(0);
  const ids = Array.from({ length: 70 }, () => pending.add(requestTo(2)));
  pending.clear();
  expect(ids.filter((id) => pending.givenUp(id, 2) !== undefined)).toEqual(ids.slice(-64));
});
