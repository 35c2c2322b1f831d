/** Defences against a disk that has forgotten records or a vote. */
import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { stored } from '../one-raft.ts';
import { beginOf, fetchOf, position, processOf, voteOf } from '../peer-messages.ts';
import { FIVE_VOTERS, following, leading } from '../replica.ts';

test('is held back by a second leader of its epoch, which lacks the records of that epoch', () => {
  const node = following().respond(2, 'Fetch', { content: { kind: 'batches', batches: [stored(5, 7, 3)] } });
  expect(node.receive(beginOf(3, 3)).raft.lostRecords).toMatchObject({
    leaderId: 3,
    startOffset: 5,
    endOffset: 6,
    epoch: 3,
  });
});

test('is held back when its last record differs, keeps the first reason, and serves no reads', () => {
  const node = following().step({ kind: 'logsDiffer', leaderId: 2 }).step({ kind: 'logsDiffer', leaderId: 3 });
  expect(node.emitted('heldBack')).toMatchObject([{ lost: { leaderId: 2, startOffset: 4, endOffset: 5 } }]);
  expect(node.receive(beginOf(2, 4)).raft.askReadOffset(0)).toBe(false);
});

test('is held back by a snapshot that ends before its committed records', () => {
  const lostAfter = (end: number) =>
    following({ log: { committedOffset: offset(5) } }).respond(2, 'Fetch', {
      content: { kind: 'snapshot', snapshotId: position(end, 2) },
    }).raft.lostRecords;
  expect([lostAfter(3), lostAfter(5)]).toMatchObject([{ startOffset: 3, endOffset: 5 }, null]);
});

test.each([
  [2, 2],
  [9, 3],
])('is held back by a leader whose log diverges at %i in a deleted epoch', (end, startOffset) => {
  const node = following({ log: { logStartOffset: offset(4), latestSnapshotId: position(4, 2) } });
  node.respond(2, 'Fetch', { content: { kind: 'diverging', endOffset: position(end, 1) } });
  expect(node.raft.lostRecords).toMatchObject({ startOffset });
});

test.each([
  [8, 7, false],
  [8, 8, true],
  [5, 4, true],
])('with a reported high watermark of %i, a vote for a newer log of %i records is %s', (reported, end, voteGranted) => {
  const node = following().respond(2, 'Fetch', { highWatermark: offset(reported) });
  expect(node.call(voteOf(3, 4, { lastOffset: offset(end), lastOffsetEpoch: epoch(3) }))).toMatchObject({
    voteGranted,
  });
});

test('a leader does not count what a former process has acknowledged and its successor lacks', () => {
  const node = leading(FIVE_VOTERS).write().receive(fetchOf(2, 7));
  node.receive(fetchOf(2, 6, { ...processOf('second'), lastFetchedEpoch: epoch(3) }), fetchOf(3, 7));
  expect(node.status.highWatermark).toBe(6);
  expect(node.emitted('logShrank')).toMatchObject([{ id: 2, acknowledgedOffset: 7, logEndOffset: 6 }]);
});

test('a late fetch of the same process is no sign of a lost record', () => {
  const node = leading().receive(fetchOf(2, 6, processOf('first')), fetchOf(2, 5, processOf('first')));
  expect(node.emitted('logShrank')).toEqual([]);
});
