/**
 * Batches as they are stored and sent: a header of 56 bytes, little-endian, then the payload (`Records` of
 * records.proto).
 *
 * ```
 *  0 u32 headerCrc         CRC-32C of bytes [4, 56)
 *  4 u32 length            of the whole batch
 *  8 u64 durableEndOffset  local: what this node had flushed when it handed the batch to its disk
 * 16 u32 bodyCrc           CRC-32C of bytes [20, length): the same on every node
 * 20 u32 prevBodyCrc       bodyCrc of the batch before; 0: not known (first of a log, first after a snapshot)
 * 24 u64 baseOffset
 * 32 u32 offsetSpan
 * 36 u32 epoch
 * 40 u32 recordCount
 * 44 u64 appendTimeMs      the leader's wall clock
 * 52 u16 metadataVersion
 * 54 u16 flags             bit 0 control, bit 1 transactional; high byte: format version, 1
 * 56 payload
 * ```
 *
 * Invariants:
 * 1. Everything from byte 20 on is the same on every node and covered by bodyCrc; each node writes the first 20 bytes
 *    itself.
 * 2. offsetSpan >= recordCount >= 1, and every number can be represented exactly in JavaScript.
 */

import { assert, broken } from '../../base/assert.ts';
import type { ArrayPool } from '../../base/bytes.ts';
import { crc32c } from '../../base/crc32c.ts';
import { QuorateError } from '../../base/error.ts';
import type { Epoch, Offset } from '../../base/ids.ts';
import { type RecordBatch, totalOffsetSpan } from '../../metadata/records.ts';
import type { StoredBatch } from '../../raft/messages.ts';
import { type AnyControlRecord, decodeControlRecords, isLogControlRecord } from './control-records.ts';
import { decodeRecords } from './records.ts';

/** Size of a batch's header. */
export const BATCH_HEADER_BYTES = 56;
/** The largest possible batch: a greater length is an error. Far above what a leader appends (see maxBatchBytes). */
export const MAX_STORED_BATCH_BYTES: number = 64 * 1024 * 1024;

const FORMAT_VERSION = 1;
const CONTROL = 1;
const TRANSACTIONAL = 2;
const MAX_UINT32 = 0xffff_ffff;

/** A decoded batch header. */
export interface BatchHeader {
  /** Bytes of the whole batch. */
  readonly length: number;
  readonly durableEndOffset: Offset;
  readonly bodyCrc: number;
  /** 0: not known. */
  readonly prevBodyCrc: number;
  readonly baseOffset: Offset;
  /** Exclusive. */
  readonly endOffset: Offset;
  readonly epoch: Epoch;
  readonly recordCount: number;
  readonly appendTimeMs: number;
  readonly metadataVersion: number;
  readonly control: boolean;
  readonly transactional: boolean;
}

/** What is known about the batch before a position in the log. */
export interface Predecessor {
  /** The offset at which the next batch must begin. */
  readonly endOffset: Offset;
  /** 0: there is none. */
  readonly epoch: Epoch;
  /** 0: not known. */
  readonly bodyCrc: number;
}

/** The content of a batch without its checksums and length, which are computed. */
export interface UnsealedBatch {
  readonly baseOffset: number;
  readonly offsetSpan: number;
  readonly epoch: number;
  readonly recordCount: number;
  readonly appendTimeMs: number;
  readonly metadataVersion: number;
  readonly control: boolean;
  readonly transactional: boolean;
  readonly prevBodyCrc: number;
  readonly durableEndOffset: number;
  readonly payload: Uint8Array;
}

/** A decoded batch. */
export type DecodedBatch =
  | { readonly kind: 'records'; readonly batch: RecordBatch; readonly header: BatchHeader }
  | { readonly kind: 'control'; readonly records: readonly AnyControlRecord[]; readonly header: BatchHeader };

/** Puts header and checksums before a payload. */
export function sealBatch(batch: UnsealedBatch, pool?: ArrayPool): Uint8Array {
  assert(
    batch.recordCount >= 1 && batch.offsetSpan >= batch.recordCount,
    'batch invariant 2: a record must take at least one offset',
  );
  assert(
    batch.offsetSpan <= MAX_UINT32 && batch.epoch <= MAX_UINT32,
    'batch invariant 2: the offset span and the epoch must fit their fields',
  );
  const length = BATCH_HEADER_BYTES + batch.payload.length;
  const bytes = pool?.bytes(length) ?? new Uint8Array(length);
  assert(bytes.length <= MAX_STORED_BATCH_BYTES, 'the batch is larger than readers accept');
  bytes.set(batch.payload, BATCH_HEADER_BYTES);
  setUint32(bytes, 4, bytes.length);
  setSafe(bytes, 8, batch.durableEndOffset);
  setUint32(bytes, 20, batch.prevBodyCrc);
  setSafe(bytes, 24, batch.baseOffset);
  setUint32(bytes, 32, batch.offsetSpan);
  setUint32(bytes, 36, batch.epoch);
  setUint32(bytes, 40, batch.recordCount);
  setSafe(bytes, 44, batch.appendTimeMs);
  setUint16(bytes, 52, batch.metadataVersion);
  const flags = (batch.control ? CONTROL : 0) | (batch.transactional ? TRANSACTIONAL : 0);
  setUint16(bytes, 54, (FORMAT_VERSION << 8) | flags);
  setUint32(bytes, 16, crc32c(bytes, 20));
  setUint32(bytes, 0, crc32c(bytes, 4, BATCH_HEADER_BYTES));
  return bytes;
}

