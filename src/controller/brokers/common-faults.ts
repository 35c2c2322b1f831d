/**
 * Says when so many brokers are affected that they probably share a cause, and the controller must hold back. One
 * broker is never too many.
 */

/** The fault is then probably at the controller, so the absence of a broker is no reason to fence it. */
export function areMostAway(away: number, all: number): boolean {
  return away > 1 && 2 * away > all;
}

/** A third counts as large, so that the replicas of one rack in three are not crowded into the others. */
export function isLargeOutage(away: number, all: number): boolean {
  return away > 1 && 3 * away >= all;
}

/** Sidelining moves no replicas, so one whole rack in three may be sidelined, but no more. */
export function maxSidelined(all: number): number {
  return Math.max(1, Math.floor(all / 3));
}
