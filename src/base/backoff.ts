/** Waits that grow when something fails again. */

/** Setbacks are forgotten after this long without one. */
const FORGET_MS = 900_000;
/** How long a broker must stay well after its first relapse. */
const AFTER_RELAPSE_MS = 30_000;

/** The wait after `failures` failures in a row, of which there is at least one. Each further one doubles it. */
export function backoffMs(failures: number, firstMs: number, maxMs: number): number {
  return Math.min(firstMs * 2 ** (failures - 1), maxMs);
}

/** A series of crashes, hangs or sicknesses of one broker. */
export interface Setbacks {
  readonly count: number;
  readonly lastMs: number;
}

export const NO_SETBACKS: Setbacks = { count: 0, lastMs: Number.NEGATIVE_INFINITY };

/** The length of the series, or 0 if it is forgotten. */
export function recentCount(setbacks: Setbacks | undefined, nowMs: number): number {
  return setbacks === undefined || nowMs - setbacks.lastMs > FORGET_MS ? 0 : setbacks.count;
}

export function withSetback(setbacks: Setbacks | undefined, nowMs: number): Setbacks {
  return { count: recentCount(setbacks, nowMs) + 1, lastMs: nowMs };
}

/** How long a broker must stay well after `count` setbacks. `firstMs` holds until it has a relapse. */
export function probationMs(count: number, firstMs: number, maxMs: number): number {
  return count < 2 ? Math.min(firstMs, maxMs) : backoffMs(count - 1, Math.max(firstMs, AFTER_RELAPSE_MS), maxMs);
}
