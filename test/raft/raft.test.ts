/** Individual guarantees of consensus, each tested on a single node. */
import { describe, expect, test } from 'vitest';
import { type Epoch, type Offset, offset } from '../../src/base/ids.ts';
import type { CorrelationId } from '../../src/raft/events.ts';
import { LogView } from '../../src/raft/log-view.ts';
import type { StoredBatch } from '../../src/raft/messages.ts';
import { resolveRaftOptions } from '../../src/raft/options.ts';
import type { Raft } from '../../src/raft/raft.ts';
import { because } from '../../src/raft/role-change-reason.ts';
import { fetchResponse } from '../fixtures/raft-messages.ts';
import { endpointsOf } from './cluster.ts';
import {
  ask,
  bootstrap,
  directoryOf,
  draft,
  errorsOf,
  fetchRequest,
  follower,
  NO_STATE,
  raftOf,
  responses,
  restored,
  soleLeader,
  stored,
  voteRequest,
} from './one-raft.ts';

test('grants a vote only after it is durable', () => {
  const raft = raftOf(1, restored([1, 2, 3]));
  raft.takeEffects();
  ask(raft, voteRequest(2, 1));
  const effects = raft.takeEffects();
  expect(responses(effects)).toEqual([]);
  const state = { leaderEpoch: 1, leaderId: null, votedId: 2, votedDirectoryId: directoryOf(2) };
  expect(effects).toContainEqual({ kind: 'persistState', version: 2, state });
  raft.step({ kind: 'statePersisted', version: 1 }, 0);
  expect(responses(raft.takeEffects())).toEqual([]);
  raft.step({ kind: 'statePersisted', version: 2 }, 0);
  expect(responses(raft.takeEffects())[0]?.response).toMatchObject({ voteGranted: true, epoch: 1 });
});

test('rejects a second candidate in the same epoch, even after a restart', () => {
  const quorumState = { leaderEpoch: 4 as Epoch, leaderId: null, votedId: 2, votedDirectoryId: directoryOf(2) };
  const raft = raftOf(1, restored([1, 2, 3], { quorumState }));
  raft.takeEffects();
  ask(raft, voteRequest(3, 4));
  ask(raft, voteRequest(2, 4, { replica: { id: 2, directoryId: directoryOf(4) } }));
  ask(raft, voteRequest(2, 4));
  expect(responses(raft.takeEffects()).map((effect) => effect.response)).toMatchObject([
    { voteGranted: false },
    { voteGranted: false },
    { voteGranted: true },
  ]);
});

test('rejects invalid, stale, misaddressed and other-cluster vote requests without changing state', () => {
  const quorumState = { ...NO_STATE, leaderEpoch: 4 as Epoch };
  const raft = raftOf(1, restored([1, 2, 3], { quorumState }));
  raft.takeEffects();
  ask(raft, voteRequest(2, 9, { lastOffsetEpoch: 9 as Epoch }));
  ask(raft, voteRequest(2, 3));
  ask(raft, voteRequest(2, 9, { voter: { id: 1, directoryId: directoryOf(4) } }));
  ask(raft, voteRequest(2, 9, { voter: { id: 2, directoryId: null } }));
  ask(raft, voteRequest(2, 9, { clusterId: 'd' }));
  ask(raft, voteRequest(1, 9));
  expect(errorsOf(raft)).toEqual([
    'INVALID_REQUEST',
    'FENCED_LEADER_EPOCH',
    'INVALID_VOTER_KEY',
    'INVALID_VOTER_KEY',
    'INCONSISTENT_CLUSTER_ID',
    'INVALID_REQUEST',
  ]);
  expect(raft.status().epoch).toBe(4);
});

