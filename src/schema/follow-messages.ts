/**
 * The messages of the follow stream: a snapshot's bytes, then stored batches; or, on request, single records. Expanding
 * a bulk record takes far more memory than its bytes, so these frames are made one at a time, by generators.
 */
import { type Epoch, type Offset, type OffsetAndEpoch, ZERO_OFFSET } from '../base/ids.ts';
import { QUORATE_VERSION } from '../metadata/features.ts';
import { REQUIRED_LEVELS } from '../metadata/record-levels.ts';
import type { MetadataRecord } from '../metadata/records.ts';
import { decodeBatch, readBatchHeader } from './bytes/batch.ts';
import { ByteWriter } from './bytes/byte-writer.ts';
import { expandBatch, expandRecord } from './bytes/expand-batch.ts';
import { decodeRecord, encodeRecord } from './bytes/records.ts';
import type { SnapshotPart } from './bytes/snapshot.ts';
import type { FollowRequest, LeaderAddress } from './descriptions.ts';
import {
  absentAs,
  bool,
  bytesView,
  epoch,
  mapped,
  nodeId,
  offset,
  optional,
  repeated,
  string,
  uint64,
} from './fields.ts';
import { type Fields, joined, type Message, message, type ValueCodec } from './message.ts';
import { oneofKind } from './oneof.ts';
import { readResponse } from './refuse.ts';
import { leaderAddress, position } from './shared.ts';
import { LENGTH_DELIMITED } from './wire-types.ts';

/** The approximate size of frames with single records. */
const EXPANDED_FRAME_BYTES = 64 * 1024;
/**
 * Field numbers of broker.proto that are written by hand below, because the codec has already encoded their records.
 */
const FOLLOW_SNAPSHOT_RECORDS = 3;
const FOLLOW_RECORDS = 6;

/** The gRPC request of a follower. */
export interface GrpcFollowRequest extends FollowRequest {
  /** The follower wants single records as typed messages, instead of stored bytes. */
  readonly unfolded: boolean;
}

/** A single record and its offset. `offset + 1` with `epoch` is the position after it. */
export interface RecordAtOffset {
  readonly offset: Offset;
  /** A follower may go on inside a transaction too, if it has kept the records since its begin. */
  readonly epoch: Epoch;
  /** Never a bulk record or a control record. */
  readonly record: MetadataRecord;
}

/** A message of a follow stream. At most one snapshot comes first, and then batches or records without end. */
export type FollowEvent =
  | {
      readonly kind: 'snapshotBegin';
      /** Where the records after it begin. A follower may go on from there once it has the whole snapshot. */
      readonly position: OffsetAndEpoch;
      /** Of the stored snapshot; 0: unknown, as for clients that may only read. */
      readonly sizeBytes: number;
    }
  | { readonly kind: 'snapshotChunk'; readonly bytes: Uint8Array }
  | { readonly kind: 'snapshotRecords'; readonly records: readonly MetadataRecord[] }
  | { readonly kind: 'snapshotEnd' }
  | ({
      readonly kind: 'batches';
      /** Each holds one or more whole batches. */
      readonly chunks: readonly Uint8Array[];
    } & FollowProgress)
  | ({ readonly kind: 'records'; readonly records: readonly RecordAtOffset[] } & FollowProgress);

/** The common fields of all frames with parts of the log. */
export interface FollowProgress {
  /** The end of the stable records at present. It never lies inside a transaction. */
  readonly stableEndOffset: Offset;
  /** The active controller as the sender knows it. */
  readonly leader: LeaderAddress | null;
}

export const followRequest: Message<GrpcFollowRequest> = message<GrpcFollowRequest>({
  position: [1, optional(position)],
  followerName: [2, string],
  unfolded: [3, bool],
  brokerId: [4, absentAs(undefined, nodeId)],
});

const PROGRESS: Fields<FollowProgress> = { stableEndOffset: [2, offset], leader: [3, optional(leaderAddress)] };
const progressOnly = message(PROGRESS);

/** A `Record` message, which only the codec can read. */
const record: ValueCodec<MetadataRecord> = mapped<Uint8Array, MetadataRecord>(bytesView, decodeRecord, encodeRecord);

type Content<K extends FollowEvent['kind']> = Omit<Extract<FollowEvent, { readonly kind: K }>, 'kind'>;

const followEvent = joined<FollowEvent, object>(
  oneofKind<FollowEvent>({
    /** What the follower had is void. The snapshot that follows stands for everything below its position. */
    snapshotBegin: [1, message<Content<'snapshotBegin'>>({ position: [1, position], sizeBytes: [2, uint64] })],
    /** The next bytes of the stored snapshot. */
    snapshotChunk: [2, message<Content<'snapshotChunk'>>({ bytes: [1, bytesView] })],
    /** With `unfolded`: the next records of the snapshot, without bulk records and control records. */
    snapshotRecords: [FOLLOW_SNAPSHOT_RECORDS, message<Content<'snapshotRecords'>>({ records: [1, repeated(record)] })],
    /** The snapshot is complete. */
    snapshotEnd: [4, message<Content<'snapshotEnd'>>({})],
    /** Stable batches as they are stored, without gaps. If there are none, the follower has caught up. */
    batches: [5, message<Content<'batches'>>({ chunks: [1, repeated(bytesView)], ...PROGRESS })],
    /**
     * With `unfolded`: stable records in order, without the offsets of control records. The follower has caught up if
     * there are none, or if the last one is just below `stableEndOffset`. The records after a BeginTransactionRecord
     * take effect with the EndTransactionRecord, and are void with an AbortTransactionRecord. Transactions do not nest,
     * but one may span frames and streams. While a quorum works, about two records a second arrive at least.
     */
    records: [
      FOLLOW_RECORDS,
      message<Content<'records'>>({
        records: [
          1,
          repeated(message<RecordAtOffset>({ offset: [1, offset], epoch: [2, epoch], record: [3, record] })),
        ],
        ...PROGRESS,
      }),
    ],
  }),
  {},
);

