/**
 * The interface between the replication logic and a replica's log. `log/disk-log.ts` implements it; tests use a log in
 * memory.
 */

/** A message on its way into a log. */
export interface NewMessage {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array;
}

/** The largest leader epoch in a log that is not above the requested one, and where it ends. */
export interface EpochEnd {
  readonly epoch: number;
  /** Exclusive. */
  readonly endOffset: number;
}

export interface ReplicaLog {
  /** The offset of the next entry. */
  readonly endOffset: number;
  /** Entries below this offset are as durable as the flush policy promises. */
  readonly flushedEndOffset: number;
  /** Appends messages in order. The log calls its `onFlushed` when they are flushed. */
  append(messages: readonly NewMessage[], leaderEpoch: number, timestampMs: number): void;
  /**
   * Appends entries as a leader has stored them. Throws LogError CORRUPT unless they are complete and continue the log.
   */
  appendEntries(entries: Uint8Array): void;
  /** Whole entries from an offset on, below `end`: as many as fit, but at least one. */
  read(from: number, end: number, maxBytes: number): Uint8Array;
  /** Removes everything from an offset on. Returns when the truncation is on disk. */
  truncate(endOffset: number): void;
  /** The leader epoch of the entry before an offset; null: there is none. */
  epochBefore(offset: number): number | null;
  /** Epoch −1, offset 0 when the log has no entry of that epoch or an earlier one. */
  epochEnd(epoch: number): EpochEnd;
}
