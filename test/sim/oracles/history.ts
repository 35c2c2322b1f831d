/**
 * All batches that any node was ever told to write, by end offset and epoch, and the ledger of everything that was ever
 * visible as committed.
 */

import type { OffsetAndEpoch } from '../../../src/base/ids.ts';
import { firstEndingPast, type LoggedBatch, type Place } from './log-mirror.ts';

/** A batch and its position in the tree of all logs. */
export interface KnownBatch {
  readonly base: number;
  readonly end: number;
  readonly epoch: number;
  readonly prefix: number;
  readonly before: KnownBatch | null;
  /** Empty for offsets that no log has, because a new log began after them. */
  readonly bytes: Uint8Array;
}

export class History {
  readonly #known = new Map<string, KnownBatch>();
  readonly #ledger: KnownBatch[] = [];

  /** The end of everything that was ever visible as committed. */
  get committedEnd(): number {
    return this.#ledger.at(-1)?.end ?? 0;
  }

  get lastCommitted(): KnownBatch | null {
    return this.#ledger.at(-1) ?? null;
  }

  get size(): number {
    return this.#ledger.length;
  }

  find(end: number, epoch: number): KnownBatch | null {
    return this.#known.get(`${end}@${epoch}`) ?? null;
  }

  /** Records a written batch. If another batch with the same end and epoch was written before, returns that one. */
  note(batch: LoggedBatch, before: Place | null): KnownBatch | null {
    const key = `${batch.end}@${batch.epoch}`;
    const known = this.#known.get(key);
    if (known !== undefined) return known.base === batch.base && known.prefix === batch.prefix ? null : known;
    const { base, end, epoch, prefix, bytes } = batch;
    const parent = before === null ? null : this.find(before.end, before.epoch);
    this.#known.set(key, { base, end, epoch, prefix, before: parent, bytes });
    return null;
  }

  /** The ledger's batch at an index below {@link size}. */
  committed(index: number): KnownBatch | undefined {
    return this.#ledger[index];
  }

  /** The ledger's batch that ends at `end`; null: none does. */
  committedAt(end: number): KnownBatch | null {
    const found = this.#ledger[firstEndingPast(this.#ledger, end - 1)];
    return found?.end === end ? found : null;
  }

  /** The batches from the end of the ledger to `last`, oldest first; null: they do not continue the ledger. */
  extension(last: KnownBatch): KnownBatch[] | null {
    const batches: KnownBatch[] = [];
    let at: KnownBatch | null = last;
    for (; at !== null && at.end > this.committedEnd; at = at.before) batches.push(at);
    const joins = at === this.lastCommitted || (at === null && this.lastCommitted === null);
    return joins ? batches.reverse() : null;
  }

  commit(batches: readonly KnownBatch[]): void {
    this.#ledger.push(...batches);
  }

  /**
   * A new log begins at `base`, with everything that the old log had up to `from`. One batch without bytes represents
   * the offsets between the two. Returns false if the old log does not continue what was committed.
   */
  restart(from: OffsetAndEpoch, base: OffsetAndEpoch): boolean {
    const last = this.find(from.offset, from.epoch);
    const batches = last === null ? null : this.extension(last);
    if (last === null || batches === null) return false;
    const { offset: end, epoch } = base;
    const gap = { base: last.end, end, epoch, prefix: last.prefix, before: last, bytes: new Uint8Array(0) };
    this.#known.set(`${end}@${epoch}`, gap);
    this.#ledger.push(...batches, gap);
    return true;
  }
}
