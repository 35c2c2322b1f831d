/**
 * The files of a Kafka controller, as a stand-in opens and changes them. There is no retention: a migration is short.
 *
 * Invariants:
 * 1. After a power loss between any two operations, the files hold a snapshot and a prefix of a valid log after it,
 *    with every change that was complete. Kafka can start on them.
 * 2. Kafka's indexes and its list of epochs are removed before the first change, so that it builds them again from the
 *    log. It would trust stale ones, and if only some indexes were missing, it would skip the epochs of the others.
 * 3. `FLUSHED_OFFSET` is never above what is durable. A power loss can leave holes in a write of several batches; this
 *    file tells them from damage to acknowledged records, which stops the start.
 */
import { assertNever } from '../../base/assert.ts';
import { QuorateError } from '../../base/error.ts';
import { compareOffsetAndEpoch, type OffsetAndEpoch, offset, ZERO_EPOCH, ZERO_OFFSET } from '../../base/ids.ts';
import { replaceFileOps } from '../../engine/storage/atomic-file.ts';
import type { Disk, DiskOp, DiskReader } from '../../engine/storage/disk.ts';
import {
  FLUSH_LOG_DIRECTORY,
  LOG_DIRECTORY,
  PART_SUFFIX,
  QUORUM_STATE,
  segmentPath,
  snapshotIdOf,
  snapshotPath,
} from '../../engine/storage/layout.ts';
import type { CheckedBatch } from '../../net/kafka/log/checked-batch.ts';
import type { FileChange, KafkaSnapshot, StoredVoter } from './core/events.ts';
import { continues, endOf } from './core/followed-log.ts';
import { NOTHING_STORED } from './core/follower-core.ts';
import { checkedBatchesOf, corruptAt, firstSegmentFor, newestSnapshotId, segmentBases } from './kafka-log.ts';
import {
  kafkaQuorumStateText,
  NEW_QUORUM_STATE_FIELDS,
  type QuorumStateFields,
  readKafkaQuorumState,
  unknownVote,
} from './kafka-quorum-state.ts';

/** Kafka ignores this file. */
const FLUSHED_OFFSET = `${LOG_DIRECTORY}/stand-in-flushed-offset`;
const OFFSET_DIGITS = 20;
const EPOCH_CHECKPOINT = `${LOG_DIRECTORY}/leader-epoch-checkpoint`;
/** Indexes, the state of producers, and snapshots that were never finished. */
const DISPOSABLE = /\.(index|timeindex|txnindex|snapshot|part)$/;

export const SEGMENT_BYTES: number = 128 * 1024 * 1024;

interface Segment {
  readonly baseOffset: number;
  /** Where each batch ends, in the log and in the file. Empty for a segment that the snapshot covers. */
  readonly endOffsets: number[];
  readonly endPositions: number[];
}

export class KafkaFiles {
  readonly #segments: Segment[];
  readonly #segmentBytes: number;
  readonly #quorumFields: QuorumStateFields;
  #snapshotPaths: readonly string[];

  private constructor(
    segments: Segment[],
    snapshots: readonly string[],
    fields: QuorumStateFields,
    segmentBytes: number,
  ) {
    this.#segments = segments;
    this.#snapshotPaths = snapshots;
    this.#quorumFields = fields;
    this.#segmentBytes = segmentBytes;
  }

