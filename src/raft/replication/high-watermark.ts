/** Computes the high watermark: what a majority of the voters has on disk. */
import { sometimes } from '../../base/coverage.ts';
import type { Offset } from '../../base/ids.ts';
import { majorityOf } from '../majority.ts';

/** The highest offset below which a majority of the voters has flushed everything; null when there are no voters. */
export function majorityEnd(flushedEnds: readonly Offset[]): Offset | null {
  // Counts instead of sorting: there are few voters, and this runs twice for each commit.
  let highest: Offset | null = null;
  for (const end of flushedEnds) {
    let count = 0;
    for (const other of flushedEnds) if (other >= end) count++;
    if (count >= majorityOf(flushedEnds.length) && end > (highest ?? -1)) highest = end;
  }
  return highest;
}

/**
 * The leader's high watermark when its voters have flushed up to `flushedEnds`. It stays unknown until a majority has a
 * record of the leader's own epoch, because a record of an older epoch can still be lost although a majority has it. It
 * never decreases.
 */
export function nextHighWatermark(
  current: Offset | null,
  epochStartOffset: Offset,
  flushedEnds: readonly Offset[],
): Offset | null {
  const end = majorityEnd(flushedEnds);
  if (end === null || end <= epochStartOffset) {
    if (end === epochStartOffset && end > 0) sometimes('raft: a majority has only what older epochs wrote');
    return current;
  }
  return current !== null && current >= end ? current : end;
}
