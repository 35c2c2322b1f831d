/**
 * Reads the headers of the batches in a running broker's segments, the newest first. The calls block.
 *
 * Invariants:
 * 1. A batch that the broker is still writing is left out, and so are the zeros of a preallocated segment.
 * 2. The index is only a hint. It may be missing, and it keeps old entries after a truncation.
 * 3. Nothing is written, not even the access time of a segment.
 */
import { closeSync, constants, fstatSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { QuorateError, systemCodeOf } from '../../../base/error.ts';
import { withAsciiDigits } from '../../../base/text/digits.ts';
import { HEADER_BYTES } from '../../../net/kafka/log/batch.ts';
import { type BatchHeader, checkBatch, MAGIC_AT, readHeader } from '../../../net/kafka/log/checked-batch.ts';

const SEGMENT = /^\p{Nd}{20}\.log$/u;
const ENTRY_BYTES = 8;
/** Kafka adds an entry to the index after about this many bytes, or after each larger batch. */
export const INDEX_INTERVAL_BYTES = 4_096;
/** The steps back through the index double up to this many entries. */
const MAX_STEP = 32;
/** An index that is far behind its log must not make the thread read gigabytes. */
const MAX_READS_PER_STEP = 4_096;
const chunk = Buffer.alloc(INDEX_INTERVAL_BYTES + HEADER_BYTES);

export interface Segment {
  readonly path: string;
  readonly baseOffset: number;
}

export interface PlacedBatch {
  readonly header: BatchHeader;
  readonly segment: Segment;
  readonly position: number;
}

interface OpenSegment {
  readonly segment: Segment;
  readonly fd: number;
  readonly size: number;
}

/** The newest first. */
export function segmentsIn(folder: string): readonly Segment[] {
  const names = readdirSync(folder).filter((name) => SEGMENT.test(name));
  return names
    .map((name) => ({ path: join(folder, name), baseOffset: baseOffsetOf(name) }))
    .sort((a, b) => b.baseOffset - a.baseOffset);
}

/** The offset in the name of a segment, or of one of its indexes. */
export function baseOffsetOf(fileName: string): number {
  return Number.parseInt(withAsciiDigits(fileName), 10);
}

/** Throws if a segment is damaged, or changes other than by growing. */
export function* batchesBackwards(segments: readonly Segment[]): Generator<PlacedBatch> {
  for (const segment of segments) {
    const fd = openToRead(segment.path);
    try {
      const file: OpenSegment = { segment, fd, size: fstatSync(fd).size };
      let end = file.size;
      for (const start of startsBackwards(file)) {
        if (start >= end) continue;
        yield* batchesBetween(file, start, end).reverse();
        end = start;
      }
    } finally {
      closeSync(fd);
    }
  }
}

export function openToRead(path: string): number {
  try {
    return openSync(path, constants.O_RDONLY | constants.O_NOATIME);
  } catch (thrown) {
    // Only the owner of a file may use that flag.
    if (systemCodeOf(thrown) === 'EPERM') return openSync(path, 'r');
    throw thrown;
  }
}

/** null: the file does not exist. */
export function unlessMissing<T>(read: () => T): T | null {
  try {
    return read();
  } catch (thrown) {
    if (systemCodeOf(thrown) === 'ENOENT') return null;
    throw thrown;
  }
}

/** Some positions at which a batch begins. The last one is 0. */
function* startsBackwards({ segment, fd, size }: OpenSegment): Generator<number> {
  const index = size <= chunk.length ? null : unlessMissing(() => openToRead(segment.path.replace(/log$/, 'index')));
  if (index !== null) {
    try {
      for (let at = usedEntries(index, size) - 1, step = 1; at >= 0; at -= step, step = Math.min(2 * step, MAX_STEP)) {
        const { offsetDelta, position } = entryAt(index, at);
        const header = readHeader(chunk.subarray(0, readSync(fd, chunk, 0, HEADER_BYTES, position)));
        const delta = (header?.baseOffset ?? -1) - segment.baseOffset;
        if (delta > 0 && delta <= offsetDelta) yield position; // invariant 2
      }
    } finally {
      closeSync(index);
    }
  }
  yield 0;
}

function entryAt(index: number, at: number): { readonly offsetDelta: number; readonly position: number } {
  if (readSync(index, chunk, 0, ENTRY_BYTES, at * ENTRY_BYTES) < ENTRY_BYTES) return { offsetDelta: 0, position: 0 };
  return { offsetDelta: chunk.readUInt32BE(0), position: chunk.readUInt32BE(4) };
}

/** The index of the last segment ends with zeros. */
function usedEntries(index: number, logSize: number): number {
  const isUsed = (at: number): boolean => {
    const { position } = entryAt(index, at);
    return position > 0 && position < logSize;
  };
  // Reading far into the unused part would fill the page cache with zeros.
  let [used, unused] = [0, 1];
  while (isUsed(unused)) [used, unused] = [unused + 1, 2 * unused];
  while (used < unused) {
    const middle = (used + unused) >>> 1;
    if (isUsed(middle)) used = middle + 1;
    else unused = middle;
  }
  return used;
}

function batchesBetween({ segment, fd, size }: OpenSegment, start: number, end: number): PlacedBatch[] {
  const batches: PlacedBatch[] = [];
  let [position, chunkStart, bytes] = [start, start, chunk.subarray(0, 0)];
  for (let reads = 0; position + HEADER_BYTES <= end;) {
    if (position + HEADER_BYTES > chunkStart + bytes.length) {
      if (reads++ === MAX_READS_PER_STEP) throw unreadable(segment, position, 'its index is far behind');
      [chunkStart, bytes] = [position, chunk.subarray(0, readSync(fd, chunk, 0, chunk.length, position))];
    }
    const at = position - chunkStart;
    const header = readHeader(bytes, at);
    if (header === null) {
      const isUnwritten = end === size && bytes.subarray(at + MAGIC_AT, at + HEADER_BYTES).every((byte) => byte === 0);
      if (isUnwritten) return withoutUnfinished(fd, batches);
      throw unreadable(segment, position, 'no batch of format 2 begins there');
    }
    if (position + header.size > end) break;
    batches.push({ header, segment, position });
    position += header.size;
  }
  if (end !== size && position !== end) throw unreadable(segment, position, 'the batch overlaps the next one');
  return batches;
}

/** The size of a preallocated file does not show whether its last batch is complete. */
function withoutUnfinished(fd: number, batches: PlacedBatch[]): PlacedBatch[] {
  const last = batches.at(-1);
  if (last === undefined) return batches;
  const bytes = Buffer.alloc(last.header.size);
  readSync(fd, bytes, 0, bytes.length, last.position);
  return typeof checkBatch(bytes) === 'string' ? batches.slice(0, -1) : batches;
}

export function unreadable({ path }: Segment, position: number, why: string): QuorateError {
  return new QuorateError('MALFORMED_MESSAGE', `${path} cannot be read at position ${position}: ${why}`);
}
