/** What a node and the active controller both take for a stall. */
import type { DiskSighting } from './commands/node-reports.ts';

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
