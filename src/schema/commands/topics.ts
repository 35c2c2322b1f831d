/** Commands for topics, with Kafka's names and semantics. */
import type { Uuid } from '../../base/uuid.ts';
import type { LeaderRecoveryState } from '../../metadata/records.ts';
import {
  absentAs,
  bool,
  describedOrFailed,
  failed,
  int32,
  localOnly,
  mapped,
  oneofProperty,
  optional,
  outcome,
  repeated,
  repeatedMessage,
  string,
  uuid,
  wrapped,
  wrappedList,
} from '../fields.ts';
import { message } from '../message.ts';
import type { ValueOf } from '../shape.ts';
import { type ConfigDescription, sentConfig } from './configs.ts';
import { type CommandOf, change, query, type ReplyOf } from './declared.ts';
import { onTopic, onTopics } from './needs.ts';
import { consistency, readFrom } from './query.ts';

/** The client that creates or deletes partitions, for quotas. Left out of a command if no quota can apply. */
export interface MutationClient {
  /** Without `User:`; ANONYMOUS: the client has not authenticated. */
  readonly user: string;
  /** Empty: it has none. */
  readonly clientId: string;
  /** The client knows THROTTLING_QUOTA_EXCEEDED. Other clients' requests are carried out, and they are told to wait. */
  readonly isStrict: boolean;
}

const newTopic = message({
  name: [1, string],
  /** −1: the cluster's default. Must be −1 with a manual assignment. */
  partitions: [2, absentAs(-1, int32)],
  /** −1: the cluster's default. Must be −1 with a manual assignment. */
  replicationFactor: [3, absentAs(-1, int32)],
  /** Replica lists by partition number; null: the controller places them. */
  assignments: [4, optional(wrappedList(message({ partition: [1, int32], replicas: [2, repeated(int32)] })))],
  configs: [5, repeated(sentConfig)],
});
export interface NewTopic extends ValueOf<typeof newTopic> {}

const createdTopic = message({ topicId: [1, uuid], partitions: [2, int32], replicationFactor: [3, int32] });
export interface CreatedTopic extends ValueOf<typeof createdTopic> {}

export const createTopics = change('CreateTopics', {
  field: 2,
  request: {
    topics: [1, repeated(newTopic)],
    /** Checks everything, writes nothing. */
    validateOnly: [2, bool],
    client: localOnly<MutationClient>(),
    /** Whether to return the settings of a topic without its own. */
    includeDefaultConfigs: localOnly<true>(),
  },
  reply: {
    /** In the order of the request. */
    topics: [1, repeatedMessage({ name: [1, string], result: outcome([2, createdTopic], 3) })],
    /** How long the client must wait before its next request. Left out: not at all. */
    throttleMs: localOnly<number>(),
    /** The settings of a topic without its own. Left out: not requested. */
    defaultConfigs: localOnly<readonly ConfigDescription[]>(),
  },
  needs: ({ topics }, known) => onTopics('CREATE', topics, known),
  changes: ({ topics }) => ({
    event: 'topics-created',
    items: topics.map(({ name, result }) => ({ name, failure: 'code' in result ? result : null })),
  }),
});
export type CreateTopicsCommand = CommandOf<typeof createTopics>;
export type CreateTopicsReply = ReplyOf<typeof createTopics>;

/** A topic by name or by id. */
export type TopicSelector = { readonly name: string } | { readonly topicId: Uuid };

const topicSelector = oneofProperty<TopicSelector>(
  { name: [1, string], topicId: [2, uuid] },
  'a topic must be given by name or by id',
);