  /**
   * Reads the files, repairs what a crash has left, and flushes them: Kafka may have stopped before it did. Throws
   * CORRUPT before it changes anything.
   */
  static open(
    disk: Disk,
    segmentBytes: number = SEGMENT_BYTES,
  ): { readonly files: KafkaFiles; readonly stored: StoredVoter } {
    const { snapshot, segments, batches, isReplaced, endOffset, found } = readFiles(disk);
    const pathsOf = (isWanted: (name: string) => boolean): string[] =>
      disk.list(LOG_DIRECTORY).flatMap((name) => (isWanted(name) ? [`${LOG_DIRECTORY}/${name}`] : []));
    const snapshots = pathsOf((name) => snapshotIdOf(name) !== null);
    const files = new KafkaFiles(segments, snapshots, found?.fields ?? NEW_QUORUM_STATE_FIELDS, segmentBytes);
    const kept = [...snapshots, ...segments.map(pathOf), ...(found === null ? [] : [QUORUM_STATE])];
    const last = segments.at(-1);
    disk.runSync([
      { kind: 'makeDirectory', path: LOG_DIRECTORY },
      { kind: 'flushDirectory', path: '' },
      ...kept.map((path): DiskOp => ({ kind: 'flush', path })),
      FLUSH_LOG_DIRECTORY,
      ...replaceFileOps(FLUSHED_OFFSET, offsetText(endOffset)),
      ...pathsOf((name) => DISPOSABLE.test(name)).map((path): DiskOp => ({ kind: 'remove', path })),
      FLUSH_LOG_DIRECTORY,
      { kind: 'remove', path: EPOCH_CHECKPOINT },
      FLUSH_LOG_DIRECTORY,
      ...(isReplaced ? files.#removeSegmentsFrom(0) : last === undefined ? [] : trimOps(last)),
    ]);
    return { files, stored: { quorumState: found?.state ?? NOTHING_STORED.quorumState, snapshot, batches } };
  }

  /** Throws what `open` would throw, and changes nothing. */
  static check(disk: DiskReader): void {
    readFiles(disk);
  }

  /** Repairs what a crash of a stand-in has left, for other readers. Files that Kafka wrote last stay as they are. */
  static repair(disk: Disk): void {
    if (Number.isFinite(readFlushedOffset(disk))) KafkaFiles.open(disk);
  }

  /** Notes a change, and returns the operations that make it durable. They must run after those of earlier changes. */
  apply(change: FileChange): DiskOp[] {
    switch (change.kind) {
      case 'quorumState':
        return replaceFileOps(QUORUM_STATE, kafkaQuorumStateText(change.state, this.#quorumFields));
      case 'append':
        return this.#append(change.batches);
      case 'truncate':
        return this.#truncate(change.endOffset);
      case 'install':
        return this.#install(change.snapshot);
      default:
        return assertNever(change);
    }
  }

  #append(batches: readonly CheckedBatch[]): DiskOp[] {
    const [first] = batches;
    if (first === undefined) return [];
    let segment = this.#segments.at(-1);
    if (segment === undefined || sizeOf(segment) >= this.#segmentBytes) {
      segment = { baseOffset: first.baseOffset, endOffsets: [], endPositions: [] };
      this.#segments.push(segment);
    }
    const [path, position] = [pathOf(segment), sizeOf(segment)];
    for (const batch of batches) addBatch(segment, batch);
    return [
      { kind: 'write', path, position, chunks: batches.map(({ bytes }) => bytes) },
      { kind: 'flush', path },
      ...(position === 0 ? [FLUSH_LOG_DIRECTORY] : []),
      noteFlushed(endOffsetOf(segment)),
    ];
  }

  /** Keeps the batches that end at or before `endOffset`. */
  #truncate(endOffset: number): DiskOp[] {
    const removals = this.#removeSegmentsFrom(endOffset + 1);
    const last = this.#segments.at(-1);
    if (last === undefined) return removals;
    const count = last.endOffsets.findLastIndex((end) => end <= endOffset) + 1;
    last.endOffsets.length = count;
    last.endPositions.length = count;
    return [noteFlushed(endOffsetOf(last)), { kind: 'flush', path: FLUSHED_OFFSET }, ...removals, ...trimOps(last)];
  }

  /**
   * The log goes only when the snapshot has its name. What it has after the snapshot's end goes first: it is of an
   * older epoch, so it was never committed, and a reader must not take it for the log after the snapshot.
   */
  #install({ id, batches }: KafkaSnapshot): DiskOp[] {
    const path = snapshotPath(id);
    const part = `${path}${PART_SUFFIX}`;
    const older = this.#snapshotPaths;
    this.#snapshotPaths = [path];
    return [
      { kind: 'write', path: part, position: 0, chunks: batches.map(({ bytes }) => bytes) },
      { kind: 'flush', path: part },
      ...this.#truncate(id.offset),
      { kind: 'rename', from: part, to: path },
      FLUSH_LOG_DIRECTORY,
      ...this.#removeSegmentsFrom(0),
      ...older.map((old): DiskOp => ({ kind: 'remove', path: old })),
      FLUSH_LOG_DIRECTORY,
    ];
  }

  /** From the end, and each durably, so that no gap can appear. */
  #removeSegmentsFrom(baseOffset: number): DiskOp[] {
    const removed = this.#segments.splice(this.#segments.findLastIndex((one) => one.baseOffset < baseOffset) + 1);
    return removed.reverse().flatMap((one): DiskOp[] => [{ kind: 'remove', path: pathOf(one) }, FLUSH_LOG_DIRECTORY]);
  }
}

function readFiles(disk: DiskReader) {
  const id = newestSnapshotId(disk);
  const snapshot = id === null ? null : { id, batches: readSnapshot(disk, id) };
  const start = id ?? { offset: ZERO_OFFSET, epoch: ZERO_EPOCH };
  const { segments, batches, isReplaced } = readLog(disk, start);
  const endOffset = batches.at(-1)?.endOffset ?? start.offset;
  const found = readKafkaQuorumState(disk);
  if (found === null && endOffset > 0) throw unknownVote('missing');
  return { snapshot, segments, batches, isReplaced, endOffset, found };
}

