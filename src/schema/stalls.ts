/** What a node and the active controller both take for a stall. */
import type { DiskSighting } from './commands/node-reports.ts';

/** The default request timeout of Kafka's clients. A shorter stall passes on Kafka without a failed request. */
export const LASTING_MS = 30_000;

/**
 * For this long from the start of a symptom, nodes report it often and read their logs for it. By then the controller
 * has acted, and a broker that is stopped for days must not keep its neighbours busy.
 */
export const URGENT_FOR_MS = 60_000;

/** During an overload, the limits are so many times as long. */
export const OVERLOAD_FACTOR = 5;

/** A node without a controller lets the clients of a working broker in after this time. */
export const LOCK_OUT_LEASE_MS = 2_500;

/** Whether a delay of this probe means that the broker cannot write. Kafka acknowledges from the page cache. */
export function isStallOfDisk({ operation, isBusy }: DiskSighting): boolean {
  return operation === 'APPEND' && isBusy !== true;
}

/** For how long the broker has been unable to write a message to any of its disks. */
export function allDisksHungMs(disks: readonly DiskSighting[]): number {
  const stallsMs = disks
    .filter(({ operation, hasOnlyMetadata }) => operation === 'APPEND' && hasOnlyMetadata !== true)
    .map((disk) => (isStallOfDisk(disk) ? disk.waitingMs : 0));
  return stallsMs.length === 0 ? 0 : Math.min(...stallsMs);
}

/**
 * Whether a broker is on the smaller side of a network partition. Its node then sends its clients away, and only then
 * does the controller fence it before its session has ended. Both count the `others` that this node probes, and those
 * of them that are `beyond` the partition.
 */
export function isIsolated(beyond: number, others: number): boolean {
  return beyond > others - beyond + 1;
}
