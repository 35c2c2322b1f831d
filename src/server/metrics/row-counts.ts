/** Classifies brokers and partitions for the metrics and the console, and counts the partitions with problems. */

import { RowMinimums } from '../../controller/configs/known-minimums.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { isDemoted } from '../../metadata/demotions.ts';
import type { DefaultMinimums } from '../../metadata/min-isr.ts';
import { maskSize } from '../../metadata/partitions/isr-mask.ts';
import { servingLeaderAt } from '../../metadata/partitions/offline-partitions.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { NO_LEADER } from '../../metadata/records.ts';
import type { BrokerRow } from '../console/api.ts';

/** The problems of a partition, as bits of a mask. */
export const PROBLEMS = { offline: 1, underReplicated: 2, underMinIsr: 4, notPreferred: 8 } as const;
export type PartitionProblem = keyof typeof PROBLEMS;

/**
 * Number of partitions with each problem. A partition that no leader serves counts as offline, not as led by another
 * than the preferred replica. Nor does one whose preferred replica is demoted.
 */
export type RowCounts = Record<PartitionProblem, number>;

export function noCounts(): RowCounts {
  return { offline: 0, underReplicated: 0, underMinIsr: 0, notPreferred: 0 };
}

export function brokerStateOf({ fenced, inControlledShutdown }: BrokerRegistration): BrokerRow['state'] {
  if (fenced) return 'fenced';
  return inControlledShutdown ? 'stopping' : 'unfenced';
}

/**
 * Adds the rows [from, to) to `counts`. `note` is called for each row with a problem: the number of its topic, a mask,
 * and the row.
 */
export function countRows(
  state: ReadonlyState,
  defaults: DefaultMinimums,
  from: number,
  to: number,
  counts: RowCounts,
  note: (topicNumber: number, problems: number, row: number) => void = () => {},
): void {
  const { partitions } = state;
  const minimums = new RowMinimums(state, defaults);
  for (let row = from; row < to; row++) {
    if (!partitions.isLive(row)) continue;
    const isrSize = maskSize(partitions.isrMaskOf(row));
    const leader = servingLeaderAt(state, row);
    const preferred = partitions.replicaAt(row, 0);
    let problems = 0;
    if (leader === NO_LEADER) problems |= PROBLEMS.offline;
    else if (leader !== preferred && !isDemoted(state, preferred)) problems |= PROBLEMS.notPreferred;
    const replicas = partitions.replicaCountOf(row);
    // Replicas that are being added still copy the data.
    if (isrSize < replicas && isrSize < replicas - partitions.addingOf(row).length)
      problems |= PROBLEMS.underReplicated;
    if (isrSize < minimums.neededAt(row)) problems |= PROBLEMS.underMinIsr;
    if (problems === 0) continue;
    note(partitions.topicNumberOf(row), problems, row);
    if ((problems & PROBLEMS.offline) !== 0) counts.offline++;
    if ((problems & PROBLEMS.underReplicated) !== 0) counts.underReplicated++;
    if ((problems & PROBLEMS.underMinIsr) !== 0) counts.underMinIsr++;
    if ((problems & PROBLEMS.notPreferred) !== 0) counts.notPreferred++;
  }
}
