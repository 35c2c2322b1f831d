/**
 * The log of one node as its disk was told to write it. It is read from the writes themselves, and does not depend on
 * what the node's own code keeps. It knows where the bytes of each batch are, so durability can be looked up in the
 * durable image.
 */

import { compareOffsetAndEpoch, type OffsetAndEpoch } from '../../../src/base/ids.ts';
import type { DiskOp } from '../../../src/engine/storage/disk.ts';
import { LOG_DIRECTORY, snapshotIdOf } from '../../../src/engine/storage/layout.ts';
import { bodyIsIntact, chains, tryReadBatchHeader } from '../../../src/schema/bytes/batch.ts';
import type { SimDirectory } from '../world/sim-directory.ts';

export interface LoggedBatch {
  readonly base: number;
  /** Exclusive. */
  readonly end: number;
  readonly epoch: number;
  /** Identifies this batch and everything before it. */
  readonly prefix: number;
  readonly path: string;
  readonly position: number;
  readonly length: number;
  /** As it was written. */
  readonly bytes: Uint8Array;
}

/** The end of the log before a batch, in terms that are the same for all logs. */
export type Place = Pick<LoggedBatch, 'end' | 'epoch' | 'prefix'>;

/** Called for each batch that is added to a log. `before` null: nothing precedes it. */
export type BatchSink = (batch: LoggedBatch, before: Place | null) => void;

/** The committed log up to an offset; null: nothing, or the offset is within a batch. */
export type CommittedBefore = (end: number) => Place | null;

const SEGMENT = /\.log$/;

export class LogMirror {
  readonly #sink: BatchSink;
  readonly #committedBefore: CommittedBefore;
  /** Complete snapshots that have their final name and have not been removed. */
  readonly #snapshots = new Map<string, OffsetAndEpoch>();
  #batches: LoggedBatch[] = [];
  /** How many batches, from the first on, are known to be durable. */
  #durableCount = 0;

  constructor(sink: BatchSink = () => {}, committedBefore: CommittedBefore = () => null) {
    this.#sink = sink;
    this.#committedBefore = committedBefore;
  }

  get endOffset(): number {
    const snapshots = [...this.#snapshots.values()].map(({ offset }) => offset);
    return Math.max(this.#batches.at(-1)?.end ?? 0, ...snapshots);
  }

  /** Records an operation that is about to be carried out. */
  note(op: DiskOp): void {
    switch (op.kind) {
      case 'write':
        if (SEGMENT.test(op.path)) this.#written(op.path, op.position, new Uint8Array(Buffer.concat(op.chunks)));
        break;
      case 'truncate':
        this.#forget((batch) => batch.path === op.path && batch.position + batch.length > op.size);
        break;
      case 'remove':
        this.#snapshots.delete(op.path);
        this.#removed(op.path);
        break;
      case 'rename':
        this.#named(op.to);
        this.#batches = this.#batches.map((batch) => (batch.path === op.from ? { ...batch, path: op.to } : batch));
        break;
      default:
        break;
    }
  }

  /**
   * Reads the log again from its files, up to the first gap: after a power loss, and after a restart up to the end that
   * recovery found.
   */
  rebuild(names: SimDirectory, logEndOffset: number): void {
    this.#batches = [];
    this.#durableCount = 0;
    this.#snapshots.clear();
    for (const [path] of names.files()) this.#named(path);
    let last: { readonly endOffset: number; readonly epoch: number; readonly bodyCrc: number } | null = null;
    for (const [path, file] of names.files()) {
      if (!SEGMENT.test(path)) continue;
      const bytes = file.volatile.read(0, file.volatile.size);
      for (let at = 0; at < bytes.length;) {
        const header = tryReadBatchHeader(bytes, at);
        if (typeof header === 'string' || at + header.length > bytes.length || !bodyIsIntact(bytes, at, header)) break;
        if (header.endOffset > logEndOffset) return;
        if (last !== null && !(header.baseOffset === last.endOffset && header.epoch >= last.epoch)) return;
        if (last !== null && !chains(last.bodyCrc, header)) return;
        this.#append(path, at, header, bytes.subarray(at, at + header.length));
        last = header;
        at += header.length;
      }
      if (last === null) return; // unreadable at its beginning, so the following segments do not count
    }
  }

  /** The epoch of the record before `end`, if a batch or a snapshot ends there; null: neither does. */
  epochEndingAt(end: number): number | null {
    const batch = this.#batches[firstEndingPast(this.#batches, end - 1)];
    return batch?.end === end ? batch.epoch : this.#snapshotEpoch(end);
  }

  /** The epoch of the record at an offset; null: unknown. */
  epochAt(offset: number): number | null {
    const batch = this.#batches[firstEndingPast(this.#batches, offset)];
    return batch !== undefined && batch.base <= offset ? batch.epoch : this.#snapshotEpoch(offset + 1);
  }

  /**
   * The epoch of a record that is no longer in the log, but in the snapshot before it; null: it was not the last of a
   * batch.
   */
  epochInSnapshot(offset: number): number | null {
    return this.#snapshotEpoch(offset + 1) ?? this.#committedBefore(offset + 1)?.epoch ?? null;
  }

  /**
   * The end of what would survive a power loss, whatever happens to unflushed bytes. A snapshot counts as everything
   * before its end.
   */
  durableEnd(names: SimDirectory): number {
    const end = this.#durableLogEnd(names);
    let newest: OffsetAndEpoch | null = null;
    for (const [path, id] of this.#snapshots) {
      if (newest !== null && compareOffsetAndEpoch(id, newest) < 0) continue;
      if (names.durableFile(path) !== undefined) newest = id;
    }
    if (newest === null) return end;
    // A log that contradicts the snapshot counts as removed.
    const last = this.#batches[firstEndingPast(this.#batches, newest.offset - 1)];
    const isReplaced = last !== undefined && last.base < newest.offset && last.epoch !== newest.epoch;
    return isReplaced ? newest.offset : Math.max(end, newest.offset);
  }

  #durableLogEnd(names: SimDirectory): number {
    while (this.#durableCount < this.#batches.length) {
      const batch = this.#batches[this.#durableCount] as LoggedBatch;
      if (!isDurable(names, batch)) break;
      this.#durableCount++;
    }
    return this.#durableCount === 0 ? (this.#batches[0]?.base ?? 0) : (this.#batches[this.#durableCount - 1]?.end ?? 0);
  }

  #named(path: string): void {
    if (!path.startsWith(`${LOG_DIRECTORY}/`)) return;
    const id = snapshotIdOf(path.slice(LOG_DIRECTORY.length + 1));
    if (id !== null && id.offset > 0) this.#snapshots.set(path, id);
  }

