/**
 * The log of one node. Appended batches get their headers and checksums here, can be read at once, and are written to
 * the disk in groups.
 *
 * Invariants:
 * 1. The log contains the offsets [startOffset, endOffset) without a gap.
 * 2. Everything that is not durable is in memory; reads never depend on a write in progress.
 * 3. Every batch contains the body checksum of the one before it, or 0 if this node did not know it. A batch with a
 *    wrong one is refused.
 */

import { assert, broken } from '../../../base/assert.ts';
import { ArrayPool } from '../../../base/bytes.ts';
import { sometimes } from '../../../base/coverage.ts';
import { QuorateError } from '../../../base/error.ts';
import type { Epoch, Offset, OffsetAndEpoch } from '../../../base/ids.ts';
import type { BatchToAppend } from '../../../raft/events.ts';
import type { RestoredLog } from '../../../raft/log-view.ts';
import type { StoredBatch } from '../../../raft/messages.ts';
import {
  type BatchHeader,
  chains,
  readBatchHeader,
  sealBatch,
  type UnsealedBatch,
} from '../../../schema/bytes/batch.ts';
import { encodeControlRecords } from '../../../schema/bytes/control-records.ts';
import type { Disk } from '../disk.ts';
import { type LogOptions, type ResolvedLogOptions, resolveLogOptions } from './log-options.ts';
import { locateEnd, type ReadResult, readBatches } from './log-reader.ts';
import { type LogEvents, LogWriter } from './log-writer.ts';
import { type RecoveredLog, type RecoveryReport, recoverLog } from './recovery.ts';
import type { Segment } from './segment.ts';
import type { TailCache } from './tail-cache.ts';

export type { ReadResult } from './log-reader.ts';

/** What consensus needs to know about the log to start. All of it is durable. */
type LogState = Omit<RestoredLog, 'quorumState' | 'committedOffset'>;

/** The members of the log that do not change it. */
export type ReadonlyLog = Pick<
  MetadataLog,
  'bytesFrom' | 'durableEndOffset' | 'endOffset' | 'hasSpace' | 'read' | 'readCached' | 'startOffset'
>;

/** The log of one node. */
export class MetadataLog {
  /** The result of recovery, for the start of consensus. It is not updated afterwards. */
  readonly recovered: LogState;
  readonly #pool = new ArrayPool();
  readonly #disk: Disk;
  readonly #cache: TailCache;
  readonly #writer: LogWriter;
  #startOffset: Offset;
  #endOffset: Offset;
  #lastEpoch: Epoch;
  #lastBodyCrc: number;
  #generation = 0;
  /** Increases with every truncation and restart: a disk read that one of them overtook starts again. */
  #cuts = 0;

  private constructor(disk: Disk, options: ResolvedLogOptions, events: LogEvents, found: RecoveredLog) {
    this.#disk = disk;
    this.#cache = found.cache;
    this.#startOffset = found.startOffset;
    this.#endOffset = found.endOffset;
    this.#lastEpoch = found.epochs.at(-1)?.epoch ?? found.snapshotId?.epoch ?? (0 as Epoch);
    this.#lastBodyCrc = found.lastBodyCrc;
    this.#writer = new LogWriter(disk, options, events, found);
    this.recovered = {
      logStartOffset: found.startOffset,
      logEndOffset: found.endOffset,
      epochs: found.epochs,
      latestSnapshotId: found.snapshotId,
      controlRecords: found.controlRecords,
    };
  }

  /** Reads the log from its disk, cuts off an incomplete end, and opens it. Throws CORRUPT with file and position. */
  static recover(
    disk: Disk,
    options: LogOptions & LogEvents,
  ): { readonly log: MetadataLog; readonly report: RecoveryReport } {
    const resolved = resolveLogOptions(options);
    const found = recoverLog(disk, resolved);
    return { log: new MetadataLog(disk, resolved, options, found), report: found.report };
  }

  get startOffset(): Offset {
    return this.#startOffset;
  }

  /** Exclusive. */
  get endOffset(): Offset {
    return this.#endOffset;
  }

  /** Everything below this offset is durable. */
  get durableEndOffset(): Offset {
    return this.#writer.durableEnd;
  }

  /** False: reserving space has failed, and has not succeeded since. */
  get hasSpace(): boolean {
    return this.#writer.hasSpace;
  }

