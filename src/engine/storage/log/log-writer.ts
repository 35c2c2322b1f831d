/**
 * Writes the log to its disk. Owns the segments, the batches that wait, and the one disk job that runs at any time: a
 * group of batches (one write, one flush), a new segment, more space, a truncation, a removal.
 *
 * Invariants:
 * 1. At most one job runs at a time. Requests that come meanwhile wait, and are done in an order that keeps the files
 *    valid: removals and truncations before any write.
 * 2. A batch is written only into space that was reserved before, so that a lack of space shows there. Some file
 *    systems do not keep this promise (those that never overwrite, thin volumes, quotas over a network). If a group
 *    fails for lack of space, its part on disk is cut off and it is written again as a whole, since the system forgets
 *    data whose flush has failed.
 * 3. A segment is used only after its directory entry and everything before it are durable.
 * 4. Completions are reported with the generation in which their group was begun.
 * 5. The marker of a clean stop is durably removed before anything is written.
 */

import { assert } from '../../../base/assert.ts';
import { sometimes } from '../../../base/coverage.ts';
import type { Offset } from '../../../base/ids.ts';
import { stampDurableEnd } from '../../../schema/bytes/batch.ts';
import type { Disk, DiskError, DiskOp } from '../disk.ts';
import { CLEAN_MARKER, FLUSH_LOG_DIRECTORY, segmentPath } from '../layout.ts';
import type { ResolvedLogOptions } from './log-options.ts';
import { LogSpace, type SpaceJob } from './log-space.ts';
import { Segment } from './segment.ts';
import type { CachedBatch } from './tail-cache.ts';

/** Maximum size of a group, except for its last batch: it is copied into one buffer in one go. */
const MAX_GROUP_BYTES = 2 * 1024 * 1024;

/** What the log reports to its owner. Never called from within a call to the log. */
export interface LogEvents {
  /** Every batch below `endOffset` is durable, if `generation` is still the current one. */
  onPersisted(generation: number, endOffset: Offset): void;
  /** The disk failed: the log does nothing more, and the node must stop. */
  onError(error: DiskError): void;
  /** The disk is full: batches that are appended from now on may wait forever. See `MetadataLog.retrySpace`. */
  onNoSpace(): void;
}

/** The result of recovery, with which the writer starts. */
export interface WriterStart {
  readonly segments: Segment[];
  readonly endOffset: Offset;
  /** The directory contains the marker of a clean stop. */
  readonly cleanMarker: boolean;
}

/** A group that is being written and flushed. */
interface Group {
  readonly batches: readonly CachedBatch[];
  readonly segment: Segment;
  /** Its first offset. */
  readonly startOffset: Offset;
  readonly position: number;
  readonly endOffset: Offset;
  readonly generation: number;
  /** The end of the part that is still in the log. */
  validEnd: Offset;
}

/** The jobs that were requested and have not begun, in the order in which they run. */
interface DueJobs {
  /** Files to remove, in this order. */
  removals: string[];
  /** The last segment must be shortened on disk. */
  truncation: boolean;
  /** The generation has changed, so the durable end must be reported for the new one. */
  report: boolean;
  /** The pending batches must be written and flushed. */
  flush: boolean;
}

/** Writes batches to the disk, in groups. */
export class LogWriter {
  readonly segments: Segment[];
  readonly #disk: Disk;
  readonly #options: ResolvedLogOptions;
  readonly #events: LogEvents;
  #pending: CachedBatch[] = [];
  #group: Group | null = null;
  /** `busy`: a job is running. `stopped`: the log is closed, or the disk has failed. */
  #state: 'idle' | 'busy' | 'stopped' = 'idle';
  #generation = 0;
  #durableEnd: Offset;
  readonly #space = new LogSpace();
  readonly #due: DueJobs = { removals: [], truncation: false, report: false, flush: false };
  /** The directory contains the marker of a clean stop. */
  #cleanMarker: boolean;
  /** The segment that is being created. `wanted`: false if it is no longer needed. */
  #rolling: { readonly baseOffset: Offset; wanted: boolean } | null = null;
  #closing: (() => void) | null = null;
  #isChangingFiles = false;