/** Reads and checks the header at `at`; throws MALFORMED_MESSAGE. The payload need not be there yet. */
export function readBatchHeader(bytes: Uint8Array, at = 0): BatchHeader {
  const header = tryReadBatchHeader(bytes, at);
  if (typeof header === 'string') throw malformed(header, at, bytes);
  return header;
}

/**
 * The part of an intact header that only another release knows: its format or a flag; null: there is none, or the
 * header is not intact. The position and checksum of a header never change.
 */
export function foreignFormat(bytes: Uint8Array): string | null {
  if (bytes.length < BATCH_HEADER_BYTES) return null;
  if (getUint32(bytes, 0) !== crc32c(bytes, 4, BATCH_HEADER_BYTES)) return null;
  return foreignFlags(getUint16(bytes, 54));
}

function foreignFlags(flags: number): string | null {
  if (flags >> 8 !== FORMAT_VERSION) return `batch format ${flags >> 8}`;
  return (flags & 0xff & ~(CONTROL | TRANSACTIONAL)) === 0 ? null : `batch flags ${flags & 0xff}`;
}

/**
 * Like {@link readBatchHeader}, but returns the error instead of throwing it. For recovery, which often reads bad
 * bytes.
 */
export function tryReadBatchHeader(bytes: Uint8Array, at = 0): BatchHeader | string {
  if (bytes.length - at < BATCH_HEADER_BYTES) return 'a batch header is cut off';
  const length = getUint32(bytes, at + 4);
  const flags = getUint16(bytes, at + 54);
  if (length <= BATCH_HEADER_BYTES || length > MAX_STORED_BATCH_BYTES) return `the batch length ${length} is invalid`;
  if (getUint32(bytes, at) !== crc32c(bytes, at + 4, at + BATCH_HEADER_BYTES))
    return 'the checksum of a batch header is wrong';
  const foreign = foreignFlags(flags);
  if (foreign !== null) return `this release does not support ${foreign}`;
  const durableEndOffset = getSafe(bytes, at + 8);
  const baseOffset = getSafe(bytes, at + 24);
  const appendTimeMs = getSafe(bytes, at + 44);
  const offsetSpan = getUint32(bytes, at + 32);
  const recordCount = getUint32(bytes, at + 40);
  const endOffset = baseOffset + offsetSpan;
  if (durableEndOffset < 0 || baseOffset < 0 || appendTimeMs < 0 || !Number.isSafeInteger(endOffset)) {
    return 'a batch header holds a number beyond 2^53';
  }
  if (recordCount < 1 || offsetSpan < recordCount)
    return `a batch cannot have ${recordCount} records in ${offsetSpan} offsets`;
  return {
    length,
    durableEndOffset: durableEndOffset as Offset,
    bodyCrc: getUint32(bytes, at + 16),
    prevBodyCrc: getUint32(bytes, at + 20),
    baseOffset: baseOffset as Offset,
    endOffset: endOffset as Offset,
    epoch: getUint32(bytes, at + 36) as Epoch,
    recordCount,
    appendTimeMs,
    metadataVersion: getUint16(bytes, at + 52),
    control: (flags & CONTROL) !== 0,
    transactional: (flags & TRANSACTIONAL) !== 0,
  };
}

/** Checks the whole batch at `at` with both checksums; throws MALFORMED_MESSAGE. More bytes may follow it. */
export function checkBatch(bytes: Uint8Array, at = 0): BatchHeader {
  const header = readBatchHeader(bytes, at);
  if (header.length > bytes.length - at) throw malformed('a batch is cut off', at, bytes);
  if (!bodyIsIntact(bytes, at, header)) throw malformed('the checksum of a batch is wrong', at, bytes);
  return header;
}

/** Whether the body checksum of the batch at `at` is right. All of its bytes must be there. */
export function bodyIsIntact(bytes: Uint8Array, at: number, header: BatchHeader): boolean {
  return crc32c(bytes, at + 20, at + header.length) === header.bodyCrc;
}

/**
 * Whether `next` may follow a batch with checksum `bodyCrc`: it must name that checksum, or one of the two is not known
 * (0).
 */
export function chains(bodyCrc: number, next: BatchHeader): boolean {
  return next.prevBodyCrc === bodyCrc || next.prevBodyCrc === 0 || bodyCrc === 0;
}