test('takes only the newer epoch from a response to a request that has timed out', () => {
  const raft = raftOf(1, restored([1, 2, 3], { quorumState: { ...NO_STATE, leaderEpoch: 4 as Epoch } }));
  const asked = (): { readonly to: number; readonly id: CorrelationId } => {
    for (let ms = 0; ; ms += 10) {
      raft.step({ kind: 'tick' }, ms);
      for (const effect of raft.takeEffects())
        if (effect.kind === 'request') return { to: effect.to, id: effect.correlationId };
    }
  };
  const { to, id } = asked();
  const hear = (from: number, epoch: number): number => {
    const head = { error: 'NONE', epoch: epoch as Epoch, leader: null } as const;
    raft.step({ kind: 'response', from, correlationId: id, response: fetchResponse(head) }, 60_000);
    return raft.status().epoch;
  };
  raft.step({ kind: 'tick' }, 60_000);
  const now = raft.status().epoch;
  expect([hear(to === 2 ? 3 : 2, now + 5), hear(to, now + 5)]).toEqual([now, now + 5]);
});

describe('contact with the leader', () => {
  test('a former leader measures the time without a leader from its resignation', () => {
    const raft = soleLeader();
    expect(raft.msSinceLeader(300_000)).toBe(0);
    raft.step({ kind: 'resign', reason: because('slow-flush', 'test') }, 300_000);
    expect(raft.status().role).toBe('resigned');
    expect(raft.msSinceLeader(300_020)).toBe(20);
  });
});

test('rejects an append that is too large, overfills the uncommitted tail, or is not on the leader', () => {
  const limits = { maxBatchBytes: 10, maxBatchOffsets: 5, maxUncommittedBytes: 15 };
  const raft = soleLeader(limits);
  const code = (node: Raft, bytes: number, span?: number): string => {
    const result = node.append(draft(bytes, span), 0);
    return result.kind === 'refused' ? result.failure.code : `${result.baseOffset}..${result.endOffset}`;
  };
  expect(code(raft, 11)).toBe('RECORD_TOO_LARGE');
  expect(code(raft, 1, 6)).toBe('RECORD_TOO_LARGE');
  expect(code(raft, 10, 5)).toBe('3..8');
  expect(code(raft, 6)).toBe('UNCOMMITTED_TAIL_FULL');
  raft.step({ kind: 'persisted', generation: 0, endOffset: offset(8) }, 0);
  expect(code(raft, 6)).toBe('8..9');
  expect(code(raftOf(1, restored([1, 2, 3])), 1)).toBe('NOT_CONTROLLER');
});

test('answers a waiting fetch with no records when the same replica sends another', () => {
  const raft = soleLeader();
  const first = ask(raft, fetchRequest(4));
  ask(raft, fetchRequest(4));
  expect(responses(raft.takeEffects())).toMatchObject([{ replyTo: first, response: { content: { kind: 'none' } } }]);
});

test('holds a fetch until there are records, the high watermark moves, or the wait expires', () => {
  const raft = soleLeader();
  ask(raft, fetchRequest(4));
  raft.step({ kind: 'turnEnd' }, 0);
  expect(responses(raft.takeEffects())).toEqual([]);
  raft.append(draft(1), 0);
  raft.step({ kind: 'turnEnd' }, 0);
  const content = { kind: 'records', fetchOffset: 3, endOffset: 4, maxBytes: 1000 };
  expect(responses(raft.takeEffects())).toMatchObject([{ response: { highWatermark: 3, content } }]);

  ask(raft, fetchRequest(4, { fetchOffset: offset(4) }));
  raft.step({ kind: 'persisted', generation: 0, endOffset: offset(4) }, 0);
  raft.step({ kind: 'turnEnd' }, 0);
  expect(responses(raft.takeEffects())).toMatchObject([{ response: { highWatermark: 4, content: { kind: 'none' } } }]);

  ask(raft, fetchRequest(4, { fetchOffset: offset(4), highWatermark: offset(4) }));
  expect(raft.status().nextDeadlineMs).toBe(100);
  raft.step({ kind: 'tick' }, 100);
  expect(errorsOf(raft)).toEqual(['NONE']);
});

test('does not answer a cancelled fetch', () => {
  const raft = soleLeader();
  const parked = ask(raft, fetchRequest(4));
  raft.step({ kind: 'requestCancelled', replyTo: parked }, 0);
  raft.append(draft(1), 0);
  raft.step({ kind: 'turnEnd' }, 0);
  expect(responses(raft.takeEffects())).toEqual([]);
});

