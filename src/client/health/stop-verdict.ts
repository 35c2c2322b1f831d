/** Decides from the collected facts whether nodes may be stopped now. Pure. */

import { counted } from '../../base/text/sentences.ts';
import { type BrokerMinimum, unknownMinimumTexts } from '../../metadata/min-isr.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { AffectedPartitions, DescribeStopImpactReply, TopicStopImpact } from '../../schema/commands/commands.ts';
import { type NodeFindings, remainingMinimums, remainingVoterIds, silentBrokerIds } from './counted-nodes.ts';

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

export function evaluateStop(
  findings: NodeFindings,
  nodeIds: readonly number[],
  impact: DescribeStopImpactReply,
): StopVerdict {
  const { offlinePartitions, underMinIsrPartitions, topics } = impact;
  const all = findings.quorum.voters.map(({ id }) => id);
  const voters = { all, remaining: remainingVoterIds(findings, nodeIds), majority: majorityOf(all.length) };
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
  problems.push(...unknownMinimums(remainingMinimums(findings, nodeIds)));
  const okToStop = problems.length === 0;
  return {
    okToStop,
    nodeIds,
    problems,
    remarks: remarksOn(findings, nodeIds, impact),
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

function remarksOn(
  findings: NodeFindings,
  nodeIds: readonly number[],
  impact: DescribeStopImpactReply,
): readonly string[] {
  const sign = findings.quorum.ledByKafka
    ? 'does not fetch the metadata, or does not respond from here'
    : 'has missed its heartbeats';
  const remarks = silentBrokerIds(findings, nodeIds).map((id) => `broker ${id} ${sign}, so it counts as stopped`);
  const listed = impact.topics.reduce((sum, { offline, underMinIsr }) => sum + offline.count + underMinIsr.count, 0);
  const unlisted = impact.offlinePartitions + impact.underMinIsrPartitions - listed;
  if (unlisted > 0) remarks.push(`the list leaves out ${counted(unlisted, 'partition')}`);
  return remarks;
}
