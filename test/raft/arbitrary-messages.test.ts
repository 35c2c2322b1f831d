/** No message from another process, in any role, may fail an assertion or lead to an invalid epoch. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Epoch, MAX_EPOCH, type NodeId, type Offset, offset } from '../../src/base/ids.ts';
import type { Uuid } from '../../src/base/uuid.ts';
import type { CorrelationId, ReplyTo } from '../../src/raft/events.ts';
import type { FetchContent, RaftRequest, RaftResponse, StoredBatch } from '../../src/raft/messages.ts';
import type { Raft } from '../../src/raft/raft.ts';
import type { ControlRecord } from '../../src/raft/records.ts';
import { endpointsOf } from './cluster.ts';
import { bootstrap, directoryOf, NO_STATE, raftOf, restored } from './one-raft.ts';

const EXTREMES = [2 ** 31 - 1, 2 ** 31, 2 ** 32 - 1, 2 ** 32, 2 ** 53 - 1];
const number = fc.oneof({ weight: 4, arbitrary: fc.nat(8) }, fc.constantFrom(...EXTREMES));
const anEpoch = number as fc.Arbitrary<Epoch>;
const anOffset = number as fc.Arbitrary<Offset>;
const nodeId: fc.Arbitrary<NodeId> = fc.constantFrom(1, 2, 2, 3, 3, 4, 2 ** 31 - 1);
const directory: fc.Arbitrary<Uuid> = fc.constantFrom(1, 2, 3, 4).map(directoryOf);
const place = fc.oneof(nodeId.map(endpointsOf), fc.constant([]), fc.constant([{ name: '', host: '', port: 0 }]));
const position = fc.record({ offset: anOffset, epoch: anEpoch });
const replica = fc.oneof(
  fc.constantFrom(2, 3, 4).map((id) => ({ id, directoryId: directoryOf(id) })),
  fc.record({ id: nodeId, directoryId: directory }),
);
const key = fc.record({ id: nodeId, directoryId: fc.option(directory, { nil: null }) });
const ours = fc.constant({ id: 1, directoryId: null });

const head = { clusterId: fc.constant('c'), replica, incarnationId: fc.constant(null), epoch: anEpoch };
const request: fc.Arbitrary<RaftRequest> = fc.oneof(
  fc.record({
    kind: fc.constant('Vote' as const),
    ...head,
    preVote: fc.boolean(),
    voter: fc.oneof(ours, key),
    lastOffset: anOffset,
    lastOffsetEpoch: anEpoch,
    endpoints: place,
  }),
  fc.record({ kind: fc.constant('BeginQuorumEpoch' as const), ...head, voter: ours, leaderEndpoints: place }),
  fc.record({ kind: fc.constant('EndQuorumEpoch' as const), ...head, preferredCandidates: fc.array(key) }),
  fc.record({
    kind: fc.constant('Fetch' as const),
    ...head,
    fetchOffset: anOffset,
    lastFetchedEpoch: anEpoch,
    highWatermark: fc.option(anOffset, { nil: null }),
    maxBytes: number,
    maxWaitMs: number,
    readRound: number,
    joins: fc.boolean(),
    stateHashes: fc.constant([]),
    committedVoters: fc.array(key, { maxLength: 3 }),
    newestMetadataVersion: fc.nat(40),
    newestQuorateVersion: fc.nat(3),
    sentTo: fc.constantFrom('', 'node1:9001'),
    endpoints: place,
  }),
  fc.record({
    kind: fc.constant('FetchSnapshot' as const),
    ...head,
    snapshotId: position,
    position: number,
    maxBytes: number,
  }),
  fc.record({ kind: fc.constant('ReadOffset' as const), ...head }),
);

const voters = fc.array(
  fc.record({
    id: nodeId,
    directoryId: fc.option(directory, { nil: null }),
    endpoints: place,
    kraftVersion: fc.constant({ min: 0, max: 1 }),
  }),
  { maxLength: 4 },
);
const control: fc.Arbitrary<ControlRecord> = fc.oneof(
  fc.record({ kind: fc.constant('Voters' as const), voters, removed: fc.array(key) }),
  fc.record({ kind: fc.constant('KRaftVersion' as const), kraftVersion: number }),
);
const batch: fc.Arbitrary<StoredBatch> = fc.record({
  baseOffset: anOffset,
  endOffset: anOffset,
  epoch: anEpoch,
  control: fc.option(fc.array(control, { maxLength: 2 }), { nil: null }),
  bytes: fc.constant(new Uint8Array(1)),
});
const content: fc.Arbitrary<FetchContent> = fc.oneof(
  fc.constant({ kind: 'none' as const }),
  fc.array(batch, { maxLength: 2 }).map((batches) => ({ kind: 'batches' as const, batches })),
  position.map((endOffset) => ({ kind: 'diverging' as const, endOffset })),
  position.map((snapshotId) => ({ kind: 'snapshot' as const, snapshotId })),
);
const responseHead = {
  error: fc.constantFrom('NONE' as const, 'NONE' as const, 'NOT_LEADER_OR_FOLLOWER' as const),
  epoch: anEpoch,
  leader: fc.option(fc.record({ id: nodeId, endpoints: place }), { nil: null }),
};
const responses: { readonly [K in RaftResponse['kind']]: fc.Arbitrary<RaftResponse> } = {
  Vote: fc.record({
    kind: fc.constant('Vote'),
    ...responseHead,
    preVote: fc.boolean(),
    voteGranted: fc.boolean(),
  }),
  BeginQuorumEpoch: fc.record({ kind: fc.constant('BeginQuorumEpoch'), ...responseHead }),
  EndQuorumEpoch: fc.record({ kind: fc.constant('EndQuorumEpoch'), ...responseHead }),
  Fetch: fc.record({
    kind: fc.constant('Fetch'),
    ...responseHead,
    highWatermark: fc.option(anOffset, { nil: null }),
    logStartOffset: anOffset,
    readRound: number,
    content,
  }),
  FetchSnapshot: fc.record({
    kind: fc.constant('FetchSnapshot'),
    ...responseHead,
    content: fc.record({
      kind: fc.constant('bytes'),
      snapshotId: position,
      position: number,
      sizeBytes: number,
      bytes: fc.constant(new Uint8Array(1)),
    }),
  }),
  ReadOffset: fc.record({
    kind: fc.constant('ReadOffset'),
    ...responseHead,
    readOffset: fc.option(anOffset, { nil: null }),
  }),
};

type Said =
  | { readonly kind: 'request'; readonly request: RaftRequest }
  /** Responds to the oldest request of that kind. */
  | { readonly kind: 'response'; readonly response: RaftResponse }
  | { readonly kind: 'time'; readonly ms: number };

