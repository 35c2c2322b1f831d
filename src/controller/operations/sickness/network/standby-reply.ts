/**
 * What a standby controller tells a node that has lost the active one. That node's broker cannot learn of its own
 * fencing, so it would hold its clients, and acknowledge messages with acks=1 that are lost.
 *
 * Invariants:
 * 1. A fencing counts only if it came after the node's last contact. This controller's metadata may be older.
 */
import type { ReadonlyState } from '../../../../metadata/readonly-state.ts';
import type { ReportNodeCommand, ReportNodeReply } from '../../../../schema/commands/node-reports.ts';

/** null: this controller knows of no such fencing. */
export function standbyReply(
  { brokers, appliedEndOffset }: ReadonlyState,
  clusterId: string,
  report: ReportNodeCommand,
): ReportNodeReply | null {
  const { unfencedAtOffset, nodeId } = report;
  if (unfencedAtOffset === undefined || report.clusterId !== clusterId) return null;
  if (appliedEndOffset < unfencedAtOffset || brokers.get(nodeId)?.fenced !== true) return null; // invariant 1
  const fencing = brokers.all().every(({ fenced }) => fenced) ? 'ALL_FENCED' : 'REPLACED';
  return { kind: 'ReportNode', fencing, isEnabled: true, intervalMs: 0, watched: [], end: null };
}
