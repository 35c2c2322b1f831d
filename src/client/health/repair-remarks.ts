/** What healing does about missing replicas, and what the operator can do about brokers that are away. Pure. */
import { hasEnded } from '../../metadata/moves/move-tables.ts';
import type { BrokerDescription, CheckHealthReply, DescribeMoveJobsReply } from '../../schema/commands/commands.ts';
import { isRunning } from './broker-life.ts';

/** `jobs` undefined: they are not known. */
export function repairRemarks(
  brokers: readonly BrokerDescription[],
  counts: CheckHealthReply,
  jobs: DescribeMoveJobsReply | undefined,
): readonly string[] {
  const areAllInSync = counts.offlinePartitions + counts.underReplicatedPartitions === 0;
  const advice = brokers.filter(isAway).map(({ brokerId }) => {
    const remove = `quorate cluster remove-node ${brokerId}`;
    return areAllInSync
      ? `broker ${brokerId} is away, and no partition needs it: start it, or run: ${remove}`
      : `broker ${brokerId} is away: start it, or if it is gone for good, run: ${remove}`;
  });
  return [...(jobs === undefined || areAllInSync ? [] : jobRemarks(jobs)), ...advice];
}

/** The story of a sick broker has its own advice, unless the whole machine is lost. */
function isAway(broker: BrokerDescription): boolean {
  return !isRunning(broker) && (broker.sickness?.symptom ?? 'LOST') === 'LOST';
}

function jobRemarks({ jobs: [job], healing }: DescribeMoveJobsReply): readonly string[] {
  if (job !== undefined && !hasEnded(job)) {
    const progress = `${job.completedMoves} of ${job.plannedMoves} moves`;
    return [`job ${job.jobId} (${job.reason}) has done ${progress}; see: quorate jobs follow ${job.jobId}`];
  }
  return healing?.enabled === true && healing.waitReason !== null ? [`healing waits: ${healing.waitReason}`] : [];
}
