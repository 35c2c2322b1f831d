/** The shape of a log, compared with a plain list that has the epoch of each record. */
import { expect, test } from 'vitest';
import { epoch, type OffsetAndEpoch, offset } from '../../src/base/ids.ts';
import { LogView, type RestoredLog } from '../../src/raft/log-view.ts';
import type { StoredBatch } from '../../src/raft/messages.ts';
import { restored, stored } from './one-raft.ts';
import { position } from './peer-messages.ts';

const RECORDS = [2, 2, 2, 4, 4, 6, 6, 6];
const SNAPSHOT = position(5, 4);

function viewOf(records: readonly number[], changes: Partial<RestoredLog> = {}): LogView {
  const epochs = [...new Set(records)].map((each) => ({
    epoch: epoch(each),
    startOffset: offset(records.indexOf(each)),
  }));
  return new LogView(restored([1], { epochs, logEndOffset: offset(records.length), ...changes }));
}

/** The records from `start` on, in a process that has deleted the others and in one that starts without them. */
function trimmedViews(start: number): LogView[] {
  const running = viewOf(RECORDS);
  running.noteSnapshot(SNAPSHOT, offset(start));
  return [running, viewOf(RECORDS, { logStartOffset: offset(start), latestSnapshotId: SNAPSHOT })];
}

function allPositions(): OffsetAndEpoch[] {
  return [1, 2, 3, 4, 5, 6, 7, 8, 9].flatMap((end) => [1, 2, 3, 4, 5, 6, 7].map((last) => position(end, last)));
}

test.each([0, 2, 3, 4, 5])('a log that starts at %i holds and serves exactly the positions of its records', (start) => {
  const own = RECORDS.map((each, i) => position(i + 1, each)).filter((each) => each.offset >= start);
  // An epoch has one leader, so no replica has a record of it before its first offset.
  const possible = allPositions().filter((each) => each.offset > RECORDS.indexOf(each.epoch));
  for (const log of trimmedViews(start)) {
    expect(allPositions().filter((each) => log.holds(each))).toEqual(own);
    expect(possible.filter((each) => log.validateFetch(each.offset, each.epoch).kind === 'valid')).toEqual(own);
  }
});

test('a complete log lacks every position that it does not hold, except that of an empty log', () => {
  const log = viewOf(RECORDS);
  expect(allPositions().filter((each) => log.lacks(each) === log.holds(each))).toEqual([]);
  expect(log.lacks(position(0, 7))).toBe(false);
});

test('a position among deleted records is missing only if its epoch is newer than the whole log', () => {
  const positions = [position(2, 6), position(4, 6), position(9, 2), position(2, 7)];
  for (const log of trimmedViews(4))
    expect(positions.map((each) => log.lacks(each))).toEqual([false, false, false, true]);
});

test.each([
  ['is empty', 0, 0, 0],
  ['ends before the start', 4, 3, 4],
  ['ends at the start in another epoch', 4, 4, 6],
  ['ends in an epoch that was deleted', 4, 7, 2],
])('offers the snapshot to a replica whose log %s', (_name, start, end, last) => {
  for (const log of trimmedViews(start))
    expect(log.validateFetch(offset(end), epoch(last))).toEqual({ kind: 'snapshot', snapshotId: SNAPSHOT });
});

test('never offers the bootstrap snapshot', () => {
  const log = viewOf(RECORDS, { latestSnapshotId: position(0, 0) });
  expect([0, 2].map((last) => log.validateFetch(offset(0), epoch(last)).kind)).toEqual(['valid', 'valid']);
});

test('learns the epoch before its start only from a snapshot that ends there', () => {
  const epochs = [{ epoch: epoch(6), startOffset: offset(5) }];
  const epochWith = (latestSnapshotId: OffsetAndEpoch) =>
    viewOf(RECORDS, { epochs, logStartOffset: offset(5), latestSnapshotId }).epochBefore(offset(5));
  expect([epochWith(SNAPSHOT), epochWith(position(7, 6))]).toEqual([4, null]);
});

test('serves a snapshot that has replaced it', () => {
  const log = viewOf([2]);
  log.resetTo(SNAPSHOT, []);
  expect(log.validateFetch(offset(1), epoch(2))).toEqual({ kind: 'snapshot', snapshotId: SNAPSHOT });
});

test('truncates to the shorter end of a shared epoch, and otherwise to the end of its own earlier epoch', () => {
  const log = viewOf(RECORDS);
  expect([position(4, 4), position(7, 4), position(4, 5)].map((end) => log.cutFor(end))).toEqual([4, 5, 5]);
  log.truncate(offset(5));
  expect(log.last).toEqual(position(5, 4));
});

test.each([
  [[2, 2, 2], 0],
  [[2, 2, 2, 2], 1],
  [[2, 2, 2, 4, 4, 4], 0],
  [[2, 4, 4, 4, 4, 6], 2],
])('the epochs %j prove that %i records are committed', (records, committed) => {
  expect(viewOf(records).minCommittedOffset).toBe(committed);
});

test('stops at a batch that leaves a gap or is empty', () => {
  const add = (batch: StoredBatch) => () => viewOf([2]).append({ ...batch, kind: 'stored', batch });
  expect(add(stored(2, 3, 2))).toThrow('does not follow');
  expect(add(stored(1, 1, 2))).toThrow('is empty');
});

test('ignores a flush that says nothing new, and stops at one beyond its end', () => {
  const log = viewOf(RECORDS);
  expect([7, 8].map((end) => log.notePersisted(0, offset(end)))).toEqual([false, false]);
  expect(() => log.notePersisted(0, offset(9))).toThrow('invariant 1');
});