export const deleteTopics = change('DeleteTopics', {
  field: 3,
  request: { topics: [1, repeated(topicSelector)], client: localOnly<MutationClient>() },
  reply: {
    /** In the order of the request; null: deleted. */
    topics: [
      1,
      repeatedMessage({ name: [1, optional(string)], topicId: [2, optional(uuid)], failure: [3, optional(failed)] }),
    ],
    /** How long the client must wait before its next request. Left out: not at all. */
    throttleMs: localOnly<number>(),
  },
  // A client that may see that there is no such topic is told so.
  needs: ({ topics }, known) =>
    topics.flatMap((topic) => {
      const isMissing = 'name' in topic && known.byName(topic.name) === undefined;
      return onTopics(isMissing ? 'DESCRIBE' : 'DELETE', [topic], known);
    }),
  changes: ({ topics }) => ({
    event: 'topics-deleted',
    items: topics.map(({ name, topicId, failure }) => ({ name: name ?? topicId ?? '?', failure })),
  }),
});
export type DeleteTopicsCommand = CommandOf<typeof deleteTopics>;
export type DeleteTopicsReply = ReplyOf<typeof deleteTopics>;

const grownTopic = message({
  name: [1, string],
  /** The new total number of partitions. */
  count: [2, int32],
  /** One replica list for each new partition; null: the controller places them. */
  assignments: [3, optional(wrappedList(wrapped(repeated(int32))))],
});

export const createPartitions = change('CreatePartitions', {
  field: 4,
  request: { topics: [1, repeated(grownTopic)], validateOnly: [2, bool], client: localOnly<MutationClient>() },
  reply: {
    topics: [1, repeatedMessage({ name: [1, string], failure: [2, optional(failed)] })],
    /** How long the client must wait before its next request. Left out: not at all. */
    throttleMs: localOnly<number>(),
  },
  needs: ({ topics }) => topics.map(({ name }) => ({ operation: 'ALTER', resourceType: 'TOPIC', resourceName: name })),
  changes: ({ topics }) => ({ event: 'partitions-created', items: topics }),
});
export type CreatePartitionsCommand = CommandOf<typeof createPartitions>;
export type CreatePartitionsReply = ReplyOf<typeof createPartitions>;

export const listTopics = query('ListTopics', {
  field: 7,
  request: { consistency: [2, consistency] },
  reply: {
    /** In ascending order of name. */
    topics: [1, repeatedMessage({ name: [1, string], topicId: [2, uuid], partitions: [3, int32] })],
    readFrom: [2, readFrom],
  },
  needs: () => [onTopic('DESCRIBE', null)],
});
export type ListTopicsCommand = CommandOf<typeof listTopics>;
export type ListTopicsReply = ReplyOf<typeof listTopics>;

/** Whether the leader is still recovering from an unclean election. */
export const recovery = mapped<boolean, LeaderRecoveryState>(
  bool,
  (recovering) => (recovering ? 'RECOVERING' : 'RECOVERED'),
  (state) => state === 'RECOVERING',
);

const partitionDescription = message({
  partition: [1, int32],
  leader: [2, absentAs(-1, int32)],
  leaderEpoch: [3, int32],
  partitionEpoch: [4, int32],
  leaderRecoveryState: [5, recovery],
  replicas: [6, repeated(int32)],
  isr: [7, repeated(int32)],
  directories: [8, repeated(uuid)],
  addingReplicas: [9, repeated(int32)],
  removingReplicas: [10, repeated(int32)],
  elr: [11, repeated(int32)],
  lastKnownElr: [12, repeated(int32)],
});
export interface PartitionDescription extends ValueOf<typeof partitionDescription> {}

const topicDescription = message({
  name: [1, string],
  topicId: [2, uuid],
  partitions: [3, repeated(partitionDescription)],
  configs: [4, repeatedMessage({ name: [1, string], value: [2, string] })],
});
export interface TopicDescription extends ValueOf<typeof topicDescription> {}

export const describeTopics = query('DescribeTopics', {
  field: 8,
  request: {
    /** null: all topics. */
    topics: [1, optional(wrappedList(topicSelector))],
    consistency: [2, consistency],
  },
  reply: {
    /** In the order of the request; if all were requested, in ascending order of name. */
    topics: [1, repeated(describedOrFailed(topicDescription, { topic: [1, topicSelector] }))],
    readFrom: [2, readFrom],
  },
  needs: ({ topics }, known) => (topics === null ? [onTopic('DESCRIBE', null)] : onTopics('DESCRIBE', topics, known)),
});
export type DescribeTopicsCommand = CommandOf<typeof describeTopics>;
export type DescribeTopicsReply = ReplyOf<typeof describeTopics>;
