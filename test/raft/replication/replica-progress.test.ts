/** Which replicas a leader lists as observers. */
import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import type { Voter } from '../../../src/raft/membership/voters.ts';
import { ReplicaTable } from '../../../src/raft/replication/replica-progress.ts';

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
