/**
 * The data to undo records, newest first. `undo.ts` knows how to reverse an entry.
 *
 * Invariants:
 * 1. The offsets of entries never decrease.
 * 2. Entries are kept while recording is on, and during a transaction, because every node must be able to undo an
 *    aborted one.
 */
import type { PartitionValue, SavedColumns } from '../partitions/partition-table.ts';
import type { Topic } from '../topics.ts';

/** The inverse of one change, with the offset of the record that made it. For a small entity it is a function. */
export type UndoEntry = { readonly offset: number } & (
  | { readonly kind: 'entity'; readonly restore: () => void }
  | { readonly kind: 'transaction'; readonly previous: number | null }
  /** An aborted transaction leaves no undo entries, so a rollback must not stop inside one. */
  | { readonly kind: 'aborted'; readonly beginOffset: number }
  | { readonly kind: 'topicAdded'; readonly topic: Topic }
  | { readonly kind: 'topicGrown'; readonly previous: Topic }
  | { readonly kind: 'topicRemoved'; readonly topic: Topic; readonly configs: ReadonlyMap<string, string> }
  | { readonly kind: 'partitions'; readonly saved: SavedColumns }
  | { readonly kind: 'partition'; readonly row: number; readonly previous: PartitionValue }
);

/** The array is shortened only after this many entries were dropped. */
const TRIM_AT = 1_024;

export class UndoLog {
  #enabled: boolean;
  #entries: UndoEntry[] = [];
  #first = 0;

  constructor(enabled: boolean) {
    this.#enabled = enabled;
  }

  /** Whether to keep entries outside of transactions too: true at the active controller, false at standbys. */
  get enabled(): boolean {
    return this.#enabled;
  }

  enable(): void {
    this.#enabled = true;
  }

  /** Drops entries below `openTransactionOffset`; all of them if no transaction is open. */
  disable(openTransactionOffset: number | null): void {
    this.#enabled = false;
    this.forget(openTransactionOffset ?? Number.POSITIVE_INFINITY);
  }

  /** The number of entries. */
  get size(): number {
    return this.#entries.length - this.#first;
  }

  push(entry: UndoEntry): void {
    this.#entries.push(entry);
  }

  /** Removes and returns the newest entry, if it is at or after `offset`. */
  popFrom(offset: number): UndoEntry | null {
    const newest = this.#entries.at(-1);
    if (newest === undefined || newest.offset < offset || this.size === 0) return null;
    this.#entries.pop();
    return newest;
  }

  /** Drops entries below `stableOffset`, which will never be undone. */
  forget(stableOffset: number): void {
    while (this.#first < this.#entries.length && (this.#entries[this.#first] as UndoEntry).offset < stableOffset)
      this.#first++;
    if (this.#first < TRIM_AT && this.#first < this.#entries.length) return;
    this.#entries = this.#entries.slice(this.#first);
    this.#first = 0;
  }
}
