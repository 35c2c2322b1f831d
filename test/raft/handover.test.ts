/** Resigning and stopping. */
import { expect, test } from 'vitest';
import { because } from '../../src/raft/role-change-reason.ts';
import { fetchOf, keyFor } from './peer-messages.ts';
import { following, leading, NEVER, type Replica } from './replica.ts';

const RESIGN = { kind: 'resign', reason: because('slow-flush', 'the disk is slow') } as const;
const SHUTDOWN = { kind: 'shutdown' } as const;

function timeOfStop(node: Replica): number {
  return node.timeOf(() => node.emitted('shutdownComplete').length > 0);
}

test('prefers the longest logs as successors, and among equal ones the lowest id', () => {
  const node = leading({ voters: [1, 3, 2, 4, 5] })
    .write()
    .write()
    .receive(fetchOf(4, 8), fetchOf(5, 7))
    .step(RESIGN);
  expect(node.lastSent('EndQuorumEpoch').request).toMatchObject({
    preferredCandidates: [4, 5, 2, 3].map((id) => keyFor(id)),
  });
});

test('a follower has nothing to resign from', () => {
  expect(following().step(RESIGN).status.role).toBe('follower');
});

test.each([
  ['follower', () => following()],
  ['leader that has resigned', () => leading().step(RESIGN)],
])('a %s stops at once, and only once', (_name, start) => {
  const node = start().step(SHUTDOWN).step(SHUTDOWN);
  expect(node.emitted('shutdownComplete')).toHaveLength(1);
  expect(node.raft.nextDeadlineMs).toBe(NEVER);
});

test('a stopping leader waits one request timeout for a silent voter, and not at all for an unreachable one', () => {
  const stopping = () => leading().step(SHUTDOWN).respond(2, 'EndQuorumEpoch');
  expect(timeOfStop(stopping())).toBe(300);
  expect(timeOfStop(stopping().runTo(200).step({ kind: 'responseArriving', from: 3 }))).toBe(300);
  expect(timeOfStop(stopping().fail(3, 'EndQuorumEpoch'))).toBe(0);
});

test('a stopping leader gives up on uncommitted records after a fetch timeout', () => {
  const node = leading().write().step(SHUTDOWN);
  expect(node.timeOfRole('resigned')).toBe(400);
  expect(node.emitted('roleChanged').at(-1)?.reason.text).toContain('timed out');
});