test("answers at once a fetch that is invalid, diverges, or has the wrong epoch or the leader's id", () => {
  const raft = soleLeader();
  ask(raft, fetchRequest(4, { epoch: 0 as Epoch, lastFetchedEpoch: 0 as Epoch }));
  ask(raft, fetchRequest(4, { epoch: 2 as Epoch }));
  ask(raft, fetchRequest(4, { lastFetchedEpoch: 2 as Epoch }));
  ask(raft, fetchRequest(1));
  expect(errorsOf(raft)).toEqual(['FENCED_LEADER_EPOCH', 'UNKNOWN_LEADER_EPOCH', 'INVALID_REQUEST', 'INVALID_REQUEST']);
  ask(raft, fetchRequest(4, { fetchOffset: offset(7) }));
  const content = { kind: 'diverging', endOffset: { epoch: 1, offset: 3 } };
  expect(responses(raft.takeEffects())).toMatchObject([{ response: { error: 'NONE', content } }]);
});

test('returns OVERLOADED when too many observers have a fetch waiting', () => {
  const raft = soleLeader({ maxParkedFetches: 2 });
  for (const id of [2, 3, 4]) ask(raft, fetchRequest(id));
  expect(errorsOf(raft)).toEqual(['OVERLOADED']);
});

test('returns OVERLOADED for new observers beyond the limit until old ones expire', () => {
  const raft = soleLeader({ maxObservers: 2, observerSessionMs: 1_000 });
  for (const id of [2, 3, 4]) ask(raft, fetchRequest(id));
  expect(errorsOf(raft)).toEqual(['OVERLOADED']);
  ask(raft, fetchRequest(4), 1_001);
  expect(errorsOf(raft)).not.toContain('OVERLOADED');
});

test('answers a fetch from offset 0 with the snapshot if there is one', () => {
  const raft = soleLeader();
  raft.snapshotWritten({ offset: offset(3), epoch: 1 as Epoch }, offset(3));
  ask(raft, fetchRequest(4, { fetchOffset: offset(0), lastFetchedEpoch: 0 as Epoch }));
  const content = { kind: 'snapshot', snapshotId: { epoch: 1, offset: 3 } };
  expect(responses(raft.takeEffects())).toMatchObject([{ response: { content } }]);
  ask(raft, fetchRequest(4));
  raft.append(draft(1), 0);
  raft.step({ kind: 'turnEnd' }, 0);
  expect(responses(raft.takeEffects())).toMatchObject([{ response: { content: { kind: 'records' } } }]);
});

test('a follower appends fetched batches and fetches again after flushing them', () => {
  const { raft, respond: response } = follower();
  const effects = response({ content: { kind: 'batches', batches: [stored(5, 7, 2), stored(7, 8, 3)] } });
  expect(effects.map((effect) => effect.kind)).toEqual(['append', 'append']);
  raft.step({ kind: 'persisted', generation: 0, endOffset: offset(7) }, 2);
  expect(raft.takeEffects()).toEqual([]);
  raft.step({ kind: 'persisted', generation: 0, endOffset: offset(8) }, 2);
  expect(raft.takeEffects()).toMatchObject([{ kind: 'request', request: { fetchOffset: 8, lastFetchedEpoch: 3 } }]);
});

test('a follower appends nothing if a batch leaves a gap, has an impossible epoch or is mislabelled', () => {
  const misdescribed: StoredBatch = { ...stored(5, 7, 3), control: [{ kind: 'KRaftVersion', kraftVersion: 1 }] };
  for (const batches of [
    [stored(6, 7, 3)],
    [stored(5, 6, 3), stored(7, 8, 3)],
    [stored(5, 6, 1)],
    [stored(5, 6, 3), stored(6, 7, 2)],
    [stored(5, 6, 4)],
    [stored(5, 5, 3)],
    [misdescribed],
  ]) {
    const { raft, respond: response } = follower();
    const reported = { kind: 'refusedReplica', why: expect.stringContaining('does not continue the local log') };
    expect(response({ content: { kind: 'batches', batches } })).toMatchObject([reported]);
    expect(raft.status().logEndOffset).toBe(5);
  }
});

