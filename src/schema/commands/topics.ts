/** Commands for topics, with Kafka's names and semantics. */

import { type Failure, isFailure } from '../../base/error.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { PartitionFilter } from '../../metadata/partitions/partition-filters.ts';
import type { PartitionDescription } from '../../metadata/records.ts';
import { describedOrFailed, failed, outcome } from '../failures.ts';
import {
  absentAs,
  bool,
  enumOf,
  int32,
  localOnly,
  nonNegativeInt32,
  onlyTrue,
  optional,
  repeated,
  repeatedMessage,
  string,
  uint32,
  uint64,
  uuid,
  wrapped,
  wrappedList,
} from '../fields.ts';
import { message } from '../message.ts';
import { oneofProperty } from '../oneof.ts';
import { partitionDescription } from '../partition-description.ts';
import type { PolicyVerdicts } from '../policy-request.ts';
import { type ConfigDescription, type ConfigEntry, sentConfig } from './configs.ts';
import { change, query } from './declared.ts';
import { onTopic, onTopics } from './needs.ts';
import { consistency, type Query, type QueryReply, readFrom } from './query.ts';

export type { PartitionDescription };

/** The client that creates or deletes partitions, for quotas. Left out of a command if no quota can apply. */
export interface MutationClient {
  /** Without `User:`; ANONYMOUS: the client has not authenticated. */
  readonly user: string;
  /** Empty: it has none. */
  readonly clientId: string;
  /** The client knows THROTTLING_QUOTA_EXCEEDED. Other clients' requests are carried out, and they are told to wait. */
  readonly isStrict: boolean;
}

/** A topic to create. */
export interface NewTopic {
  /** At most 249 characters: ASCII letters, digits, `.`, `_` and `-`. */
  readonly name: string;
  /** The number of partitions; −1: the cluster's default. Must be −1 if `assignments` is given. */
  readonly partitions: number;
  /** The number of replicas of each partition; −1: the cluster's default. Must be −1 if `assignments` is given. */
  readonly replicationFactor: number;
  /** The broker ids for each partition, the preferred leader first; null: the controller places the replicas. */
  readonly assignments: readonly { readonly partition: number; readonly replicas: readonly number[] }[] | null;
  /** The configs that differ from the cluster's defaults. */
  readonly configs: readonly ConfigEntry[];
}

const newTopic = message<NewTopic>({
  name: [1, string],
  partitions: [2, absentAs(-1, int32)],
  replicationFactor: [3, absentAs(-1, int32)],
  assignments: [4, optional(wrappedList(message({ partition: [1, int32], replicas: [2, repeated(int32)] })))],
  configs: [5, repeated(sentConfig)],
});

/** A topic that was created, with the defaults filled in. */
export interface CreatedTopic {
  readonly topicId: Uuid;
  /** The number of partitions. */
  readonly partitions: number;
  /** The number of replicas of each partition. */
  readonly replicationFactor: number;
}

const createdTopic = message<CreatedTopic>({
  topicId: [1, uuid],
  partitions: [2, int32],
  replicationFactor: [3, int32],
});

/** Creates topics. Each topic succeeds or fails by itself. */
export interface CreateTopicsCommand {
  readonly kind: 'CreateTopics';
  readonly topics: readonly NewTopic[];
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
  /** The client whose quota applies. Only for requests in the Kafka protocol. */
  readonly client?: MutationClient;
  /** Asks for `defaultConfigs` in the reply. Only for requests in the Kafka protocol. */
  readonly includeDefaultConfigs?: true;
  /** The verdicts of the user's policies. The server adds them. */
  readonly policy?: PolicyVerdicts;
}