  #snapshotEpoch(end: number): number | null {
    for (const { offset, epoch } of this.#snapshots.values()) if (offset === end) return epoch;
    return null;
  }

  #written(path: string, position: number, bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length;) {
      const header = tryReadBatchHeader(bytes, at);
      // Anything other than batches (a marker, zeros) is not part of the log.
      if (typeof header === 'string') return;
      this.#forget((batch) => batch.end > header.baseOffset);
      this.#append(path, position + at, header, bytes.subarray(at, at + header.length));
      at += header.length;
    }
  }

  #append(
    path: string,
    position: number,
    header: { baseOffset: number; endOffset: number; epoch: number; bodyCrc: number; length: number },
    bytes: Uint8Array,
  ): void {
    // The content of a snapshot was committed, and is known.
    const before = this.#batches.at(-1) ?? (header.baseOffset === 0 ? null : this.#committedBefore(header.baseOffset));
    const batch: LoggedBatch = {
      base: header.baseOffset,
      end: header.endOffset,
      epoch: header.epoch,
      prefix: mix(before?.prefix ?? 0, header.bodyCrc),
      path,
      position,
      length: header.length,
      bytes,
    };
    this.#batches.push(batch);
    this.#sink(batch, before);
  }

  /** Drops the first outdated batch and all after it. */
  #forget(isGone: (batch: LoggedBatch) => boolean): void {
    let keep = this.#batches.length;
    while (keep > 0 && isGone(this.#batches[keep - 1] as LoggedBatch)) keep--;
    this.#batches.length = keep;
    this.#durableCount = Math.min(this.#durableCount, keep);
  }

  #removed(path: string): void {
    const first = this.#batches.findIndex((batch) => batch.path === path);
    if (first < 0) return;
    const last = this.#batches.findLastIndex((batch) => batch.path === path);
    if (first === 0 && last < this.#batches.length - 1) {
      this.#batches.splice(0, last + 1); // the old end of a log that a snapshot covers
      this.#durableCount = Math.max(0, this.#durableCount - last - 1);
    } else {
      this.#batches.length = first;
      this.#durableCount = Math.min(this.#durableCount, first);
    }
  }
}

function isDurable(names: SimDirectory, batch: LoggedBatch): boolean {
  const durable = names.durableFile(batch.path);
  if (durable === undefined || durable !== names.file(batch.path)) return false;
  // Compare with the data to be written, not with what can be read, because the write may have failed.
  return durable.durable.holds(batch.position, batch.bytes);
}

function mix(hash: number, word: number): number {
  let mixed = Math.imul(hash ^ word, 0x9e3779b1);
  mixed ^= mixed >>> 15;
  return Math.imul(mixed ^ (hash << 7), 0x85ebca6b) >>> 0;
}

/** The index of the first item that ends after `offset`. The items are in order. */
export function firstEndingPast(items: readonly { readonly end: number }[], offset: number): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((items[middle]?.end ?? 0) <= offset) low = middle + 1;
    else high = middle;
  }
  return low;
}
