/**
 * Limits how many log lines of one kind are written per second, so that a client that retries forever does not fill the
 * disk.
 */
export class LogRate {
  readonly #perSecond: number;
  #secondMs = Number.NEGATIVE_INFINITY;
  #logged = 0;
  #dropped = 0;

  constructor(perSecond: number = 10) {
    this.#perSecond = perSecond;
  }

  /** Returns how many lines were dropped since the last one, or null if this one is dropped too. */
  admit(nowMs: number): number | null {
    if (nowMs - this.#secondMs >= 1000) [this.#secondMs, this.#logged] = [nowMs, 0];
    if (this.#logged >= this.#perSecond) {
      this.#dropped++;
      return null;
    }
    this.#logged++;
    const dropped = this.#dropped;
    this.#dropped = 0;
    return dropped;
  }
}
