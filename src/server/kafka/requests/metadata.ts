/**
 * Metadata: clients may bootstrap from a controller, even if no broker is running. The
 * response shows what this node has applied, like a broker's.
 *
 * Clients send their next requests to the nodes in this response, and many of those can only be served by brokers. So
 * it lists only brokers, except in two cases: a client that requests everything wants to see the leader, and without
 * running brokers there is only a controller.
 */

import { ERROR_NUMBERS, type Failure, isFailure } from '../../../base/error.ts';
import { ZERO_UUID } from '../../../base/uuid.ts';
import { isContinued } from '../../../controller/query-steps.ts';
import type { SecurityProtocol } from '../../../metadata/records.ts';
import type { ResponseFields } from '../../../net/kafka/wire/apis.ts';
import type { EncodedList } from '../../../net/kafka/wire/coder.ts';
import { type RequestOf, responseList } from '../../../net/kafka/wire/frames.ts';
import type {
  DescribeBrokersReply,
  DescribeTopicsReply,
  PartitionDescription,
  TopicSelector,
} from '../../../schema/commands/commands.ts';
import { kafkaError } from '../errors.ts';
import { ask, type Context, describeBrokers, endpointOf, type Handler } from '../serving.ts';

const LEADER_NOT_AVAILABLE = 5;
/** Kafka's brokers create these topics on demand. */
export const INTERNAL_TOPICS: readonly string[] = ['__consumer_offsets', '__transaction_state', '__share_group_state'];

type MetadataTopic = ResponseFields<'Metadata'>['topics'][number];
type MetadataPartition = MetadataTopic['partitions'][number];
type Described = DescribeTopicsReply['topics'][number];

export const metadata: Handler<'Metadata'> = (request, context, respond) => {
  const { body, apiVersion } = request;
  const isAll = body.topics === null || (apiVersion === 0 && body.topics.length === 0);
  const selectors = isAll
    ? null
    : (body.topics ?? []).map(({ name, topicId }): TopicSelector => (name === null ? { topicId } : { name }));
  withNodes(context, isAll, (nodes, controllerId) => {
    const { clusterId } = context.service.status();
    const up = new Set(nodes.map(({ nodeId }) => nodeId));
    const convert = (topic: Described): MetadataTopic => mayAppear(topicOf(topic, up), body.allowAutoTopicCreation);
    ask(
      context,
      { kind: 'DescribeTopics', topics: selectors, consistency: 'local', ignoresConfigs: true },
      () => new EncodedTopics(request),
      (topics, part) => topics.add(part.topics.map(convert), isContinued(part)),
      (topics, failure) => {
        const instead = failure === null ? [] : topicsAfterFailure(context, selectors, failure);
        if (instead === null) return respond(null);
        topics.add(instead.map(convert), false);
        const errorCode = kafkaError(isAll ? null : failure);
        respond({ errorCode, brokers: nodes, clusterId, controllerId, topics: topics.end() });
      },
    );
  });
};

/**
 * The topics of a response whose query has failed; null: the connection must end. Clients overlook an error that is
 * not that of a topic, and would take an empty list for a cluster without topics.
 */
export function topicsAfterFailure(
  context: Context,
  selectors: readonly TopicSelector[] | null,
  failure: Failure,
): readonly Described[] | null {
  if (selectors !== null) return selectors.map((topic) => ({ ...failure, topic }));
  // A client that may describe no topic gets an empty list, as from a broker.
  if (failure.code === 'CLUSTER_AUTHORIZATION_FAILED') return [];
  context.refused(`cannot describe all topics: ${failure.message}`);
  return null;
}

/** The topics of a response. The last one stays open, because the next part may have more of its partitions. */
class EncodedTopics {
  readonly #request: RequestOf<'Metadata'>;
  readonly #topics: EncodedList<MetadataTopic>;
  #last: { readonly topic: MetadataTopic; readonly partitions: EncodedList<MetadataPartition> } | null = null;

  constructor(request: RequestOf<'Metadata'>) {
    this.#request = request;
    this.#topics = responseList(request, 'topics');
  }

  /** `continues`: the first topic is the same as the last one so far. */
  add(topics: MetadataTopic[], continues: boolean): void {
    if (continues) this.#last?.partitions.add(topics.shift()?.partitions ?? []);
    const topic = topics.pop();
    if (topic === undefined) return;
    this.#closeLast();
    this.#topics.add(topics);
    this.#last = { topic, partitions: responseList(this.#request, 'topics', 'partitions') };
    this.#last.partitions.add(topic.partitions);
  }

  end(): readonly MetadataTopic[] {
    this.#closeLast();
    return this.#topics.asField();
  }

  #closeLast(): void {
    if (this.#last !== null) this.#topics.add([{ ...this.#last.topic, partitions: this.#last.partitions.asField() }]);
  }
}

/** Brokers create a topic when a client writes to it. Until it exists, the client must ask again, perhaps a broker. */
function mayAppear(topic: MetadataTopic, isCreatedOnDemand: boolean): MetadataTopic {
  const isUnknown = topic.errorCode === ERROR_NUMBERS.UNKNOWN_TOPIC_OR_PARTITION && topic.name !== null;
  return isUnknown && isCreatedOnDemand ? { ...topic, errorCode: LEADER_NOT_AVAILABLE } : topic;
}

/** The running brokers, and the leader if it should be listed. */
export function withNodes(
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
    // Clients keep one address for each id. If the leader's node has a running broker, they need the broker's.
    const isListed = brokers.some(({ nodeId }) => nodeId === leader.id);
    done(isListed ? brokers : [...brokers, { nodeId: leader.id, ...endpoint, rack: null, isFenced: false }], leader.id);
  });
}

export function topicOf(topic: Described, up: ReadonlySet<number>): MetadataTopic {
  if (isFailure(topic)) {
    const { topic: requested } = topic;
    const name = 'name' in requested ? requested.name : null;
    const topicId = 'topicId' in requested ? requested.topicId : ZERO_UUID;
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

export function partitionOf(partition: PartitionDescription, up: ReadonlySet<number>): Required<MetadataPartition> {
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

/** A broker in the form for Kafka's clients: with one address. */
export interface KafkaNode {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  readonly isFenced: boolean;
}

/**
 * A broker has several listeners. The client gets the one with the security protocol of its own connection, or else the
 * first.
 */
export function brokerNodes({ brokers }: DescribeBrokersReply, { isSecure, sasl }: Context): readonly KafkaNode[] {
  const protocol: SecurityProtocol = `${sasl === null ? '' : 'SASL_'}${isSecure ? 'SSL' : 'PLAINTEXT'}`;
  return brokers.flatMap((broker) => {
    if (isFailure(broker)) return [];
    const fits = broker.listeners.find(({ securityProtocol }) => securityProtocol === protocol);
    const listener = fits ?? broker.listeners[0];
    if (listener === undefined) return [];
    const { brokerId: nodeId, rack, fenced: isFenced } = broker;
    return [{ nodeId, host: listener.host, port: listener.port, rack, isFenced }];
  });
}
