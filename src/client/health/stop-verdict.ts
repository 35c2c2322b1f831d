/** Decides from the collected facts whether nodes may be stopped now. Pure. */

import { counted } from '../../base/text/sentences.ts';
import { type BrokerMinimum, unknownMinimumTexts } from '../../metadata/min-isr.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { AffectedPartitions, DescribeStopImpactReply, TopicStopImpact } from '../../schema/commands/commands.ts';
import { hasSymptom, sicknessText } from '../../schema/sickness-text.ts';
import {
  awaitedBrokers,
  type BrokerFinding,
  type NodeFindings,
  remainingMinimums,
  remainingVoterIds,
  silentBrokerIds,
} from './counted-nodes.ts';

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
  readonly code: 'broker-sick' | 'no-majority' | 'offline-partitions' | 'under-min-isr-partitions' | 'min-isr-unknown';
  readonly message: string;
  /** The way out, in complete sentences. */
  readonly remedy: string;
}

const REMEDIES = {
  majority: 'Start the missing voters or wait until they have caught up, or add voters.',
  offline:
    'Wait until other replicas are in sync, or add replicas (quorate topics alter --replication-factor). ' +
    'If the outage is acceptable, stop the node anyway.',
  underMinIsr: 'Wait until other replicas are in sync. A topic needs more replicas than its min.insync.replicas.',
  minimum: 'If the brokers cannot be asked, give the value with --min-insync-replicas.',
} as const;

export function evaluateStop(
  findings: NodeFindings,
  nodeIds: readonly number[],
  impact: DescribeStopImpactReply,
): StopVerdict {
  const { offlinePartitions, underMinIsrPartitions, topics } = impact;
  const all = findings.quorum.voters.map(({ id }) => id);
  const voters = { all, remaining: remainingVoterIds(findings, nodeIds), majority: majorityOf(all.length) };
  const problems = awaitedBrokers(findings, nodeIds).map(sickProblem);
  if (voters.remaining.length < voters.majority) {
    const left = `${voters.remaining.length} of ${counted(voters.all.length, 'voter')} would be left`;
    problems.push({
      code: 'no-majority',
      message: `${left}, and the quorum needs ${voters.majority}`,
      remedy: REMEDIES.majority,
    });
  }
  if (offlinePartitions > 0) {
    problems.push({
      code: 'offline-partitions',
      message: `${counted(offlinePartitions, 'partition')} would be offline`,
      remedy: REMEDIES.offline,
    });
  }
  if (underMinIsrPartitions > 0) {
    const message = `${counted(underMinIsrPartitions, 'partition')} would refuse writes with acks=all`;
    problems.push({ code: 'under-min-isr-partitions', message, remedy: REMEDIES.underMinIsr });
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

function sickProblem({ id, sickness }: Required<BrokerFinding>): StopProblem {
  const restart = `If it needs a restart, check: quorate cluster ok-to-stop --id ${id}`;
  const remedy = hasSymptom(sickness)
    ? `${sickness.remedy} ${restart}`
    : `Wait until it has returned (--wait), or run: quorate brokers promote ${id}`;
  return { code: 'broker-sick', message: `broker ${id} ${sicknessText(sickness)}`, remedy };
}

/** A broker's file may have a higher value than the controllers, so a yes would be a guess. */
function unknownMinimums(minimums: readonly BrokerMinimum[]): readonly StopProblem[] {
  return unknownMinimumTexts(minimums).map((message) => ({
    code: 'min-isr-unknown',
    message,
    remedy: REMEDIES.minimum,
  }));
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
  for (const { id, sickness } of findings.brokers) {
    if (sickness !== undefined && nodeIds.includes(id))
      remarks.push(`broker ${id} ${sicknessText(sickness)}. ${sickness.done}`);
  }
  for (const id of impact.sickBrokerIds) remarks.push(`the replicas on broker ${id} do not count while it is sick`);
  const listed = impact.topics.reduce((sum, { offline, underMinIsr }) => sum + offline.count + underMinIsr.count, 0);
  const unlisted = impact.offlinePartitions + impact.underMinIsrPartitions - listed;
  if (unlisted > 0) remarks.push(`the list leaves out ${counted(unlisted, 'partition')}`);
  return remarks;
}
