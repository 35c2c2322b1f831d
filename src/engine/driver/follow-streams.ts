/**
 * Sends the stable log to its followers: brokers, tools, Kafka listeners. Stored batches are sent as they are, and are
 * read once from the log's cache for all followers at the same position. A follower that does not read costs only the
 * memory of its position.
 *
 * Invariants:
 * 1. A follower gets contiguous batches, each once, and nothing at or above the stable offset; the first batch begins
 *    at its position or contains it.
 * 2. At most one read is in progress for each stream, and none while its sink is full.
 * 3. Bytes with a wrong checksum are never sent: the node stops.
 * 4. A client gets no record and no snapshot beyond its permit, and its stream ends with its right.
 * 5. A position that the leader has lost is never waited for, because the log would reach it with other records.
 */

import { FairLimiter } from '../../base/collections/fair-limiter.ts';
import { sometimes } from '../../base/coverage.ts';
import { type Failure, failure, isFailure, QuorateError } from '../../base/error.ts';
import { type Offset, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import type { BoundUse } from '../../base/limiter.ts';
import { type AppliedState, StreamPermit } from '../../controller/access/stream-permit.ts';
import type { Raft } from '../../raft/raft.ts';
import { readBatchHeader } from '../../schema/bytes/batch.ts';
import type { ReadResult } from '../storage/log/log.ts';
import type { SnapshotFile } from '../storage/snapshot-files.ts';
import type { DriverContext } from './context.ts';
import type { LossGuard } from './forgetting/loss-guard.ts';
import type { Machine } from './machine.ts';
import { FOLLOW_MESSAGE_BYTES } from './options.ts';
import type { FollowHandle, FollowSink, LocalFollowRequest } from './ports.ts';
import type { Snapshots } from './snapshots/snapshots.ts';

interface Dependencies extends Pick<DriverContext, 'fatal' | 'leader' | 'log' | 'options' | 'stableOffset' | 'wake'> {
  readonly machine: () => Pick<Machine, 'guarded' | 'state'>;
  readonly raft: Pick<Raft, 'hasLost'>;
}

interface Stream {
  readonly sink: FollowSink;
  /** null: the follower may read everything. */
  readonly permit: StreamPermit | null;
  /** The next offset to send; null: not begun. */
  position: Offset | null;
  /** The position that the follower asked for, until it has been checked. */
  claimed: OffsetAndEpoch | null;
  ready: boolean;
  reading: boolean;
  /** The stable offset that was last sent to the follower. */
  sentOffset: Offset | null;
  /** `sent`: its bytes so far; null: the sink has not been told of it. */
  snapshot: (SnapshotFile & { sent: number | null }) | null;
  readonly minSnapshotOffset: number;
  /** null: the follower is not a native broker. */
  readonly brokerId: number | null;
}

export class FollowStreams {
  readonly #context: Dependencies;
  readonly #snapshots: Snapshots;
  readonly #losses: Pick<LossGuard, 'checkNativeBroker'>;
  readonly #messageBytes: number;
  readonly #streams: FairLimiter<Stream>;
  #stableOffset: Offset | null = null;

  constructor(context: Dependencies, snapshots: Snapshots, losses: Pick<LossGuard, 'checkNativeBroker'>) {
    const { followMessageBytes = FOLLOW_MESSAGE_BYTES, maxFollowStreams } = context.options.limits;
    this.#context = context;
    this.#snapshots = snapshots;
    this.#losses = losses;
    this.#messageBytes = followMessageBytes;
    this.#streams = new FairLimiter('follow_streams', maxFollowStreams, (stream) => this.#refuse(stream));
  }

  get size(): number {
    return this.#streams.size;
  }

  limitUse(): BoundUse {
    return this.#streams.use();
  }

  add(request: LocalFollowRequest, sink: FollowSink): FollowHandle {
    const { client = null } = request;
    const stream: Stream = {
      sink,
      permit: client && new StreamPermit(client, this.#context.wake),
      position: null,
      claimed: request.position,
      ready: true,
      reading: false,
      sentOffset: null,
      snapshot: null,
      minSnapshotOffset: request.minSnapshotOffset ?? 0,
      brokerId: request.brokerId ?? null,
    };
    if (!this.#streams.tryAdd(client?.principal.name ?? '', stream)) {
      this.#refuse(stream);
      return { resume: () => {}, cancel: () => {} };
    }
    return {
      resume: () => {
        stream.ready = true;
        this.#pump(stream);
      },
      cancel: () => {
        this.#streams.delete(stream);
      },
    };
  }

  #refuse({ sink }: Stream): void {
    const what = `the limit of ${this.#streams.limit} streams that follow the metadata is reached`;
    sink.failed(failure('OVERLOADED', `${what} (limits.maxFollowStreams)`));
  }

  /** Sends all followers what has become stable. */
  stableTo(stableOffset: Offset): void {
    this.#stableOffset = stableOffset;
    this.start();
  }

  /** The state was rolled back or replaced. */
  rolledBack(): void {
    for (const { permit } of this.#streams) permit?.rolledBack();
  }

  /** Serves all streams, also one that has just been added. */
  start(): void {
    if (this.#streams.size === 0) return;
    const newest = this.#appliedState();
    const stable = this.#context.stableOffset();
    for (const stream of this.#streams) {
      stream.permit?.update(newest, stable);
      const refusal = stream.permit?.refusal ?? null;
      if (refusal === null) this.#pump(stream);
      else this.#fail(stream, refusal);
    }
  }

  /** null: it has a part of a transaction. */
  #appliedState(): AppliedState | null {
    const { state, guarded } = this.#context.machine();
    if (state.openTransactionOffset !== null) return null;
    return { state: guarded.accessState(), endOffset: state.appliedEndOffset };
  }

  failAll(why: Failure): void {
    for (const stream of this.#streams) this.#fail(stream, why);
  }

  /** Sends nothing more to any follower, not even an error. */
  dropAll(): void {
    this.#streams.clear();
  }

  #pump(stream: Stream): void {
    const stable = this.#stableOffset;
    if (stable === null || !stream.ready || stream.reading || !this.#streams.has(stream)) return;
    const permitted = stream.permit === null ? Number.POSITIVE_INFINITY : stream.permit.endOffset;
    if (permitted === null) return;
    if (stream.snapshot !== null) {
      if (stream.snapshot.id.offset <= permitted) this.#sendSnapshot(stream);
      return;
    }
    const position = stream.position ?? this.#begin(stream, stable);
    if (position === null) return;
    if (position < this.#context.log.startOffset) {
      sometimes('driver: log trimmed under a follower');
      const what = `offset ${position} is no longer in the log, which begins at ${this.#context.log.startOffset}`;
      this.#fail(stream, failure('POSITION_OUT_OF_RANGE', `${what}; follow again to receive a snapshot`));
      return;
    }
    stream.position = position;
    if (position >= stable) {
      if (stream.sentOffset !== stable) this.#send(stream, [], stable);
      return;
    }
    if (position >= permitted) return;
    stream.reading = true;
    this.#context.log.read(position, offset(Math.min(stable, permitted)), this.#messageBytes, (batches) => {
      stream.reading = false;
      if (this.#stopIfUnreadable(batches) || !this.#streams.has(stream)) return;
      if (batches instanceof Error) this.#fail(stream, batches);
      else {
        const last = batches.at(-1);
        if (last !== undefined) stream.position = readBatchHeader(last).endOffset;
        this.#send(stream, batches, this.#stableOffset ?? stable);
        this.#pump(stream);
      }
    });
  }

  /** Stops the node and returns true if the read failed because of a bad log or disk (invariant 3). */
  #stopIfUnreadable(result: ReadResult): boolean {
    const isFatal = result instanceof QuorateError && result.code !== 'POSITION_OUT_OF_RANGE';
    if (isFatal) this.#context.fatal(result);
    return isFatal;
  }

  #send(stream: Stream, batches: readonly Uint8Array[], stable: Offset): void {
    stream.sentOffset = stable;
    stream.ready = stream.sink.batches(batches, stable, this.#context.leader());
  }

  /** Where the stream starts; null: not known yet, or it was refused. */
  #begin(stream: Stream, stable: Offset): Offset | null {
    const { log } = this.#context;
    const { claimed, brokerId } = stream;
    if (claimed !== null && brokerId !== null) {
      const verdict = this.#losses.checkNativeBroker(brokerId, claimed);
      if (verdict === 'refused') this.#fail(stream, otherHistory(claimed));
      if (verdict !== 'admitted') return null;
    }
    if (claimed !== null && claimed.offset > stable && this.#context.raft.hasLost(claimed)) {
      this.#fail(stream, notInLog(claimed));
      return null;
    }
    // The epoch before the log's first record is not known here, unless the log begins at 0.
    const isBefore = claimed !== null && log.startOffset > 0 && claimed.offset <= log.startOffset;
    if (claimed === null || isBefore) {
      stream.reading = true;
      this.#snapshots.generator.request(
        this.#context.stableOffset(),
        (snapshot) => this.#beginAt(stream, snapshot),
        stream.minSnapshotOffset,
      );
      return null;
    }
    // The follower is ahead of what this node knows to be stable: it waits until this node has caught up.
    if (claimed.offset > stable) {
      sometimes('driver: follower is ahead and waits');
      return null;
    }
    if (claimed.offset === 0) return claimed.offset;
    this.#check(stream, claimed, stable);
    return null;
  }

  /**
   * Checks that the position exists in this log: the record before it must have the epoch that the follower names.
   * Followers of single records may be inside a batch.
   */
  #check(stream: Stream, claimed: OffsetAndEpoch, stable: Offset): void {
    stream.reading = true;
    this.#context.log.read(offset(claimed.offset - 1), stable, 1, (batches) => {
      stream.reading = false;
      if (this.#stopIfUnreadable(batches) || !this.#streams.has(stream)) return;
      const header = batches instanceof Error || batches[0] === undefined ? null : readBatchHeader(batches[0]);
      if (header?.epoch !== claimed.epoch) {
        sometimes('driver: follower at a place that is not in the log');
        this.#fail(stream, notInLog(claimed));
        return;
      }
      stream.position = header.endOffset === claimed.offset ? claimed.offset : header.baseOffset;
      this.#pump(stream);
    });
  }

  #beginAt(stream: Stream, snapshot: SnapshotFile | null): void {
    stream.reading = false;
    if (!this.#streams.has(stream)) return;
    const { claimed } = stream;
    const hasIt = snapshot?.id.offset === claimed?.offset && snapshot?.id.epoch === claimed?.epoch;
    if (snapshot === null || hasIt) {
      stream.position = snapshot?.id.offset ?? this.#context.log.startOffset;
    } else {
      sometimes('driver: snapshot served');
      stream.snapshot = { ...snapshot, sent: null };
    }
    this.#pump(stream);
  }

  #sendSnapshot(stream: Stream): void {
    const { snapshot } = stream;
    if (snapshot === null || !stream.ready || stream.reading) return;
    const { sent } = snapshot;
    if (sent === null) {
      snapshot.sent = 0;
      stream.ready = stream.sink.snapshotBegin(snapshot.id, snapshot.sizeBytes);
      this.#pump(stream);
      return;
    }
    if (sent >= snapshot.sizeBytes) {
      stream.snapshot = null;
      stream.position = snapshot.id.offset;
      stream.ready = stream.sink.snapshotEnd();
      this.#pump(stream);
      return;
    }
    stream.reading = true;
    this.#snapshots.store.read(snapshot.id, sent, this.#messageBytes, (result) => {
      stream.reading = false;
      if (!this.#streams.has(stream)) return;
      if (isFailure(result)) {
        this.#fail(stream, result);
        return;
      }
      snapshot.sent = sent + result.bytes.length;
      stream.ready = stream.sink.snapshotChunk(result.bytes);
      this.#sendSnapshot(stream);
    });
  }

  #fail(stream: Stream, why: Failure): void {
    this.#streams.delete(stream);
    stream.sink.failed(why);
  }
}

/** After POSITION_OUT_OF_RANGE, a broker would load this history, and delete the partitions that it lacks. */
function otherHistory({ offset: endOffset, epoch }: OffsetAndEpoch): Failure {
  const what = `this broker has metadata that the controllers lack (up to offset ${endOffset}, epoch ${epoch})`;
  return failure('STORAGE_STATE', `${what}, so they send it no metadata: run quorate cluster health`);
}

function notInLog(position: OffsetAndEpoch): Failure {
  const where = `offset ${position.offset}, epoch ${position.epoch}`;
  return failure(
    'POSITION_OUT_OF_RANGE',
    `the position (${where}) is not in this log; follow again without a position`,
  );
}
