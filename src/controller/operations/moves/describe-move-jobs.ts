/** DescribeMoveJobs: the running job, those that ended last, the decommissioned brokers, and the state of healing. */
import { decommissionedBrokerIds, jobsNewestFirst } from '../../../metadata/moves/move-tables.ts';
import type { StateView } from '../../../metadata/state-view.ts';
import type { DescribeMoveJobsReply, HealingStatus } from '../../../schema/commands/commands.ts';

export function describeMoveJobs(state: StateView, healing: HealingStatus | null): DescribeMoveJobsReply {
  const jobs = jobsNewestFirst(state).map(({ activeMoves, earlierRates: _, waitingDiskMoves: __, ...summary }) => ({
    ...summary,
    movesInProgress: activeMoves.map(({ topic, partition, from, to, bytes, toDirectory }) => ({
      topic,
      partition,
      from,
      to,
      bytes,
      ...(toDirectory && { toDirectory }),
    })),
  }));
  return { kind: 'DescribeMoveJobs', jobs, decommissionedBrokerIds: decommissionedBrokerIds(state), healing };
}
