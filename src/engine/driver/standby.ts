/**
 * Applies the committed log to this node's state while it is not the active controller: reads committed batches, holds
 * back those of an open transaction, and applies the others in steps.
 *
 * Invariants:
 * 1. Only committed batches are read, each once, in order.
 * 2. The state is exactly the result of applying the log below `appliedOffset`, without aborted transactions.
 */

import { assert, broken } from '../../base/assert.ts';
import { Queue } from '../../base/collections/queue.ts';
import { sometimes } from '../../base/coverage.ts';
import { type Offset, offset } from '../../base/ids.ts';
import type { ControllerWithoutHandlers } from '../../controller/access/guarded-controller.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { offsetSpan, type RecordBatch } from '../../metadata/records.ts';
import { TransactionFilter } from '../../metadata/transaction-filter.ts';
import { decodeBatch, readBatchHeader } from '../../schema/bytes/batch.ts';
import { transactionMark } from '../../schema/bytes/transaction-mark.ts';
import type { DriverContext } from './context.ts';
import type { StateHashes } from './hashes/state-hashes.ts';

export type StandbyDependencies = Pick<DriverContext, 'clock' | 'fatal' | 'log' | 'wake'>;

/** Number of bytes in one read of the log. */
const READ_BYTES = 1024 * 1024;
/** Number of batches that are decoded ahead of being applied; an open transaction may hold more. */
const MAX_READY = 1024;

type Observer = Pick<ControllerWithoutHandlers, 'beforeApplying'>;

export class Standby {
  readonly #context: StandbyDependencies;
  readonly #state: MetadataState;
  readonly #controller: Observer;
  readonly #hashes: StateHashes;
  #filter: TransactionFilter<Uint8Array>;
  #ready = new Queue<Uint8Array>();
  #highWatermark: Offset;
  #scanned: Offset;
  /** Increases with each restart, so that earlier reads are ignored. */
  #generation = 0;
  #reading = false;
  /** The node is the active controller, whose state runs ahead of the committed log. */
  #paused = false;

  constructor(context: StandbyDependencies, state: MetadataState, controller: Observer, hashes: StateHashes) {
    const startOffset = offset(state.appliedEndOffset);
    this.#context = context;
    this.#state = state;
    this.#controller = controller;
    this.#hashes = hashes;
    this.#filter = new TransactionFilter(startOffset);
    this.#highWatermark = startOffset;
    this.#scanned = startOffset;
  }

  /** The end of the committed records outside of an open transaction, as far as they have been read. */
  get stableOffset(): Offset {
    return this.#filter.stableEndOffset;
  }

  /** Every committed record below this has been applied, except for those of an open transaction. */
  get appliedThrough(): Offset {
    return this.#ready.size === 0 ? this.#scanned : offset(this.#state.appliedEndOffset);
  }

  /** Whether every committed record has been applied, except for those of an open transaction. */
  get caughtUp(): boolean {
    return this.#scanned >= this.#highWatermark && this.#ready.size === 0;
  }

  /**
   * The committed log ends inside a transaction. Its writer has lost leadership, and the next active controller aborts
   * it.
   */
  get inTransaction(): boolean {
    return this.#filter.inTransaction;
  }

  /** Reads nothing until `restart`. */
  pause(): void {
    this.#paused = true;
  }

  /** The log is about to be replaced: stops reading, and ignores reads in progress. */
  stop(): void {
    this.#generation++;
    this.#paused = true;
  }

  /** Starts again at the state's offset, after this node has stopped being the active controller. */
  restart(at: Offset): void {
    if (this.#reading) sometimes('driver: standby starts again with a read under way');
    this.#generation++;
    this.#paused = false;
    this.#reading = false;
    this.#filter = new TransactionFilter(at);
    this.#ready = new Queue();
    this.#scanned = at;
    this.#read();
  }

  committedTo(highWatermark: Offset): void {
    assert(highWatermark >= this.#highWatermark, 'standby invariant 1: the high watermark went back');
    this.#highWatermark = highWatermark;
    this.#read();
  }

  /** Applies decoded batches until `untilMs`, at least one. Returns whether there are more. */
  applySome(untilMs: number): boolean {
    const state = this.#state;
    while (this.#ready.size > 0) {
      const bytes = this.#ready.shift();
      assert(bytes !== undefined, 'standby invariant 1: the queue of batches has a gap');
      const batch = decodeBatch(bytes);
      if (batch.kind === 'records') this.#apply(batch.batch);
      if (this.#context.clock.monotonicMs() >= untilMs) break;
    }
    if (this.#ready.size === 0) {
      if (!this.#filter.inTransaction) state.advanceTo(this.#filter.stableEndOffset);
      state.releaseStable(state.appliedEndOffset);
      this.#read();
    }
    return this.#ready.size > 0;
  }

  #apply(batch: RecordBatch): void {
    const state = this.#state;
    const startOffset = state.openTransactionOffset ?? batch.baseOffset;
    let at = batch.baseOffset as number;
    const now = { monotonicMs: this.#context.clock.monotonicMs(), wallMs: batch.appendTimeMs };
    for (const record of batch.records) {
      this.#controller.beforeApplying(record, at, now);
      state.apply(record, at);
      at += offsetSpan(record);
    }
    this.#hashes.applied(state, startOffset);
  }

  #read(): void {
    if (this.#paused || this.#reading || this.#scanned >= this.#highWatermark || this.#ready.size >= MAX_READY) return;
    this.#reading = true;
    const generation = this.#generation;
    this.#context.log.read(this.#scanned, this.#highWatermark, READ_BYTES, (batches) => {
      if (generation !== this.#generation) {
        sometimes('driver: read of the log voided by a new start');
        return;
      }
      this.#reading = false;
      if (batches instanceof Error) {
        this.#context.fatal(batches);
        return;
      }
      for (const bytes of batches) this.#take(bytes);
      this.#context.wake();
      this.#read();
    });
  }

  #take(bytes: Uint8Array): void {
    const header = readBatchHeader(bytes);
    if (header.baseOffset !== this.#scanned)
      broken(`standby invariant 1: read a batch at offset ${header.baseOffset}, but expected ${this.#scanned}`);
    const { endOffset } = header;
    this.#scanned = endOffset;
    if (header.control) this.#filter.skip(endOffset);
    else
      for (const ready of this.#filter.push(bytes, endOffset, transactionMark(bytes, header))) this.#ready.push(ready);
  }
}
