/** The query DescribeStopImpact: what happens to partitions if some brokers stop. */
import { int32, repeated, string, uint32 } from '../fields.ts';
import { message } from '../message.ts';
import { query } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, type Query, type QueryReply, readFrom } from './query.ts';

/** Finds the partitions that would go offline or refuse writes if these brokers stopped now. */
export interface DescribeStopImpactCommand extends Query {
  readonly kind: 'DescribeStopImpact';
  /** An id that is not registered has no impact. */
  readonly brokerIds: readonly number[];
  /**
   * The highest min.insync.replicas that the caller has found on a broker that keeps running; 0: none. Topics without
   * a value of their own need this many replicas, or what the controller knows or assumes if that is higher.
   */
  readonly brokerMinInsyncReplicas: number;
}

/** Some partitions of one topic. */
export interface AffectedPartitions {
  readonly count: number;
  /** The numbers of at most ten of them, in ascending order. */
  readonly examples: readonly number[];
}

/** What a stop would do to one topic. */
export interface TopicStopImpact {
  readonly name: string;
  readonly minInsyncReplicas: number;
  /** The partitions that would have no replica that can lead. */
  readonly offline: AffectedPartitions;
  /** The partitions that would have a leader, but refuse writes with acks=all. */
  readonly underMinIsr: AffectedPartitions;
}

/** The reply to {@link DescribeStopImpactCommand}. */
export interface DescribeStopImpactReply extends QueryReply {
  readonly kind: 'DescribeStopImpact';
  /** The number of partitions that would go offline, in all topics. */
  readonly offlinePartitions: number;
  /** The number of further partitions that would refuse writes, in all topics. */
  readonly underMinIsrPartitions: number;
  /** At most 1,000 of the affected topics, by name. Topics that the client may not describe are left out. */
  readonly topics: readonly TopicStopImpact[];
  /** Other brokers whose replicas do not count, because they are sick. */
  readonly sickBrokerIds: readonly number[];
}

const affectedPartitions = message<AffectedPartitions>({ count: [1, uint32], examples: [2, repeated(int32)] });

const topicStopImpact = message<TopicStopImpact>({
  name: [1, string],
  minInsyncReplicas: [2, uint32],
  offline: [3, affectedPartitions],
  underMinIsr: [4, affectedPartitions],
});

export const describeStopImpact = query<DescribeStopImpactCommand, DescribeStopImpactReply>('DescribeStopImpact', {
  field: 32,
  request: { brokerIds: [1, repeated(int32)], brokerMinInsyncReplicas: [2, uint32], consistency: [3, consistency] },
  reply: {
    offlinePartitions: [1, uint32],
    underMinIsrPartitions: [2, uint32],
    topics: [3, repeated(topicStopImpact)],
    readFrom: [4, readFrom],
    sickBrokerIds: [5, repeated(int32)],
  },
  needs: () => [onCluster('DESCRIBE')],
});