/** The reply to {@link CreateTopicsCommand}. */
export interface CreateTopicsReply {
  readonly kind: 'CreateTopics';
  /** In the order of the request. */
  readonly topics: readonly { readonly name: string; readonly result: CreatedTopic | Failure }[];
  /**
   * How long the client must wait before its next request, if it has exceeded its quota. Only for requests in the Kafka
   * protocol.
   */
  readonly throttleMs?: number;
  /** The configs of a topic that has none of its own, if requested. Only for requests in the Kafka protocol. */
  readonly defaultConfigs?: readonly ConfigDescription[];
}

export const createTopics = change<CreateTopicsCommand, CreateTopicsReply>('CreateTopics', {
  field: 2,
  request: {
    topics: [1, repeated(newTopic)],
    validateOnly: [2, bool],
    client: localOnly,
    includeDefaultConfigs: localOnly,
    policy: localOnly,
  },
  reply: {
    topics: [1, repeatedMessage({ name: [1, string], result: outcome([2, createdTopic], 3) })],
    throttleMs: localOnly,
    defaultConfigs: localOnly,
  },
  needs: ({ topics }, known) => onTopics('CREATE', topics, known),
  changes: ({ topics }) => ({
    event: 'topics-created',
    items: topics.values().map(({ name, result }) => ({ name, failure: isFailure(result) ? result : null })),
  }),
});

/** A topic by name or by id. */
export type TopicSelector = { readonly name: string } | { readonly topicId: Uuid };

const topicSelector = oneofProperty<TopicSelector>(
  { name: [1, string], topicId: [2, uuid] },
  'a topic must be given by name or by id',
);

/** Deletes topics with their partitions and configs. */
export interface DeleteTopicsCommand {
  readonly kind: 'DeleteTopics';
  readonly topics: readonly TopicSelector[];
  /** The client whose quota applies. Only for requests in the Kafka protocol. */
  readonly client?: MutationClient;
}

/** The reply to {@link DeleteTopicsCommand}. */
export interface DeleteTopicsReply {
  readonly kind: 'DeleteTopics';
  /** In the order of the request. `failure` is null if the topic was deleted. An unknown name or id is null. */
  readonly topics: readonly {
    readonly name: string | null;
    readonly topicId: Uuid | null;
    readonly failure: Failure | null;
  }[];
  /** For how long the nodes keep the files, if their disks have the space. Left out: not all topics are kept. */
  readonly keptForMs?: number | undefined;
  /** What a restore cannot bring back all the same, for people. Left out: nothing. */
  readonly notKept?: readonly string[] | undefined;
  /**
   * How long the client must wait before its next request, if it has exceeded its quota. Only for requests in the Kafka
   * protocol.
   */
  readonly throttleMs?: number;
}

export const deleteTopics = change<DeleteTopicsCommand, DeleteTopicsReply>('DeleteTopics', {
  field: 3,
  request: { topics: [1, repeated(topicSelector)], client: localOnly },
  reply: {
    topics: [
      1,
      repeatedMessage({ name: [1, optional(string)], topicId: [2, optional(uuid)], failure: [3, optional(failed)] }),
    ],
    keptForMs: [2, absentAs(undefined, uint64)],
    notKept: [3, absentAs(undefined, wrappedList(string))],
    throttleMs: localOnly,
  },
  // Only a client that may describe a topic learns whether it exists.
  needs: ({ topics }, known) =>
    topics.flatMap((topic) => {
      if (!('name' in topic)) return onTopics('DELETE', [topic], known);
      const toDescribe = onTopic('DESCRIBE', topic.name);
      return known.byName(topic.name) === undefined ? toDescribe : [toDescribe, onTopic('DELETE', topic.name)];
    }),
  changes: ({ topics }) => ({
    event: 'topics-deleted',
    items: topics.values().map(({ name, topicId, failure }) => ({ name: name ?? topicId ?? '?', failure })),
  }),
});

/** More partitions for one topic. */
export interface NewPartitions {
  /** The name of the topic. */
  readonly name: string;
  /** The new total number of partitions. */
  readonly count: number;
  /** The broker ids for each new partition; null: the controller places the replicas. */
  readonly assignments: readonly (readonly number[])[] | null;
}