  constructor(disk: Disk, options: ResolvedLogOptions, events: LogEvents, start: WriterStart) {
    this.#disk = disk;
    this.#options = options;
    this.#events = events;
    this.segments = start.segments;
    this.#durableEnd = start.endOffset;
    this.#cleanMarker = start.cleanMarker;
  }

  /** Everything below this offset is durable. */
  get durableEnd(): Offset {
    return this.#durableEnd;
  }

  get hasSpace(): boolean {
    return this.#space.isAvailable;
  }

  /** Whether files that are no longer a part of the log may still be on disk. */
  get isRemovingFiles(): boolean {
    return this.#due.removals.length > 0 || this.#isChangingFiles;
  }

  /** The end of what was passed to the disk. */
  get handedEnd(): Offset | null {
    return this.segments.at(-1)?.endOffset ?? null;
  }

  /** Adds a batch that follows the last one; it is written with the next group. */
  enqueue(batch: CachedBatch): void {
    assert(this.#closing === null, 'cannot append to a log that is being closed');
    this.#pending.push(batch);
  }

  /** Starts a group with all waiting batches. If a group is being written, the next one starts by itself. */
  flush(): void {
    this.#due.flush = this.#pending.length > 0;
    this.#advance();
  }

  /** Tries again after a lack of space. */
  retrySpace(): void {
    if (this.#space.isAvailable) return;
    this.#space.retry();
    this.#due.flush = this.#pending.length > 0;
    this.#advance();
  }

  /** Drops waiting batches at or after `endOffset`; {@link cutDisk} cuts those on disk. */
  cutPending(endOffset: Offset, generation: number): void {
    this.#generation = generation;
    this.#pending = this.#pending.filter((batch) => batch.baseOffset < endOffset);
    if (this.#group !== null) sometimes('storage: cut while a group is being written');
    if (this.#group !== null) this.#group.validEnd = lower(this.#group.validEnd, endOffset);
    if (this.#rolling !== null && this.#rolling.baseOffset > endOffset) this.#rolling.wanted = false;
    this.#durableEnd = lower(this.#durableEnd, endOffset);
    this.#due.report = true;
  }

  /**
   * Cuts the files to `endOffset`, which is at `position` of the segment with that index. A report follows at the end.
   */
  cutDisk(endOffset: Offset, segmentIndex: number, position: number): void {
    for (const segment of this.segments.splice(segmentIndex + 1).reverse()) this.#due.removals.push(segment.path);
    this.segments[segmentIndex]?.cut(endOffset, position);
    if (this.#due.removals.length > 0) sometimes('storage: cut removes a segment');
    this.#due.truncation = true;
  }

  /** Starts what {@link cutPending} and {@link cutDisk} have requested. */
  settle(): void {
    this.#advance();
  }

  /** Removes the first `count` segments. */
  removeOldest(count: number): void {
    for (const segment of this.segments.splice(0, count)) this.#due.removals.push(segment.path);
    this.#advance();
  }

  /** Removes all segments and drops all waiting batches: the log continues at `offset`. */
  restartAt(offset: Offset, generation: number): void {
    this.cutPending(0 as Offset, generation);
    if (this.#rolling !== null) this.#rolling.wanted = false;
    for (const segment of this.segments.splice(0).reverse()) this.#due.removals.push(segment.path);
    this.#due.truncation = false;
    this.#durableEnd = offset;
    this.#advance();
  }

  /**
   * Flushes the waiting batches, writes the marker of a clean stop, then calls `done`. Without space, the waiting
   * batches are dropped.
   */
  close(done: () => void): void {
    assert(this.#closing === null, 'the log is already closed');
    this.#closing = done;
    this.#due.flush = this.#pending.length > 0;
    this.#advance();
  }

  /** Begins the next job, if there is one and none is running (invariant 1). */
  #advance(): void {
    if (this.#state !== 'idle') return;
    const files = this.#due.removals.length > 0 || this.#due.truncation;
    const write = this.#due.flush && this.#pending.length > 0;
    if (this.#space.isBlocked) {
      if (this.#closing !== null) this.#finish(this.#closing);
    } else if (this.#cleanMarker && (files || write)) this.#removeCleanMarker();
    else if (files) this.#changeFiles();
    else if (this.#due.report) this.#report();
    else if (write && this.#writeNext()) return;
    else if (this.#closing !== null) this.#finish(this.#closing);
    else if (!this.#cleanMarker) this.#reserveAhead();
  }

  #removeCleanMarker(): void {
    const removed = (): void => {
      this.#cleanMarker = false;
    };
    this.#run([{ kind: 'remove', path: CLEAN_MARKER }, FLUSH_LOG_DIRECTORY], removed, () =>
      this.#noSpace('change-files'),
    );
  }

  /**
   * Removes and cuts files. Each removal is durable before the next, so that no crash leaves a gap between segments.
   */
  #changeFiles(): void {
    const ops: DiskOp[] = [];
    for (const path of this.#due.removals) ops.push({ kind: 'remove', path }, FLUSH_LOG_DIRECTORY);
    const segment = this.segments.at(-1);
    const { size } = segment ?? { size: 0 };
    if (this.#due.truncation && segment !== undefined) {
      ops.push({ kind: 'truncate', path: segment.path, size }, { kind: 'flush', path: segment.path });
      segment.allocated = size;
    }
    const { removals } = this.#due;
    this.#due.removals = [];
    this.#due.truncation = false;
    this.#isChangingFiles = true;
    this.#run(
      ops,
      () => {
        this.#isChangingFiles = false;
      },
      () => {
        this.#due.removals = [...removals, ...this.#due.removals];
        this.#due.truncation = true;
        this.#noSpace('change-files');
      },
    );
  }

  /** Reports a truncation: later, like everything else. */
  #report(): void {
    const written = (): void => {
      this.#due.report = false;
      this.#events.onPersisted(this.#generation, this.#durableEnd);
    };
    this.#run([], written, () => this.#noSpace('reserve'));
  }

  /** Writes a group, or first reserves space for one; false: there is no space. */
  #writeNext(): boolean {
    const first = this.#pending[0];
    if (first === undefined) return false;
    const segment = this.segments.at(-1);
    const { length } = first.bytes;
    const { segmentBytes, preallocateBytes } = this.#options;
    const isFull = segment === undefined || (segment.size > 0 && segment.size + length > segmentBytes);
    const { mayReserve } = this.#space;
    if (isFull || segment.isGone) return mayReserve && this.#roll(first);
    const fits = segment.size + length <= segment.allocated;
    const wanted = Math.max(
      segment.size + length,
      Math.min(segment.size + Math.ceil(preallocateBytes / 4), segmentBytes),
    );
    if (mayReserve && segment.allocated < wanted) return this.#reserve(segment, wanted);
    if (!fits) return false;
    this.#writeGroup(segment);
    return true;
  }

  #writeGroup(segment: Segment): void {
    const { size: position, endOffset: startOffset } = segment;
    const available = Math.min(
      segment.allocated,
      Math.max(this.#options.segmentBytes, segment.size + firstLength(this.#pending)),
    );
    const batches: CachedBatch[] = [];
    for (const batch of this.#pending) {
      const isLarge = batches.length > 0 && segment.size - position >= MAX_GROUP_BYTES;
      if (isLarge || segment.size + batch.bytes.length > available) break;
      stampDurableEnd(batch.bytes, this.#durableEnd);
      segment.add(batch.baseOffset, batch.endOffset, batch.bytes.length, batch.bodyCrc);
      batches.push(batch);
    }
    this.#pending = this.#pending.slice(batches.length);
    const { path, endOffset } = segment;
    const generation = this.#generation;
    const group: Group = { segment, startOffset, position, batches, endOffset, generation, validEnd: endOffset };
    this.#group = group;
    const chunks = batches.map(({ bytes }) => bytes);
    const written = (): void => {
      this.#group = null;
      // A truncation below the durable end has already lowered both that end and validEnd.
      this.#durableEnd = Math.max(this.#durableEnd, Math.min(group.validEnd, group.endOffset)) as Offset;
      this.#due.flush = this.#pending.length > 0;
      this.#space.written();
      this.#events.onPersisted(group.generation, group.endOffset);
    };
    const ops: DiskOp[] = [
      { kind: 'write', path, position, chunks },
      { kind: 'flush', path },
    ];
    this.#run(ops, written, () => this.#takeBack(group));
  }

  /** There was not enough space for a group: all its batches that are still in the log wait again. */
  #takeBack({ batches, segment, startOffset, position, validEnd }: Group): void {
    sometimes('storage: no space where it was reserved');
    this.#group = null;
    this.#pending = [...batches.filter((batch) => batch.endOffset <= validEnd), ...this.#pending];
    this.#due.flush = this.#pending.length > 0;
    if (segment === this.segments.at(-1)) {
      if (segment.size > position) segment.cut(startOffset, position);
      this.#due.truncation = true;
    }
    this.#noSpace('write');
  }

  /** Creates the segment that begins with `first`. */
  #roll(first: CachedBatch): boolean {
    sometimes('storage: new segment');
    const { baseOffset } = first;
    const path = segmentPath(baseOffset);
    const to = this.#roundedUp(first.bytes.length);
    const rolling = { baseOffset, wanted: true };
    this.#rolling = rolling;
    const ops: DiskOp[] = [{ kind: 'preallocate', path, from: 0, to }, { kind: 'flush', path }, FLUSH_LOG_DIRECTORY];
    const created = (): void => {
      this.#rolling = null;
      this.#spaceReserved();
      if (rolling.wanted) this.segments.push(new Segment(baseOffset, to, this.#options.indexIntervalBytes));
      else {
        sometimes('storage: new segment no longer wanted');
        this.#due.removals.unshift(path);
      }
    };
    const failed = (): void => {
      this.#rolling = null;
      // An incomplete segment must be removed: after a later truncation, its name could be wrong.
      this.#due.removals.unshift(path);
      this.#noSpace('reserve');
    };
    this.#run(ops, created, failed);
    return true;
  }

  /** Reserves space up to at least `needed`. */
  #reserve(segment: Segment, needed: number): boolean {
    const { path, allocated } = segment;
    const to = this.#roundedUp(needed);
    const reserved = (): void => {
      segment.allocated = to;
      this.#spaceReserved();
    };
    this.#run([{ kind: 'preallocate', path, from: allocated, to }], reserved, () => this.#noSpace('reserve'));
    return true;
  }

  /** Keeps half a step of space in reserve, so that a lack of space shows early. */
  #reserveAhead(): void {
    const segment = this.segments.at(-1);
    if (segment === undefined || segment.isGone || !this.#space.mayReserve) return;
    const { segmentBytes, preallocateBytes } = this.#options;
    const wanted = Math.min(segment.size + Math.ceil(preallocateBytes / 2), segmentBytes);
    if (segment.allocated < wanted) this.#reserve(segment, wanted);
    else this.#spaceReserved();
  }

  #spaceReserved(): void {
    this.#space.reserved(this.#pending.length > 0);
  }

  #noSpace(job: SpaceJob): void {
    sometimes('storage: no space for the log');
    this.#space.failed(job);
    this.#events.onNoSpace();
  }

  #finish(done: () => void): void {
    this.#closing = null;
    this.#state = 'stopped';
    const last = this.segments.at(-1);
    const text = new TextEncoder().encode(`${JSON.stringify({ endOffset: last?.endOffset ?? this.#durableEnd })}\n`);
    const ops: DiskOp[] = [
      { kind: 'write', path: CLEAN_MARKER, position: 0, chunks: [text] },
      { kind: 'flush', path: CLEAN_MARKER },
      FLUSH_LOG_DIRECTORY,
    ];
    // If files could not be cut, a marker would be wrong.
    this.#disk.run('log', this.#cleanMarker || this.#space.isBlocked ? [] : ops, (error) => {
      if (error !== null && error.code !== 'NO_SPACE') this.#events.onError(error);
      else done();
    });
  }

  #run(ops: readonly DiskOp[], then: () => void, noSpace: () => void): void {
    this.#state = 'busy';
    this.#disk.run('log', ops, (error) => {
      this.#state = 'idle';
      if (error === null) then();
      else if (error.code === 'NO_SPACE') noSpace();
      else {
        this.#state = 'stopped';
        this.#events.onError(error);
        return;
      }
      this.#advance();
    });
  }

  #roundedUp(size: number): number {
    const { preallocateBytes } = this.#options;
    return Math.ceil(size / preallocateBytes) * preallocateBytes;
  }
}

function lower(a: Offset, b: Offset): Offset {
  return a < b ? a : b;
}

function firstLength(pending: readonly CachedBatch[]): number {
  return pending[0]?.bytes.length ?? 0;
}
