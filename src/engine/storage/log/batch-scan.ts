/**
 * Reads the batches of a file in order, checks each against the one before, and decides what bad bytes mean.
 * Recovery and the offline tools use the same rules.
 */

import { sometimes } from '../../../base/coverage.ts';
import { type Offset, ZERO_EPOCH } from '../../../base/ids.ts';
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  bodyIsIntact,
  mismatch,
  type Predecessor,
  tryReadBatchHeader,
} from '../../../schema/bytes/batch.ts';
import type { ChunkedFile } from '../chunked-file.ts';
import type { DiskReader } from '../disk.ts';
import { CLEAN_MARKER } from '../layout.ts';

/** The predecessor of a batch at `endOffset` when nothing is known about the batches before it. */
export function startAt(endOffset: Offset): Predecessor {
  return { endOffset, epoch: ZERO_EPOCH, bodyCrc: 0 };
}

/** A valid batch. */
export interface ScannedBatch {
  readonly header: BatchHeader;
  /** A view, which is void after the next read of the file. */
  readonly bytes: Uint8Array;
}

/** The batch at `position`, if it is complete and follows `before`; otherwise what is wrong with it. */
export function scanBatch(file: ChunkedFile, position: number, before: Predecessor): ScannedBatch | string {
  const header = tryReadBatchHeader(file.at(position, BATCH_HEADER_BYTES));
  if (typeof header === 'string') return header;
  const bytes = file.at(position, header.length);
  if (bytes.length < header.length) return 'a batch is cut off';
  if (!bodyIsIntact(bytes, 0, header)) return 'the checksum of a batch is wrong';
  return mismatch(header, before) ?? { header, bytes };
}

/** What is known about a segment besides its bytes. */
export interface SegmentFacts {
  readonly isLast: boolean;
  /** The log was closed by a graceful stop. */
  readonly wasClosed: boolean;
}

/**
 * The proof that bad bytes are not just an incomplete end, as the end of a sentence; null: there is none. The batches
 * before them end at `endOffset`.
 */
export function proofOfDamage(
  file: ChunkedFile,
  position: number,
  endOffset: Offset,
  facts: SegmentFacts,
): string | null {
  if (!facts.isLast) return ', and another segment follows';
  if (facts.wasClosed) return ', although the log was closed cleanly';
  const mark = highestMark(file, position, endOffset);
  return mark > endOffset ? `, although the log was durable up to offset ${mark}` : null;
}

/**
 * The highest `durableEndOffset` in the intact headers from `position` on. Headers of batches below `endOffset` do not
 * count.
 */
function highestMark(file: ChunkedFile, position: number, endOffset: Offset): number {
  let highest = 0;
  for (const { header } of intactHeaders(file, position)) {
    if (header.baseOffset >= endOffset) highest = Math.max(highest, header.durableEndOffset);
  }
  return highest;
}

/** Everything with the form and checksum of a batch header, at any byte from `position` on. */
export function* intactHeaders(
  file: ChunkedFile,
  position: number,
): Generator<{ readonly position: number; readonly header: BatchHeader }> {
  for (let at = position; at + BATCH_HEADER_BYTES <= file.size;) {
    const bytes = file.chunkAt(at);
    const starts = bytes.length - BATCH_HEADER_BYTES + 1;
    if (starts < 1) return;
    for (let i = 0; i < starts; i++) {
      // Checks the format version and flags first: they rule out nearly every position at once.
      if (bytes[i + 55] !== 1 || (bytes[i + 54] ?? 255) > 3) continue;
      const header = tryReadBatchHeader(bytes, i);
      if (typeof header !== 'string') yield { position: at + i, header };
    }
    at += starts;
  }
}

/**
 * The end of the log at its clean stop: anything missing or bad before it is corruption. null: there is no marker, or a
 * crash has left an incomplete one.
 */
export function readCleanMarker(disk: DiskReader): number | null {
  const size = disk.size(CLEAN_MARKER);
  if (size === null) return null;
  sometimes('storage: found a clean stop');
  const text = new TextDecoder().decode(disk.readSync(CLEAN_MARKER, 0, 64));
  const end = /^\{"endOffset":(\d+)\}\n$/.exec(text)?.[1];
  return end === undefined ? null : Number(end);
}