const grownTopic = message<NewPartitions>({
  name: [1, string],
  count: [2, int32],
  assignments: [3, optional(wrappedList(wrapped(repeated(int32))))],
});

/** Adds partitions to topics. */
export interface CreatePartitionsCommand {
  readonly kind: 'CreatePartitions';
  readonly topics: readonly NewPartitions[];
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
  /** The client whose quota applies. Only for requests in the Kafka protocol. */
  readonly client?: MutationClient;
}

/** The reply to {@link CreatePartitionsCommand}. */
export interface CreatePartitionsReply {
  readonly kind: 'CreatePartitions';
  /** In the order of the request. `failure` is null if the partitions were added. */
  readonly topics: readonly { readonly name: string; readonly failure: Failure | null }[];
  /**
   * How long the client must wait before its next request, if it has exceeded its quota. Only for requests in the Kafka
   * protocol.
   */
  readonly throttleMs?: number;
}

export const createPartitions = change<CreatePartitionsCommand, CreatePartitionsReply>('CreatePartitions', {
  field: 4,
  request: { topics: [1, repeated(grownTopic)], validateOnly: [2, bool], client: localOnly },
  reply: {
    topics: [1, repeatedMessage({ name: [1, string], failure: [2, optional(failed)] })],
    throttleMs: localOnly,
  },
  needs: ({ topics }) => topics.map(({ name }) => ({ operation: 'ALTER', resourceType: 'TOPIC', resourceName: name })),
  changes: ({ topics }) => ({ event: 'partitions-created', items: topics }),
});

/** A place among all topics, in the order of their names. */
export interface TopicCursor {
  readonly topic: string;
  /** The first partition of that topic. */
  readonly partition: number;
}

const topicCursor = absentAs<TopicCursor, undefined>(
  undefined,
  message<TopicCursor>({ topic: [1, string], partition: [2, nonNegativeInt32] }),
);

/**
 * The common fields of the queries that read topics page by page. Each page shows the state at its own time.
 * Controllers before 0.10.0 ignore the cursor and the limit.
 */
export interface TopicsQuery extends Query {
  /** The `nextCursor` of the previous page. Left out: the first page. */
  readonly cursor?: TopicCursor;
  /**
   * The page ends after so many topics of ListTopics, or partitions of DescribeTopics, or before it gets too large.
   * Left out: the reply has everything, or the query fails with MESSAGE_TOO_LARGE.
   */
  readonly limit?: number;
}

/** The common fields of the replies to a {@link TopicsQuery}. */
export interface TopicsReply extends QueryReply {
  /** There are more topics, on which the client lacks the right Describe. */
  readonly hasHiddenTopics?: true;
  /** Where the next page begins. Left out: this is the last one. */
  readonly nextCursor?: TopicCursor;
}

const pageLimit = absentAs(undefined, uint32);

/** Lists all topics. */
export interface ListTopicsCommand extends TopicsQuery {
  readonly kind: 'ListTopics';
}

/** The reply to {@link ListTopicsCommand}. */
export interface ListTopicsReply extends TopicsReply {
  readonly kind: 'ListTopics';
  /** In ascending order of name. `partitions` is the number of partitions. */
  readonly topics: readonly { readonly name: string; readonly topicId: Uuid; readonly partitions: number }[];
}

export const listTopics = query<ListTopicsCommand, ListTopicsReply>('ListTopics', {
  field: 7,
  servedBy: 'any controller',
  request: { consistency: [2, consistency], cursor: [3, topicCursor], limit: [4, pageLimit] },
  reply: {
    topics: [1, repeatedMessage({ name: [1, string], topicId: [2, uuid], partitions: [3, int32] })],
    readFrom: [2, readFrom],
    hasHiddenTopics: [3, absentAs(undefined, onlyTrue)],
    nextCursor: [4, topicCursor],
  },
  needs: () => [onTopic('DESCRIBE', null)],
});

