/**
 * Reads the log and snapshot files batch by batch, for tools. Works while a controller runs on the directory.
 *
 * Invariants:
 * 1. It has only a DiskReader: nothing is written, cut or locked.
 * 2. Bad bytes are classified as in recovery: as damage, or as an incomplete end. At the end of a running node's log,
 *    that is a write in progress.
 * 3. A write that ends during the check is not damage. Bytes that look bad are read again after the marks that prove
 *    damage, which are written only once those bytes are durable.
 * 4. After damage the walk continues with the next complete batch of the file.
 */
import { messageOf, QuorateError } from '../../../base/error.ts';
import type { Offset, OffsetAndEpoch } from '../../../base/ids.ts';
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  bodyIsIntact,
  foreignFormat,
  type Predecessor,
} from '../../../schema/bytes/batch.ts';
import { SnapshotDecoder } from '../../../schema/bytes/snapshot.ts';
import { ChunkedFile } from '../chunked-file.ts';
import type { DiskReader } from '../disk.ts';
import { LOG_DIRECTORY, segmentBaseOffset, segmentPath } from '../layout.ts';
import { checkEnd } from '../snapshot-files.ts';
import { intactHeaders, proofOfDamage, readCleanMarker, type SegmentFacts, scanBatch, startAt } from './batch-scan.ts';

/** Number of bytes that are read at once: limits the memory of a walk. */
const CHUNK_BYTES = 4 * 1024 * 1024;

/** A place in a file that is not as it was written. */
export interface Damage {
  readonly path: string;
  /** Byte position in the file; null: the file as a whole. */
  readonly position: number | null;
  /** The first offset that cannot be read there; null: the damage is not in the log. */
  readonly offset: number | null;
  readonly what: string;
}

/**
 * The end of the log if it is incomplete and was never known to be durable: after a crash, or because it is being
 * written just now.
 */
export interface TornTail {
  readonly path: string;
  readonly position: number;
  readonly offset: number;
  /** Number of bytes from there to the end of the file. */
  readonly sizeBytes: number;
  readonly what: string;
}

/** What a walk finds, in the order of the file. */
export type WalkItem =
  | { readonly kind: 'file'; readonly path: string; readonly sizeBytes: number }
  | WalkedBatch
  | { readonly kind: 'damage'; readonly damage: Damage }
  | { readonly kind: 'tail'; readonly tail: TornTail };

/** A complete batch and its position. */
export interface WalkedBatch {
  readonly kind: 'batch';
  readonly path: string;
  readonly position: number;
  readonly header: BatchHeader;
  /** A view, which is void when the walk continues. */
  readonly bytes: Uint8Array;
}

export interface WalkOptions {
  /** Begins with the segment that contains this offset. Default: the first. */
  readonly fromOffset?: number;
  /** Default 4 MiB. */
  readonly chunkBytes?: number;
}

/** Base offsets of the segments, ascending. */
export function listSegments(disk: DiskReader): Offset[] {
  const bases = disk.list(LOG_DIRECTORY).flatMap((name) => segmentBaseOffset(name) ?? []);
  return bases.sort((a, b) => a - b);
}

/** Reads the log from its start or from `fromOffset` on, to its end. */
export function* walkLog(disk: DiskReader, options: WalkOptions = {}): Generator<WalkItem, void> {
  const { fromOffset = 0, chunkBytes = CHUNK_BYTES } = options;
  const all = listSegments(disk);
  const first = all.findLastIndex((base) => base <= fromOffset);
  const bases = all.slice(Math.max(0, first));
  const markedEnd = readCleanMarker(disk);
  let before = startAt(bases[0] ?? (0 as Offset));
  for (const [index, base] of bases.entries()) {
    const path = segmentPath(base);
    if (base !== before.endOffset) {
      const what = `it begins at offset ${base}, but the log before it ends at ${before.endOffset}`;
      yield damaged(path, 0, before.endOffset, what);
      before = { ...before, endOffset: base, bodyCrc: 0 };
    }
    const isLast = index === bases.length - 1;
    const end = yield* walkSegment(disk, path, before, { isLast, wasClosed: markedEnd !== null, chunkBytes });
    before = end.before ?? { ...before, endOffset: bases[index + 1] ?? before.endOffset, bodyCrc: 0 };
    if (isLast && end.before !== null && markedEnd !== null && markedEnd !== before.endOffset) {
      const what = `the log was closed at offset ${markedEnd}, but ends at ${before.endOffset}`;
      yield damaged(path, end.position, before.endOffset, what);
    }
  }
}

