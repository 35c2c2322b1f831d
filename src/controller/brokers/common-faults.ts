/**
 * Says when so many brokers are affected that they probably share a cause, and the controller must hold back. One
 * broker is never too many.
 */

interface InRack {
  readonly rack: string | null;
}

/** The fault is then probably at the controller, so the absence of a broker is no reason to fence it. */
export function areMostAway(away: number, all: number): boolean {
  return away > 1 && 2 * away > all;
}

/** A third counts as large, so that the replicas of one rack in three are not crowded into the others. */
export function isLargeOutage(away: number, all: number): boolean {
  return away > 1 && 3 * away >= all;
}

/**
 * Sidelining moves no replicas. So it may take a third of the brokers, or one whole rack of at least three, whatever
 * its size. `serving` includes the `affected` brokers.
 */
export function maySidelineAll(affected: readonly InRack[], serving: readonly InRack[]): boolean {
  if (affected.length <= Math.max(1, Math.floor(serving.length / 3))) return true;
  const racks = new Set(serving.map(({ rack }) => rack));
  return racks.size >= 3 && !racks.has(null) && new Set(affected.map(({ rack }) => rack)).size === 1;
}
