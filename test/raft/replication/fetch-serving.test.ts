import { expect, test } from 'vitest';
import { offset } from '../../../src/base/ids.ts';
import { fetchOf, position, processOf } from '../peer-messages.ts';
import { elected, leading, type Replica } from '../replica.ts';

const WAITS = { maxWaitMs: 100 };
const TURN_END = { kind: 'turnEnd' } as const;

function timeOfResponse(node: Replica): number {
  return node.step(TURN_END).timeOf(() => node.responseTo() !== undefined);
}

test.each([{ maxBytes: 0 }, { maxWaitMs: -1 }])('rejects a fetch with %j', (fields) => {
  expect(leading().call(fetchOf(2, 6, fields))?.error).toBe('INVALID_REQUEST');
});

test('at its limits, still serves voters and the observer that already waits', () => {
  const node = elected({ options: { maxParkedFetches: 1, maxObservers: 1 } }).receive(fetchOf(4, 6, WAITS));
  expect([5, 2, 4].map((id) => node.call(fetchOf(id, 6))?.error)).toEqual(['OVERLOADED', 'NONE', 'NONE']);
});

test('responds once to a request that is delivered twice', () => {
  const request = fetchOf(2, 6, WAITS);
  const node = leading().receive(request);
  expect(timeOfResponse(node.step({ kind: 'request', replyTo: node.lastReplyTo, request }))).toBe(100);
});

test('a diverging fetch is a sign of life, but acknowledges nothing', () => {
  const { raft } = leading().runTo(50).receive(fetchOf(2, 9));
  expect(raft.describe(50).voters[1]).toMatchObject({ logEndOffset: 6, msSinceLastFetch: 0 });
});

test.each([
  ['wait for a voter that keeps up but was not needed', 3, 6, 8, 5],
  ['do not wait for a voter that is catching up', 3, 6, 7, 0],
  ['do not wait for a voter that was idle', 3, 8, 8, 0],
  ['do not wait for the first fetch of a voter', 3, null, 8, 0],
  ['do not wait for an observer', 4, 6, 8, 0],
])('new records %s', (_name, id, before, end, atMs) => {
  const node = elected({ options: { lingerMs: 5 } })
    .flush()
    .receive(fetchOf(2, 6))
    .write()
    .write()
    .receive(fetchOf(2, 8));
  if (before !== null) node.receive(fetchOf(id, before));
  expect(timeOfResponse(node.receive(fetchOf(id, end, WAITS)).write())).toBe(atMs);
});

test('a fetch waits while the replica knows the high watermark, even if it has more records', () => {
  expect(
    timeOfResponse(
      leading()
        .write()
        .receive(fetchOf(4, 7, { ...WAITS, highWatermark: offset(6) })),
    ),
  ).toBe(100);
});

test('offers the snapshot if the records were deleted while the fetch waited', () => {
  const node = leading().receive(fetchOf(4, 4, WAITS));
  node.raft.snapshotWritten(position(6, 4), offset(6));
  expect(node.step(TURN_END).responseTo()).toMatchObject({ content: { kind: 'snapshot', snapshotId: position(6, 4) } });
});

test('new records do not wait for a voter that has restarted with a shorter log', () => {
  const node = leading({ options: { lingerMs: 5 } })
    .write()
    .receive(fetchOf(2, 7), fetchOf(3, 7));
  expect(timeOfResponse(node.receive(fetchOf(3, 6, { ...WAITS, ...processOf('second') })))).toBe(0);
});
