/**
 * Says how long a sidelined broker must stay well. Some symptoms show only under load, so such a broker seems well as
 * soon as it is sidelined. Each return then costs its clients a few seconds, so returns must become rare.
 */

const FIRST_MS = 5_000;
/** After the first relapse. It doubles with each further one. */
const AGAIN_MS = 30_000;
const MAX_MS = 1_800_000;
/** Sickness this long after a return is no relapse. */
const FORGET_MS = 900_000;

export class Relapses {
  readonly #returns = new Map<number, { readonly count: number; readonly lastMs: number }>();

  /** For a broker that is sidelined now. */
  stayWellMs(brokerId: number, nowMs: number): number {
    const earlier = this.#returns.get(brokerId);
    if (earlier !== undefined && nowMs - earlier.lastMs <= FORGET_MS)
      return Math.min(AGAIN_MS * 2 ** (earlier.count - 1), MAX_MS);
    this.forget(brokerId);
    return FIRST_MS;
  }

  noteReturn(brokerId: number, nowMs: number): void {
    this.#returns.set(brokerId, { count: (this.#returns.get(brokerId)?.count ?? 0) + 1, lastMs: nowMs });
  }

  forget(brokerId: number): void {
    this.#returns.delete(brokerId);
  }

  clear(): void {
    this.#returns.clear();
  }
}
