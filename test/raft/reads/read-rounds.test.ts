/** When a read is confirmed. */
import { expect, test } from 'vitest';
import { ReadRounds } from '../../../src/raft/reads/read-rounds.ts';

const VOTERS = [1, 2, 3];
const SELF = 1;

test('confirms a round and all earlier ones when a majority echoes it', () => {
  const reads = new ReadRounds();
  const first = reads.open();
  expect(reads.count(VOTERS, SELF)).toBe(0);
  reads.name();
  const second = reads.open();
  reads.name();
  expect([first, second]).toEqual([1, 2]);
  expect(reads.note(2, second)).toBe(true);
  expect(reads.count(VOTERS, SELF)).toBe(2);
});

test('new reads join a round until a fetch response has carried it', () => {
  const reads = new ReadRounds();
  expect([reads.open(), reads.open()]).toEqual([1, 1]);
  reads.name();
  expect(reads.open()).toBe(2);
});

test('a read does not join a round that a sole voter confirmed, since a voter may have been added', () => {
  const reads = new ReadRounds();
  reads.open();
  const confirmed = reads.count([SELF], SELF);
  expect(reads.open()).toBeGreaterThan(confirmed);
  expect(reads.count([SELF, 2], SELF)).toBe(confirmed);
});

test('ignores an echo of a round that was never sent or was already echoed', () => {
  const reads = new ReadRounds();
  reads.open();
  reads.name();
  expect(reads.note(2, 7)).toBe(false);
  expect(reads.note(2, 1)).toBe(true);
  expect(reads.note(2, 1)).toBe(false);
  expect(reads.note(2, 0)).toBe(false);
});

test('a sole voter confirms a round alone, and a non-voting leader counts only the voters', () => {
  const sole = new ReadRounds();
  const round = sole.open();
  expect(sole.count([SELF], SELF)).toBe(round);
  const removed = new ReadRounds();
  removed.open();
  removed.name();
  removed.note(2, 1);
  expect(removed.count([2, 3], SELF)).toBe(0);
  removed.note(3, 1);
  expect(removed.count([2, 3], SELF)).toBe(1);
});

test('notifies a waiting follower of a read round until the round is confirmed', () => {
  const reads = new ReadRounds();
  expect(reads.isAsking({ readRound: 0 })).toBe(false);
  reads.open();
  expect(reads.isAsking({ readRound: 0 })).toBe(true);
  reads.name();
  reads.note(2, 1);
  reads.count(VOTERS, SELF);
  expect(reads.isAsking({ readRound: 0 })).toBe(false);
});