export function encodeSnapshotBegin(at: OffsetAndEpoch, sizeBytes: number): Uint8Array {
  return followEvent.encode({ kind: 'snapshotBegin', position: at, sizeBytes });
}

export function encodeSnapshotChunk(bytes: Uint8Array): Uint8Array {
  return followEvent.encode({ kind: 'snapshotChunk', bytes });
}

export function encodeSnapshotEnd(): Uint8Array {
  return followEvent.encode({ kind: 'snapshotEnd' });
}

/** A frame with stored batches, unchanged. */
export function encodeBatches(chunks: readonly Uint8Array[], progress: FollowProgress): Uint8Array {
  return followEvent.encode({ kind: 'batches', chunks, ...progress });
}

/** Reads a frame of the follow stream. */
export function decodeFollowFrame(bytes: Uint8Array): FollowEvent {
  return readResponse('FollowResponse', () => followEvent.decode(bytes));
}

/**
 * The frames for stored batches, expanded to single records from `from` on. Each is made on request. If the last record
 * does not reach the stable offset, a frame without records shows that everything was sent. Throws MALFORMED_MESSAGE.
 * `hidesOwnRecords`: the records that Kafka lacks become no-ops.
 */
export function* encodeExpandedBatches(
  batches: readonly Uint8Array[],
  progress: FollowProgress,
  from: Offset = ZERO_OFFSET,
  hidesOwnRecords = false,
): Generator<Uint8Array, void> {
  const tail = progressOnly.encode(progress);
  const body = new ByteWriter(EXPANDED_FRAME_BYTES);
  let sentTo: Offset | null = null;
  for (const bytes of batches) {
    const decoded = decodeBatch(bytes);
    if (decoded.kind === 'control') continue;
    for (const { offset: at, record: own } of expandBatch(decoded.batch)) {
      if (at < from) continue;
      writeRecordAtOffset(body, at, decoded.batch.epoch, hidesOwnRecords && isOwnRecord(own) ? { kind: 'NoOp' } : own);
      if (body.length >= EXPANDED_FRAME_BYTES) yield frameOf(FOLLOW_RECORDS, body.finish(), tail);
    }
    sentTo = decoded.batch.endOffset;
  }
  if (body.length > 0) yield frameOf(FOLLOW_RECORDS, body.finish(), tail);
  const last = batches.at(-1);
  const end = last === undefined ? progress.stableEndOffset : readBatchHeader(last).endOffset;
  if (end >= progress.stableEndOffset && sentTo !== end) yield frameOf(FOLLOW_RECORDS, tail);
}

/** The frames for parts of a snapshot, expanded to single records. Each is made on request. */
export function* encodeExpandedSnapshot(
  parts: readonly SnapshotPart[],
  hidesOwnRecords = false,
): Generator<Uint8Array, void> {
  const body = new ByteWriter(EXPANDED_FRAME_BYTES);
  for (const part of parts) {
    if (part.kind !== 'records') continue;
    for (const bulk of part.records) {
      for (const own of expandRecord(bulk)) {
        if (hidesOwnRecords && isOwnRecord(own)) continue;
        body.data(1, encodeRecord(own));
        if (body.length >= EXPANDED_FRAME_BYTES) yield frameOf(FOLLOW_SNAPSHOT_RECORDS, body.finish());
      }
    }
  }
  if (body.length > 0) yield frameOf(FOLLOW_SNAPSHOT_RECORDS, body.finish());
}

function isOwnRecord({ kind }: MetadataRecord): boolean {
  return REQUIRED_LEVELS.get(kind)?.feature === QUORATE_VERSION;
}

// --- written by hand -----------------------------------------------------------------------------------------------

function writeRecordAtOffset(body: ByteWriter, at: number, inEpoch: number, own: MetadataRecord): void {
  body.tag(1, LENGTH_DELIMITED);
  const start = body.begin();
  body.unsigned(1, at);
  body.unsigned(2, inEpoch);
  body.data(3, encodeRecord(own));
  body.end(start);
}

/** A FollowResponse with one event, whose encoded parts are given. */
function frameOf(field: number, ...parts: readonly Uint8Array[]): Uint8Array {
  const length = parts.reduce((total, part) => total + part.length, 0);
  const head = new ByteWriter(16);
  head.tag(field, LENGTH_DELIMITED);
  head.varint(length);
  const frame = new Uint8Array(head.length + length);
  frame.set(head.finish());
  let at = frame.length - length;
  for (const part of parts) {
    frame.set(part, at);
    at += part.length;
  }
  return frame;
}
