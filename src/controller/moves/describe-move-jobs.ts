/** DescribeMoveJobs: the running job, those that ended last, and the decommissioned brokers. */
import { decommissionedBrokerIds, jobsNewestFirst } from '../../metadata/moves/move-tables.ts';
import type { StateView } from '../../metadata/state-view.ts';
import type { DescribeMoveJobsReply } from '../../schema/commands/commands.ts';

export function describeMoveJobs(state: StateView): DescribeMoveJobsReply {
  const jobs = jobsNewestFirst(state).map(({ activeMoves, earlierRates: _, ...summary }) => ({
    ...summary,
    movesInProgress: activeMoves.map(({ topic, partition, from, to, bytes }) => ({
      topic,
      partition,
      from,
      to,
      bytes,
    })),
  }));
  return { kind: 'DescribeMoveJobs', jobs, decommissionedBrokerIds: decommissionedBrokerIds(state) };
}
