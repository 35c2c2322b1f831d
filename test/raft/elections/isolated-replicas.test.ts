/** A leader and a replica that is stuck in a newer epoch. */
import { expect, test } from 'vitest';
import { epoch, MAX_EPOCH } from '../../../src/base/ids.ts';
import { IsolatedReplicas, maybeResignForIsolated } from '../../../src/raft/elections/isolated-replicas.ts';
import { fetchOf, keyFor, voteOf } from '../peer-messages.ts';
import { campaigning, coreOf, leading, type Replica } from '../replica.ts';

/** Node 1 is the only voter. */
function seen(claimed: number, id = 1, isLeftOver = true): (node: Replica) => Replica {
  return (node) => node.step({ kind: 'epochSeen', id, epoch: epoch(claimed), isLeftOver });
}

function afterTenSeconds(disturb: (node: Replica) => Replica): Replica {
  const node = leading({ voters: [1], removed: [keyFor(5)] });
  for (const nowMs of [0, 5000, 10_000]) expect(disturb(node.runTo(nowMs)).status.epoch).toBe(4);
  return node.runTo(10_001);
}

test('after 10 s of requests, a leader goes beyond the epoch of a voter that is left over from a migration', () => {
  expect(afterTenSeconds(seen(9)).status.epoch).toBe(9);
});

test.each([
  ['asks for votes', (node: Replica) => node.receive(voteOf(5, 9))],
  ['fetches', (node: Replica) => node.receive(fetchOf(5, 5, { epoch: epoch(9) }))],
])('after 10 s of requests, a leader goes beyond the epoch of a removed voter that %s', (_name, disturb) => {
  expect(afterTenSeconds(disturb).status.epoch).toBe(9);
});

test('a leader ignores an impossible epoch', () => {
  expect(afterTenSeconds(seen(MAX_EPOCH)).status.epoch).toBe(4);
});

test.each([
  ['an unknown candidate', (node: Replica) => node.receive(voteOf(4, 9))],
  ['an unknown observer', (node: Replica) => node.receive(fetchOf(4, 5, { epoch: epoch(9) }))],
  ["a client of Kafka's protocol with a voter's id", seen(9, 1, false)],
  ['a controller of Kafka that is no voter', seen(9, 4)],
])('a leader only reports %s that stays in a newer epoch', (_name, disturb) => {
  const node = afterTenSeconds(disturb);
  expect(node.status).toMatchObject({ role: 'leader', epoch: 4 });
  expect(
    node
      .emitted('refusedReplica')
      .map(({ why }) => why)
      .join(),
  ).toContain('in a newer epoch than the quorum');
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
