/**
 * Metadata and DescribeTopicPartitions: clients may bootstrap from a controller, even if no broker is running. The
 * answer shows what this node has applied, like a broker's.
 *
 * Clients send their next requests to the nodes in this answer, and many of those can only be served by brokers. So it
 * lists only brokers, except in two cases: a client that requests everything wants to see the leader, and without
 * running brokers there is only a controller.
 */
import { ERROR_NUMBERS } from '../../../base/error.ts';
import { ZERO_UUID } from '../../../base/uuid.ts';
import type { SecurityProtocol } from '../../../metadata/records.ts';
import type { ResponseFields } from '../../../net/kafka/wire/apis.ts';
import type {
  DescribeBrokersReply,
  DescribeTopicsReply,
  PartitionDescription,
  TopicSelector,
} from '../../../schema/commands/commands.ts';
import { kafkaError } from '../errors.ts';
import { type Answer, type Context, describeBrokers, endpointOf, type Handler, run } from '../serving.ts';

const LEADER_NOT_AVAILABLE = 5;
/** Kafka's brokers create these topics on demand. */
export const INTERNAL_TOPICS: readonly string[] = ['__consumer_offsets', '__transaction_state', '__share_group_state'];

type MetadataTopic = ResponseFields<'Metadata'>['topics'][number];
type Described = DescribeTopicsReply['topics'][number];

export const metadata: Handler<'Metadata'> = ({ body, apiVersion }, context, answer) => {
  const isAll = body.topics === null || (apiVersion === 0 && body.topics.length === 0);
  const selectors = isAll
    ? null
    : (body.topics ?? []).map(({ name, topicId }): TopicSelector => (name === null ? { topicId } : { name }));
  withNodes(context, isAll, (nodes, controllerId) => {
    const brokers = nodes.map(({ nodeId, host, port, rack }) => ({ nodeId, host, port, rack }));
    const { clusterId } = context.service.status();
    const up = new Set(nodes.map(({ nodeId }) => nodeId));
    describe(context, selectors, (topics, errorCode) =>
      answer({
        errorCode,
        brokers,
        clusterId,
        controllerId,
        topics: topics.map((topic) => mayAppear(topicOf(topic, up), body.allowAutoTopicCreation)),
      }),
    );
  });
};

/** Brokers create a topic when a client writes to it. Until it exists, the client must ask again, perhaps a broker. */
function mayAppear(topic: MetadataTopic, isCreatedOnDemand: boolean): MetadataTopic {
  const isUnknown = topic.errorCode === ERROR_NUMBERS.UNKNOWN_TOPIC_OR_PARTITION && topic.name !== null;
  return isUnknown && isCreatedOnDemand ? { ...topic, errorCode: LEADER_NOT_AVAILABLE } : topic;
}

/** The running brokers, and the leader if it should be listed. */
function withNodes(
  context: Context,
  withLeader: boolean,
  done: (nodes: readonly KafkaNode[], controllerId: number) => void,
): void {
  describeBrokers(context, (reply) => {
    const brokers = reply === null ? [] : brokerNodes(reply, context).filter(({ isFenced }) => !isFenced);
    const { leader } = context.service.status();
    const endpoint = leader && endpointOf(leader, context.listenerName);
    if (leader === null || endpoint === null || (!withLeader && brokers.length > 0)) {
      // Any broker forwards requests for the controller.
      done(brokers, brokers[0]?.nodeId ?? -1);
      return;
    }
    done([...brokers, { nodeId: leader.id, ...endpoint, rack: null, isFenced: false }], leader.id);
  });
}

function describe(
  context: Context,
  topics: readonly TopicSelector[] | null,
  done: (topics: readonly Described[], errorCode: number) => void,
): void {
  run(context, { kind: 'DescribeTopics', topics, consistency: 'local' }, (reply, failure) => {
    // A client that may describe no topic gets an empty list, as from a broker.
    const seesNothing = topics === null && failure.code === 'CLUSTER_AUTHORIZATION_FAILED';
    done(reply?.topics ?? [], seesNothing ? ERROR_NUMBERS.NONE : kafkaError(failure));
  });
}

function topicOf(topic: Described, up: ReadonlySet<number>): MetadataTopic {
  if ('code' in topic) {
    const { topic: asked } = topic;
    const name = 'name' in asked ? asked.name : null;
    const topicId = 'topicId' in asked ? asked.topicId : ZERO_UUID;
    return { errorCode: kafkaError(topic), name, topicId, partitions: [] };
  }
  const { name, topicId, partitions } = topic;
  return {
    errorCode: ERROR_NUMBERS.NONE,
    name,
    topicId,
    isInternal: INTERNAL_TOPICS.includes(name),
    partitions: partitions.map((partition) => partitionOf(partition, up)),
  };
}

