/** Visits rows of the partition table in steps, so that batches and steps stay within their limits. */

import { MAX_REPLICAS } from '../../metadata/partitions/isr-mask.ts';
import type { ScanStep } from '../../metadata/partitions/partition-rows.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { NO_LEADER } from '../../metadata/records.ts';
import type { BatchBuilder } from '../batch-builder.ts';
import type { ControllerContext } from '../context.ts';
import { leaderAndIsrBytes } from '../kafka-size.ts';
import type { Steps } from '../outcome.ts';

/** A scan of the partition table that starts at a row. */
export type Scan = (fromRow: number, maxRows: number, out: Int32Array) => ScanStep;

/** Which rows to find, and the costs. */
export interface RowSearch {
  readonly scan: Scan;
  /** The cost of reading a row, compared to the table's own scans. */
  readonly rowCost: number;
  /** The cost of visiting a found row, in the same unit. */
  readonly visitCost: number;
  /** The maximum number of rows to find. Once they are found, the search ends early. */
  readonly expected: number;
}

export function liveRows(partitions: ReadonlyState['partitions'], visitCost: number): RowSearch {
  return { scan: scanWhere(partitions, () => true), rowCost: 1, visitCost, expected: partitions.liveRows };
}

/** The partitions without a leader. */
export function leaderless(partitions: ReadonlyState['partitions'], visitCost: number): RowSearch {
  const scan: Scan = (from, max, out) => partitions.scanLeaderless(from, max, out);
  return { scan, rowCost: 1, visitCost, expected: partitions.leaderless };
}

/** The partitions without a leader, and those that one of these brokers leads. */
export function leaderlessOrLedBy(
  partitions: ReadonlyState['partitions'],
  brokerIds: readonly number[],
  visitCost: number,
): RowSearch {
  if (brokerIds.length === 0) return leaderless(partitions, visitCost);
  const leaders = new Set([NO_LEADER, ...brokerIds]);
  const scan = scanWhere(partitions, (row) => leaders.has(partitions.leaderOf(row)));
  const expected = brokerIds.reduce((sum, brokerId) => sum + partitions.leadsOf(brokerId), partitions.leaderless);
  return { scan, rowCost: LED_BY_OTHERS_COST, visitCost, expected };
}

/** The {@link RowSearch.rowCost} of {@link ledByOthers}. */
export const LED_BY_OTHERS_COST = 4;

/** The partitions whose leader is not their first replica, or that have no leader. */
export function ledByOthers(partitions: ReadonlyState['partitions'], visitCost: number): RowSearch {
  const scan = scanWhere(partitions, (row) => partitions.leaderOf(row) !== partitions.replicaAt(row, 0));
  return { scan, rowCost: LED_BY_OTHERS_COST, visitCost, expected: partitions.liveRows };
}

function scanWhere(partitions: ReadonlyState['partitions'], isWanted: (row: number) => boolean): Scan {
  return (fromRow, maxRows, out) => {
    const end = Math.min(partitions.rowEnd, fromRow + maxRows);
    let found = 0;
    let row = fromRow;
    for (; row < end && found < out.length; row++) {
      if (isWanted(row) && partitions.isLive(row)) out[found++] = row;
    }
    return { found, nextRow: row };
  };
}

/**
 * Visits the rows that are found. Each visit may add one change to the builder. Yields full batches, and empty ones as
 * pauses. The rest stays in the builder, which a visit never leaves full.
 */
export function* visitRows(
  context: ControllerContext,
  builder: BatchBuilder,
  search: RowSearch,
  visit: (rows: Int32Array, count: number) => void,
): Steps {
  const { partitions } = context.state;
  const { maxBatchOffsets, maxScanRowsPerStep } = context.options;
  const rows = new Int32Array(Math.max(1, Math.min(maxBatchOffsets, search.expected)));
  let row = 0;
  let found = 0;
  let spent = 0;
  while (row < partitions.rowEnd && found < search.expected) {
    const maxCount = Math.min(builder.capacityFor(leaderAndIsrBytes(MAX_REPLICAS)), rows.length);
    if (maxCount === 0) {
      yield builder.take();
      spent = 0;
      continue;
    }
    const budget = maxScanRowsPerStep - spent;
    const maxVisits = Math.min(maxCount, Math.ceil(budget / search.visitCost));
    const step = search.scan(row, Math.ceil(budget / search.rowCost), rows.subarray(0, maxVisits));
    visit(rows, step.found);
    found += step.found;
    spent += (step.nextRow - row) * search.rowCost + step.found * search.visitCost;
    row = step.nextRow;
    if (builder.isFull) {
      yield builder.take();
      spent = 0;
    } else if (spent >= maxScanRowsPerStep) {
      yield [];
      spent = 0;
    }
  }
}

/** The last batch of a unit, if it is not empty. */
export function* lastBatch(builder: BatchBuilder): Steps {
  if (!builder.isEmpty) yield builder.take();
}
