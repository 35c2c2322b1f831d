/** Notices that the log is growing fast, as it does while a client changes all topics. */

/** A burst lasts while the log grows by this much within this time. */
const BURST_BYTES = 1024 * 1024;
export const BURST_MS = 1_000;
const NEVER = Number.POSITIVE_INFINITY;

export class LogBurst {
  #mark = { bytes: 0, atMs: Number.NEGATIVE_INFINITY };
  #endMs = NEVER;

  /** When the burst ends unless the log keeps growing. Without a burst, that is never. */
  get endMs(): number {
    return this.#endMs;
  }

  get isUnderWay(): boolean {
    return this.#endMs !== NEVER;
  }

  /** `bytes`: the size of the log since the last snapshot. */
  note(bytes: number, nowMs: number): void {
    const hasGrown = bytes - this.#mark.bytes >= BURST_BYTES;
    if (hasGrown) this.#endMs = nowMs + BURST_MS;
    else if (nowMs >= this.#endMs) this.#endMs = NEVER;
    if (hasGrown || bytes < this.#mark.bytes || nowMs - this.#mark.atMs >= BURST_MS)
      this.#mark = { bytes, atMs: nowMs };
  }
}