function partitionOf(partition: PartitionDescription, up: ReadonlySet<number>) {
  const { leader, leaderEpoch, replicas, isr } = partition;
  return {
    errorCode: leader < 0 ? LEADER_NOT_AVAILABLE : ERROR_NUMBERS.NONE,
    partitionIndex: partition.partition,
    leaderId: leader,
    leaderEpoch,
    replicaNodes: replicas,
    isrNodes: isr,
    offlineReplicas: replicas.filter((id) => !up.has(id)),
  };
}

/** Maximum number of partitions in one answer. */
const MAX_PARTITIONS = 2000;

export const describeTopicPartitions: Handler<'DescribeTopicPartitions'> = ({ body }, context, answer) => {
  const limit = Math.min(Math.max(1, body.responsePartitionLimit), MAX_PARTITIONS);
  const from = body.cursor;
  const isLeft = (name: string): boolean => from === null || name >= from.topicName;
  if (body.topics.length > 0) {
    const names = [...new Set(body.topics.map(({ name }) => name))].sort().filter(isLeft);
    describePage(context, names, names.length, from, limit, answer);
    return;
  }
  // No names means all topics.
  run(context, { kind: 'ListTopics', consistency: 'local' }, (reply) => {
    const topics = (reply?.topics ?? []).filter(({ name }) => isLeft(name));
    let partitions = -(from?.partitionIndex ?? 0);
    const isFull = topics.findIndex((topic) => {
      partitions += topic.partitions;
      return partitions >= limit;
    });
    const count = isFull < 0 ? topics.length : isFull + 1;
    const names = topics.map(({ name }) => name);
    describePage(context, names, count, from, limit, answer);
  });
};

/** Describes up to `count` of these topics from a position on, as far as they fit, and where the next page begins. */
function describePage(
  context: Context,
  names: readonly string[],
  count: number,
  from: { readonly topicName: string; readonly partitionIndex: number } | null,
  limit: number,
  answer: Answer<'DescribeTopicPartitions'>,
): void {
  const selectors = names.slice(0, count).map((name) => ({ name }));
  withNodes(context, false, (nodes) => {
    const up = new Set(nodes.map(({ nodeId }) => nodeId));
    describe(context, selectors, (described) => {
      const topics: ResponseFields<'DescribeTopicPartitions'>['topics'][number][] = [];
      let left = limit;
      for (const topic of described) {
        const told = topicOf(topic, up);
        const skipped = told.name === from?.topicName ? from.partitionIndex : 0;
        const page = told.partitions.slice(skipped, skipped + left);
        const eligible = 'code' in topic ? [] : topic.partitions;
        const partitions = page.map((partition) => ({
          ...partition,
          offlineReplicas: partition.offlineReplicas ?? [],
          eligibleLeaderReplicas: eligible[partition.partitionIndex]?.elr ?? [],
          lastKnownElr: eligible[partition.partitionIndex]?.lastKnownElr ?? [],
        }));
        topics.push({ ...told, topicId: told.topicId, partitions });
        left -= page.length;
        if (left > 0) continue;
        answer({ topics, nextCursor: cursorAfter(told, skipped + page.length, names) });
        return;
      }
      const next = names[count];
      answer({ topics, ...(next === undefined ? {} : { nextCursor: { topicName: next, partitionIndex: 0 } }) });
    });
  });
}

/** null: everything was sent. */
function cursorAfter({ name, partitions }: MetadataTopic, end: number, names: readonly string[]) {
  if (name !== null && end < partitions.length) return { topicName: name, partitionIndex: end };
  const next = names[names.indexOf(name ?? '') + 1];
  return next === undefined ? null : { topicName: next, partitionIndex: 0 };
}

/** A broker in the form for Kafka's clients: with one address. */
export interface KafkaNode {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  readonly isFenced: boolean;
}

/** A broker has several listeners. The client gets the one with the security protocol of its own connection, or else the first. */
export function brokerNodes({ brokers }: DescribeBrokersReply, { isSecure, sasl }: Context): readonly KafkaNode[] {
  const protocol: SecurityProtocol = `${sasl === null ? '' : 'SASL_'}${isSecure ? 'SSL' : 'PLAINTEXT'}`;
  return brokers.flatMap((broker) => {
    if ('code' in broker) return [];
    const fits = broker.listeners.find(({ securityProtocol }) => securityProtocol === protocol);
    const listener = fits ?? broker.listeners[0];
    if (listener === undefined) return [];
    const { brokerId: nodeId, rack, fenced: isFenced } = broker;
    return [{ nodeId, host: listener.host, port: listener.port, rack, isFenced }];
  });
}
