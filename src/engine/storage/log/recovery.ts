/**
 * Reads the log and finds its end. An incomplete last write is cut off; corruption stops the start.
 *
 * Every batch is checked: both checksums, contiguous offsets, epochs that never decrease, the chain of body checksums.
 * After bad bytes, the rest of the file is searched for later batches. The header of each says what was durable when it
 * was written.
 *
 * Invariants:
 * 1. Bad bytes below the highest such mark, before another segment, or after a clean stop are corruption: the error
 *    names file and position, and nothing is changed on disk. The same holds for a bad snapshot of records that are not
 *    in the log.
 * 2. Other bad bytes are an incomplete end that was never reported durable. It is cut off, durably, before the log is
 *    used.
 * 3. Zeros up to the end of a file are reserved space, not bad bytes.
 * 4. A snapshot that ends after the log, or contradicts it, replaces the log.
 * 5. Data of a later release is refused before anything is cut.
 * 6. Everything is made durable before it is used. Bytes that can be read may still not be on disk: after a failed
 *    flush they are only in the system's cache. So the part that nothing proves to be durable is written again
 *    (unproven-tail.ts).
 */
import { ArrayPool } from '../../../base/bytes.ts';
import { sometimes } from '../../../base/coverage.ts';
import { QuorateError } from '../../../base/error.ts';
import type { Epoch, Offset, OffsetAndEpoch } from '../../../base/ids.ts';
import type { EpochStart } from '../../../raft/epoch-history.ts';
import type { PlacedControlRecord } from '../../../raft/membership/voter-history.ts';
import { BATCH_HEADER_BYTES, decodeBatch, foreignFormat } from '../../../schema/bytes/batch.ts';
import { ChunkedFile } from '../chunked-file.ts';
import type { Disk } from '../disk.ts';
import { fromLaterRelease, laterLevel } from '../later-release.ts';
import { CLEAN_MARKER, FLUSH_LOG_DIRECTORY, LOG_DIRECTORY, segmentPath } from '../layout.ts';
import { type BadSnapshot, controlRecordsOf, findNewestSnapshot, removeSnapshotLeftovers } from '../snapshot-files.ts';
import { proofOfDamage, readCleanMarker, scanBatch } from './batch-scan.ts';
import { listSegments } from './log-inspection.ts';
import type { ResolvedLogOptions } from './log-options.ts';
import { Segment } from './segment.ts';
import { TailCache } from './tail-cache.ts';
import { UnprovenTail } from './unproven-tail.ts';

const ADVICE = 'Do not edit the file: restore this node from the others (quorate storage repair), or from a backup';

/** What recovery did, for one log line. */
export interface RecoveryReport {
  /** The log was closed by a graceful stop. */
  readonly clean: boolean;
  readonly files: number;
  readonly batches: number;
  readonly bytes: number;
  /** Size of the incomplete end that was cut off; 0: none. */
  readonly cutBytes: number;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly snapshotId: OffsetAndEpoch | null;
  /** The snapshot replaced the log, which ended before it or contradicted it. */
  readonly logReplaced: boolean;
  /** Snapshot files that cannot be read, each with the reason. Their records are in the log. */
  readonly badSnapshots: readonly string[];
}

/** The log as found on disk. */
export interface RecoveredLog {
  readonly segments: Segment[];
  readonly cache: TailCache;
  readonly startOffset: Offset;
  readonly endOffset: Offset;
  /** Checksum of the last batch; 0: not known. */
  readonly lastBodyCrc: number;
  readonly epochs: EpochStart[];
  /** The newest snapshot that can be sent to others. */
  readonly snapshotId: OffsetAndEpoch | null;
  readonly controlRecords: PlacedControlRecord[];
  readonly cleanMarker: boolean;
  readonly report: RecoveryReport;
}

