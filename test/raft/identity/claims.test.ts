import { describe, expect, test } from 'vitest';
import { type Epoch, MAX_EPOCH, type NodeId, offset } from '../../../src/base/ids.ts';
import { isPlausibleEpoch } from '../../../src/raft/identity/claims.ts';
import type { FetchContent, RaftRequest } from '../../../src/raft/messages.ts';
import type { Raft } from '../../../src/raft/raft.ts';
import { endpointsOf } from '../cluster.ts';
import { ask, directoryOf, errorsOf, fetchRequest, follower, soleLeader, stored, voteRequest } from '../one-raft.ts';
import { beginOf, keyFor, position, voteOf } from '../peer-messages.ts';
import { EMPTY, following, leading, votersRecord } from '../replica.ts';

const credible = (own: number, epoch: number): boolean => isPlausibleEpoch(own as Epoch, epoch as Epoch);

function begin(from: NodeId, epoch: number): RaftRequest {
  const { clusterId, replica, incarnationId, voter } = voteRequest(from, epoch);
  const head = { clusterId, replica, incarnationId, epoch: epoch as Epoch };
  return { kind: 'BeginQuorumEpoch', ...head, voter, leaderEndpoints: endpointsOf(from) };
}

function end(from: NodeId, epoch: number): RaftRequest {
  const { clusterId, replica, incarnationId } = voteRequest(from, epoch);
  return { kind: 'EndQuorumEpoch', clusterId, replica, incarnationId, epoch: epoch as Epoch, preferredCandidates: [] };
}

/** Node 1 follows node 2, which has just answered. */
function wellLed(): Raft {
  const { raft, respond } = follower();
  respond({});
  return raft;
}

test("accepts a peer's epoch even if it is far ahead", () => {
  expect(credible(0, 2 ** 30)).toBe(true);
});

test('a node at a low epoch rejects epochs at or beyond the maximum', () => {
  for (const epoch of [2 ** 32 - 1, 2 ** 31, MAX_EPOCH]) expect(credible(5, epoch)).toBe(false);
});

test('a node near the maximum epoch accepts epochs up to the maximum', () => {
  expect(credible(MAX_EPOCH - 2, MAX_EPOCH - 1)).toBe(true);
  expect(credible(MAX_EPOCH, MAX_EPOCH + 1)).toBe(false);
});

test('rejects and logs a request with an impossible epoch, and changes nothing', () => {
  for (const request of [voteRequest(2, 2 ** 32 - 1), begin(2, 2 ** 32 - 1), end(2, 2 ** 32 - 1)]) {
    const { raft } = follower();
    ask(raft, request);
    const effects = raft.takeEffects();
    expect(effects).toMatchObject([
      { kind: 'respond', response: { error: 'INVALID_REQUEST', epoch: 3 } },
      { kind: 'refusedReplica', replica: { id: 2 }, why: expect.stringContaining('epoch 4294967295') },
    ]);
    expect(raft.status()).toMatchObject({ role: 'follower', epoch: 3 });
  }
});

test('logs and ignores a response with an impossible epoch, and retries after a pause', () => {
  const { raft, respond: response } = follower();
  expect(response({ epoch: (2 ** 32 - 1) as Epoch })).toMatchObject([{ kind: 'refusedReplica', replica: { id: 2 } }]);
  expect(raft.status()).toMatchObject({ role: 'follower', epoch: 3 });
  raft.step({ kind: 'tick' }, 50);
  expect(raft.takeEffects()).toMatchObject([{ kind: 'request', request: { kind: 'Fetch', epoch: 3 } }]);
});

test("does not fetch a snapshot whose epoch is newer than the leader's", () => {
  const { respond: response } = follower();
  const snapshotId = { offset: offset(90), epoch: 4 as Epoch };
  expect(response({ content: { kind: 'snapshot', snapshotId } })).toMatchObject([{ kind: 'refusedReplica' }]);
});

