/**
 * Tracks the position of one follower, and when it was last caught up. The rule is Kafka's. A follower that pulls from
 * the leader's end is caught up now. One that pulls from where the end was at its previous pull was caught up at that
 * pull. So a follower that keeps up with a busy leader counts as caught up, although it is always one step behind.
 */
export class FollowerProgress {
  /** The broker epoch of the follower's last pull; −1: it has not pulled yet. */
  #brokerEpoch = -1;
  #endOffset: number | null = null;
  #caughtUpMs: number;
  #lastPullMs = 0;
  #leaderEndAtLastPull = 0;

  /** `caughtUpMs`: when it was last caught up. For members of the ISR, this is the start of the leadership. */
  constructor(caughtUpMs: number) {
    this.#caughtUpMs = caughtUpMs;
  }

  get brokerEpoch(): number {
    return this.#brokerEpoch;
  }

  /** Everything below is on its disk. null: it has not pulled in this leader epoch. */
  get endOffset(): number | null {
    return this.#endOffset;
  }

  /** How long it has been behind, in milliseconds; 0: it is caught up. */
  behindMs(leaderEnd: number, nowMs: number): number {
    return this.#endOffset === leaderEnd ? 0 : nowMs - this.#caughtUpMs;
  }

  /** Notes a pull from this offset, which acknowledges everything before it. */
  pulled(brokerEpoch: number, offset: number, leaderEnd: number, nowMs: number): void {
    if (brokerEpoch !== this.#brokerEpoch) {
      // A restarted follower may have less than before, so it must catch up again.
      if (this.#brokerEpoch >= 0) this.#caughtUpMs = Number.NEGATIVE_INFINITY;
      this.#brokerEpoch = brokerEpoch;
      this.#leaderEndAtLastPull = leaderEnd;
      this.#lastPullMs = nowMs;
    }
    if (offset >= leaderEnd) this.#caughtUpMs = nowMs;
    else if (offset >= this.#leaderEndAtLastPull) this.#caughtUpMs = Math.max(this.#caughtUpMs, this.#lastPullMs);
    this.#endOffset = offset;
    this.#lastPullMs = nowMs;
    this.#leaderEndAtLastPull = leaderEnd;
  }
}
