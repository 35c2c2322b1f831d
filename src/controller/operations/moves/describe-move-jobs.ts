/** DescribeMoveJobs: the running job, those that ended last, the decommissioned brokers, and the state of healing. */
import type { MoveJob } from '../../../metadata/moves/move-records.ts';
import { decommissionedBrokerIds, jobsNewestFirst } from '../../../metadata/moves/move-tables.ts';
import { pausedRetentionBrokerIds } from '../../../metadata/moves/paused-retention.ts';
import type { StateView } from '../../../metadata/state-view.ts';
import type { DescribeMoveJobsReply, HealingStatus, MoveJobDescription } from '../../../schema/commands/commands.ts';

export function describeMoveJobs(state: StateView, healing: HealingStatus | null): DescribeMoveJobsReply {
  const jobs = jobsNewestFirst(state).map((job) => describeJob(state, job));
  return { kind: 'DescribeMoveJobs', jobs, decommissionedBrokerIds: decommissionedBrokerIds(state), healing };
}

function describeJob({ brokers }: StateView, job: MoveJob): MoveJobDescription {
  const { activeMoves, earlierRates: _, waitingDiskMoves: __, ...summary } = job;
  const pausedIds = pausedRetentionBrokerIds(brokers, [job]);
  return {
    ...summary,
    movesInProgress: activeMoves.map(({ topic, partition, from, to, bytes, toDirectory }) => ({
      topic,
      partition,
      from,
      to,
      bytes,
      ...(toDirectory && { toDirectory }),
    })),
    ...(pausedIds.length > 0 && { pausedRetentionBrokerIds: pausedIds }),
  };
}
