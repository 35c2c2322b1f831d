/** Decides from what a node sees whether its own broker has stalled. */
import { LASTING_MS, SUSPECT_AFTER_MS, UNREADY_AFTER_MS } from '../../base/brokers/watch-times.ts';
import type { DiskSighting, ReportNodeCommand } from '../../schema/commands/node-reports.ts';
import { allDisksHungMs, isStallOfDisk } from '../../schema/stalls.ts';
import { isWorthReport } from '../reports/report-pace.ts';

/** Whether the node still sees the stall for which it was ordered to end its broker. */
export function isStillStalled(report: ReportNodeCommand): boolean {
  return stallOf(report, SUSPECT_AFTER_MS, false) !== null;
}

export function isOwnProbeWaiting({ nodeId, brokers }: ReportNodeCommand): boolean {
  return brokers.some(({ brokerId, waitingMs }) => brokerId === nodeId && waitingMs >= SUSPECT_AFTER_MS);
}

export function areDisksHung({ disks }: ReportNodeCommand): boolean {
  return allDisksHungMs(disks) >= SUSPECT_AFTER_MS;
}

/**
 * Whether this probe must look more closely, because the device may hang. A broker that waits calls for a flush.
 * A flush that waits at an idle device calls for appends that show whether the broker can still write.
 */
export function isInDoubt({ nodeId, disks, brokers }: ReportNodeCommand, { path, operation }: DiskSighting): boolean {
  if (operation === 'FLUSH') return brokers.some((one) => one.brokerId === nodeId && isWorthReport(one));
  return disks.some(
    (one) => one.path === path && one.operation === 'FLUSH' && one.isBusy !== true && isWorthReport(one),
  );
}

/**
 * Why the broker is not ready, as a clause that stays the same while the stall lasts; null: there is no stall.
 * `showsLife`: the active controller gets requests from it.
 */
export function unreadyStall(report: ReportNodeCommand, showsLife: boolean): string | null {
  return stallOf(report, report.isOverloaded ? UNREADY_AFTER_MS.overloaded : UNREADY_AFTER_MS.usual, showsLife);
}

/** What is only busy counts much later. */
function stallOf(
  { nodeId, hasBroker, disks, brokers }: ReportNodeCommand,
  minMs: number,
  showsLife: boolean,
): string | null {
  const disk = disks.find((one) => one.waitingMs >= (isStallOfDisk(one) ? minMs : LASTING_MS));
  if (disk !== undefined) return `writes to ${disk.path} hang`;
  const own = brokers.find(({ brokerId }) => hasBroker && brokerId === nodeId);
  const isBusy = showsLife || disks.some((one) => one.isBusy === true);
  const hasStalled = own?.hasResponded === true && own.waitingMs >= (isBusy ? LASTING_MS : minMs);
  return hasStalled ? `the broker does not respond at ${own.address}` : null;
}
