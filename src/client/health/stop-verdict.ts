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
import { ACCEPT_OPTION, type AcceptedTopics, acceptedTopicNames, harmProblems } from './harm-problems.ts';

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
  /** Those of `topics` whose partitions without a spare are no problem, because the operator accepts their outage. */
  readonly acceptedTopics: readonly string[];
}

export interface StopProblem {
  readonly code: 'broker-sick' | 'no-majority' | 'offline-partitions' | 'under-min-isr-partitions' | 'min-isr-unknown';
  readonly message: string;
  /** The way out, in complete sentences. */
  readonly remedy: string;
  /** Waiting does not remove it. */
  readonly isLasting: boolean;
  /** Of harmed partitions: some or all of their topics. */
  readonly topics?: readonly string[];
  /** Of harmed partitions: they never have a replica to spare, so the operator may accept their outage. */
  readonly isAcceptable?: boolean;
}

const REMEDIES = {
  majority: 'Start the missing voters or wait until they have caught up, or add voters.',
  fewerVoters: 'Waiting does not help. Stop fewer voters at a time.',
  noSpareVoter:
    'Waiting does not help: a quorum needs 3 voters to have one to spare. Add voters, or stop the node anyway. ' +
    'Changes of metadata then wait until it is back.',
  minimum: 'If the brokers cannot be asked, give the value with --min-insync-replicas.',
} as const;

export function evaluateStop(
  findings: NodeFindings,
  nodeIds: readonly number[],
  impact: DescribeStopImpactReply,
  accepted: AcceptedTopics = [],
): StopVerdict {
  const { offlinePartitions, underMinIsrPartitions, topics } = impact;
  const all = findings.quorum.voters.map(({ id }) => id);
  const voters = { all, remaining: remainingVoterIds(findings, nodeIds), majority: majorityOf(all.length) };
  const problems = awaitedBrokers(findings, nodeIds).map(sickProblem);
  if (voters.remaining.length < voters.majority) problems.push(majorityProblem(voters, nodeIds));
  problems.push(...harmProblems(impact, accepted));
  problems.push(...unknownMinimums(remainingMinimums(findings, nodeIds)));
  const okToStop = problems.length === 0;
  return {
    okToStop,
    nodeIds,
    problems,
    remarks: [...remarksOn(findings, nodeIds, impact), ...earlierReleaseRemarks(impact, accepted)],
    voters,
    offlinePartitions,
    underMinIsrPartitions,
    topics,
    acceptedTopics: acceptedTopicNames(impact, accepted),
  };
}

/** What `--wait` waits for; undefined: the verdict is yes, or waiting would not change it. */
export function awaitedMessage(problems: readonly Pick<StopProblem, 'message' | 'isLasting'>[]): string | undefined {
  return problems.some(({ isLasting }) => isLasting) ? undefined : problems[0]?.message;
}

/** For example "0, 3, 4 and 12 more". */
export function partitionsText({ count, examples }: AffectedPartitions): string {
  return examples.join(', ') + (count > examples.length ? ` and ${count - examples.length} more` : '');
}

function majorityProblem({ all, remaining, majority }: StopVerdict['voters'], nodeIds: readonly number[]): StopProblem {
  const message = `${remaining.length} of ${counted(all.length, 'voter')} would be left, and the quorum needs ${majority}`;
  const isLasting = all.filter((id) => !nodeIds.includes(id)).length < majority;
  const lastingRemedy = majority === all.length ? REMEDIES.noSpareVoter : REMEDIES.fewerVoters;
  return { code: 'no-majority', message, remedy: isLasting ? lastingRemedy : REMEDIES.majority, isLasting };
}

function sickProblem({ id, sickness }: Required<BrokerFinding>): StopProblem {
  const restart = `If it needs a restart, check: quorate cluster ok-to-stop --id ${id}`;
  const remedy = hasSymptom(sickness)
    ? `${sickness.remedy} ${restart}`
    : `Wait until it has returned (--wait), or run: quorate brokers promote ${id}`;
  return { code: 'broker-sick', message: `broker ${id} ${sicknessText(sickness)}`, remedy, isLasting: false };
}

/** A broker's file may have a higher value than the controllers, so a yes would be a guess. */
function unknownMinimums(minimums: readonly BrokerMinimum[]): readonly StopProblem[] {
  return unknownMinimumTexts(minimums).map((message) => ({
    code: 'min-isr-unknown',
    message,
    remedy: REMEDIES.minimum,
    isLasting: false,
  }));
}

function earlierReleaseRemarks(impact: DescribeStopImpactReply, accepted: AcceptedTopics): readonly string[] {
  const isHarmful = impact.offlinePartitions + impact.underMinIsrPartitions > 0;
  if (!isHarmful || impact.lastingOffline !== undefined || (accepted !== 'all' && accepted.length === 0)) return [];
  const why = `${ACCEPT_OPTION} has no effect, because the active controller runs an earlier release`;
  return [`${why}. If 'quorate cluster health' passes and you accept the outage of these topics, stop the node anyway`];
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
