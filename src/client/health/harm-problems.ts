/**
 * Sorts the partitions that a stop would harm by their way out: wait, stop fewer nodes, or accept the outage. Pure.
 *
 * Invariants:
 * 1. Only partitions that the controller counts as without a spare can be accepted, so a degraded one never is.
 * 2. Every other harmed partition is in exactly one problem, also if its topic is not listed.
 */
import { counted } from '../../base/text/sentences.ts';
import type { DescribeStopImpactReply, TopicStopImpact } from '../../schema/commands/commands.ts';

/** The topics whose outage the operator accepts, as far as they never have a replica to spare. */
export type AcceptedTopics = 'all' | readonly string[];

export interface HarmProblem {
  readonly code: 'offline-partitions' | 'under-min-isr-partitions';
  readonly message: string;
  readonly remedy: string;
  readonly isLasting: boolean;
  /** Some or all of the topics concerned. */
  readonly topics: readonly string[];
  /** These partitions never have a replica to spare, so the operator may accept their outage. */
  readonly isAcceptable: boolean;
}

export const ACCEPT_OPTION = '--accept-no-spare';

const MAX_NAMED_TOPICS = 5;
const TOPIC_NAME = /^[\w.-]+$/;
const FEWER_NODES = 'Waiting does not help. Stop fewer nodes at a time.';

const HARMS = [
  {
    code: 'offline-partitions',
    ofTopic: 'offline',
    total: 'offlinePartitions',
    lasting: 'lastingOffline',
    effect: 'would be offline',
    wait:
      'Wait until other replicas are in sync, or add replicas (quorate topics alter --replication-factor). ' +
      'If the outage is acceptable, stop the node anyway.',
    cure: 'Raise the replication factor',
  },
  {
    code: 'under-min-isr-partitions',
    ofTopic: 'underMinIsr',
    total: 'underMinIsrPartitions',
    lasting: 'lastingUnderMinIsr',
    effect: 'would refuse writes with acks=all',
    wait: 'Wait until other replicas are in sync. A topic needs more replicas than its min.insync.replicas.',
    cure: 'Raise the replication factor above min.insync.replicas',
  },
] as const;

/** Reads `all`, or names with commas between them. A text: why it is invalid. */
export function parseAcceptedTopics(text: string): { readonly accepted: AcceptedTopics } | string {
  if (text === 'all') return { accepted: 'all' };
  const names = text.split(',').map((name) => name.trim());
  return names.every((name) => TOPIC_NAME.test(name))
    ? { accepted: names }
    : 'allowed: all, or names of topics with commas between them';
}

export function harmProblems(impact: DescribeStopImpactReply, accepted: AcceptedTopics): readonly HarmProblem[] {
  const isAccepted = acceptedBy(accepted);
  return HARMS.flatMap(({ code, ofTopic, total, lasting, effect, wait, cure }) => {
    const { withoutSpare = 0, losingSeveral = 0 } = impact[lasting] ?? {};
    const spareless = impact.topics.filter((topic) => topic[ofTopic].withoutSpare > 0);
    const named = spareless.filter(isAccepted).reduce((sum, topic) => sum + topic[ofTopic].withoutSpare, 0);
    const unaccepted = accepted === 'all' ? 0 : withoutSpare - named;
    const others = impact.topics.filter((topic) => topic[ofTopic].count > topic[ofTopic].withoutSpare);
    const problem = (count: number, why: string, rest: Omit<HarmProblem, 'code' | 'message'>): HarmProblem[] =>
      count === 0 ? [] : [{ code, message: `${counted(count, 'partition')} ${effect}${why}`, ...rest }];
    const ofOthers = { topics: namesOf(others), isAcceptable: false };
    return [
      ...problem(unaccepted, ', having no replica to spare', {
        remedy: `Waiting does not help. ${cure}, or accept the outage with ${acceptOption(impact, accepted)}`,
        isLasting: true,
        topics: namesOf(spareless.filter((topic) => !isAccepted(topic))),
        isAcceptable: true,
      }),
      ...problem(losingSeveral, ', losing several replicas', { remedy: FEWER_NODES, isLasting: true, ...ofOthers }),
      ...problem(impact[total] - withoutSpare - losingSeveral, '', { remedy: wait, isLasting: false, ...ofOthers }),
    ];
  });
}

/** The listed topics whose outage is accepted, wholly or in part. */
export function acceptedTopicNames({ topics }: DescribeStopImpactReply, accepted: AcceptedTopics): readonly string[] {
  return namesOf(topics.filter((topic) => withoutSpareIn(topic) > 0).filter(acceptedBy(accepted)));
}

/** The option that accepts what is accepted now, and the other partitions without a spare. */
function acceptOption(impact: DescribeStopImpactReply, accepted: AcceptedTopics): string {
  const listed = impact.topics.filter((topic) => withoutSpareIn(topic) > 0);
  const total = (impact.lastingOffline?.withoutSpare ?? 0) + (impact.lastingUnderMinIsr?.withoutSpare ?? 0);
  const areAllListed = listed.reduce((sum, topic) => sum + withoutSpareIn(topic), 0) === total;
  const names = [...new Set([...(accepted === 'all' ? [] : accepted), ...namesOf(listed)])];
  return `${ACCEPT_OPTION} ${areAllListed && names.length <= MAX_NAMED_TOPICS ? names.join() : 'all'}`;
}

function acceptedBy(accepted: AcceptedTopics): (topic: TopicStopImpact) => boolean {
  const names = accepted === 'all' ? null : new Set(accepted);
  return ({ name }) => names?.has(name) ?? true;
}

function withoutSpareIn({ offline, underMinIsr }: TopicStopImpact): number {
  return offline.withoutSpare + underMinIsr.withoutSpare;
}

function namesOf(topics: readonly TopicStopImpact[]): readonly string[] {
  return topics.map(({ name }) => name);
}
