/**
 * Limits how many log lines of one kind are written per period, so that a client that retries forever does not fill the
 * disk.
 */
export class LogRate {
  readonly #maxLines: number;
  readonly #periodMs: number;
  #startMs = Number.NEGATIVE_INFINITY;
  #logged = 0;
  #dropped = 0;

  constructor(maxLines: number = 10, periodMs: number = 1_000) {
    this.#periodMs = periodMs;
    this.#maxLines = maxLines;
  }

  /** Returns how many lines were dropped since the last one, or null if this one is dropped too. */
  admit(nowMs: number): number | null {
    if (nowMs - this.#startMs >= this.#periodMs) [this.#startMs, this.#logged] = [nowMs, 0];
    if (this.#logged >= this.#maxLines) {
      this.#dropped++;
      return null;
    }
    this.#logged++;
    const dropped = this.#dropped;
    this.#dropped = 0;
    return dropped;
  }
}