test('a diverging follower truncates its log and ignores the high watermark of that response', () => {
  const { raft, respond: response } = follower();
  const endOffset = { epoch: 2 as Epoch, offset: offset(4) };
  const effects = response({ content: { kind: 'diverging', endOffset }, highWatermark: offset(4) });
  expect(effects).toMatchObject([
    { kind: 'truncate', endOffset: 4, generation: 1 },
    { kind: 'request', request: { fetchOffset: 4 } },
  ]);
  expect(raft.status().highWatermark).toBe(null);
});

test('a follower leaves a leader that asks it to truncate below the high watermark', () => {
  const { raft, respond } = follower();
  respond({ highWatermark: offset(5) });
  const endOffset = { epoch: 2 as Epoch, offset: offset(4) };
  const effects = respond({ content: { kind: 'diverging', endOffset } });
  expect(effects.map(({ kind }) => kind)).not.toContain('truncate');
  expect(raft.status()).toMatchObject({ role: 'unattached', leader: null, logEndOffset: 5 });
});

test('a follower stays with the first leader if it hears of a second one in the same epoch', () => {
  const { raft, respond } = follower();
  respond({ leader: { id: 3, endpoints: endpointsOf(3) } });
  expect(raft.status()).toMatchObject({ role: 'follower', epoch: 3, leader: { id: 2 } });
});

test('a follower ignores a response from an unexpected sender', () => {
  const { raft, respond: result } = follower();
  raft.step({ kind: 'tick' }, 1);
  const response = { kind: 'Fetch', error: 'NONE', epoch: 9 as Epoch, leader: null } as const;
  const rest = {
    highWatermark: offset(5),
    readRound: 0,
    logStartOffset: offset(0),
    content: { kind: 'none' },
  } as const;
  raft.step({ kind: 'response', from: 2, correlationId: 1 as CorrelationId, response: { ...response, ...rest } }, 1);
  expect(raft.status().epoch).toBe(3);
  expect(result({ highWatermark: offset(5) }).map((effect) => effect.kind)).toEqual(['highWatermark', 'request']);
});

test('a follower stops fetching until a snapshot has arrived, then fetches from its end', () => {
  const { raft, respond: response } = follower();
  const snapshotId = { epoch: 3 as Epoch, offset: offset(90) };
  expect(response({ content: { kind: 'snapshot', snapshotId } })).toEqual([{ kind: 'receiveSnapshot', snapshotId }]);
  expect(raft.snapshotReceived(snapshotId, bootstrap([1, 2, 3]), 300)).toBe(1);
  expect(raft.takeEffects()).toMatchObject([
    { kind: 'highWatermark', offset: 90 },
    { kind: 'request', request: { fetchOffset: 90, lastFetchedEpoch: 3 } },
  ]);
});

test('a follower fetches again after a pause when a snapshot transfer is abandoned', () => {
  const { raft, respond } = follower();
  respond({ content: { kind: 'snapshot', snapshotId: { epoch: 3 as Epoch, offset: offset(90) } } });
  raft.snapshotAbandoned(10);
  expect(raft.takeEffects()).toEqual([]);
  raft.step({ kind: 'tick' }, 30);
  expect(raft.takeEffects()).toMatchObject([{ kind: 'request', request: { fetchOffset: 5 } }]);
});

test('ignores a flush that began before the log was truncated', () => {
  const log = new LogView(restored([1]));
  const append = (base: number, end: number): void =>
    log.append({
      kind: 'stored',
      baseOffset: base as Offset,
      endOffset: end as Offset,
      epoch: 1 as Epoch,
      batch: stored(base, end, 1),
    });
  append(0, 10);
  log.truncate(offset(4));
  append(4, 10);
  expect(log.notePersisted(0, offset(10))).toBe(false);
  expect(log.durableEnd).toBe(0);
  expect(log.notePersisted(1, offset(10))).toBe(true);
  expect(log.durableEnd).toBe(10);
});

test('truncating a voter change restores the previous voters', () => {
  const log = new LogView(restored([1, 2, 3]));
  const records = bootstrap([1, 2]).map((placed) => placed.record);
  log.append({ kind: 'control', baseOffset: offset(0), endOffset: offset(2), epoch: 1 as Epoch, records });
  expect(log.history.voters.map((voter) => voter.id)).toEqual([1, 2]);
  log.truncate(offset(0));
  expect(log.history.voters.map((voter) => voter.id)).toEqual([1, 2, 3]);
  expect(log.history.votersOffset).toBe(-1);
});

