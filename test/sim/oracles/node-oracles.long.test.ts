/** Invariants on the state of nodes, and on the effect of messages: the smallest history that breaks each one. */
import { describe, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { ONE_UUID, type Uuid, ZERO_UUID } from '../../../src/base/uuid.ts';
import { LOG_DIRECTORY, snapshotPath } from '../../../src/engine/storage/layout.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import type { RaftStatus } from '../../../src/raft/status.ts';
import { DEFAULT_CONFIG, UNKNOWN_NODE_ID } from '../scenario.ts';
import { breaks, Fixture, fetch, node, vote, voteRequest } from './fixture.ts';
import { History } from './history.ts';
import { StaleResponses, UnknownSenders } from './message-invariants.ts';
import { BoundedQueues, CutOffLeaders, LegalState, SameInstant } from './node-invariants.ts';
import type { NodeView } from './oracle.ts';
import { SentSnapshots } from './snapshot-invariants.ts';
import { VoterChanges } from './voter-invariants.ts';

const FOLLOWS = { role: 'follower', leader: { id: 2, endpoints: [] } } as const;
const LEADS = { role: 'leader', leader: { id: 1, endpoints: [] }, epochStartOffset: offset(0) } as const;

describe('invariants of a node', () => {
  test('reports a voter that vanishes or changes its directory, but not a newly learned one (R11)', () => {
    const oracle = new VoterChanges([1, 2, 3], false, new History());
    const withDisk = (id: number, directoryId: Uuid): Partial<RaftStatus> => {
      return { voters: node(1, {}).raft.voters.map((voter) => (voter.id === id ? { ...voter, directoryId } : voter)) };
    };
    oracle.afterEvent(node(1, {}));
    oracle.afterEvent(node(1, withDisk(2, ONE_UUID)));
    oracle.afterEvent(node(2, withDisk(3, ONE_UUID)));
    breaks('R11', () => oracle.afterEvent(node(3, withDisk(2, ZERO_UUID))));
    breaks('R11', () => oracle.afterEvent(node(3, { voters: node(1, {}).raft.voters.slice(1) })));
  });

  test('reports a status with a wrong or missing leader, or a log end below the high watermark (R13)', () => {
    const oracle = new LegalState();
    oracle.afterEvent(node(1, LEADS));
    oracle.afterEvent(node(1, FOLLOWS));
    oracle.afterEvent(node(1, { role: 'candidate' }));
    breaks('R13', () => oracle.afterEvent(node(1, { ...LEADS, leader: { id: 2, endpoints: [] } })));
    breaks('R13', () => oracle.afterEvent(node(1, { ...LEADS, epochStartOffset: null })));
    breaks('R13', () => oracle.afterEvent(node(1, { role: 'follower' })));
    breaks('R13', () => oracle.afterEvent(node(1, { role: 'prospective', leader: { id: 2, endpoints: [] } })));
    breaks('R13', () => oracle.afterEvent(node(1, { ...LEADS, isVoter: false })));
    breaks('R13', () => oracle.afterEvent(node(1, { ...FOLLOWS, highWatermark: offset(1) })));
    breaks('R13', () => oracle.afterEvent(node(1, { ...FOLLOWS, durableEndOffset: offset(1) })));
  });

  test('reports a stable or applied offset that is too high, and a follower that is active (R13)', () => {
    const oracle = new LegalState();
    const committed = node(1, { ...FOLLOWS, highWatermark: offset(1) }, [1, 1]);
    oracle.afterEvent({ ...committed, stableOffset: 1 });
    breaks('R13', () => oracle.afterEvent({ ...committed, stableOffset: 2 }));
    breaks('R13', () => oracle.afterEvent({ ...committed, active: true }));
    committed.state.advanceTo(1);
    breaks('R13', () => oracle.afterEvent(committed));
  });

  test('reports a snapshot that is deleted while it is being sent (R21)', () => {
    let nowMs = 0;
    const world = new Fixture();
    const oracle = new SentSnapshots({ witness: world, now: () => nowMs, fetchTimeoutMs: 100 });
    const snapshotId = { offset: offset(7), epoch: epoch(1) };
    const content = { kind: 'bytes', snapshotId, position: 0, sizeBytes: 9, bytes: new Uint8Array(1) } as const;
    const head = { kind: 'FetchSnapshot', error: 'NONE', epoch: epoch(1), leader: null } as const;
    const remove = (id = snapshotId): void => oracle.diskOp(1, { kind: 'remove', path: snapshotPath(id) });
    remove();
    oracle.response(1, 2, { ...head, content });
    oracle.response(2, 3, { ...head, content: { ...content, snapshotId: { ...snapshotId, offset: offset(9) } } });
    nowMs = 1_900;
    breaks('R21', remove);
    remove({ ...snapshotId, offset: offset(9) });
    nowMs = 2_000;
    remove();
    oracle.response(1, 2, { ...head, content });
    oracle.died(1);
    remove();
  });

  test('reports a snapshot that is offered but does not exist (R21)', () => {
    const world = new Fixture();
    const oracle = new SentSnapshots({ witness: world, now: () => 0, fetchTimeoutMs: 100 });
    const snapshotId = { offset: offset(7), epoch: epoch(1) };
    const head = { kind: 'Fetch', error: 'NONE', epoch: epoch(1), leader: null, readRound: 0 } as const;
    const places = { highWatermark: offset(9), logStartOffset: offset(7) };
    const offer = (): void => oracle.response(1, 2, { ...head, ...places, content: { kind: 'snapshot', snapshotId } });
    breaks('R21', offer);
    world.disk(1).names.makeDirectory(LOG_DIRECTORY);
    world.disk(1).names.create(snapshotPath(snapshotId));
    offer();
  });

  test('reports endless events at one moment (R17)', () => {
    const oracle = new SameInstant({ now: () => 5 });
    breaks('R17', () => {
      for (let i = 0; i < 100_000; i++) oracle.afterEvent(node(1, {}));
    });
  });

  test('reports a queue beyond its limit (R17)', () => {
    const view = (load: Partial<ReturnType<NodeView['load']>>): NodeView => {
      const plain = node(1, {});
      return { ...plain, load: () => ({ ...plain.load(), ...load }) };
    };
    const look = (load: Partial<ReturnType<NodeView['load']>>): void =>
      new BoundedQueues(DEFAULT_CONFIG).afterEvent(view(load));
    look({ requests: 4, parked: 7, readOffsets: 7, reads: 10_000, uncommittedBytes: 16 * 1024 * 1024, streams: 24 });
    for (const load of [
      { requests: 5 },
      { parked: 8 },
      { readOffsets: 8 },
      { reads: 10_001 },
      { held: 501 },
      { uncommittedBytes: 16 * 1024 * 1024 + 1 },
    ]) {
      breaks('R17', () => look(load));
    }
    for (const load of [{ commands: 20_001 }, { replies: 2_001 }, { streams: 25 }, { undoEntries: 1 }]) {
      breaks('R17', () => look(load));
    }
  });
});

/** A node whose state a message may change. */
class Receiver {
  view: NodeView = { ...node(1, FOLLOWS), directoryId: () => ONE_UUID };

  become(raft: Partial<RaftStatus>): void {
    this.view = { ...node(1, { ...this.view.raft, ...raft }), directoryId: () => ONE_UUID };
  }
}

describe('invariants of messages', () => {
  test('reports a request for another cluster or directory that changes the state (R15)', () => {
    const receiver = new Receiver();
    const oracle = new UnknownSenders({ view: () => receiver.view, clusterId: 'c' });
    const foreign: RaftRequest = { ...voteRequest(2, 9), clusterId: 'other' };
    const misled: RaftRequest = {
      ...voteRequest(2, 9),
      kind: 'Vote',
      voter: { id: 1, directoryId: ZERO_UUID },
    } as RaftRequest;
    const meant: RaftRequest = { ...voteRequest(2, 9), voter: { id: 1, directoryId: ONE_UUID } } as RaftRequest;
    for (const request of [foreign, misled]) {
      oracle.requestArrives(1, request, () => {});
      receiver.become({ epoch: epoch(1) });
      breaks('R15', () => oracle.requestArrives(1, request, () => receiver.become({ epoch: epoch(9) })));
      receiver.become({ epoch: epoch(1) });
    }
    oracle.requestArrives(1, meant, () => receiver.become({ epoch: epoch(9) }));
  });

  test('accepts a change that was due anyway when a foreign request arrives (R15)', () => {
    const receiver = new Receiver();
    receiver.view = { ...receiver.view, isDue: true };
    const oracle = new UnknownSenders({ view: () => receiver.view, clusterId: 'c' });
    oracle.requestArrives(1, { ...fetch(2, 0), clusterId: 'other' }, () => receiver.become({ role: 'prospective' }));
  });

  test('reports a node that reveals its epoch to another cluster (R15)', () => {
    const oracle = new UnknownSenders({ view: () => null, clusterId: 'c' });
    const asked = fetch(2, 0);
    const refusal: RaftResponse = { ...vote(0, false), error: 'INCONSISTENT_CLUSTER_ID' };
    oracle.response(1, 9, refusal, asked);
    breaks('R15', () => oracle.response(1, 9, { ...refusal, epoch: epoch(4) }, asked));
    oracle.response(1, 2, vote(1, false), asked);
    breaks('R15', () => oracle.response(1, UNKNOWN_NODE_ID, vote(1, false), asked));
  });

  test('reports a response from an older epoch that changes the state (R16)', () => {
    const receiver = new Receiver();
    const oracle = new StaleResponses({ view: () => receiver.view });
    const raises = (): void => receiver.become({ highWatermark: offset(0), epoch: epoch(5) });
    receiver.become({ epoch: epoch(5) });
    oracle.responseArrives(1, voteRequest(1, 5), vote(5, true), raises);
    receiver.become({ highWatermark: null });
    oracle.responseArrives(1, voteRequest(1, 4), vote(5, true), () => {});
    breaks('R16', () => oracle.responseArrives(1, voteRequest(1, 4), vote(5, true), raises));
    receiver.become({ highWatermark: null });
    breaks('R16', () => oracle.responseArrives(1, voteRequest(1, 5), vote(4, true), raises));
  });

  test('reports a leader that keeps leading for two fetch timeouts without fetches (L8)', () => {
    let now = 0;
    const oracle = new CutOffLeaders({ now: () => now, fetchTimeoutMs: 400 });
    const leader = node(1, { ...LEADS, epoch: epoch(3) });
    oracle.afterEvent(leader);
    now = 800;
    oracle.afterEvent(leader);
    oracle.arrived(1, fetch(2, 0, 3));
    now = 1600;
    oracle.afterEvent(leader);
    now = 5000;
    const resumed = { ...leader, pausedUntilMs: 5000 };
    oracle.afterEvent(resumed);
    now = 5800;
    oracle.afterEvent(resumed);
    oracle.arrived(1, fetch(2, 0, 2));
    // Not a voter.
    oracle.arrived(1, fetch(9, 0, 3));
    now = 6000;
    breaks('L8', () => oracle.afterEvent(resumed));
    oracle.afterEvent(node(1, FOLLOWS));
    oracle.afterEvent(leader);
  });
});