/** Reads and repairs the log; throws CORRUPT with file and position. */
export function recoverLog(disk: Disk, options: ResolvedLogOptions): RecoveredLog {
  removeSnapshotLeftovers(disk);
  const { newest, bad } = findNewestSnapshot(disk, options.recoveryChunkBytes);
  const scan = new Scan(disk, options);
  scan.run();
  makeDurable(disk, scan);
  const snapshotId = newest !== null && newest.id.offset > 0 ? newest.id : null;
  const start = scan.segments[0]?.baseOffset ?? null;
  const logReplaced = snapshotId !== null && start !== null && isReplaced(scan, snapshotId);
  if (logReplaced) removeSegments(disk, scan);
  const restart = logReplaced || start === null;
  const logStartOffset = restart ? (snapshotId?.offset ?? (0 as Offset)) : start;
  if (logStartOffset > (snapshotId?.offset ?? 0)) {
    const why = bad.length > 0 ? `; unreadable: ${bad.map((snapshot) => snapshot.why).join('; ')}` : '';
    throw new QuorateError(
      'CORRUPT',
      `the log starts at ${logStartOffset}, but no snapshot covers the earlier records${why}`,
    );
  }
  const logEndOffset = restart ? logStartOffset : scan.endOffset;
  checkNothingLost(scan, bad, logEndOffset);
  const cleanMarker = disk.size(CLEAN_MARKER) !== null;
  return {
    segments: restart ? [] : scan.segments,
    cache: restart ? new TailCache(options.tailCacheBytes) : scan.cache,
    startOffset: logStartOffset,
    endOffset: logEndOffset,
    lastBodyCrc: restart ? 0 : scan.lastBodyCrc,
    epochs: restart ? [] : scan.epochs,
    snapshotId,
    controlRecords: [
      ...(newest === null ? [] : controlRecordsOf(newest)),
      ...(restart ? [] : scan.controlRecords.filter(({ offset }) => offset >= (snapshotId?.offset ?? 0))),
    ],
    cleanMarker,
    report: {
      clean: scan.markedEnd !== null,
      files: scan.segments.length,
      batches: scan.batches,
      bytes: scan.bytes,
      cutBytes: scan.cutBytes,
      logStartOffset,
      logEndOffset,
      snapshotId,
      logReplaced,
      badSnapshots: bad.map(({ why }) => why),
    },
  };
}

/** Throws if a snapshot or the marker of a clean stop proves that a part of the log is missing (invariant 1). */
function checkNothingLost(scan: Scan, bad: readonly BadSnapshot[], logEndOffset: Offset): void {
  const lost = bad.find(({ id }) => id.offset > logEndOffset);
  if (lost !== undefined) {
    throw new QuorateError(
      'CORRUPT',
      `${lost.why}. The log ends at offset ${logEndOffset}, before the end of that snapshot. ${ADVICE}.`,
    );
  }
  if (scan.segments.length === 0 && scan.markedEnd !== null && scan.markedEnd > logEndOffset) {
    const what = `it was closed at offset ${scan.markedEnd}, but the remaining data ends at ${logEndOffset}`;
    throw new QuorateError('CORRUPT', `the log in ${LOG_DIRECTORY} has lost its segments: ${what}. ${ADVICE}.`);
  }
}

/**
 * Makes everything that was found durable before this node relies on it (invariant 6). After a killed process, a
 * restart reads writes, renames and removals from the system's cache, and a power failure could still undo them. For
 * names a flush is enough: a file system that cannot write its own journal takes no more changes until it is mounted
 * again. Snapshots and the quorum state need nothing, since they get their names only after a successful flush.
 */
function makeDurable(disk: Disk, scan: Scan): void {
  const last = scan.segments.at(-1);
  // A clean stop writes its marker after the last flush: then everything is durable.
  if (scan.markedEnd === null) disk.runSync(scan.unproven.writeAgain());
  if (last !== undefined) disk.runSync([{ kind: 'flush', path: last.path }]);
  disk.runSync([FLUSH_LOG_DIRECTORY]);
}

function isReplaced(scan: Scan, snapshotId: OffsetAndEpoch): boolean {
  if (snapshotId.offset > scan.endOffset) return true;
  const before = scan.epochs.findLast((entry) => entry.startOffset < snapshotId.offset);
  return before !== undefined && before.epoch !== snapshotId.epoch;
}

/**
 * Removes the newest segments first, each durably before the next: a crash leaves a shorter log, never one with a gap.
 * The marker of a clean stop is removed before them: with it, a shorter log would count as damaged.
 */
function removeSegments(disk: Disk, scan: Scan): void {
  for (const path of [CLEAN_MARKER, ...scan.segments.map((segment) => segment.path).reverse()]) {
    disk.runSync([{ kind: 'remove', path }, FLUSH_LOG_DIRECTORY]);
  }
}

/** One pass over all segments. */
class Scan {
  readonly segments: Segment[] = [];
  readonly epochs: EpochStart[] = [];
  readonly controlRecords: PlacedControlRecord[] = [];
  readonly cache: TailCache;
  readonly unproven = new UnprovenTail();
  endOffset = 0 as Offset;
  lastBodyCrc = 0;
  batches = 0;
  bytes = 0;
  cutBytes = 0;
  /** The end of the log at its clean stop; null: it was not stopped cleanly, or was written since. */
  readonly markedEnd: number | null;
  readonly #pool = new ArrayPool();
  readonly #disk: Disk;
  readonly #options: ResolvedLogOptions;

  constructor(disk: Disk, options: ResolvedLogOptions) {
    this.#disk = disk;
    this.#options = options;
    this.cache = new TailCache(options.tailCacheBytes);
    this.markedEnd = readCleanMarker(disk);
  }

