/** Which offsets a restored topic must have: those of its logs, and those of its groups. */
import { compareText } from '../../../base/text/text-order.ts';
import type { GroupOffset, RestoredPartition } from '../../../schema/commands/kept-topics.ts';
import type { CoordinatorFacts, StagedLog } from '../../../schema/commands/reports/kept-reports.ts';

/** All logs in the ISR of a partition are alike. */
export function restoredPartitions(
  staged: readonly StagedLog[],
  expiring: readonly number[],
): readonly RestoredPartition[] {
  const byPartition = new Map(staged.filter(({ isInSync }) => isInSync).map((log) => [log.partition, log]));
  const isExpiring = new Set(expiring);
  return Array.from(byPartition.values(), ({ partition, startOffset, endOffset, markerEpoch }) => ({
    partition,
    startOffset,
    endOffset,
    lastEpoch: markerEpoch,
    isExpiring: isExpiring.has(partition),
  })).sort((a, b) => a.partition - b.partition);
}

/** A group never goes on behind the end of a partition that lacks messages. */
export function groupOffsets(
  facts: Iterable<CoordinatorFacts>,
  partitions: readonly Pick<RestoredPartition, 'partition' | 'endOffset'>[],
): readonly GroupOffset[] {
  const ends = new Map(partitions.map(({ partition, endOffset }) => [partition, endOffset]));
  const reported = [...facts].flatMap(({ offsets }) => offsets);
  const newest = new Map<string, GroupOffset>();
  for (const each of reported.sort((a, b) => (a.logOffset ?? 0) - (b.logOffset ?? 0) || a.offset - b.offset)) {
    const endOffset = ends.get(each.partition);
    if (endOffset === undefined) continue;
    newest.set(`${each.partition} ${each.groupId}`, { ...each, offset: Math.min(each.offset, endOffset) });
  }
  return [...newest.values()].sort((a, b) => compareText(a.groupId, b.groupId) || a.partition - b.partition);
}
