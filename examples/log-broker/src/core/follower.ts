/**
 * Follows one partition in one leader epoch: decides what to pull from the leader, and handles the response.
 *
 * Invariants:
 * 1. It pulls from the end of what it has flushed, so that each pull acknowledges everything before its offset.
 * 2. It truncates its log only where the leader says that the two logs diverge.
 */
import type { EpochEnd, ReplicaLog } from './replica-log.ts';

export class Follower {
  /** −1: the partition has no leader now. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly #log: ReplicaLog;
  #highWatermark: number;

  constructor(log: ReplicaLog, leader: number, leaderEpoch: number, highWatermark: number) {
    this.#log = log;
    this.leader = leader;
    this.leaderEpoch = leaderEpoch;
    this.#highWatermark = highWatermark;
  }

  /** The highest one that a leader has reported. */
  get highWatermark(): number {
    return this.#highWatermark;
  }

  /** The position for the next pull; null: the last response is still being flushed (invariant 1). */
  get position(): { readonly offset: number; readonly lastEpoch: number | null } | null {
    const { endOffset, flushedEndOffset } = this.#log;
    return flushedEndOffset < endOffset ? null : { offset: endOffset, lastEpoch: this.#log.epochBefore(endOffset) };
  }

  /** Appends the entries that the leader has sent. */
  takeEntries(entries: Uint8Array, leaderHighWatermark: number): void {
    if (entries.length > 0) this.#log.appendEntries(entries);
    this.#highWatermark = Math.max(this.#highWatermark, Math.min(leaderHighWatermark, this.#log.endOffset));
  }

  /**
   * Truncates a diverging log to what both logs can have in common (invariant 2). The next response shows whether that
   * was enough. Returns the new end, and whether committed entries were removed, which happens only after an unclean
   * election.
   */
  cut(leaderEnd: EpochEnd): { readonly endOffset: number; readonly lostCommitted: boolean } {
    const ownEnd = this.#log.epochEnd(leaderEnd.epoch).endOffset;
    const endOffset = Math.min(leaderEnd.endOffset, ownEnd, this.#log.endOffset);
    this.#log.truncate(endOffset);
    const lostCommitted = endOffset < this.#highWatermark;
    this.#highWatermark = Math.min(this.#highWatermark, endOffset);
    return { endOffset, lostCommitted };
  }
}