/** Reads a single segment, which may be anywhere. Its name says at which offset it begins. */
export function* walkSegmentFile(disk: DiskReader, path: string, baseOffset: Offset): Generator<WalkItem, void> {
  yield* walkSegment(disk, path, startAt(baseOffset), { isLast: true, wasClosed: false, chunkBytes: CHUNK_BYTES });
}

/** Reads a snapshot file, whose offsets begin at 0. `id`: the id in its name, if any. */
export function* walkSnapshot(disk: DiskReader, path: string, id: OffsetAndEpoch | null): Generator<WalkItem, void> {
  const file = new ChunkedFile(disk, path, CHUNK_BYTES);
  const decoder = new SnapshotDecoder(id?.epoch ?? null, 'head');
  const take = (bytes: Uint8Array): void => {
    for (const part of decoder.push(bytes)) if (part.kind === 'head' && id !== null) checkEnd(id, part.head);
  };
  yield { kind: 'file', path, sizeBytes: file.size };
  let before = startAt(0 as Offset);
  let position = 0;
  while (position < file.size) {
    const found = scanBatch(file, position, before);
    const problem = typeof found === 'string' ? found : misplaced(() => take(found.bytes));
    if (typeof found === 'string' || problem !== null) {
      yield damaged(path, position, null, problem ?? 'a batch cannot be read');
      return;
    }
    yield { kind: 'batch', path, position, ...found };
    position += found.header.length;
    before = found.header;
  }
  const problem = misplaced(() => decoder.end());
  if (problem !== null) yield damaged(path, position, null, problem);
}

interface SegmentRules extends SegmentFacts {
  readonly chunkBytes: number;
}

/** Where the batches of a segment end; `before` is null if the last ones are lost. */
interface SegmentEnd {
  readonly before: Predecessor | null;
  readonly position: number;
}

function* walkSegment(
  disk: DiskReader,
  path: string,
  start: Predecessor,
  rules: SegmentRules,
): Generator<WalkItem, SegmentEnd> {
  let file = new ChunkedFile(disk, path, rules.chunkBytes);
  yield { kind: 'file', path, sizeBytes: file.size };
  let before = start;
  let position = 0;
  for (;;) {
    let found = scanBatch(file, position, before);
    if (typeof found === 'string') {
      if (file.nextNonZero(position) === null) return { before, position };
      const isLater = foreignFormat(file.at(position, BATCH_HEADER_BYTES)) !== null;
      const against = isLater
        ? ': it was written by a later release'
        : proofOfDamage(file, position, before.endOffset, rules);
      file = new ChunkedFile(disk, path, rules.chunkBytes);
      const offset = before.endOffset;
      const problem: string = found;
      found = scanBatch(file, position, before);
      if (typeof found === 'string' && against === null) {
        yield { kind: 'tail', tail: { path, position, offset, sizeBytes: file.size - position, what: problem } };
        return { before, position };
      }
      if (typeof found === 'string') {
        yield damaged(path, position, offset, `${problem}${against}`);
        const next = nextWhole(file, position + 1, offset);
        if (next === null) return { before: null, position };
        before = { endOffset: next.header.baseOffset, epoch: before.epoch, bodyCrc: 0 };
        position = next.position;
        continue;
      }
    }
    yield { kind: 'batch', path, position, ...found };
    position += found.header.length;
    before = found.header;
  }
}

/** The next complete batch at or after an offset. */
function nextWhole(
  file: ChunkedFile,
  position: number,
  endOffset: Offset,
): { readonly position: number; readonly header: BatchHeader } | null {
  for (const found of intactHeaders(file, position)) {
    if (found.header.baseOffset < endOffset) continue;
    const bytes = file.at(found.position, found.header.length);
    if (bytes.length === found.header.length && bodyIsIntact(bytes, 0, found.header)) return found;
  }
  return null;
}

function damaged(path: string, position: number, offset: number | null, what: string): WalkItem {
  return { kind: 'damage', damage: { path, position, offset, what } };
}

/** Why a batch does not belong into a snapshot; null: it does. */
function misplaced(check: () => void): string | null {
  try {
    check();
    return null;
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || thrown.code !== 'MALFORMED_MESSAGE') throw thrown;
    return messageOf(thrown);
  }
}