describe('messages from non-voters', () => {
  test("a follower ignores a non-voter's newer epoch while the leader is alive", () => {
    for (const request of [voteRequest(4, 9), begin(4, 9), end(4, 9)]) {
      const raft = wellLed();
      ask(raft, request, 2);
      expect(errorsOf(raft)).toEqual(['VOTER_NOT_FOUND']);
      expect(raft.status()).toMatchObject({ role: 'follower', epoch: 3 });
    }
  });

  test("rejects a vote request that has a voter's id but another directory id", () => {
    const raft = wellLed();
    ask(raft, voteRequest(3, 9, { replica: { id: 3, directoryId: directoryOf(4) } }), 2);
    expect(errorsOf(raft)).toEqual(['VOTER_NOT_FOUND']);
  });

  test('the leader keeps leading when a non-voter sends a newer epoch', () => {
    const raft = soleLeader();
    ask(raft, voteRequest(4, 9));
    expect(errorsOf(raft)).toEqual(['VOTER_NOT_FOUND']);
    expect(raft.status()).toMatchObject({ role: 'leader', epoch: 1 });
  });

  test('grants a vote to an unknown candidate once the leader has gone silent', () => {
    const raft = wellLed();
    const standing = { lastOffset: offset(9), lastOffsetEpoch: 3 as Epoch };
    ask(raft, voteRequest(4, 9, standing), 402);
    raft.step({ kind: 'statePersisted', version: 2 }, 402);
    expect(raft.status().epoch).toBe(9);
    expect(errorsOf(raft)).toEqual(['NONE']);
  });

  test("adopts a voter's newer epoch even while the leader is alive", () => {
    const raft = wellLed();
    ask(raft, voteRequest(3, 9), 2);
    expect(raft.status().epoch).toBe(9);
  });
});

test('does not follow a log whose voter set is empty', () => {
  const { raft, respond: response } = follower();
  const control = [{ kind: 'Voters', voters: [], removed: [] }] as const;
  const batch = { baseOffset: offset(5), endOffset: offset(6), epoch: 3 as Epoch, control, bytes: new Uint8Array(1) };
  expect(response({ content: { kind: 'batches', batches: [batch] } })).toMatchObject([{ kind: 'refusedReplica' }]);
  expect(raft.status().voters.length).toBe(3);
});

test('does not add a joining replica as a voter if its endpoint has no port', () => {
  const raft = soleLeader();
  const endpoints = [{ name: 'QUORATE', host: 'node2', port: 0 }];
  ask(raft, fetchRequest(2, { joins: true, endpoints }));
  expect(raft.status().voters.length).toBe(1);
  ask(raft, fetchRequest(2, { joins: true }));
  expect(raft.status().voters.length).toBe(2);
});

test('keeps the last 2^20 epochs for nodes that are at most 1000 behind', () => {
  expect([0, 1].map((more) => credible(0, MAX_EPOCH - 2 ** 20 + more))).toEqual([true, false]);
  expect([1000, 1001].map((behind) => credible(MAX_EPOCH - behind, MAX_EPOCH))).toEqual([true, false]);
});

test('a leader takes a newer epoch from a voter, and reports an unknown node only if it brings one', () => {
  const node = leading();
  expect([4, 5].map((each) => node.call(voteOf(4, each))?.error)).toEqual(['NONE', 'VOTER_NOT_FOUND']);
  expect(node.emitted('refusedReplica')).toMatchObject([{ replica: keyFor(4) }]);
  expect(node.receive(voteOf(2, 5)).status.epoch).toBe(5);
});

test('ignores a whole response if one of its records names a voter twice', () => {
  const batches = [stored(5, 6, 3), { ...stored(6, 8, 3), control: [votersRecord([1, 2]), votersRecord([1, 2, 2])] }];
  expect(following().respond(2, 'Fetch', { content: { kind: 'batches', batches } }).raft.logEndOffset).toBe(5);
});

test.each<FetchContent>([
  { kind: 'snapshot', snapshotId: position(9, 4) },
  { kind: 'diverging', endOffset: position(4, 4) },
])('reports a response of the kind $kind that refers to a future epoch', (content) => {
  expect(following().respond(2, 'Fetch', { content }).emitted('refusedReplica')[0]?.why).toContain('refers to epoch 4');
});

test('reports a leader that offers its bootstrap snapshot, and does not begin to receive it', () => {
  const node = following(EMPTY).receive(beginOf(2, 3));
  node.respond(2, 'Fetch', { content: { kind: 'snapshot', snapshotId: position(0, 0) } });
  expect(node.emitted('receiveSnapshot')).toEqual([]);
  expect(node.emitted('refusedReplica')[0]?.why).toContain('offers a snapshot at offset 0');
});

test('a follower that knows no voters yet takes a newer epoch from any node', () => {
  const node = following({ voters: [] }).receive(beginOf(2, 3)).respond(2, 'Fetch');
  expect(node.call(beginOf(3, 4))).toMatchObject({ error: 'NONE', epoch: 4 });
});
