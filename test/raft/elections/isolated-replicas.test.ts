/** A leader and a replica that is stuck in a newer epoch. */
import { expect, test } from 'vitest';
import { epoch, MAX_EPOCH } from '../../../src/base/ids.ts';
import { IsolatedReplicas, maybeResignForIsolated } from '../../../src/raft/elections/isolated-replicas.ts';
import { fetchOf, voteOf } from '../peer-messages.ts';
import { campaigning, coreOf, leading, type Replica } from '../replica.ts';

const seen = (claimed: number) => (node: Replica) => node.step({ kind: 'epochSeen', epoch: epoch(claimed) });

test.each([
  ['goes beyond the epoch of an unknown candidate', (node: Replica) => node.receive(voteOf(4, 9)), 9],
  ['goes beyond an epoch of another protocol', seen(9), 9],
  ['ignores an impossible epoch', seen(MAX_EPOCH), 4],
])('after 10 s of requests, a leader %s', (_name, disturb, expected) => {
  const node = leading({ voters: [1] });
  for (const nowMs of [0, 5000, 10_000]) expect(disturb(node.runTo(nowMs)).status.epoch).toBe(4);
  expect(node.runTo(10_001).status.epoch).toBe(expected);
});

test('requests of its own epoch do not count towards the 10 s', () => {
  const node = leading({ voters: [1] });
  for (const nowMs of [0, 5000]) seen(4)(node.runTo(nowMs));
  expect(seen(9)(node.runTo(10_000)).runTo(10_001).status.epoch).toBe(4);
});

test('requests from before its election do not count towards the 10 s', () => {
  const node = campaigning({ options: { electionTimeoutMs: 20_000, fetchTimeoutMs: 40_000 } });
  for (const nowMs of [0, 5000, 10_000]) seen(9)(node.runTo(nowMs)).receive(fetchOf(4, 5, { epoch: epoch(9) }));
  expect(node.respond(2, 'Vote', { voteGranted: true }).runTo(10_001).status.role).toBe('leader');
});

test('a replica can disturb the quorum only once in 10 s', () => {
  const isolated = new IsolatedReplicas();
  const taken = [0, 5000, 10_000, 15_000, 20_000, 25_000].map((nowMs) => {
    isolated.note(epoch(9), nowMs);
    return isolated.take(nowMs + 1);
  });
  expect(taken).toEqual([null, null, 9, null, null, 9]);
});

test('does nothing if the quorum has reached that epoch in the meantime', () => {
  const core = coreOf({ startMs: 10_001 });
  for (const nowMs of [0, 5000, 10_000]) core.isolated.note(core.epoch, nowMs);
  expect(maybeResignForIsolated(core)).toBe(false);
});
