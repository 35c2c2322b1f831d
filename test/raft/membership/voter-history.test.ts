import { expect, test } from 'vitest';
import { VoterHistory } from '../../../src/raft/membership/voter-history.ts';
import { endpointsOf } from '../cluster.ts';
import { bootstrap } from '../one-raft.ts';
import { keyFor, MOVED } from '../peer-messages.ts';
import { voterOf, votersRecord } from '../replica.ts';

const VERSION = { kind: 'KRaftVersion', kraftVersion: 1 } as const;

function historyOf(): VoterHistory {
  return new VoterHistory([
    ...bootstrap([1]),
    { offset: 0, record: votersRecord([1, 2]) },
    { offset: 3, record: VERSION },
    { offset: 4, record: votersRecord([1, 2, 3]) },
    { offset: 6, record: VERSION },
    { offset: 8, record: votersRecord([1, 3], [keyFor(2)]) },
  ]);
}

test('finds the voters before an offset, but not those of the bootstrap snapshot', () => {
  expect(
    [0, 1, 4, 5].map((end) =>
      historyOf()
        .writtenBefore(end)
        .map(({ id }) => id),
    ),
  ).toEqual([[], [1, 2], [1, 2], [1, 2, 3]]);
});

test('recognises the first records of a leader by a version that the voters follow', () => {
  expect([3, 4, 6, 7].filter((at) => historyOf().isWrittenOutAt(at))).toEqual([3]);
});

test('truncating at a change of the voters undoes it', () => {
  const history = historyOf();
  history.truncate(8);
  expect([history.votersOffset, history.voters.length, history.removed]).toEqual([4, 3, []]);
});

test('a change of the leader leaves the version as it is', () => {
  const history = historyOf();
  history.noteAppend(9, { kind: 'LeaderChange', leaderId: 1, voters: [], grantingVoters: [] });
  expect(history.kraftVersion).toBe(1);
});

test('keeps nothing of a log that was replaced', () => {
  const history = historyOf();
  history.reset([]);
  expect(history).toMatchObject({ voters: [], votersBefore: [], removed: [], votersOffset: null, kraftVersion: 0 });
});

test('a voter has moved if any of its recorded endpoints is gone', () => {
  const endpoints = [...endpointsOf(1), ...MOVED];
  const history = new VoterHistory([{ offset: 0, record: votersRecord([voterOf(1, { endpoints })]) }]);
  expect([history.hasMoved(1, endpoints), history.hasMoved(1, MOVED)]).toEqual([false, true]);
});