  run(): void {
    const bases = listSegments(this.#disk);
    for (const [index, base] of bases.entries()) {
      if (index === 0) this.endOffset = base;
      else if (base !== this.endOffset) {
        throw corrupt(segmentPath(base), 0, `the segment before it ends at offset ${this.endOffset}`);
      }
      this.#segment(base, index === bases.length - 1);
    }
    const last = this.segments.at(-1);
    if (this.markedEnd !== null && last !== undefined && this.markedEnd !== this.endOffset) {
      throw corrupt(
        last.path,
        last.size,
        `the log was closed at offset ${this.markedEnd}, but ends at ${this.endOffset}`,
      );
    }
  }

  #segment(base: Offset, isLast: boolean): void {
    const { recoveryChunkBytes, indexIntervalBytes } = this.#options;
    const file = new ChunkedFile(this.#disk, segmentPath(base), recoveryChunkBytes);
    const segment = new Segment(base, file.size, indexIntervalBytes);
    this.segments.push(segment);
    if (isLast) this.cache.clear();
    let problem = this.#batch(file, segment, isLast);
    while (problem === null) problem = this.#batch(file, segment, isLast);
    this.bytes += segment.size;
    if (file.nextNonZero(segment.size) === null) return;
    this.#classifyDamage(file, segment.size, problem, isLast);
    sometimes('storage: torn tail cut');
    this.cutBytes += file.size - segment.size;
    segment.allocated = segment.size;
    this.#disk.runSync([
      { kind: 'truncate', path: file.path, size: segment.size },
      { kind: 'flush', path: file.path },
    ]);
  }

  /** Takes the next batch of the segment, or returns what is wrong with it. */
  #batch(file: ChunkedFile, segment: Segment, isLast: boolean): string | null {
    const found = scanBatch(file, segment.size, {
      endOffset: this.endOffset,
      epoch: this.epochs.at(-1)?.epoch ?? (0 as Epoch),
      bodyCrc: this.lastBodyCrc,
    });
    if (typeof found === 'string') return found;
    const { bytes, header } = found;
    const { baseOffset, endOffset, epoch, bodyCrc } = header;
    const level = laterLevel(header);
    if (level !== null) throw fromLaterRelease(segment.path, segment.size, level);
    if (header.control) this.#control(bytes, segment, baseOffset);
    const position = segment.add(baseOffset, endOffset, header.length, bodyCrc);
    if (this.epochs.at(-1)?.epoch !== epoch) this.epochs.push({ epoch, startOffset: baseOffset });
    this.endOffset = endOffset;
    this.lastBodyCrc = bodyCrc;
    this.batches++;
    // All earlier segments were flushed before the last one was begun.
    if (!isLast) return null;
    const kept = this.#pool.copy(bytes);
    this.unproven.add(segment.path, position, header, kept);
    this.cache.add({ baseOffset, endOffset, bodyCrc, bytes: kept });
    this.cache.trim(endOffset);
    return null;
  }

  #control(bytes: Uint8Array, segment: Segment, baseOffset: Offset): void {
    const decoded = readable(segment, () => decodeBatch(bytes));
    if (decoded.kind !== 'control') return;
    for (const [index, record] of decoded.records.entries()) {
      if (record.kind === 'KRaftVersion' || record.kind === 'Voters') {
        this.controlRecords.push({ offset: baseOffset + index, record });
      } else if (record.kind !== 'LeaderChange') {
        throw corrupt(segment.path, segment.size, `a ${record.kind} record is not allowed in the log`);
      }
    }
  }

  /** Throws unless the bad bytes at `position` may be an incomplete end (invariant 1). */
  #classifyDamage(file: ChunkedFile, position: number, problem: string, isLast: boolean): void {
    const format = foreignFormat(file.at(position, BATCH_HEADER_BYTES));
    // Data in an unknown format is not an incomplete end.
    if (format !== null) throw fromLaterRelease(file.path, position, format);
    const proof = proofOfDamage(file, position, this.endOffset, { isLast, wasClosed: this.markedEnd !== null });
    if (proof === null) return;
    throw corrupt(file.path, position, `${problem}${proof}; the log is intact up to offset ${this.endOffset}`);
  }
}

/** Reports records that cannot be read, in spite of valid checksums, as corruption. */
function readable<T>({ path, size }: Segment, read: () => T): T {
  try {
    return read();
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    throw corrupt(path, size, `its records cannot be read: ${thrown.message}`);
  }
}

function corrupt(path: string, position: number, what: string): QuorateError {
  return new QuorateError('CORRUPT', `${path} is corrupt at byte ${position}: ${what}. ${ADVICE}.`);
}
