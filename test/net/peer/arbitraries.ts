/** Random messages between controllers. */
import * as fc from 'fast-check';
import { ERROR_NUMBERS, type ErrorCode, type Failure } from '../../../src/base/error.ts';
import { type Epoch, epoch, type Offset, type OffsetAndEpoch, offset } from '../../../src/base/ids.ts';
import { type Uuid, uuidFromBytes } from '../../../src/base/uuid.ts';
import type { Endpoint, ReplicaKey } from '../../../src/raft/membership/voters.ts';
import type {
  FetchContent,
  RaftRequest,
  RaftResponse,
  SnapshotContent,
  StoredBatch,
} from '../../../src/raft/messages.ts';
import { sealBatch, splitBatches } from '../../../src/schema/bytes/batch.ts';
import { encodeRecords } from '../../../src/schema/bytes/records.ts';
import type { LeaderAddress } from '../../../src/schema/descriptions.ts';

const text = (): fc.Arbitrary<string> => fc.string({ unit: 'grapheme', maxLength: 12 });
const nullable = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | null> => fc.option(value, { nil: null });
const few = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T[]> => fc.array(value, { maxLength: 4 });
const safe = (): fc.Arbitrary<number> =>
  fc.oneof(fc.nat(1000), fc.maxSafeNat(), fc.constantFrom(0, 2 ** 31, 2 ** 32 - 1, 2 ** 32, 2 ** 53 - 1));
const nodeId = (): fc.Arbitrary<number> => fc.nat();
const uint32 = (): fc.Arbitrary<number> => fc.nat(2 ** 32 - 1);
const port = (): fc.Arbitrary<number> => fc.nat(65_535);

export const anOffset: fc.Arbitrary<Offset> = safe().map(offset);
export const anEpoch: fc.Arbitrary<Epoch> = safe().map(epoch);
export const aUuid: fc.Arbitrary<Uuid> = fc
  .uint8Array({ minLength: 16, maxLength: 16 })
  .map((bytes) => uuidFromBytes(bytes));
export const aPosition: fc.Arbitrary<OffsetAndEpoch> = fc.record({ offset: anOffset, epoch: anEpoch });
const endpoint: fc.Arbitrary<Endpoint> = fc.record({ name: text(), host: text(), port: port() });
const replicaKey: fc.Arbitrary<ReplicaKey> = fc.record({ id: nodeId(), directoryId: nullable(aUuid) });
const errorCode = fc.constantFrom(...(Object.keys(ERROR_NUMBERS) as ErrorCode[]));
export const aFailure: fc.Arbitrary<Failure> = fc.record({ code: errorCode, message: text() });
export const aLeader: fc.Arbitrary<LeaderAddress | null> = nullable(
  fc.record({ id: nodeId(), epoch: anEpoch, endpoints: few(endpoint) }),
);

// --- raft ------------------------------------------------------------------------------------------------------------

const head = {
  clusterId: text(),
  replica: fc.record({ id: nodeId(), directoryId: aUuid }),
  incarnationId: nullable(aUuid),
  epoch: anEpoch,
};

export const aRaftRequest: fc.Arbitrary<RaftRequest> = fc.oneof(
  fc.record({
    kind: fc.constant('Vote' as const),
    ...head,
    preVote: fc.boolean(),
    voter: replicaKey,
    lastOffset: anOffset,
    lastOffsetEpoch: anEpoch,
    endpoints: few(endpoint),
  }),
  fc.record({
    kind: fc.constant('BeginQuorumEpoch' as const),
    ...head,
    voter: replicaKey,
    leaderEndpoints: few(endpoint),
  }),
  fc.record({ kind: fc.constant('EndQuorumEpoch' as const), ...head, preferredCandidates: few(replicaKey) }),
  fc.record({
    kind: fc.constant('Fetch' as const),
    ...head,
    fetchOffset: anOffset,
    lastFetchedEpoch: anEpoch,
    highWatermark: nullable(anOffset),
    maxBytes: uint32(),
    maxWaitMs: uint32(),
    readRound: uint32(),
    joins: fc.boolean(),
    committedVoters: few(replicaKey),
    newestMetadataVersion: fc.nat(40),
    newestQuorateVersion: fc.nat(3),
    sentTo: fc.constantFrom('', 'node1:9001'),
    stateHashes: fc.array(fc.record({ offset: anOffset, version: fc.nat(), hash: fc.string({ maxLength: 20 }) }), {
      maxLength: 3,
    }),
    endpoints: few(endpoint),
  }),
  fc.record({
    kind: fc.constant('FetchSnapshot' as const),
    ...head,
    snapshotId: aPosition,
    position: anOffset,
    maxBytes: uint32(),
  }),
  fc.record({ kind: fc.constant('ReadOffset' as const), ...head }),
);

/** Stored batches, contiguous, of no-op records. */
export function someBatches(count: number, baseOffset = 0): StoredBatch[] {
  const batches: StoredBatch[] = [];
  for (let i = 0; i < count; i++) {
    const bytes = sealBatch({
      baseOffset: baseOffset + i,
      offsetSpan: 1,
      epoch: 3,
      recordCount: 1,
      appendTimeMs: 1_700_000_000_000,
      metadataVersion: 21,
      control: false,
      transactional: false,
      prevBodyCrc: 0,
      durableEndOffset: 0,
      payload: encodeRecords([
        { kind: 'Topic', name: `topic-${i}`, topicId: uuidFromBytes(new Uint8Array(16).fill(i)) },
      ]),
    });
    batches.push(...splitBatches(bytes));
  }
  return batches;
}

const content: fc.Arbitrary<FetchContent> = fc.oneof(
  fc.constant({ kind: 'none' as const }),
  fc.nat(3).map((count) => ({ kind: 'batches' as const, batches: someBatches(count) })),
  aPosition.map((endOffset) => ({ kind: 'diverging' as const, endOffset })),
  aPosition.map((snapshotId) => ({ kind: 'snapshot' as const, snapshotId })),
);

const piece: fc.Arbitrary<SnapshotContent> = fc.oneof(
  fc.constant({ kind: 'none' as const }),
  fc.record({
    kind: fc.constant('bytes' as const),
    snapshotId: aPosition,
    position: anOffset,
    sizeBytes: anOffset,
    bytes: fc.uint8Array({ maxLength: 100 }),
  }),
);

const responseHead = {
  error: errorCode,
  epoch: anEpoch,
  leader: nullable(fc.record({ id: nodeId(), endpoints: few(endpoint) })),
};

export const aRaftResponse: fc.Arbitrary<RaftResponse> = fc.oneof(
  fc.record({
    kind: fc.constant('Vote' as const),
    ...responseHead,
    preVote: fc.boolean(),
    voteGranted: fc.boolean(),
  }),
  fc.record({ kind: fc.constant('BeginQuorumEpoch' as const), ...responseHead }),
  fc.record({ kind: fc.constant('EndQuorumEpoch' as const), ...responseHead }),
  fc.record({
    kind: fc.constant('Fetch' as const),
    ...responseHead,
    highWatermark: nullable(anOffset),
    logStartOffset: anOffset,
    readRound: uint32(),
    content,
  }),
  fc.record({ kind: fc.constant('FetchSnapshot' as const), ...responseHead, content: piece }),
  fc.record({ kind: fc.constant('ReadOffset' as const), ...responseHead, readOffset: nullable(anOffset) }),
);
