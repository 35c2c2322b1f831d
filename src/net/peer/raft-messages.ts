/**
 * Encodes and decodes consensus messages. The simulator uses this code too, so it does not depend on Node. Decoders
 * throw QuorateError: MALFORMED_MESSAGE for bytes that are not a message, INVALID_REQUEST for impossible content.
 */
import { assert } from '../../base/assert.ts';
import { concatenated } from '../../base/bytes.ts';
import { ERROR_NUMBERS, type ErrorCode, errorCodeOf } from '../../base/error.ts';
import { ZERO_EPOCH } from '../../base/ids.ts';
import type { ReplicaKey } from '../../raft/membership/voters.ts';
import type {
  BeginQuorumEpochRequest,
  EndQuorumEpochRequest,
  FetchContent,
  FetchRequest,
  FetchResponse,
  FetchSnapshotRequest,
  FetchSnapshotResponse,
  LeaderHint,
  RaftRequest,
  RaftResponse,
  ReadOffsetResponse,
  RequestHead,
  ResponseHead,
  StateHash,
  StoredBatch,
  VoteRequest,
  VoteResponse,
} from '../../raft/messages.ts';
import { splitBatches } from '../../schema/bytes/batch.ts';
import {
  bool,
  bytesView,
  epoch,
  inline,
  int32,
  limitedString,
  mapped,
  nodeId,
  offset,
  optional,
  repeated,
  string,
  uint32,
  uint64,
  uuid,
  wrapped,
} from '../../schema/fields.ts';
import { type FieldCodec, joined, type Message, message, type ValueCodec } from '../../schema/message.ts';
import { oneofKind } from '../../schema/oneof.ts';
import { readResponse, refuse } from '../../schema/refuse.ts';
import { endpoints, position } from '../../schema/shared.ts';

/** In characters. A cluster's own id is far shorter, but ids of refused controllers are logged. */
const MAX_CLUSTER_ID = 1000;
/** Far more hashes than a controller sends, and far longer ones. */
const MAX_STATE_HASHES = 64;
const MAX_STATE_HASH = 64;

/** The stream of a message: elections have their own, so that they never wait behind bulk data. */
export type RaftStreamName = 'fetch' | 'epoch';

/** The stream for a request and its response. */
export function raftStreamOf(kind: RaftRequest['kind']): RaftStreamName {
  return kind === 'Fetch' || kind === 'FetchSnapshot' ? 'fetch' : 'epoch';
}

// --- requests ------------------------------------------------------------------------------------------------------

/** A request of a later release. */
interface Unknown {
  readonly kind: 'Unknown';
}
const UNKNOWN: Unknown = { kind: 'Unknown' };

type Body<T, Head> = Omit<T, keyof Head | 'kind'>;
type Bodies<T, Head> = T extends unknown ? Omit<T, keyof Head> : never;
const nothing = message<object>({});

const replicaKey: ValueCodec<ReplicaKey> = message<ReplicaKey>({ id: [1, nodeId], directoryId: [2, optional(uuid)] });

const stateHash: ValueCodec<StateHash> = message<StateHash>({
  offset: [1, offset],
  version: [2, uint32],
  hash: [3, limitedString(MAX_STATE_HASH)],
});

/** Whole milliseconds. */
const wait: ValueCodec<number> = mapped<number, number>(
  uint32,
  (value) => value,
  (value) => Math.max(0, Math.ceil(value)),
);