test.each([
  ['voters from a snapshot do not prove that the records after it are committed', [21, 21], 21],
  ['voters written after the LeaderChange record count as committed with it', [21, 22], 23],
])('%s', (_what, placedAt, committed) => {
  const controlRecords = bootstrap([1, 2, 3]).map((placed, index) => ({ ...placed, offset: placedAt[index] ?? -1 }));
  const epochs = [1, 2].map((epoch) => ({ epoch: epoch as Epoch, startOffset: offset(epoch === 1 ? 19 : 20) }));
  const log = new LogView(
    restored([], { logStartOffset: offset(19), logEndOffset: offset(53), epochs, controlRecords }),
  );
  expect(log.minCommittedOffset).toBe(committed);
});

test("starts in the log's epoch if the log is ahead of the quorum state", () => {
  const raft = raftOf(
    1,
    restored([1, 2, 3], { epochs: [{ epoch: 7 as Epoch, startOffset: offset(0) }], logEndOffset: offset(2) }),
  );
  expect(raft.status()).toMatchObject({ role: 'unattached', epoch: 7 });
});

test('an observer looks for the leader and never campaigns', () => {
  const raft = raftOf(4, restored([1, 2, 3]));
  for (let nowMs = 0; nowMs < 3_000; nowMs += 50) raft.step({ kind: 'tick' }, nowMs);
  expect(raft.status().role).toBe('unattached');
  const kinds = raft.takeEffects().map((effect) => (effect.kind === 'request' ? effect.request.kind : effect.kind));
  expect(new Set(kinds)).toEqual(new Set(['Fetch']));
});

test('rejects invalid options and names them', () => {
  const base = { clusterId: 'c', self: { id: 1, directoryId: directoryOf(1) }, endpoints: [] };
  expect(() => resolveRaftOptions({ ...base, fetchMaxWaitMs: 200 })).toThrow('fetchMaxWaitMs');
  expect(() => resolveRaftOptions({ ...base, electionTimeoutMs: 0 })).toThrow('electionTimeoutMs');
  expect(() => resolveRaftOptions({ ...base, maxBatchBytes: 2 ** 40 })).toThrow('maxUncommittedBytes');
  expect(Object.isFrozen(resolveRaftOptions(base))).toBe(true);
});

test('the leader describes the end offsets and fetch times of voters and observers', () => {
  const raft = soleLeader();
  ask(raft, fetchRequest(4), 10);
  raft.append(draft(1), 10);
  ask(raft, fetchRequest(4), 30);
  const quorum = raft.describe(50);
  expect(quorum).toMatchObject({ leaderId: 1, leaderEpoch: 1, highWatermark: 3 });
  expect(quorum.voters).toMatchObject([{ id: 1, logEndOffset: 4, msSinceLastFetch: 0, msSinceCaughtUp: 0 }]);
  expect(quorum.observers).toMatchObject([{ id: 4, logEndOffset: 3, msSinceLastFetch: 20, msSinceCaughtUp: 40 }]);
});

describe('reads and voters', () => {
  test('removing a voter confirms a read that was waiting for it', () => {
    const raft = soleLeader();
    ask(raft, fetchRequest(2));
    const voter = { id: 2, directoryId: directoryOf(2), endpoints: endpointsOf(2), kraftVersion: { min: 0, max: 1 } };
    expect(raft.changeVoters({ kind: 'add', voter }, false, 0)).toMatchObject({ kind: 'appended' });
    raft.step({ kind: 'persisted', generation: 0, endOffset: offset(4) }, 0);
    ask(raft, fetchRequest(2, { fetchOffset: offset(4) }));
    const round = raft.beginRead(0);
    expect(raft.takeEffects()).not.toContainEqual(expect.objectContaining({ kind: 'readsConfirmed' }));
    raft.changeVoters({ kind: 'remove', id: 2, directoryId: directoryOf(2) }, false, 0);
    expect(raft.takeEffects()).toContainEqual({ kind: 'readsConfirmed', round });
  });
});
