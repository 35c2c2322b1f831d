/**
 * Applies the committed part of Kafka's log in steps, so that a large snapshot or log does not delay votes.
 *
 * Invariants:
 * 1. Between steps, `current` ends at the end of a batch or snapshot, outside of any transaction.
 * 2. A snapshot replaces `current` only when all of it is applied.
 */
import { Queue } from '../../../base/queue.ts';
import type { KafkaSnapshot } from '../../../net/kafka/follower/events.ts';
import type { CheckedBatch } from '../../../net/kafka/log/checked-batch.ts';
import { type DecodedKafkaBatch, readBatches } from '../../../net/kafka/log/read-batches.ts';
import { KafkaReplayer, type ReplayedLog } from './kafka-replayer.ts';

/** About five milliseconds of work. */
const STEP_BYTES = 64 * 1024;

export class CommittedReplay {
  #replayer = new KafkaReplayer();
  #current: ReplayedLog | null = null;
  /** The snapshot that is being applied, and its next batch. */
  #loading: { readonly snapshot: KafkaSnapshot; next: number } | null = null;
  #waiting = new Queue<CheckedBatch>();
  /** The batches since the last one that ended outside of a transaction. Kafka puts marks anywhere in a batch. */
  #held: DecodedKafkaBatch[] = [];
  #isInTransaction = false;

  /** null: nothing has been applied. */
  get current(): ReplayedLog | null {
    return this.#current;
  }

  get isIdle(): boolean {
    return this.#loading === null && this.#waiting.size === 0;
  }

  /** Begins again with this snapshot. */
  load(snapshot: KafkaSnapshot): void {
    // One at offset 0 holds the options of `kafka-storage format` on this node. The first leader writes its own.
    const batches = snapshot.id.offset > 0 ? snapshot.batches : snapshot.batches.filter(({ control }) => control);
    this.#loading = { snapshot: { id: snapshot.id, batches }, next: 0 };
    this.#replayer = new KafkaReplayer();
    this.#waiting = new Queue();
    this.#held = [];
    this.#isInTransaction = false;
  }

  add(batches: readonly CheckedBatch[]): void {
    for (const batch of batches) this.#waiting.push(batch);
  }

  /** Returns whether `current` has changed. Throws if a record cannot be read or applied. */
  step(): boolean {
    const before = this.#current;
    for (let bytes = 0; bytes < STEP_BYTES && !this.isIdle; ) bytes += this.#applyNext();
    return this.#current !== before;
  }

  /** Returns the number of bytes that it has read. */
  #applyNext(): number {
    const loading = this.#loading;
    const batch = loading === null ? this.#waiting.shift() : loading.snapshot.batches[loading.next++];
    const decoded = batch === undefined ? [] : readBatches(batch.bytes);
    if (loading === null) for (const one of decoded) this.#applyWhenWhole(one);
    else if (batch !== undefined) this.#replayer.snapshotPart(loading.snapshot.id, decoded);
    else {
      this.#replayer.snapshotEnd(loading.snapshot.id);
      this.#current = this.#replayer.end();
      this.#loading = null;
    }
    return batch?.bytes.length ?? 0;
  }

  #applyWhenWhole(batch: DecodedKafkaBatch): void {
    this.#held.push(batch);
    for (const { name } of batch.records) {
      if (name === 'BeginTransactionRecord') this.#isInTransaction = true;
      else if (name === 'EndTransactionRecord' || name === 'AbortTransactionRecord') this.#isInTransaction = false;
    }
    if (this.#isInTransaction) return;
    for (const held of this.#held.splice(0)) this.#replayer.batch(held);
    this.#current = this.#replayer.end();
  }
}
