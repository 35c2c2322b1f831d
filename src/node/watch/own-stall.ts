/** Decides from what a node sees whether its own broker has stalled. */
import type { ReportNodeCommand } from '../../schema/commands/node-reports.ts';

/** The active controller has waited for much longer before it orders an end. */
const STILL_STALLED_MS = 1_000;
/** Nodes that are overloaded together must not all turn unready, or their clients could reach none of them. */
const UNREADY_AFTER_MS = { usual: 3_000, overloaded: 15_000 };

/** Whether the node still sees the stall for which it was ordered to end its broker. */
export function isStillStalled(report: ReportNodeCommand): boolean {
  return stallOf(report, STILL_STALLED_MS) !== null;
}

/** Why the broker is not ready, as a clause that stays the same while the stall lasts; null: there is no stall. */
export function unreadyStall(report: ReportNodeCommand): string | null {
  return stallOf(report, report.isOverloaded ? UNREADY_AFTER_MS.overloaded : UNREADY_AFTER_MS.usual);
}

function stallOf({ nodeId, hasBroker, disks, brokers }: ReportNodeCommand, minMs: number): string | null {
  const disk = disks.find(({ waitingMs }) => waitingMs >= minMs);
  if (disk !== undefined) return `writes to ${disk.path} hang`;
  const own = brokers.find(({ brokerId }) => hasBroker && brokerId === nodeId);
  return own?.hasResponded && own.waitingMs >= minMs ? `the broker does not respond at ${own.address}` : null;
}
