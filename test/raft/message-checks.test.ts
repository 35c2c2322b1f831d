import { expect, test } from 'vitest';
import { epoch, MAX_EPOCH } from '../../src/base/ids.ts';
import { fetchResponse } from '../fixtures/raft-messages.ts';
import { endpointsOf } from './cluster.ts';
import { beginOf, fetchOf, hintOf, keyFor, MOVED, voteOf } from './peer-messages.ts';
import { campaigning, following, preVoting } from './replica.ts';

test.each(['INCONSISTENT_CLUSTER_ID', 'INVALID_VOTER_KEY'] as const)(
  'adopts no epoch from a response with %s',
  (error) => {
    expect(preVoting().respond(2, 'Vote', { error, epoch: epoch(9) }).status.epoch).toBe(3);
  },
);

test('treats a response of the wrong kind as a failed request', () => {
  const node = campaigning();
  const { correlationId } = node.lastSent('Vote', 2);
  node.step({ kind: 'response', from: 2, correlationId, response: fetchResponse({ epoch: epoch(4) }) });
  expect(node.timeOfNext('Vote', 2)).toBe(20);
});

test.each([
  ['a fetch', fetchOf(2, 5, { endpoints: MOVED }), MOVED],
  ['a vote request', voteOf(2, 4, { endpoints: MOVED }), MOVED],
  ['an announcement', beginOf(2, 3, { leaderEndpoints: MOVED }), MOVED],
  ['a fetch from another disk', fetchOf(2, 5, { endpoints: MOVED, replica: keyFor(2, 9) }), endpointsOf(2)],
])('tries the address in %s only if a voter sent it', (_name, request, endpoints) => {
  expect(campaigning().receive(request).fail(2, 'Vote').runTo(20).lastSent('Vote', 2).endpoints).toEqual(endpoints);
});

test('points to the manual when a request is meant for a directory that it has never known', () => {
  const node = following().receive(voteOf(3, 4, { voter: keyFor(1, 9) }));
  expect(node.emitted('refusedReplica')[0]?.why).toContain('docs/disaster.md');
});

test('takes only a plausible newer epoch from a late response', () => {
  const statusAfter = (claimed: number) => {
    const node = preVoting().runTo(150);
    const { role, epoch: own } = node.respond(2, 'Vote', { epoch: epoch(claimed), leader: hintOf(2) }).status;
    return `${role} in ${own}`;
  };
  expect([3, 4, MAX_EPOCH].map(statusAfter)).toEqual(['unattached in 3', 'follower in 4', 'unattached in 3']);
});
