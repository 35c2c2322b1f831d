/** What healing does about missing replicas, and what the operator can do about brokers that are away. Pure. */

import { LOGIN_MAY_FAIL } from '../../base/brokers/broker-silence.ts';
import { hasEnded } from '../../metadata/moves/move-tables.ts';
import type { BrokerDescription, CheckHealthReply, DescribeMoveJobsReply } from '../../schema/commands/commands.ts';
import { isRunning } from './broker-life.ts';
import type { SurveyedController } from './survey.ts';

/** `jobs` undefined: they are not known. */
export function repairRemarks(
  brokers: readonly BrokerDescription[],
  counts: CheckHealthReply,
  jobs: DescribeMoveJobsReply | undefined,
  controllers: readonly SurveyedController[],
): readonly string[] {
  const areAllInSync = counts.offlinePartitions + counts.underReplicatedPartitions === 0;
  // A broker that fails to start has a problem of its own, with advice.
  const others = brokers.filter(({ brokerId }) => !counts.failedStarts?.some(({ nodeId }) => nodeId === brokerId));
  const advice = others.filter(isAway).map(({ brokerId, fencedReason }) => {
    if (fencedReason?.includes(LOGIN_MAY_FAIL))
      return `broker ${brokerId} may run with a wrong password, or be down: start it if it is down; otherwise see authentication-failed in the log of the leader, correct the broker's file, and restart it`;
    // Until a JVM that starts has contacted the leader, only its node knows of it.
    const node = controllers.find(({ id }) => id === brokerId)?.status;
    if (typeof node === 'object' && node.brokerProblem !== undefined)
      return `node ${brokerId} is running, and starts its broker itself: ${node.brokerProblem}; if that lasts, see its log`;
    const remove = `quorate cluster remove-node ${brokerId}`;
    return areAllInSync
      ? `broker ${brokerId} is away, and no partition needs it: start it unless it is starting, or run: ${remove}`
      : `broker ${brokerId} is away: start it unless it is starting, or if it is gone for good, run: ${remove}`;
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
