import { expect, test } from 'vitest';
import { epoch, offset } from '../../src/base/ids.ts';
import { EpochHistory } from '../../src/raft/epoch-history.ts';
import { position } from './peer-messages.ts';

function historyOf(): EpochHistory {
  return new EpochHistory(null, [{ epoch: epoch(2), startOffset: offset(10) }]);
}

test('knows nothing about the epochs before its first record', () => {
  expect([1, 2].map((each) => historyOf().endOffsetFor(epoch(each), offset(20)))).toEqual([null, position(20, 2)]);
});

test('an epoch starts with its first batch, however many follow', () => {
  const history = historyOf();
  history.noteAppend(epoch(2), offset(12));
  expect(history.startOfLonger(3, offset(14))).toBe(10);
});

test('knows no start of an epoch that began before the log', () => {
  const history = historyOf();
  history.trimStart(offset(12));
  history.noteAppend(epoch(2), offset(14));
  expect(history.startOfLonger(3, offset(20))).toBeNull();
});

test('stops at an epoch that goes back', () => {
  const history = new EpochHistory(epoch(1), [{ epoch: epoch(2), startOffset: offset(10) }]);
  expect(() => history.noteAppend(epoch(1), offset(12))).toThrow('invariant 1');
});