function readSnapshot(disk: DiskReader, id: OffsetAndEpoch): CheckedBatch[] {
  const batches: CheckedBatch[] = [];
  for (const found of checkedBatchesOf(disk, snapshotPath(id))) {
    if ('problem' in found) throw corruptAt(snapshotPath(id), found.position, found.problem);
    batches.push(copyOf(found.batch));
  }
  return batches;
}

/** Reads the log after the snapshot that ends at `start`. `isReplaced`: the snapshot is newer than all of the log. */
function readLog(
  disk: DiskReader,
  start: OffsetAndEpoch,
): { readonly segments: Segment[]; readonly batches: readonly CheckedBatch[]; readonly isReplaced: boolean } {
  const bases = segmentBases(disk);
  const segments = bases.map((baseOffset): Segment => ({ baseOffset, endOffsets: [], endPositions: [] }));
  const first = firstSegmentFor(bases, start.offset);
  const flushedOffset = readFlushedOffset(disk);
  const batches: CheckedBatch[] = [];
  let end: OffsetAndEpoch = { offset: offset(Math.min(bases[first] ?? start.offset, start.offset)), epoch: ZERO_EPOCH };
  let hasBatches = false;
  for (const segment of segments.slice(first)) {
    const path = pathOf(segment);
    if (segment.baseOffset !== end.offset) throw corruptAt(path, 0, `the log before it ends at offset ${end.offset}`);
    for (const found of checkedBatchesOf(disk, path)) {
      if ('batch' in found && continues(end, found.batch)) {
        addBatch(segment, found.batch);
        [end, hasBatches] = [endOf(found.batch), true];
        if (end.offset > start.offset) batches.push(copyOf(found.batch));
        continue;
      }
      const isTorn =
        end.offset >= flushedOffset || ('problem' in found && found.isLast && !Number.isFinite(flushedOffset));
      if (segment === segments.at(-1) && isTorn) break;
      const problem = 'problem' in found ? found.problem : `the batch does not follow offset ${end.offset}`;
      throw corruptAt(path, found.position, problem);
    }
  }
  if (hasBatches ? compareOffsetAndEpoch(end, start) < 0 : end.offset < start.offset)
    return { segments, batches: [], isReplaced: true };
  if (batches[0] === undefined ? end.offset !== start.offset : !continues(start, batches[0]))
    throw new QuorateError('CORRUPT', `the log does not continue the snapshot ${snapshotPath(start)}`);
  return { segments, batches, isReplaced: false };
}

/** Infinity: Kafka was the last to write. 0: the file itself was being written. */
function readFlushedOffset(disk: DiskReader): number {
  // Kafka writes its list of epochs again when it starts on the files.
  if (disk.size(FLUSHED_OFFSET) === null || disk.size(EPOCH_CHECKPOINT) !== null) return Number.POSITIVE_INFINITY;
  const text = new TextDecoder().decode(disk.readSync(FLUSHED_OFFSET, 0, 2 * OFFSET_DIGITS));
  const value = Number(text.slice(0, OFFSET_DIGITS));
  return Number.isSafeInteger(value) && text === offsetText(value) ? value : 0;
}

/** The number twice, so that a mixture of two writes is noticed. */
function offsetText(value: number): string {
  return String(value).padStart(OFFSET_DIGITS, '0').repeat(2);
}

function noteFlushed(endOffset: number): DiskOp {
  return {
    kind: 'write',
    path: FLUSHED_OFFSET,
    position: 0,
    chunks: [new TextEncoder().encode(offsetText(endOffset))],
  };
}

/** Cuts the file after its last batch. */
function trimOps(segment: Segment): DiskOp[] {
  const path = pathOf(segment);
  return [
    { kind: 'truncate', path, size: sizeOf(segment) },
    { kind: 'flush', path },
  ];
}

function addBatch(segment: Segment, { endOffset, bytes }: CheckedBatch): void {
  segment.endPositions.push(sizeOf(segment) + bytes.length);
  segment.endOffsets.push(endOffset);
}

function copyOf(batch: CheckedBatch): CheckedBatch {
  return { ...batch, bytes: new Uint8Array(batch.bytes) };
}

function pathOf({ baseOffset }: Segment): string {
  return segmentPath(offset(baseOffset));
}

function sizeOf({ endPositions }: Segment): number {
  return endPositions.at(-1) ?? 0;
}

function endOffsetOf({ baseOffset, endOffsets }: Segment): number {
  return endOffsets.at(-1) ?? baseOffset;
}
