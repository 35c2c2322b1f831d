import { describe, expect, test } from 'vitest';
import { isFailure } from '../../../src/base/error.ts';
import type { NodeId } from '../../../src/base/ids.ts';
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import type { Driver } from '../../../src/engine/driver/driver.ts';
import type { VoterChange } from '../../../src/raft/membership/voter-changes.ts';
import { SmallCluster } from './small-cluster.ts';

type Done = (result: object | null) => void;

/** Three voters that have elected a leader. */
function threeVoters(maxWaitingCommands = 100) {
  const cluster = new SmallCluster([1, 2, 3], [], {}, { maxWaitingCommands });
  cluster.grow(1);
  cluster.settled();
  const leader = cluster.driver(cluster.leader ?? 0);
  const [first = 0, second = 0] = [1, 2, 3].filter((id) => id !== cluster.leader);
  const removal = (id: NodeId): VoterChange => {
    return { kind: 'remove', id, directoryId: cluster.directoryIds.get(id) ?? ZERO_UUID };
  };
  const outcomes: string[] = [];
  const done: Done = (result) => outcomes.push(result !== null && isFailure(result) ? String(result.code) : 'ok');
  return { cluster, leader, first, second, removal, outcomes, done };
}

const REQUESTS: readonly [string, string, (setup: ReturnType<typeof threeVoters>, leader: Driver) => void][] = [
  ['a description of the quorum', 'ok', ({ done }, leader) => leader.describeQuorum(done)],
  ['a dry run of a removal', 'ok', (s, leader) => leader.changeVoters(s.removal(s.first), true, s.done)],
  ['a rejected removal', 'VOTER_NOT_FOUND', (s, leader) => leader.changeVoters(s.removal(9), false, s.done)],
  ['a dry run of a transfer', 'ok', (s, leader) => leader.transferLeadership(s.first, true, s.done)],
  ['a rejected transfer', 'VOTER_NOT_FOUND', (s, leader) => leader.transferLeadership(9, false, s.done)],
];

describe.each(REQUESTS)('%s', (_name, outcome, send) => {
  test('is answered without waiting for a timer while the leader has a majority', () => {
    const setup = threeVoters();
    setup.cluster.kill(setup.first);
    send(setup, setup.leader);
    setup.cluster.advance(0);
    expect(setup.outcomes).toEqual([outcome]);
  });

  test('fails at a leader that has lost its majority and does not know it yet', () => {
    const setup = threeVoters();
    setup.cluster.kill(setup.first);
    setup.cluster.kill(setup.second);
    send(setup, setup.leader);
    setup.cluster.until('a response', () => setup.outcomes.length > 0);
    expect(setup.outcomes).toEqual(['NOT_CONTROLLER']);
  });
});

test('a local description needs no majority', () => {
  const { cluster, leader, first, second, outcomes, done } = threeVoters();
  cluster.kill(first);
  cluster.kill(second);
  leader.describeQuorum(done, 'local');
  cluster.advance(0);
  expect(outcomes).toEqual(['ok']);
});

test('a description waits until a change of the voters is committed', () => {
  const { cluster, leader, first, removal, outcomes, done } = threeVoters();
  cluster.stalledDisks.add(leader.status().nodeId);
  leader.changeVoters(removal(first), false, () => {});
  leader.describeQuorum(done);
  cluster.advance(50);
  expect(outcomes).toEqual([]);
  cluster.stalledDisks.clear();
  cluster.advance(0);
  expect(outcomes).toEqual(['ok']);
});

test('rejects a description when too many wait for their confirmation', () => {
  const { cluster, leader, outcomes, done } = threeVoters(2);
  for (let i = 0; i < 3; i++) leader.describeQuorum(done);
  cluster.advance(0);
  expect(outcomes).toEqual(['OVERLOADED', 'ok', 'ok']);
});