const raftRequest = joined<Bodies<RaftRequest, RequestHead> | Unknown, RequestHead>(
  oneofKind<Bodies<RaftRequest, RequestHead> | Unknown>(
    {
      Fetch: [
        5,
        message<Body<FetchRequest, RequestHead>>({
          fetchOffset: [1, offset],
          lastFetchedEpoch: [2, epoch],
          highWatermark: [3, optional(offset)],
          maxBytes: [4, uint32],
          maxWaitMs: [5, wait],
          endpoints: [6, endpoints],
          readRound: [7, uint64],
          joins: [8, bool],
          stateHashes: [9, repeated(stateHash, MAX_STATE_HASHES)],
          committedVoters: [10, repeated(replicaKey)],
          newestMetadataVersion: [11, uint32],
          newestQuorateVersion: [12, uint32],
          sentTo: [13, string],
        }),
      ],
      FetchSnapshot: [
        9,
        message<Body<FetchSnapshotRequest, RequestHead>>({
          snapshotId: [1, position],
          position: [2, uint64],
          maxBytes: [3, uint32],
        }),
      ],
      ReadOffset: [10, nothing],
      Vote: [
        6,
        message<Body<VoteRequest, RequestHead>>({
          preVote: [1, bool],
          voter: [2, replicaKey],
          lastOffset: [3, offset],
          lastOffsetEpoch: [4, epoch],
          endpoints: [5, endpoints],
        }),
      ],
      BeginQuorumEpoch: [
        7,
        message<Body<BeginQuorumEpochRequest, RequestHead>>({
          voter: [1, replicaKey],
          leaderEndpoints: [2, endpoints],
        }),
      ],
      EndQuorumEpoch: [
        8,
        message<Body<EndQuorumEpochRequest, RequestHead>>({ preferredCandidates: [1, repeated(replicaKey)] }),
      ],
      Unknown: [0, nothing],
    },
    UNKNOWN,
  ),
  {
    clusterId: [1, limitedString(MAX_CLUSTER_ID)],
    replica: inline<RequestHead['replica']>({ id: [2, nodeId], directoryId: [3, uuid] }),
    epoch: [4, epoch],
    incarnationId: [11, optional(uuid)],
  },
);

// --- responses -----------------------------------------------------------------------------------------------------

const errorCode: ValueCodec<ErrorCode> = mapped<number, ErrorCode>(int32, errorCodeOf, (code) => ERROR_NUMBERS[code]);

const content = oneofKind<Exclude<FetchContent, { readonly kind: 'records' }>>(
  {
    batches: [
      3,
      mapped<readonly Uint8Array[], { readonly batches: readonly StoredBatch[] }>(
        wrapped(repeated(bytesView)),
        (chunks) => ({ batches: batchesOf(chunks) }),
        ({ batches }) => batches.map(({ bytes }) => bytes),
      ),
    ],
    diverging: [
      4,
      mapped(
        position,
        (endOffset) => ({ endOffset }),
        ({ endOffset }) => endOffset,
      ),
    ],
    snapshot: [
      5,
      mapped(
        position,
        (snapshotId) => ({ snapshotId }),
        ({ snapshotId }) => snapshotId,
      ),
    ],
    none: [0, nothing],
  },
  { kind: 'none' },
);

function batchesOf(chunks: readonly Uint8Array[]): readonly StoredBatch[] {
  const [only] = chunks;
  return splitBatches(only !== undefined && chunks.length === 1 ? ownBytes(only) : concatenated(chunks));
}

/** Copies a small batch out of a large receive buffer, which would otherwise stay in memory as long as the batch. */
function ownBytes(bytes: Uint8Array): Uint8Array {
  return bytes.length * 2 < bytes.buffer.byteLength ? new Uint8Array(bytes) : bytes;
}

type Piece = Omit<Extract<FetchSnapshotResponse['content'], { readonly kind: 'bytes' }>, 'kind'>;

/** The fields of a chunk; `snapshotId` is null if there is no snapshot. */
type Slots = { readonly [K in keyof Piece]: K extends 'snapshotId' ? Piece[K] | null : Piece[K] };

const piece: ValueCodec<Body<FetchSnapshotResponse, ResponseHead>> = mapped<
  Slots,
  Body<FetchSnapshotResponse, ResponseHead>
>(
  message<Slots>({
    snapshotId: [1, optional(position)],
    position: [2, uint64],
    sizeBytes: [3, uint64],
    bytes: [4, bytesView],
  }),
  ({ snapshotId, ...rest }) => ({
    content: snapshotId === null ? { kind: 'none' } : { kind: 'bytes', snapshotId, ...rest },
  }),
  ({ content: found }) => {
    if (found.kind === 'none') return { snapshotId: null, position: 0, sizeBytes: 0, bytes: new Uint8Array() };
    assert(found.kind === 'bytes', 'raft messages: the driver must read a snapshot chunk before it is sent');
    return found;
  },
);