  /**
   * Appends a batch and returns its bytes as stored. They can be read at once; {@link flush} makes them durable.
   * Fetched batches must have passed `splitBatches`. Until the batch is durable, the local part of its header may still
   * change.
   */
  append(batch: BatchToAppend, wallMs: number, metadataVersion: number): Uint8Array {
    const { baseOffset: base, endOffset: end, epoch } = batch;
    if (base !== this.#endOffset) broken(`log invariant 1: a batch at ${base} does not follow ${this.#endOffset}`);
    if (epoch < this.#lastEpoch) broken(`log: epoch ${epoch} cannot follow epoch ${this.#lastEpoch}`);
    const bytes = this.#bytesOf(batch, wallMs, metadataVersion);
    const header = readBatchHeader(bytes);
    if (!chains(this.#lastBodyCrc, header)) throw notChained(header, this.#lastBodyCrc);
    const { bodyCrc, baseOffset, endOffset } = header;
    if (endOffset !== end) broken(`log invariant 1: a batch ends at ${endOffset}, not at ${end}`);
    const cached = { baseOffset, endOffset, bodyCrc, bytes };
    this.#cache.add(cached);
    this.#cache.trim(this.#writer.durableEnd);
    this.#writer.enqueue(cached);
    this.#endOffset = endOffset;
    this.#lastEpoch = epoch;
    this.#lastBodyCrc = bodyCrc;
    return bytes;
  }

  /** Writes and flushes what was appended. If a flush is running, the next one starts by itself after it. */
  flush(): void {
    this.#writer.flush();
  }

  /**
   * Truncates the log to `endOffset`, the end of a batch. From here on only completions with `generation` count; one
   * follows when the truncation is durable.
   */
  truncate(endOffset: Offset, generation: number): void {
    const inLog = endOffset >= this.#startOffset && endOffset <= this.#endOffset;
    assert(inLog, `log invariant 1: cannot truncate ${this.#startOffset}..${this.#endOffset} to ${endOffset}`);
    this.#nextGeneration(generation);
    const { segments, handedEnd } = this.#writer;
    const index = segments.findLastIndex((segment) => segment.baseOffset < endOffset);
    const segment = segments[index];
    const inFile = segment !== undefined && endOffset <= segment.endOffset;
    const end = inFile ? locateEnd(this.#disk, segment, this.#cache, endOffset) : null;
    const before = this.#cache.find(endOffset - 1);
    this.#lastBodyCrc = end?.bodyCrc ?? before?.bodyCrc ?? 0;
    this.#lastEpoch = 0 as Epoch;
    this.#cache.cut(endOffset);
    this.#endOffset = endOffset;
    this.#writer.cutPending(endOffset, generation);
    if (handedEnd !== null && endOffset < handedEnd) this.#writer.cutDisk(endOffset, index, end?.position ?? 0);
    this.#writer.settle();
  }

  /**
   * Replaces the log by the snapshot with that id, which must be durable already. The log is empty then and continues
   * there.
   */
  restartAt(snapshotId: OffsetAndEpoch, generation: number): void {
    this.#nextGeneration(generation);
    this.#cache.clear();
    this.#startOffset = snapshotId.offset;
    this.#endOffset = snapshotId.offset;
    this.#lastEpoch = snapshotId.epoch;
    this.#lastBodyCrc = 0;
    this.#writer.restartAt(snapshotId.offset, generation);
  }

  /**
   * Removes segments that end at or before `offset`, the end of a durable snapshot, as long as about `keepBytes`
   * remain. The last segment always stays. Returns the new start of the log.
   */
  removeBefore(offset: Offset, keepBytes = 0): Offset {
    const { segments } = this.#writer;
    let count = 0;
    let left = segments.reduce((bytes, segment) => bytes + segment.size, 0);
    while (count < segments.length - 1) {
      const oldest = segments[count];
      if (oldest === undefined || oldest.endOffset > offset || left - oldest.size < keepBytes) break;
      left -= oldest.size;
      count++;
    }
    if (count > 0) {
      this.#startOffset = segments[count]?.baseOffset ?? this.#startOffset;
      this.#writer.removeOldest(count);
    }
    return this.#startOffset;
  }

  /** The files that have durable records, and are not known to be gone. */
  durablePaths(): readonly string[] {
    const { segments, durableEnd } = this.#writer;
    return segments.filter(({ baseOffset, isGone }) => baseOffset < durableEnd && !isGone).map(({ path }) => path);
  }

  /** Another program has removed these files. If the last segment is among them, the next batch begins a new one. */
  noteGone(paths: readonly string[]): void {
    for (const segment of this.#writer.segments) segment.isGone ||= segment.size > 0 && paths.includes(segment.path);
  }

  /** The end of the last segment that is gone; null: none is. */
  get goneEndOffset(): Offset | null {
    return this.#writer.segments.findLast(({ isGone }) => isGone)?.endOffset ?? null;
  }

  /** Lets the log start after the segments that are gone, if they end at or before `offset`, as in `removeBefore`. */
  dropGone(offset: Offset): void {
    const { goneEndOffset } = this;
    if (goneEndOffset === null || goneEndOffset > offset) return;
    this.#startOffset = goneEndOffset;
    this.#writer.removeOldest(this.#writer.segments.findLastIndex(({ isGone }) => isGone) + 1);
  }

  get isRemovingFiles(): boolean {
    return this.#writer.isRemovingFiles;
  }

  /** Whether this batch begins at the end of the log, but follows another batch than the last one here. */
  isContradictedBy({ baseOffset, bytes }: StoredBatch): boolean {
    return baseOffset === this.#endOffset && !chains(this.#lastBodyCrc, readBatchHeader(bytes));
  }

  /** The stored bytes from `fromOffset`, the end of a batch, on. It blocks while it reads those that are not cached. */
  readToEndSync(fromOffset: Offset): Uint8Array[] {
    const cachedFrom = Math.max(fromOffset, this.#cache.startOffset ?? this.#endOffset) as Offset;
    const positionIn = (segment: Segment, at: Offset): number => {
      if (at <= segment.baseOffset) return 0;
      return at >= segment.endOffset ? segment.size : locateEnd(this.#disk, segment, this.#cache, at).position;
    };
    const stored = this.#writer.segments.flatMap((segment) => {
      const [from, to] = [positionIn(segment, fromOffset), positionIn(segment, cachedFrom)];
      return from < to ? [this.#disk.readSync(segment.path, from, to - from)] : [];
    });
    return [...stored, ...(this.readCached(cachedFrom, this.#endOffset, Number.POSITIVE_INFINITY) ?? [])];
  }

  /** About how many bytes of the log on disk are at or after `offset`. */
  bytesFrom(offset: Offset): number {
    let bytes = 0;
    for (const segment of this.#writer.segments)
      if (segment.endOffset > offset) bytes += segment.size - segment.floor(offset).position;
    return bytes;
  }

  /** Tries again to reserve space; {@link hasSpace} shows the result later. */
  retrySpace(): void {
    this.#writer.retrySpace();
  }

  /**
   * Returns complete batches if they are in memory, null otherwise: from the one that contains `fromOffset`, none
   * beyond `endOffset`, at least one, and about `maxBytes` in total.
   */
  readCached(fromOffset: Offset, endOffset: Offset, maxBytes: number): Uint8Array[] | null {
    if (fromOffset >= Math.min(endOffset, this.#endOffset)) return [];
    return this.#cache.read(fromOffset, endOffset, maxBytes);
  }

  /**
   * Like {@link readCached}, but also reads from disk. Calls back once, at once or later. Fails with
   * POSITION_OUT_OF_RANGE below the log start, and with CORRUPT for bad bytes.
   */
  read(fromOffset: Offset, endOffset: Offset, maxBytes: number, done: (result: ReadResult) => void): void {
    const cached = this.readCached(fromOffset, endOffset, maxBytes);
    if (cached !== null) {
      done(cached);
      return;
    }
    const segment = this.#writer.segments.findLast((candidate) => candidate.baseOffset <= fromOffset);
    if (segment === undefined || fromOffset < this.#startOffset) {
      const what = `offset ${fromOffset} is before the start of the log, ${this.#startOffset}`;
      done(new QuorateError('POSITION_OUT_OF_RANGE', what));
      return;
    }
    const cuts = this.#cuts;
    const cacheStart = this.#cache.startOffset ?? this.#endOffset;
    const end = Math.min(endOffset, cacheStart, segment.endOffset) as Offset;
    readBatches(this.#disk, segment, fromOffset, end, maxBytes, (result) => {
      const overtaken = cuts !== this.#cuts || segment.baseOffset < this.#startOffset;
      if (overtaken) sometimes('storage: read overtaken by a cut');
      if (overtaken) this.read(fromOffset, endOffset, maxBytes, done);
      else done(result);
    });
  }

  /** Flushes, writes the marker of a clean stop, and calls back. Nothing may be appended after this call. */
  close(done: () => void): void {
    this.#writer.close(done);
  }

  #nextGeneration(generation: number): void {
    assert(generation > this.#generation, `log: generation ${generation} cannot follow ${this.#generation}`);
    this.#generation = generation;
    this.#cuts++;
  }

  #bytesOf(batch: BatchToAppend, wallMs: number, metadataVersion: number): Uint8Array {
    // A copy, because the local part of its header will be overwritten.
    if (batch.kind === 'stored') return this.#pool.copy(batch.batch.bytes);
    const control = batch.kind === 'control';
    const unsealed: UnsealedBatch = {
      baseOffset: batch.baseOffset,
      offsetSpan: batch.endOffset - batch.baseOffset,
      epoch: batch.epoch,
      appendTimeMs: wallMs,
      metadataVersion,
      prevBodyCrc: this.#lastBodyCrc,
      durableEndOffset: this.#writer.durableEnd,
      control,
      recordCount: control ? batch.records.length : batch.draft.recordCount,
      transactional: !control && batch.draft.transactional,
      payload: control ? encodeControlRecords(batch.records) : batch.draft.payload,
    };
    return sealBatch(unsealed, this.#pool);
  }
}

function notChained({ baseOffset, prevBodyCrc }: BatchHeader, lastBodyCrc: number): QuorateError {
  const what = `the batch at offset ${baseOffset} does not follow the log: it names ${prevBodyCrc}`;
  return new QuorateError('CORRUPT', `${what} as the checksum of the batch before it, which is ${lastBodyCrc}`);
}
