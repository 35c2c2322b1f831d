/** Which replicas a leader lists as observers. */
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { offset } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import type { Voter } from '../../../src/raft/membership/voters.ts';
import { noteProgress, ReplicaTable } from '../../../src/raft/replication/replica-progress.ts';

const random = new SeededRandom(1);
const [replaced, present] = [randomUuid(random), randomUuid(random)];

function voterOn(directoryId: typeof present): Voter {
  return { id: 3, directoryId, endpoints: [], kraftVersion: { min: 0, max: 1 } };
}

test('does not list a replaced directory as an observer after its node votes with the new one', () => {
  const table = new ReplicaTable({ maxObservers: 10, observerSessionMs: 300_000, fetchTimeoutMs: 400 });
  const directories = (voter: Voter, nowMs: number) =>
    table.observers([voter], nowMs).map(({ directoryId }) => directoryId);
  table.contact([voterOn(replaced)], 3, replaced, 0);
  // Before the vote moves, the new directory is the observer, and is needed as one.
  table.contact([voterOn(replaced)], 3, present, 5_000);
  expect(directories(voterOn(replaced), 5_000)).toEqual([present]);
  expect(table.countObservers([voterOn(present)], 5_000)).toBe(0);
  expect(directories(voterOn(present), 5_000)).toEqual([]);
});

function tableOf(): ReplicaTable {
  return new ReplicaTable({ maxObservers: 10, observerSessionMs: 5000, fetchTimeoutMs: 400 });
}

test('only one directory counts as a voter, the recorded one or else the first that fetches', () => {
  const claims = (voter: Voter) => {
    const table = tableOf();
    return [replaced, present, present, replaced].map((directory) => table.claimVoter([voter], 3, directory));
  };
  expect(claims(voterOn(present))).toEqual([false, true, true, false]);
  expect(claims({ ...voterOn(present), directoryId: null })).toEqual([true, false, false, true]);
});

test.each([
  ['keeps it for a fetch timeout', 1001, 1400, true],
  ['forgets it after that', 1001, 1401, false],
  ['keeps it longer if the voter has not fetched since', 1000, 1401, true],
])('a leader that knows a second directory of a voter %s', (_name, voterFetchMs, nowMs, isKept) => {
  const [table, voters] = [tableOf(), [voterOn(present)]];
  table.contact(voters, 3, replaced, 1000);
  table.contact(voters, 3, present, voterFetchMs);
  expect(table.observers(voters, nowMs)).toHaveLength(isKept ? 1 : 0);
  expect(table.of(3, replaced) !== undefined).toBe(isKept);
});

test('a replica that has what the leader had at its previous fetch was caught up at that time, as in Kafka', () => {
  const replica = must(tableOf().contact([], 3, present, 100), 'the table is empty');
  const caughtUpAfter = (end: number, leaderEnd: number, nowMs: number) => {
    noteProgress(replica, offset(end), offset(leaderEnd), nowMs);
    return replica.lastCaughtUpMs;
  };
  expect(caughtUpAfter(5, 10, 100)).toBeNull();
  expect(caughtUpAfter(10, 20, 200)).toBe(100);
  expect(caughtUpAfter(19, 30, 300)).toBe(100);
  expect(caughtUpAfter(30, 30, 400)).toBe(400);
});
