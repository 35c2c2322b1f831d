/**
 * Applies the committed part of Kafka's log in steps, so that a large snapshot or log does not delay votes.
 *
 * Invariants:
 * 1. Between steps, `current` ends at the end of a batch or snapshot, outside of any transaction.
 * 2. A snapshot replaces `current` only when all of it is applied.
 */
import { must } from '../../base/assert.ts';
import { Queue } from '../../base/collections/queue.ts';
import type { CheckedBatch } from '../../net/kafka/log/checked-batch.ts';
import { type FollowedBatch, readFollowedBatch } from '../../net/kafka/log/read-batches.ts';
import type { KafkaSnapshot } from './core/events.ts';
import { KafkaReplayer, type ReplayedLog } from './kafka-replayer.ts';

/** A few milliseconds of work. */
const STEP_RECORDS = 1000;

export class CommittedReplay {
  #replayer = new KafkaReplayer();
  #current: ReplayedLog | null = null;
  #waiting = new Queue<CheckedBatch>();
  /** The snapshot or the batch that is being read. It yields the number of records that it has read. */
  #work: Generator<number> | null = null;
  /** What was read since the last batch that ended outside of a transaction. Kafka puts marks anywhere in a batch. */
  #held: FollowedBatch[] = [];
  #isInTransaction = false;

  /** null: nothing has been applied. */
  get current(): ReplayedLog | null {
    return this.#current;
  }

  get isIdle(): boolean {
    return this.#work === null && this.#waiting.size === 0;
  }

  /** Begins again with this snapshot. */
  load(snapshot: KafkaSnapshot): void {
    this.#replayer = new KafkaReplayer();
    this.#waiting = new Queue();
    this.#work = this.#applySnapshot(snapshot);
    this.#held = [];
    this.#isInTransaction = false;
  }

  add(batches: readonly CheckedBatch[]): void {
    for (const batch of batches) this.#waiting.push(batch);
  }

  /** Returns whether `current` has changed. Throws QuorateError for a malformed batch. */
  step(): boolean {
    const before = this.#current;
    for (let records = 0; records < STEP_RECORDS && !this.isIdle;) {
      this.#work ??= this.#applyBatch(must(this.#waiting.shift(), 'a replay that is not idle has work'));
      const next = this.#work.next();
      if (next.done === true) this.#work = null;
      else records += next.value;
    }
    return this.#current !== before;
  }

  *#applySnapshot({ id, batches }: KafkaSnapshot): Generator<number> {
    // One at offset 0 holds the options of `kafka-storage format` on this node. The first leader writes its own.
    for (const { bytes } of batches.filter(({ control }) => control || id.offset > 0))
      for (const part of readFollowedBatch(bytes, STEP_RECORDS)) {
        this.#replayer.snapshotPart(id, [part]);
        yield part.records.length;
      }
    this.#replayer.snapshotEnd(id);
    this.#current = this.#replayer.end();
  }

  /** Decodes in steps, but applies at once, because others read the state between steps. */
  *#applyBatch({ bytes }: CheckedBatch): Generator<number> {
    for (const part of readFollowedBatch(bytes, STEP_RECORDS)) {
      this.#held.push(part);
      for (const { name } of part.records) {
        if (name === 'BeginTransactionRecord') this.#isInTransaction = true;
        else if (name === 'EndTransactionRecord' || name === 'AbortTransactionRecord') this.#isInTransaction = false;
      }
      yield part.records.length;
    }
    if (this.#isInTransaction) return;
    for (const part of this.#held.splice(0)) this.#replayer.batch(part);
    this.#current = this.#replayer.end();
  }
}
