/** Decides from what a node sees whether its own broker has stalled. */
import type { DiskOperation, ReportNodeCommand } from '../../schema/commands/node-reports.ts';

/** A healthy disk can take seconds for a flush. */
const STALLED_MS: Readonly<Record<DiskOperation | 'BROKER', number>> = { APPEND: 1_000, FLUSH: 3_000, BROKER: 1_000 };

/** The stall as a clause, which stays the same while it lasts; null: there is none. */
export function ownStall({ nodeId, hasBroker, disks, brokers }: ReportNodeCommand): string | null {
  const disk = disks.find(({ operation, waitingMs }) => waitingMs >= STALLED_MS[operation]);
  if (disk !== undefined) return `writes to ${disk.path} hang`;
  const own = brokers.find(({ brokerId }) => hasBroker && brokerId === nodeId);
  return own?.hasResponded && own.waitingMs >= STALLED_MS.BROKER
    ? `the broker does not respond at ${own.address}`
    : null;
}
