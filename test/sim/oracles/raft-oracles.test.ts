/** Each oracle must report the smallest history that breaks its invariant, and accept a similar valid one. */

import { beforeEach, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { ONE_UUID, ZERO_UUID } from '../../../src/base/uuid.ts';
import type { VoterSet } from '../../../src/raft/membership/voters.ts';
import type { RaftRequest } from '../../../src/raft/messages.ts';
import { TWIN_ID } from '../scenario.ts';
import { breaks, endOfEpoch, Fixture, fetch, node, VOTERS, vote, voteRequest } from './fixture.ts';
import {
  DurableEpochs,
  LeaderCompleteness,
  OneLeaderPerEpoch,
  OneVotePerEpoch,
  Succession,
} from './leader-invariants.ts';
import {
  AcknowledgedOffsets,
  CommitLedger,
  DurableMajority,
  HighWatermarkRises,
  OwnEpochFirst,
} from './log-invariants.ts';
import type { NodeView } from './oracle.ts';
import { RemovedVoters } from './voter-invariants.ts';

let world: Fixture;
beforeEach(() => {
  world = new Fixture();
});

test('reports two leaders in the same epoch (R1)', () => {
  const oracle = new OneLeaderPerEpoch({ now: () => 0 });
  oracle.afterEvent(node(1, { role: 'leader', epoch: epoch(1) }));
  oracle.afterEvent(node(2, { role: 'leader', epoch: epoch(2) }));
  breaks('R1', () => oracle.afterEvent(node(2, { role: 'leader', epoch: epoch(1) })));
});

test('reports a vote for a second candidate in the same epoch (R2)', () => {
  world.saveEpoch(1, 3, 2);
  const oracle = new OneVotePerEpoch(world);
  oracle.response(1, 2, vote(3, true), voteRequest(2, 3));
  oracle.response(1, 2, vote(3, true), voteRequest(2, 3));
  oracle.response(1, 3, vote(3, false), voteRequest(3, 3));
  world.saveEpoch(1, 4, 3);
  oracle.response(1, 3, vote(4, true), voteRequest(3, 4));
  breaks('R2', () => oracle.response(1, 3, vote(3, true), voteRequest(3, 3)));
});

test('reports a second vote in an epoch for the same node id on another directory (R2)', () => {
  world.saveEpoch(1, 3, 2);
  const oracle = new OneVotePerEpoch(world);
  oracle.response(1, 2, vote(3, true), voteRequest(2, 3));
  oracle.response(1, TWIN_ID, vote(3, false), voteRequest(2, 3));
  breaks('R2', () => oracle.response(1, TWIN_ID, vote(3, true), voteRequest(2, 3)));
});

test('reports a vote that is sent before it is on disk (R2)', () => {
  const oracle = new OneVotePerEpoch(world);
  world.saveEpoch(1, 3, 3);
  breaks('R2', () => oracle.response(1, 2, vote(3, true), voteRequest(2, 3)));
  world.saveEpoch(2, 3, 3);
  oracle.response(2, 3, vote(3, true), voteRequest(3, 3));
  world.saveEpoch(3, 5);
  oracle.response(3, 1, vote(3, true), voteRequest(1, 3));
});

test('reports a node that campaigns in an epoch in which it voted for another (R2)', () => {
  const oracle = new OneVotePerEpoch(world);
  world.saveEpoch(1, 3, 2);
  oracle.response(1, 2, vote(3, true), voteRequest(2, 3));
  breaks('R2', () => oracle.request(1, 3, voteRequest(1, 3)));
});

test('reports a leader that granted its vote to another node (R2)', () => {
  world.saveEpoch(1, 3, 2);
  const oracle = new OneVotePerEpoch(world);
  oracle.response(1, 2, vote(3, true), voteRequest(2, 3));
  breaks('R2', () => oracle.afterEvent(node(1, { role: 'leader', epoch: epoch(3) })));
});

test('reports a leader without the votes of a majority (R2)', () => {
  for (const voter of [1, 2]) world.saveEpoch(voter, 3, 1);
  const leader = node(1, { role: 'leader', epoch: epoch(3), voters: VOTERS });
  breaks('R2', () => new OneVotePerEpoch(world).afterEvent(leader));
  const oracle = new OneVotePerEpoch(world);
  oracle.response(2, 1, vote(3, true), voteRequest(1, 3));
  oracle.afterEvent(leader);
});

test('reports a vote from a node that already knew the leader when it was asked (R2)', () => {
  for (const voter of [1, 2]) world.saveEpoch(voter, 3, 3);
  const oracle = new OneVotePerEpoch(world);
  const leader = { id: 2, endpoints: [] };
  for (const voter of [1, 2]) oracle.afterEvent(node(voter, { epoch: epoch(2) }));
  oracle.arrived(2, voteRequest(3, 3));
  for (const voter of [1, 2]) oracle.afterEvent(node(voter, { epoch: epoch(3), leader }));
  oracle.response(2, 3, vote(3, true), voteRequest(3, 3));
  oracle.arrived(1, voteRequest(3, 3));
  breaks('R2', () => oracle.response(1, 3, vote(3, true), voteRequest(3, 3)));
});

test('reports a message above the durable epoch, and an epoch that decreases (R3)', () => {
  const oracle = new DurableEpochs(world);
  world.saveEpoch(1, 4);
  oracle.request(1, 2, fetch(1, 0, 4));
  breaks('R3', () => oracle.request(1, 2, fetch(1, 0, 5)));
  world.disk(1).names.damaged = true;
  oracle.request(1, 2, fetch(1, 0, 6));
  oracle.afterEvent(node(2, { epoch: epoch(4) }));
  breaks('R3', () => oracle.afterEvent(node(2, { epoch: epoch(3) })));
});

test('reports two different batches with the same offset and epoch (R4)', () => {
  world.write(1, 0, 1);
  world.write(2, 0, 1);
  world.write(3, 0, 2, 9);
  breaks('R4', () => world.write(3, 1, 1));
  breaks('R4', () => {
    const other = new Fixture();
    other.write(1, 0, 1, 1);
    other.write(2, 0, 1, 2);
  });
});

test('reports equal batches that follow different histories (R4)', () => {
  world.write(1, 0, 1, 1);
  world.write(1, 1, 3, 5);
  world.write(2, 0, 2, 2);
  breaks('R4', () => world.write(2, 1, 3, 5));
});

test('reports a leader that lacks committed records (R5)', () => {
  const ledger = new CommitLedger(world);
  world.write(1, 0, 1);
  ledger.afterEvent(node(1, { highWatermark: offset(1) }, [1]));
  const oracle = new LeaderCompleteness(world);
  oracle.afterEvent(node(1, { role: 'leader', epoch: epoch(2) }, [1]));
  breaks('R5', () => oracle.afterEvent(node(2, { role: 'leader', epoch: epoch(3) }, [])));
  breaks('R5', () => oracle.afterEvent(node(2, { role: 'leader', epoch: epoch(4) }, [2])));
  world.write(1, 1, 9);
  ledger.afterEvent(node(1, { highWatermark: offset(2) }, [1, 9]));
  oracle.afterEvent(node(2, { role: 'leader', epoch: epoch(8) }, [1, 8]));
  breaks('R5', () => oracle.afterEvent(node(2, { role: 'leader', epoch: epoch(10) }, [1, 8])));
});

test('reports two different committed batches with the same end offset (R6)', () => {
  const oracle = new CommitLedger(world);
  world.write(1, 0, 1);
  world.write(2, 0, 2, 7);
  oracle.afterEvent(node(1, { highWatermark: offset(1) }, [1]));
  oracle.afterEvent(node(3, { highWatermark: offset(1) }, [1]));
  breaks('R6', () => oracle.afterEvent(node(2, { highWatermark: offset(1) }, [2])));
});

test('reports a committed log that does not extend the one committed before (R6)', () => {
  const oracle = new CommitLedger(world);
  world.write(1, 0, 1);
  oracle.afterEvent(node(1, { highWatermark: offset(1) }, [1]));
  world.write(2, 0, 2, 7);
  world.write(2, 1, 2, 8);
  breaks('R6', () => oracle.afterEvent(node(2, { highWatermark: offset(2) }, [2, 2])));
});

test('reports a commit that is durable on only one of three disks (R7)', () => {
  const oracle = new DurableMajority(world);
  world.write(1, 0, 1);
  world.write(2, 0, 1, 1, false);
  const leader = node(1, { role: 'leader', highWatermark: offset(1) }, [1]);
  breaks('R7', () => oracle.afterEvent(leader));
  world.write(3, 0, 1);
  oracle.afterEvent(leader);
});

test('counts a commit by the old voters only in the event that changes them (R7)', () => {
  for (const voter of [1, 2]) world.write(voter, 0, 1);
  const of = (voters: VoterSet, end: number): NodeView =>
    node(1, { role: 'leader', voters, highWatermark: end === 0 ? null : offset(end) }, [1]);
  const without = VOTERS.filter(({ id }) => id !== 2);
  const atOnce = new DurableMajority(world);
  atOnce.afterEvent(of(VOTERS, 0));
  atOnce.afterEvent(of(without, 1));
  const later = new DurableMajority(world);
  later.afterEvent(of(VOTERS, 0));
  later.afterEvent(of(without, 0));
  breaks('R7', () => later.afterEvent(of(without, 1)));
});

test('reports a falling high watermark or a truncation below it, except after a restart (R8)', () => {
  const oracle = new HighWatermarkRises(new Fixture());
  oracle.afterEvent(node(1, { highWatermark: offset(2) }, [1, 1]));
  breaks('R8', () => oracle.afterEvent(node(1, { highWatermark: offset(1) }, [1, 1])));
  breaks('R8', () => oracle.afterEvent(node(1, { highWatermark: null }, [1])));
  oracle.died(1);
  oracle.afterEvent(node(1, { highWatermark: null }, [1]));
});

test('reports a leader of the newest epoch whose high watermark is below an earlier commit (R8)', () => {
  world.write(1, 0, 1);
  world.write(1, 1, 1);
  new CommitLedger(world).afterEvent(node(1, { highWatermark: offset(2) }, [1, 1]));
  const oracle = new HighWatermarkRises(world);
  oracle.afterEvent(node(1, { role: 'leader', epoch: epoch(3), highWatermark: offset(2) }, [1, 3]));
  oracle.afterEvent(node(2, { role: 'leader', epoch: epoch(2), highWatermark: offset(1) }, [1, 2]));
  breaks('R8', () => oracle.afterEvent(node(3, { role: 'leader', epoch: epoch(4), highWatermark: offset(1) }, [1, 4])));
});

test('reports a leader that commits without a record of its own epoch (R9)', () => {
  const oracle = new OwnEpochFirst();
  const leads = { role: 'leader', epoch: epoch(2) } as const;
  oracle.afterEvent(node(1, { ...leads, highWatermark: offset(3) }, [1, 1, 2]));
  breaks('R9', () => oracle.afterEvent(node(1, { ...leads, highWatermark: offset(2) }, [1, 1, 2])));
});

test('reports an acknowledged offset that is not durable or is missing after a restart (R14)', () => {
  const oracle = new AcknowledgedOffsets(world);
  world.write(1, 0, 1);
  oracle.request(1, 2, fetch(1, 1));
  oracle.started(node(1, {}, [1], 2));
  breaks('R14', () => oracle.started(node(1, {}, [], 2)));
  world.write(1, 1, 1, 1, false);
  breaks('R14', () => oracle.request(1, 2, fetch(1, 2)));
});

test('accepts a shorter log after a restart if it ends in a later epoch (R14)', () => {
  const oracle = new AcknowledgedOffsets(world);
  world.write(1, 0, 1);
  world.write(1, 1, 1);
  oracle.request(1, 2, fetch(1, 2));
  oracle.started(node(1, { logEndEpoch: epoch(9) }, [9], 2));
});

test('accepts a shorter log after a restart if the running node had truncated it (R14)', () => {
  const oracle = new AcknowledgedOffsets(world);
  world.write(1, 0, 1);
  oracle.request(1, 2, fetch(1, 1));
  oracle.afterEvent(node(1, {}, []));
  oracle.started(node(1, {}, [], 2));
});

test('reports a resigning leader that names no successors or does not rank them by log end (R18)', () => {
  const oracle = new Succession();
  const leads = { role: 'leader', epoch: epoch(1) } as const;
  const end = (...named: number[]): void => oracle.request(1, 2, endOfEpoch(named));
  const fetched = (from: number, at: number, directoryId = ONE_UUID): void => {
    const place = { replica: { id: from, directoryId }, lastFetchedEpoch: epoch(at === 0 ? 0 : 1) };
    oracle.arrived(1, { ...fetch(from, at), ...place } as RaftRequest);
  };
  const leadsOn = (): void => oracle.afterEvent(node(1, leads, [1, 1, 1]));
  leadsOn();
  end(2, 3);
  end(3, 2);
  fetched(3, 1);
  leadsOn();
  breaks('R18', () => end(2, 3));
  end(3, 2);
  fetched(2, 3);
  leadsOn();
  breaks('R18', () => end(3, 2));
  end(2, 3);
  breaks('R18', () => end(2));
  // Fetches that do not count: not on the leader's log, from another disk, or after the end of the term.
  fetched(3, 4);
  fetched(3, 3, ZERO_UUID);
  leadsOn();
  end(2, 3);
  // After a pause, a leader resigns before it processes what has arrived.
  oracle.afterEvent(node(1, leads, [1, 1, 1, 1, 1]));
  fetched(3, 5);
  oracle.afterEvent(node(1, { role: 'resigned', epoch: epoch(1) }, [1, 1, 1]));
  fetched(2, 0);
  end(2, 3);
});

const voter = { id: 3, directoryId: ONE_UUID, endpoints: [], kraftVersion: { min: 0, max: 1 } };

for (const isAdded of [false, true])
  test(`${isAdded ? 'accepts a removed voter that is added again' : 'reports a removed voter that returns by itself'} (R24)`, () => {
    let voters = [1, 2, 3];
    const oracle = new RemovedVoters({ committed: () => voters });
    const becomes = (next: number[]): void => {
      voters = next;
      oracle.afterEvent();
    };
    becomes([1, 2]);
    becomes([1, 2, 4]);
    if (isAdded) oracle.changeAsked({ kind: 'add', voter });
    if (isAdded) becomes([1, 2, 3, 4]);
    else breaks('R24', () => becomes([1, 2, 3, 4]));
  });
