/**
 * Decides whether a broker can do without its copy of the metadata. Pure. If the controllers have lost records, the
 * copy may be the last place that has them, and its position is how the active controller notices the loss.
 *
 * Invariants:
 * 1. A copy is replaced only while a leader of the same cluster knows what is committed.
 * 2. A copy that is ahead of that leader, by its offset or its epoch, is never replaced.
 * 3. A copy is replaced only if the controllers list every replica that the broker stores, as after a restore
 *    (invariant 1 of `restore-guard.ts`). The broker would rename the others to `…-stray`.
 */
import { isFailure } from '../../../base/error.ts';
import type { OffsetAndEpoch } from '../../../base/ids.ts';
import { firstNames } from '../../../base/text/sentences.ts';
import type { Uuid } from '../../../base/uuid.ts';
import type { DescribeTopicsReply } from '../../../schema/commands/commands.ts';
import type { QuorumDescription } from '../../../schema/descriptions.ts';

const MAX_NAMED_REPLICAS = 5;

export type Leader = Pick<QuorumDescription, 'clusterId' | 'leaderEpoch' | 'highWatermark' | 'ledByKafka'>;

export interface BrokerFiles {
  readonly brokerId: number;
  readonly clusterId: string | null;
  /** Read it before asking the leader. */
  readonly end: OffsetAndEpoch;
  readonly replicas: readonly { readonly topicName: string; readonly topicId: Uuid; readonly partition: number }[];
}

/** A clause; null: the copy may be replaced. */
export function whyCopyMustStay(
  broker: BrokerFiles,
  leader: Leader,
  topics: DescribeTopicsReply['topics'],
): string | null {
  if (leader.clusterId !== broker.clusterId) return 'the controllers belong to another cluster';
  if (leader.highWatermark === null) return 'the leader of the controllers has committed nothing yet';
  return describeAhead(broker.end, leader) ?? describeUnlisted(broker, topics);
}

/** Invariant 2. null: the copy is not known to be ahead. */
export function describeAhead(end: OffsetAndEpoch, { highWatermark, leaderEpoch }: Leader): string | null {
  if (highWatermark === null || (end.offset <= highWatermark && end.epoch <= leaderEpoch)) return null;
  return `it ends at offset ${end.offset} in epoch ${end.epoch}, but the controllers were at offset ${highWatermark} in epoch ${leaderEpoch}`;
}

/** Invariant 3. */
function describeUnlisted({ brokerId, replicas }: BrokerFiles, topics: DescribeTopicsReply['topics']): string | null {
  const listed = new Set<string>();
  for (const topic of topics) {
    if (isFailure(topic)) continue;
    for (const one of topic.partitions)
      if (one.replicas.includes(brokerId)) listed.add(`${topic.topicId}/${one.partition}`);
  }
  const names = replicas
    .filter(({ topicId, partition }) => !listed.has(`${topicId}/${partition}`))
    .map(({ topicName, partition }) => `${topicName}-${partition}`);
  if (names.length === 0) return null;
  return `the broker stores ${firstNames(names, MAX_NAMED_REPLICAS)}, which the controllers do not list for it`;
}
