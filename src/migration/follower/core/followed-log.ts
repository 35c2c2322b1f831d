/**
 * The end of a follower's log: the position up to which it is known to be committed, and the batches after it.
 *
 * Invariants:
 * 1. The batches continue the committed position without a gap, and their epochs never fall.
 * 2. The committed position never goes back, and is the end of a batch or of a snapshot.
 */
import { assert } from '../../../base/assert.ts';
import { epoch, type OffsetAndEpoch, offset, ZERO_EPOCH, ZERO_OFFSET } from '../../../base/ids.ts';
import { type CheckedBatch, votersInBatches } from '../../../net/kafka/log/checked-batch.ts';
import type { Voter } from '../../../raft/membership/voters.ts';
import type { KafkaSnapshot } from './events.ts';

/** Whether a batch may come next in a log that ends at `end`. */
export function continues(end: { readonly offset: number; readonly epoch: number }, batch: CheckedBatch): boolean {
  return batch.baseOffset === end.offset && batch.epoch >= end.epoch;
}

export function endOf(batch: CheckedBatch): OffsetAndEpoch {
  return { offset: offset(batch.endOffset), epoch: epoch(batch.epoch) };
}

export class FollowedLog {
  #committed: OffsetAndEpoch;
  readonly #uncommitted: CheckedBatch[] = [];
  #committedVoters: readonly Voter[] | null;
  #voters: readonly Voter[] | null;

  /** Throws a WireError, as `append` does, if a control record cannot be read. */
  constructor(snapshot: KafkaSnapshot | null) {
    this.#committed = snapshot?.id ?? { offset: ZERO_OFFSET, epoch: ZERO_EPOCH };
    this.#committedVoters = votersInBatches(snapshot?.batches ?? []);
    this.#voters = this.#committedVoters;
  }

  get end(): OffsetAndEpoch {
    const last = this.#uncommitted.at(-1);
    return last === undefined ? this.#committed : endOf(last);
  }

  /** The newest voters, committed or not; null: the log names none. */
  get voters(): readonly Voter[] | null {
    return this.#voters;
  }

  append(batches: readonly CheckedBatch[]): void {
    this.#voters = votersInBatches(batches) ?? this.#voters;
    for (const batch of batches) {
      assert(continues(this.end, batch), 'followed-log invariant 1: a batch must continue the log');
      this.#uncommitted.push(batch);
    }
  }

  /**
   * Drops what the leader cannot have, whose log has `lastEpoch` up to `endOffset`, and then none of this log's epochs.
   * Returns false, and changes nothing, if that includes committed records.
   */
  tryTruncate(lastEpoch: number, endOffset: number): boolean {
    const isKept = (end: OffsetAndEpoch): boolean =>
      end.epoch < lastEpoch || (end.epoch === lastEpoch && end.offset <= endOffset);
    if (!isKept(this.#committed)) return false;
    this.#uncommitted.length = this.#uncommitted.findLastIndex((batch) => isKept(endOf(batch))) + 1;
    this.#voters = votersInBatches(this.#uncommitted) ?? this.#committedVoters;
    return true;
  }

  /** Returns the batches that are committed now. The log must be a prefix of the leader's. */
  commit(highWatermark: number): readonly CheckedBatch[] {
    const first = this.#uncommitted.findIndex(({ endOffset }) => endOffset > highWatermark);
    const batches = this.#uncommitted.splice(0, first < 0 ? this.#uncommitted.length : first);
    const last = batches.at(-1);
    if (last !== undefined) this.#committed = endOf(last);
    this.#committedVoters = votersInBatches(batches) ?? this.#committedVoters;
    return batches;
  }
}
