/** Checks Kafka's batches without decoding their metadata records, for code that only copies or skips them. */
import { crc32c } from '../../../base/crc32c.ts';
import type { Voter } from '../../../raft/membership/voters.ts';
import type { KafkaControlRecord } from '../wire/records.ts';
import { CHECKED_FROM, CONTROL, CRC_AT, HEADER_BYTES, MAGIC } from './batch.ts';
import { PREFIX_BYTES, readFollowedBatch, type UnreadableRecord } from './read-batches.ts';

const EPOCH_AT = 12;
export const MAGIC_AT = 16;
const LAST_OFFSET_DELTA_AT = 23;
const MAX_TIMESTAMP_AT = 35;
const PRODUCER_ID_AT = 43;

/** A whole batch with the right checksum. */
export interface CheckedBatch {
  readonly baseOffset: number;
  /** Exclusive. */
  readonly endOffset: number;
  readonly epoch: number;
  readonly control: boolean;
  readonly bytes: Uint8Array;
}

/** The size of the batch with which `bytes` begin, as it states it; null: they end before that. */
export function batchSize(bytes: Uint8Array): number | null {
  if (bytes.length < PREFIX_BYTES) return null;
  return PREFIX_BYTES + Math.max(0, new DataView(bytes.buffer, bytes.byteOffset).getInt32(8));
}

/** What a batch says about itself. */
export interface BatchHeader extends Pick<CheckedBatch, 'baseOffset' | 'endOffset' | 'epoch'> {
  readonly size: number;
  /** An idempotent producer has sent it, or it ends a transaction. */
  readonly hasProducerId: boolean;
  readonly maxTimestampMs: number;
}

/** null: no whole, plausible header begins at `at`. */
export function readHeader(bytes: Uint8Array, at = 0): BatchHeader | null {
  if (at + HEADER_BYTES > bytes.length || bytes[at + MAGIC_AT] !== MAGIC) return null;
  const view = new DataView(bytes.buffer, bytes.byteOffset + at, HEADER_BYTES);
  const baseOffset = view.getInt32(0) * 2 ** 32 + view.getUint32(4);
  const endOffset = baseOffset + view.getInt32(LAST_OFFSET_DELTA_AT) + 1;
  const epoch = view.getInt32(EPOCH_AT);
  if (baseOffset < 0 || endOffset <= baseOffset || !Number.isSafeInteger(endOffset) || epoch < 0) return null;
  const size = PREFIX_BYTES + view.getInt32(8);
  if (size < HEADER_BYTES) return null;
  const maxTimestampMs = view.getInt32(MAX_TIMESTAMP_AT) * 2 ** 32 + view.getUint32(MAX_TIMESTAMP_AT + 4);
  return { baseOffset, endOffset, epoch, size, hasProducerId: view.getInt8(PRODUCER_ID_AT) >= 0, maxTimestampMs };
}

/** `bytes` are one batch of the size that it states. If it is damaged, returns the reason as a string. */
export function checkBatch(bytes: Uint8Array): CheckedBatch | string {
  if (bytes.length < HEADER_BYTES) return `the batch length ${bytes.length - PREFIX_BYTES} is invalid`;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  if (view.getInt8(MAGIC_AT) !== MAGIC) return `the batch format ${view.getInt8(MAGIC_AT)} is not supported`;
  if (view.getUint32(CRC_AT) !== crc32c(bytes, CHECKED_FROM, bytes.length)) return 'the checksum is wrong';
  const header = readHeader(bytes);
  if (header === null) return 'the offsets or the epoch of the batch are invalid';
  const { baseOffset, endOffset, epoch } = header;
  return { baseOffset, endOffset, epoch, control: (view.getInt16(CHECKED_FROM) & CONTROL) !== 0, bytes };
}

/** The batches in `bytes`, without an incomplete one at the end. If one is damaged, returns the reason as a string. */
export function checkBatches(bytes: Uint8Array): CheckedBatch[] | string {
  const batches: CheckedBatch[] = [];
  for (let rest = bytes, size = batchSize(rest); size !== null && size <= rest.length; size = batchSize(rest)) {
    const batch = checkBatch(rest.subarray(0, size));
    if (typeof batch === 'string') return batch;
    batches.push(batch);
    rest = rest.subarray(size);
  }
  return batches;
}

/** The newest voters in these batches; null: they have none. Throws a WireError. */
export function votersInBatches(batches: readonly CheckedBatch[]): readonly Voter[] | null {
  const decoded = batches.filter(({ control }) => control).flatMap(({ bytes }) => [...readFollowedBatch(bytes)]);
  return votersOf(decoded.flatMap((batch) => (batch.control ? batch.records : [])));
}

/** The voters in the last of these records that has any; null: none has. */
export function votersOf(records: readonly (KafkaControlRecord | UnreadableRecord)[]): readonly Voter[] | null {
  const found = records.findLast((record) => record.name === 'VotersRecord');
  if (found === undefined) return null;
  return found.fields.voters.map(({ voterId, voterDirectoryId, endpoints, kRaftVersionFeature }) => ({
    id: voterId,
    directoryId: voterDirectoryId,
    endpoints,
    kraftVersion: { min: kRaftVersionFeature.minSupportedVersion, max: kRaftVersionFeature.maxSupportedVersion },
  }));
}