/** A topic with its partitions and configs. */
export interface TopicDescription {
  readonly name: string;
  readonly topicId: Uuid;
  readonly partitions: readonly PartitionDescription[];
  /** Only the configs that are set for this topic, without defaults. A secret has the value `(hidden)`. */
  readonly configs: readonly { readonly name: string; readonly value: string }[];
  /** The client lacks the right DescribeConfigs on the topic, so `configs` is empty. */
  readonly areConfigsHidden?: true;
}

const topicDescription = message<TopicDescription>({
  name: [1, string],
  topicId: [2, uuid],
  partitions: [3, repeated(partitionDescription)],
  configs: [4, repeatedMessage({ name: [1, string], value: [2, string] })],
  areConfigsHidden: [5, absentAs(undefined, onlyTrue)],
});

/** The `min.insync.replicas` of topics without a value of their own, by the broker that leads the partition. */
export interface DefaultMinIsr {
  readonly brokers: readonly { readonly brokerId: number; readonly value: number }[];
  /** For partitions that none of these brokers leads. */
  readonly others: number;
}

const defaultMinIsr = message<DefaultMinIsr>({
  brokers: [1, repeatedMessage({ brokerId: [1, int32], value: [2, int32] })],
  others: [2, int32],
});

const partitionFilter = enumOf<PartitionFilter>({
  UNDER_REPLICATED: 1,
  UNAVAILABLE: 2,
  UNDER_MIN_ISR: 3,
  AT_MIN_ISR: 4,
  NOT_PREFERRED_LEADER: 5,
  WITH_OVERRIDES: 6,
});

/** Describes topics. */
export interface DescribeTopicsCommand extends TopicsQuery {
  readonly kind: 'DescribeTopics';
  /** null: all topics. For the next page of a list, leave out the topics before the cursor's. */
  readonly topics: readonly TopicSelector[] | null;
  /**
   * Only the partitions that pass. A topic without any is left out, unless the query or its cursor names it.
   * Controllers before 0.10.0 ignore this field and the next two.
   */
  readonly filter?: PartitionFilter;
  /** Only the partitions with a replica on this broker. */
  readonly brokerId?: number;
  /** For the filters about the minimum ISR. Left out: topics without a value of their own pass them. */
  readonly defaultMinIsr?: DefaultMinIsr;
  /** The server adds it for Kafka's requests, whose responses have no configs. Nobody is then asked for that right. */
  readonly ignoresConfigs?: true;
}

/** The reply to {@link DescribeTopicsCommand}. */
export interface DescribeTopicsReply extends TopicsReply {
  readonly kind: 'DescribeTopics';
  /** In the order of the request; if all were requested, in ascending order of name. */
  readonly topics: readonly (TopicDescription | (Failure & { readonly topic: TopicSelector }))[];
}

export const describeTopics = query<DescribeTopicsCommand, DescribeTopicsReply>('DescribeTopics', {
  field: 8,
  servedBy: 'any controller',
  request: {
    topics: [1, optional(wrappedList(topicSelector))],
    consistency: [2, consistency],
    cursor: [3, topicCursor],
    limit: [4, pageLimit],
    filter: [5, absentAs(undefined, partitionFilter)],
    brokerId: [6, absentAs(undefined, int32)],
    defaultMinIsr: [7, absentAs<DefaultMinIsr, undefined>(undefined, defaultMinIsr)],
    ignoresConfigs: localOnly,
  },
  reply: {
    topics: [1, repeated(describedOrFailed(topicDescription, { topic: [1, topicSelector] }))],
    readFrom: [2, readFrom],
    hasHiddenTopics: [3, absentAs(undefined, onlyTrue)],
    nextCursor: [4, topicCursor],
  },
  needs: ({ topics }, known) => (topics === null ? [onTopic('DESCRIBE', null)] : onTopics('DESCRIBE', topics, known)),
});