/** Why a batch cannot follow `before`; null: it can. */
export function mismatch(header: BatchHeader, before: Predecessor): string | null {
  if (header.baseOffset !== before.endOffset)
    return `a batch starts at offset ${header.baseOffset} instead of ${before.endOffset}`;
  if (header.epoch < before.epoch) return `epoch ${header.epoch} follows a later one`;
  if (!chains(before.bodyCrc, header)) return 'a batch does not follow the one before it';
  return null;
}

/**
 * Checks and splits batches that came over the network: checksums, contiguity, epochs, chain; control records are
 * decoded, metadata records are not. The results are views of `bytes`. Throws MALFORMED_MESSAGE.
 */
export function splitBatches(bytes: Uint8Array): StoredBatch[] {
  const batches: StoredBatch[] = [];
  let before: BatchHeader | null = null;
  for (let at = 0; at < bytes.length;) {
    const header = checkBatch(bytes, at);
    const problem = before === null ? null : mismatch(header, before);
    if (problem !== null) throw malformed(problem, at, bytes);
    const whole = bytes.subarray(at, at + header.length);
    batches.push({
      baseOffset: header.baseOffset,
      endOffset: header.endOffset,
      epoch: header.epoch,
      control: header.control ? decodeControl(whole, header).filter(isLogControlRecord) : null,
      bytes: whole,
    });
    before = header;
    at += header.length;
  }
  return batches;
}

/** Writes the local part of a header again, in place. The caller must own `bytes`. */
export function stampDurableEnd(bytes: Uint8Array, durableEndOffset: Offset): void {
  setSafe(bytes, 8, durableEndOffset);
  setUint32(bytes, 0, crc32c(bytes, 4, BATCH_HEADER_BYTES));
}

/**
 * Decodes a whole batch whose checksums have been checked. The result does not refer to `bytes`. Throws
 * MALFORMED_MESSAGE if the records do not match the header.
 */
export function decodeBatch(bytes: Uint8Array): DecodedBatch {
  const header = readBatchHeader(bytes);
  if (header.length !== bytes.length)
    throw malformed(`the batch header has the wrong length, ${header.length} bytes`, 0, bytes);
  if (header.control) return { kind: 'control', records: decodeControl(bytes, header), header };
  const records = decodeRecords(bytes.subarray(BATCH_HEADER_BYTES));
  const span = totalOffsetSpan(records);
  if (records.length !== header.recordCount || span !== header.endOffset - header.baseOffset) {
    throw malformed(`the batch header does not match its ${records.length} records in ${span} offsets`, 0, bytes);
  }
  const { baseOffset, endOffset, epoch, appendTimeMs, metadataVersion } = header;
  return { kind: 'records', batch: { baseOffset, endOffset, epoch, appendTimeMs, metadataVersion, records }, header };
}

/** Like {@link decodeBatch}, for readers of metadata: a control batch has no records, but keeps its offsets. */
export function decodeMetadataBatch(bytes: Uint8Array): RecordBatch {
  const decoded = decodeBatch(bytes);
  if (decoded.kind === 'records') return decoded.batch;
  const { baseOffset, endOffset, epoch, appendTimeMs, metadataVersion } = decoded.header;
  return { baseOffset, endOffset, epoch, appendTimeMs, metadataVersion, records: [] };
}

function decodeControl(bytes: Uint8Array, header: BatchHeader): AnyControlRecord[] {
  const records = decodeControlRecords(bytes.subarray(BATCH_HEADER_BYTES));
  const span = header.endOffset - header.baseOffset;
  if (records.length !== header.recordCount || records.length !== span) {
    throw malformed(`the control batch header does not match its ${records.length} records`, 0, bytes);
  }
  return records;
}

function malformed(what: string, at: number, bytes: Uint8Array): QuorateError {
  return new QuorateError('MALFORMED_MESSAGE', `${what} (byte ${at} of ${bytes.length})`);
}

function setSafe(bytes: Uint8Array, at: number, value: number): void {
  if (!Number.isSafeInteger(value) || value < 0)
    broken(`batch invariant 2: the number ${value} is out of range for the log`);
  setUint32(bytes, at, value >>> 0);
  setUint32(bytes, at + 4, Math.floor(value / 0x1_0000_0000));
}

/** −1: the number is beyond 2^53. */
function getSafe(bytes: Uint8Array, at: number): number {
  const high = getUint32(bytes, at + 4);
  return high < 0x20_0000 ? high * 0x1_0000_0000 + getUint32(bytes, at) : -1;
}

// A DataView for each header would cost more than all its fields.

function getUint16(bytes: Uint8Array, at: number): number {
  return (bytes[at] as number) | ((bytes[at + 1] as number) << 8);
}

function getUint32(bytes: Uint8Array, at: number): number {
  return (getUint16(bytes, at) | (getUint16(bytes, at + 2) << 16)) >>> 0;
}

function setUint16(bytes: Uint8Array, at: number, value: number): void {
  bytes[at] = value;
  bytes[at + 1] = value >>> 8;
}

function setUint32(bytes: Uint8Array, at: number, value: number): void {
  setUint16(bytes, at, value & 0xffff);
  setUint16(bytes, at + 2, value >>> 16);
}
