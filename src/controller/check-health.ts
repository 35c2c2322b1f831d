/**
 * Checks the health of the cluster. A no-op record goes through the quorum, so the response proves that the disks of a
 * majority work. It also counts partitions with problems. In a large table it counts in steps within a transaction, so
 * that all counts are from the same moment.
 */

import { pausedRetentionBrokerIds } from '../metadata/moves/paused-retention.ts';
import { maskSize } from '../metadata/partitions/isr-mask.ts';
import { offlineCount } from '../metadata/partitions/offline-partitions.ts';
import type { CheckHealthReply } from '../schema/commands/commands.ts';
import type { UnreachableVoter } from '../schema/commands/reports/voter-checks.ts';
import { FailedDirectories } from './brokers/failed-directories.ts';
import { knownDefaults, RowMinimums } from './configs/known-minimums.ts';
import type { Decision } from './context.ts';
import { unusedFeatures } from './features/unused-features.ts';
import { type Outcome, type Steps, unit } from './outcome.ts';
import { RackRisks } from './partitions/rack-risks.ts';

/** The cost of reading a row, compared to the table's own scans. */
const ROW_COST = 16;
const ROW_COST_WITH_RACKS = 32;

interface Counts {
  underReplicated: number;
  underMinIsr: number;
  readonly failed: FailedDirectories;
  readonly racks: RackRisks;
}

export function checkHealth(decision: Decision, unreachableVoters: readonly UnreachableVoter[]): Outcome {
  const { partitions } = decision.state;
  const racks = new RackRisks(decision.state, knownDefaults(decision));
  const counts: Counts = { underReplicated: 0, underMinIsr: 0, failed: new FailedDirectories(), racks };
  const outdatedNodes = decision.runs.outdated(decision.now.monotonicMs);
  const uncheckedRestores = decision.kept.uncheckedRestores(decision.now);
  const keptSizes = decision.kept.keptSizes(decision.now);
  const kept = { keptTopics: keptSizes.length, keptBytes: keptSizes.reduce((sum, bytes) => sum + bytes, 0) };
  const failedStarts = decision.runs.failedStarts(decision.now.monotonicMs);
  const unsupervisedBrokerIds = decision.runs.unsupervised(decision.now.monotonicMs);
  const { controllerRacks } = decision.machines;
  const unused = unusedFeatures(decision.state);
  const pausedIds = pausedRetentionBrokerIds(decision.state.brokers, decision.state.moveJobs.values());
  return unit(
    'health check',
    countAndProbe(decision, counts),
    (): CheckHealthReply => ({
      kind: 'CheckHealth',
      partitions: partitions.liveRows,
      offlinePartitions: offlineCount(decision.state),
      underReplicatedPartitions: counts.underReplicated,
      underMinIsrPartitions: counts.underMinIsr,
      failedDirectories: counts.failed.list(),
      ...racks.result(),
      ...(outdatedNodes.length > 0 && { outdatedNodes }),
      ...(uncheckedRestores > 0 && { uncheckedRestores }),
      ...(kept.keptTopics > 0 && kept),
      ...(failedStarts.length > 0 && { failedStarts }),
      ...(unused !== null && { unusedFeatures: unused }),
      ...(unsupervisedBrokerIds.length > 0 && { unsupervisedBrokerIds }),
      ...(controllerRacks.length > 0 && { controllerRacks }),
      ...(unreachableVoters.length > 0 && { unreachableVoters }),
      ...(pausedIds.length > 0 && { pausedRetentionBrokerIds: pausedIds }),
    }),
  );
}

function* countAndProbe(decision: Decision, counts: Counts): Steps {
  const { partitions } = decision.state;
  const minimums = new RowMinimums(decision.state, knownDefaults(decision));
  const rowsPerStep = Math.ceil(
    decision.options.maxScanRowsPerStep / (counts.racks.hasRacks ? ROW_COST_WITH_RACKS : ROW_COST),
  );
  for (let row = 0; row < partitions.rowEnd; row += rowsPerStep) {
    if (row > 0) yield [];
    countRows(decision, minimums, row, Math.min(partitions.rowEnd, row + rowsPerStep), counts);
  }
  yield [{ kind: 'NoOp' }];
}

function countRows(decision: Decision, minimums: RowMinimums, from: number, to: number, counts: Counts): void {
  const { partitions } = decision.state;
  counts.failed.addRows(decision.state, from, to);
  counts.racks.addRows(from, to);
  for (let row = from; row < to; row++) {
    if (!partitions.isLive(row)) continue;
    const isrSize = maskSize(partitions.isrMaskOf(row));
    const replicas = partitions.replicaCountOf(row);
    // Replicas that are being added still copy the data.
    if (isrSize < replicas && isrSize < replicas - partitions.addingOf(row).length) counts.underReplicated++;
    if (isrSize < minimums.neededAt(row)) counts.underMinIsr++;
  }
}
