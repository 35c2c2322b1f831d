/** What consensus reports about itself. */
import { expect, test } from 'vitest';
import { offset } from '../../src/base/ids.ts';
import { fetchOf, hintOf, MOVED, readOffsetOf } from './peer-messages.ts';
import { campaigning, elected, following, leading, type Replica } from './replica.ts';

test.each([
  ['a leader', () => leading(), true, 4, 5],
  ['a follower', () => following(), true, null, null],
  ['a follower without a connection', () => following().step({ kind: 'connectionLost', to: 2 }), false, null, null],
  ['a candidate', () => campaigning(), false, null, null],
])('%s reports whether there is a leader, and what it leads', (_name, start, hasLeader, ledEpoch, epochStart) => {
  const { raft, status } = start();
  expect([raft.hasLeader, raft.ledEpoch, status.epochStartOffset]).toEqual([hasLeader, ledEpoch, epochStart]);
});

test('a new leader reports no high watermark from before its epoch', () => {
  const setup = { log: { committedOffset: offset(4) } };
  const reported = ({ raft, status }: Replica) => [status.highWatermark, raft.describe(0).highWatermark];
  expect(reported(following(setup))).toEqual([4, 4]);
  expect(reported(elected(setup))).toEqual([null, null]);
});

test('reports what a former process knew to be committed until it knows more', () => {
  const node = following({ log: { committedMark: offset(4) } });
  expect(node.raft.committedEndOffset).toBe(4);
  expect(node.respond(2, 'Fetch', { highWatermark: offset(5) }).raft.committedEndOffset).toBe(5);
});

test('reports no contact with a leader before the first response', () => {
  expect(following().raft.msSinceLeader(50)).toBeNull();
});

test('knows which ids vote', () => {
  expect([1, 3, 4].filter((id) => following().raft.hasVoter(id))).toEqual([1, 3]);
});

test('a leader sends clients to its recorded address, unless the quorum is static', () => {
  const hints = [1, 0].map((kraftVersion) => elected({ kraftVersion, options: { endpoints: MOVED } }).status.leader);
  expect(hints).toEqual([hintOf(1), hintOf(1, MOVED)]);
});

test('counts what waits at the node', () => {
  const node = leading()
    .write()
    .receive(fetchOf(4, 7, { maxWaitMs: 100 }), readOffsetOf(2), readOffsetOf(3));
  expect(node.raft.load()).toEqual({ requests: 0, held: 0, parked: 1, readOffsets: 2, uncommittedBytes: 10 });
  expect(following().raft.load()).toEqual({ requests: 1, held: 0, parked: 0, readOffsets: 0, uncommittedBytes: 0 });
});

test('describes the progress of the voters as far as it is known', () => {
  const rows = ({ raft }: Replica) =>
    raft.describe(50).voters.map((each) => [each.logEndOffset, each.msSinceLastFetch, each.msSinceCaughtUp]);
  const unknown = [null, null, null];
  expect(rows(elected().runTo(20).receive(fetchOf(2, 4)))).toEqual([[6, 0, 0], [4, 30, null], unknown]);
  expect(rows(following())).toEqual([[5, null, null], unknown, unknown]);
});