const said: fc.Arbitrary<Said> = fc.oneof(
  fc.record({ kind: fc.constant('request'), request }),
  fc.record({ kind: fc.constant('response'), response: fc.oneof(...Object.values(responses)) }),
  fc.record({ kind: fc.constant('time'), ms: fc.constantFrom(10, 100, 400) }),
);

/** A node whose driver carries out every effect at once. */
class Listener {
  readonly #raft: Raft;
  readonly #asked: { readonly to: NodeId; readonly id: CorrelationId; readonly kind: RaftRequest['kind'] }[] = [];
  #nowMs = 0;
  #replyTo = 1;

  constructor(raft: Raft) {
    this.#raft = raft;
    this.#applyEffects();
  }

  get role(): string {
    return this.#raft.status().role;
  }

  hear(event: Said): void {
    if (event.kind === 'time') {
      this.#nowMs += event.ms;
      this.#raft.step({ kind: 'tick' }, this.#nowMs);
    } else if (event.kind === 'request') {
      const replyTo = this.#replyTo++ as ReplyTo;
      this.#raft.step({ kind: 'request', replyTo, request: event.request }, this.#nowMs);
    } else {
      const at = this.#asked.findIndex(({ kind }) => kind === event.response.kind);
      const [asked] = at < 0 ? [] : this.#asked.splice(at, 1);
      if (asked === undefined) return;
      const { to: from, id: correlationId } = asked;
      this.#raft.step({ kind: 'response', from, correlationId, response: event.response }, this.#nowMs);
    }
    this.#applyEffects();
  }

  #applyEffects(): void {
    for (let round = 0; round < 20; round++) {
      const effects = this.#raft.takeEffects();
      if (effects.length === 0) return;
      for (const effect of effects) {
        if (effect.kind === 'request')
          this.#asked.push({ to: effect.to, id: effect.correlationId, kind: effect.request.kind });
        if (effect.kind !== 'persistState') continue;
        expect(effect.state.leaderEpoch).toBeLessThanOrEqual(MAX_EPOCH);
        this.#raft.step({ kind: 'statePersisted', version: effect.version }, this.#nowMs);
      }
      const { generation, logEndOffset, durableEndOffset } = this.#raft.status();
      if (logEndOffset > durableEndOffset)
        this.#raft.step({ kind: 'persisted', generation, endOffset: logEndOffset }, this.#nowMs);
      this.#raft.step({ kind: 'turnEnd' }, this.#nowMs);
    }
  }
}

const LOG = { epochs: [{ epoch: 2 as Epoch, startOffset: offset(0) }], logEndOffset: offset(5) };

/** Nodes by their initial role. */
const BEGINNINGS: Readonly<Record<string, () => Listener>> = {
  unattached: () =>
    new Listener(raftOf(1, restored([1, 2, 3], { ...LOG, quorumState: { ...NO_STATE, leaderEpoch: 3 as Epoch } }))),
  follower: () => {
    const quorumState = { ...NO_STATE, leaderEpoch: 3 as Epoch, leaderId: 2 };
    return new Listener(raftOf(1, restored([1, 2, 3], { ...LOG, quorumState, committedOffset: offset(3) })));
  },
  // Its log begins where a snapshot ends.
  'follower of a leader that has died': () => {
    const quorumState = { ...NO_STATE, leaderEpoch: 3 as Epoch, leaderId: 3 };
    const latestSnapshotId = { offset: offset(3), epoch: 2 as Epoch };
    const log = { ...LOG, epochs: [{ epoch: 2 as Epoch, startOffset: offset(3) }], logStartOffset: offset(3) };
    const committedOffset = offset(3);
    return new Listener(raftOf(1, restored([1, 2, 3], { ...log, quorumState, latestSnapshotId, committedOffset })));
  },
  leader: () => new Listener(raftOf(1, restored([1], { controlRecords: bootstrap([1]) }))),
};

for (const [role, begin] of Object.entries(BEGINNINGS))
  test(`no sequence of messages makes an assertion fail on a node that starts as ${role}`, async () => {
    expect(role).toContain(begin().role);
    await fc.assert(
      fc.property(fc.array(said, { minLength: 1, maxLength: 12 }), (conversation) => {
        const node = begin();
        for (const event of conversation) node.hear(event);
      }),
      { numRuns: Number(process.env.RAFT_RUNS ?? 300) },
    );
  });
