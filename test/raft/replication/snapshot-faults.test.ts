/** The transfer of a snapshot that is slow, fails or is no longer wanted. */
import { expect, test } from 'vitest';
import { epoch } from '../../../src/base/ids.ts';
import type { FetchSnapshotRequest, FetchSnapshotResponse, RaftRequest } from '../../../src/raft/messages.ts';
import { bootstrap } from '../one-raft.ts';
import { fetchOf, headOf, position, processOf } from '../peer-messages.ts';
import { following, leading, type Replica } from '../replica.ts';

const SNAPSHOT = position(50, 3);

function partRequest(from: number, fields: Partial<FetchSnapshotRequest> = {}): RaftRequest {
  return {
    ...headOf(from, 4),
    kind: 'FetchSnapshot',
    snapshotId: position(5, 2),
    position: 0,
    maxBytes: 10,
    ...fields,
  };
}

function partAt(start: number): Partial<FetchSnapshotResponse> {
  return {
    content: {
      kind: 'bytes',
      snapshotId: SNAPSHOT,
      position: start,
      sizeBytes: 200_000,
      bytes: new Uint8Array(40_000),
    },
  };
}

function offered(): Replica {
  return following().respond(2, 'Fetch', { content: { kind: 'snapshot', snapshotId: SNAPSHOT } });
}

function receiving(node = offered(), start = 0): Replica {
  node.raft.fetchSnapshotFrom(SNAPSHOT, start, node.nowMs);
  return node;
}

test('a leader rejects a negative position and a second process', () => {
  const node = leading().receive(fetchOf(2, 6, processOf('first')));
  expect(node.call(partRequest(3, { position: -1 }))?.error).toBe('INVALID_REQUEST');
  expect(node.call(partRequest(2, processOf('second')))?.error).toBe('DUPLICATE_INCARNATION');
});

test('a voter that copies a snapshot keeps its leader in office, but an observer does not', () => {
  const node = leading().runTo(100, partRequest(2)).runTo(200, partRequest(4));
  expect(node.raft.describe(200).voters[1]?.msSinceLastFetch).toBe(100);
  expect(node.timeOfRole('resigned')).toBe(700);
});

test('each part shows that the leader is alive', () => {
  expect(receiving().runTo(200).respond(2, 'FetchSnapshot', partAt(0)).timeOfRole('prospective')).toBe(600);
});

test('requests nothing of a snapshot that was not offered', () => {
  const node = offered();
  node.raft.fetchSnapshotFrom(position(40, 3), 0, 0);
  expect(node.sent('FetchSnapshot')).toEqual([]);
});

test.each<[string, RaftRequest['kind'], Partial<FetchSnapshotResponse>]>([
  ['a position out of range', 'Fetch', { error: 'POSITION_OUT_OF_RANGE' }],
  ['an overload', 'FetchSnapshot', { error: 'OVERLOADED' }],
  ['a part of an older epoch', 'FetchSnapshot', { ...partAt(0), epoch: epoch(2) }],
])('after %s, backs off and sends a %s', (_name, kind, response) => {
  expect(receiving().respond(2, 'FetchSnapshot', response).timeOfNext(kind)).toBe(20);
});

test('requests a smaller part after a timeout and a backoff', () => {
  const node = receiving().runTo(100);
  expect(node.timeOfNext('FetchSnapshot')).toBe(320);
  expect(node.sent('FetchSnapshot')).toMatchObject([{}, { request: { maxBytes: 256 * 1024 } }]);
});

test('adapts the size of the parts to the link', () => {
  const node = receiving().step({ kind: 'responseArriving', from: 2 }).runTo(200);
  for (const start of [0, 40_000]) receiving(node.respond(2, 'FetchSnapshot', partAt(start)), start + 40_000);
  expect(
    node
      .sent('FetchSnapshot')
      .slice(1)
      .map(({ request }) => request),
  ).toMatchObject([{ maxBytes: 20_000 }, { maxBytes: 40_000 }]);
});

test('ignores a part that arrives after the transfer was given up', () => {
  const node = receiving();
  node.raft.snapshotAbandoned(0);
  expect(node.respond(2, 'FetchSnapshot', partAt(0)).emitted('snapshotBytes')).toEqual([]);
});

test('fetches at once when the snapshot is complete, even during a backoff', () => {
  const node = receiving().fail(2, 'FetchSnapshot');
  node.raft.snapshotReceived(SNAPSHOT, bootstrap([1, 2, 3]), 0);
  expect(node.lastSent('Fetch').request).toMatchObject({ fetchOffset: 50 });
});

test('the end of an earlier transfer does not change when it fetches next', () => {
  const node = following().fail(2, 'Fetch').runTo(10);
  node.raft.snapshotAbandoned(10);
  node.raft.snapshotReceived(position(5, 2), [], 10);
  expect(node.timeOfNext('Fetch')).toBe(20);
});
