/** Decides from the collected facts whether nodes may be stopped now. Pure. */

import { counted } from '../../base/text/sentences.ts';
import { type BrokerMinimum, unknownMinimumTexts } from '../../metadata/min-isr.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { AffectedPartitions, DescribeStopImpactReply, TopicStopImpact } from '../../schema/commands/commands.ts';

export interface StopFindings {
  readonly nodeIds: readonly number[];
  readonly voterIds: readonly number[];
  /** The voters that keep running, are in step with the leader, and have fetched since the check began. */
  readonly remainingVoterIds: readonly number[];
  /** Unfenced brokers whose heartbeats are overdue. `impact` counts them as stopped. */
  readonly silentBrokerIds: readonly number[];
  readonly minimums: readonly BrokerMinimum[];
  readonly impact: DescribeStopImpactReply;
  /** Then a broker is silent if its fetches of the metadata are overdue, or it does not respond. */
  readonly ledByKafka?: boolean;
}

export interface StopVerdict {
  readonly okToStop: boolean;
  readonly nodeIds: readonly number[];
  /** The codes are stable, because scripts use them. */
  readonly problems: readonly StopProblem[];
  readonly remarks: readonly string[];
  readonly voters: {
    readonly all: readonly number[];
    readonly remaining: readonly number[];
    readonly majority: number;
  };
  readonly offlinePartitions: number;
  readonly underMinIsrPartitions: number;
  readonly topics: readonly TopicStopImpact[];
}

interface StopProblem {
  readonly code: 'no-majority' | 'offline-partitions' | 'under-min-isr-partitions' | 'min-isr-unknown';
  readonly message: string;
}

export function evaluateStop(findings: StopFindings): StopVerdict {
  const { offlinePartitions, underMinIsrPartitions, topics } = findings.impact;
  const voters = {
    all: findings.voterIds,
    remaining: findings.remainingVoterIds,
    majority: majorityOf(findings.voterIds.length),
  };
  const problems: StopProblem[] = [];
  if (voters.remaining.length < voters.majority) {
    const left = `${voters.remaining.length} of ${counted(voters.all.length, 'voter')} would be left`;
    problems.push({ code: 'no-majority', message: `${left}, and the quorum needs ${voters.majority}` });
  }
  if (offlinePartitions > 0) {
    problems.push({
      code: 'offline-partitions',
      message: `${counted(offlinePartitions, 'partition')} would be offline`,
    });
  }
  if (underMinIsrPartitions > 0) {
    const message = `${counted(underMinIsrPartitions, 'partition')} would refuse writes with acks=all`;
    problems.push({ code: 'under-min-isr-partitions', message });
  }
  problems.push(...unknownMinimums(findings.minimums));
  const okToStop = problems.length === 0;
  return {
    okToStop,
    nodeIds: findings.nodeIds,
    problems,
    remarks: remarksOn(findings),
    voters,
    offlinePartitions,
    underMinIsrPartitions,
    topics,
  };
}

/** For example "0, 3, 4 and 12 more". */
export function partitionsText({ count, examples }: AffectedPartitions): string {
  return examples.join(', ') + (count > examples.length ? ` and ${count - examples.length} more` : '');
}

/** A broker's file may have a higher value than the controllers, so a yes would be a guess. */
function unknownMinimums(minimums: readonly BrokerMinimum[]): readonly StopProblem[] {
  const remedy = 'If the brokers cannot be asked, give the value with --min-insync-replicas';
  return unknownMinimumTexts(minimums).map((text) => ({ code: 'min-isr-unknown', message: `${text}. ${remedy}` }));
}

function remarksOn({ silentBrokerIds, impact, ledByKafka }: StopFindings): readonly string[] {
  const sign = ledByKafka ? 'does not fetch the metadata, or does not respond from here' : 'has missed its heartbeats';
  const remarks = silentBrokerIds.map((id) => `broker ${id} ${sign}, so it counts as stopped`);
  const listed = impact.topics.reduce((sum, { offline, underMinIsr }) => sum + offline.count + underMinIsr.count, 0);
  const unlisted = impact.offlinePartitions + impact.underMinIsrPartitions - listed;
  if (unlisted > 0) remarks.push(`the list leaves out ${counted(unlisted, 'partition')}`);
  return remarks;
}