const raftResponse = joined<Bodies<RaftResponse, ResponseHead> | Unknown, ResponseHead>(
  oneofKind<Bodies<RaftResponse, ResponseHead> | Unknown>(
    {
      Fetch: [
        5,
        message<Body<FetchResponse, ResponseHead>>({
          highWatermark: [1, optional(offset)],
          logStartOffset: [2, offset],
          content: content as FieldCodec<FetchContent>,
          readRound: [6, uint64],
        }),
      ],
      FetchSnapshot: [9, piece],
      ReadOffset: [10, message<Body<ReadOffsetResponse, ResponseHead>>({ readOffset: [1, optional(offset)] })],
      Vote: [6, message<Body<VoteResponse, ResponseHead>>({ preVote: [1, bool], voteGranted: [2, bool] })],
      BeginQuorumEpoch: [7, nothing],
      EndQuorumEpoch: [8, nothing],
      Unknown: [0, nothing],
    },
    UNKNOWN,
  ),
  {
    error: [1, errorCode],
    epoch: [2, epoch],
    leader: [3, optional(message<LeaderHint>({ id: [1, nodeId], endpoints: [2, endpoints] }))],
  },
);

// --- frames --------------------------------------------------------------------------------------------------------

/** A request or response with the number that connects the two on one stream. */
export interface Numbered<T> {
  readonly correlationId: number;
  readonly message: T;
}

function framed<T>(item: ValueCodec<T>): Message<Numbered<T>> {
  return message<Numbered<T>>({ correlationId: [1, uint32], message: [2, item] });
}
const requestFrame = framed(raftRequest);
const responseFrame = framed(raftResponse);

export function encodeRaftRequest(request: RaftRequest): Uint8Array {
  return raftRequest.encode(request);
}

export function decodeRaftRequest(bytes: Uint8Array): RaftRequest {
  const request = raftRequest.decode(bytes);
  return request.kind === 'Unknown'
    ? refuse('the request has no body that this release knows')
    : (request as RaftRequest);
}

/** `batches` are the stored bytes for a fetch response of kind `records`, each one or more whole batches. */
export function encodeRaftResponse(response: RaftResponse, batches: readonly Uint8Array[] = []): Uint8Array {
  return raftResponse.encode(withBatches(response, batches));
}

/**
 * Decodes a response. Records in a fetch response become content of kind `batches`, and their checksums are checked.
 */
export function decodeRaftResponse(bytes: Uint8Array): RaftResponse {
  const response = readResponse('RaftResponse', () => raftResponse.decode(bytes));
  return response.kind === 'Unknown'
    ? refuse('the response has no body that this release knows')
    : (response as RaftResponse);
}

function withBatches(response: RaftResponse, batches: readonly Uint8Array[]): RaftResponse {
  if (response.kind !== 'Fetch' || response.content.kind !== 'records') return response;
  return { ...response, content: { kind: 'batches', batches: batches.map((bytes) => ({ bytes }) as StoredBatch) } };
}

/** A request frame for the stream of that request. */
export function encodeRequestFrame(correlationId: number, request: RaftRequest): Uint8Array {
  return requestFrame.encode({ correlationId, message: request });
}

/**
 * Reads a request frame that arrived on `stream`; refuses a request that belongs on the other one. null: a request that
 * only a later release knows, to be answered with {@link encodeUnknownRequestFrame}.
 */
export function decodeRequestFrame(stream: RaftStreamName, bytes: Uint8Array): Numbered<RaftRequest | null> {
  const { correlationId, message: request } = requestFrame.decode(bytes);
  if (request.kind === 'Unknown') return { correlationId, message: null };
  if (raftStreamOf(request.kind) !== stream)
    refuse(`a ${request.kind} request does not belong on the ${stream} stream`);
  return { correlationId, message: request as RaftRequest };
}

/** The response to an unknown request of a later release: only UNSUPPORTED_VERSION. */
export function encodeUnknownRequestFrame(correlationId: number): Uint8Array {
  return responseFrame.encode({
    correlationId,
    message: { ...UNKNOWN, error: 'UNSUPPORTED_VERSION', epoch: ZERO_EPOCH, leader: null },
  });
}

/** A response frame. */
export function encodeResponseFrame(
  correlationId: number,
  response: RaftResponse,
  batches: readonly Uint8Array[],
): Uint8Array {
  return responseFrame.encode({ correlationId, message: withBatches(response, batches) });
}

/** Reads a response frame. null: a controller of an earlier release does not know the request. */
export function decodeResponseFrame(bytes: Uint8Array): Numbered<RaftResponse | null> {
  return readResponse('raft response', () => {
    const { correlationId, message: response } = responseFrame.decode(bytes);
    if (response.kind !== 'Unknown') return { correlationId, message: response as RaftResponse };
    if (response.error !== 'UNSUPPORTED_VERSION') refuse('the response has no body that this release knows');
    return { correlationId, message: null };
  });
}
