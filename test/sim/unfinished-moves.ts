/** What move jobs and healing still have to do, once the faults have stopped. */

import { QUORATE_VERSION } from '../../src/metadata/features.ts';
import type { MetadataState } from '../../src/metadata/metadata-state.ts';
import { isDecommissioned, runningJob } from '../../src/metadata/moves/move-tables.ts';
import { HEALING_PAUSED } from '../../src/schema/commands/move-jobs.ts';
import { allPartitions } from './oracles/oracle.ts';

export function unfinishedJob(state: MetadataState): string | null {
  const job = runningJob(state);
  if (job === null) return null;
  return `job ${job.jobId} is ${job.state}, with ${job.activeMoves.length} active and ${state.plannedMoves.size} waiting moves`;
}

/** A partition on the only dead broker that healing could move to another. */
export function unhealedPartition(state: MetadataState, deadBroker: number): string | null {
  const { partitions, brokers, configs, features } = state;
  const isPaused = configs.valueOf('BROKER', '', HEALING_PAUSED) === 'true';
  if (isPaused || features.levelOf(QUORATE_VERSION) === 0) return null;
  for (const { topic, partition, row } of allPartitions(state)) {
    if (!partitions.isReplica(row, deadBroker) || partitions.leaderOf(row) < 0) continue;
    if (partitions.addingOf(row).length + partitions.removingOf(row).length > 0) continue;
    const spare = brokers
      .active()
      .find(({ brokerId }) => !partitions.isReplica(row, brokerId) && !isDecommissioned(state, brokerId));
    if (spare !== undefined) return `${topic.name}-${partition} is on ${deadBroker}, and could be on ${spare.brokerId}`;
  }
  return null;
}
