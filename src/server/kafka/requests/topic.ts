/** Requests for topics and partitions, from brokers and, through them, from clients. */

import { ERROR_NUMBERS, type Failure, failure as failureOf, isFailure } from '../../../base/error.ts';
import { ZERO_UUID } from '../../../base/uuid.ts';
import type { RequestBody, ResponseFields } from '../../../net/kafka/wire/apis.ts';
import type { ConfigDescription, CreateTopicsReply, TopicSelector } from '../../../schema/commands/commands.ts';
import { CONFIG_SOURCES } from '../../../schema/commands/configs.ts';
import type { Caller } from '../../access/caller.ts';
import { mutationClient } from '../../access/mutation-client.ts';
import { kafkaError, problemOf } from '../errors.ts';
import { REFUSED_COMMANDS } from '../refused-commands.ts';
import { type Handler, run } from '../serving.ts';
import { INTERNAL_TOPICS } from './metadata.ts';

/** The first versions whose clients know THROTTLING_QUOTA_EXCEEDED. */
const STRICT_SINCE = { createTopics: 6, deleteTopics: 5, createPartitions: 3 } as const;

/** The first version of DeleteTopics whose clients know TOPIC_DELETION_DISABLED. */
const DELETION_DISABLED_SINCE = 3;

/** The first version in which the response to CreateTopics contains the settings of the new topics. */
const CONFIGS_SINCE = 5;

export const createTopics: Handler<'CreateTopics'> = ({ body, clientId, apiVersion }, context, respond) => {
  const topics = body.topics.map((topic) => ({
    name: topic.name,
    partitions: topic.numPartitions,
    replicationFactor: topic.replicationFactor,
    assignments:
      topic.assignments.length === 0
        ? null
        : topic.assignments.map((one) => ({ partition: one.partitionIndex, replicas: one.brokerIds })),
    configs: topic.configs,
  }));
  const configsByTopic = new Map(topics.map(({ name, configs }) => [name, configs]));
  const areInternal = topics.every(({ name }) => INTERNAL_TOPICS.includes(name));
  const client = mutationClient(context.origin.principal, clientId, apiVersion >= STRICT_SINCE.createTopics);
  const { validateOnly } = body;
  const requested = apiVersion < CONFIGS_SINCE ? {} : ({ includeDefaultConfigs: true } as const);
  const command = { kind: 'CreateTopics', topics, validateOnly, client, ...requested } as const;
  const done = (reply: CreateTopicsReply | null, failure: Failure): void => {
    const resultOf = ({ name, result }: CreateTopicsReply['topics'][number]): Created => {
      if (isFailure(result)) return { name, topicId: ZERO_UUID, ...problemOf(result) };
      const { topicId, partitions: numPartitions, replicationFactor } = result;
      const created = { name, topicId, ...problemOf(null) };
      if (!maySeeConfigs(context.caller, name))
        return { ...created, topicConfigErrorCode: ERROR_NUMBERS.TOPIC_AUTHORIZATION_FAILED };
      const configs = configsOf(configsByTopic.get(name) ?? [], reply?.defaultConfigs ?? []);
      return { ...created, numPartitions, replicationFactor, configs };
    };
    if (reply === null) respond(REFUSED_COMMANDS.CreateTopics(body, failure));
    else respond({ throttleTimeMs: reply.throttleMs ?? 0, topics: reply.topics.map(resultOf) });
  };
  run(context, command, done, areInternal ? 'broker' : undefined);
};

export function maySeeConfigs(caller: Caller | null, resourceName: string): boolean {
  return caller?.aclsAllow({ operation: 'DESCRIBE_CONFIGS', resourceType: 'TOPIC', resourceName }) ?? true;
}

type Created = ResponseFields<'CreateTopics'>['topics'][number];

/** All settings of a new topic: its own, and the effective defaults for the others. */
function configsOf(
  own: RequestBody<'CreateTopics'>['topics'][number]['configs'],
  defaults: readonly ConfigDescription[],
): NonNullable<Created['configs']> {
  const values = new Map(own.map(({ name, value }) => [name, value]));
  // Kafka shows an internal config only where it is set.
  const internal = [...values.keys()]
    .filter((name) => !defaults.some((one) => one.name === name))
    .map((name) => ({ name, value: null, source: 'DYNAMIC_TOPIC_CONFIG', isSensitive: false }) as const);
  return [...defaults, ...internal].map(({ name, value, source, isSensitive }) => ({
    name,
    value: values.get(name) ?? value,
    readOnly: false,
    configSource: CONFIG_SOURCES[values.has(name) ? 'DYNAMIC_TOPIC_CONFIG' : source],
    isSensitive,
  }));
}

export const deleteTopics: Handler<'DeleteTopics'> = ({ body, clientId, apiVersion }, context, respond) => {
  const topics: TopicSelector[] = [
    ...body.topicNames.map((name) => ({ name })),
    ...body.topics.map(({ name, topicId }) => (name === null ? { topicId } : { name })),
  ];
  const client = mutationClient(context.origin.principal, clientId, apiVersion >= STRICT_SINCE.deleteTopics);
  const known = (problem: Failure | null): Failure | null =>
    problem?.code === 'TOPIC_DELETION_DISABLED' && apiVersion < DELETION_DISABLED_SINCE
      ? failureOf('INVALID_REQUEST', problem.message)
      : problem;
  run(context, { kind: 'DeleteTopics', topics, client }, (reply, failure) => {
    const results = reply?.topics ?? topics.map((topic) => ({ name: null, topicId: null, ...topic, failure }));
    respond({
      throttleTimeMs: reply?.throttleMs ?? 0,
      responses: results.map(({ name, topicId, failure: problem }) => ({
        name,
        topicId: topicId ?? ZERO_UUID,
        ...problemOf(known(problem)),
      })),
    });
  });
};

export const createPartitions: Handler<'CreatePartitions'> = ({ body, clientId, apiVersion }, context, respond) => {
  const topics = body.topics.map(({ name, count, assignments }) => ({
    name,
    count,
    assignments: assignments === null ? null : assignments.map(({ brokerIds }) => brokerIds),
  }));
  const client = mutationClient(context.origin.principal, clientId, apiVersion >= STRICT_SINCE.createPartitions);
  const command = { kind: 'CreatePartitions', topics, validateOnly: body.validateOnly, client } as const;
  run(context, command, (reply, failure) => {
    if (reply === null) {
      respond(REFUSED_COMMANDS.CreatePartitions(body, failure));
      return;
    }
    const results = reply.topics.map(({ name, failure: problem }) => ({ name, ...problemOf(problem) }));
    respond({ throttleTimeMs: reply.throttleMs ?? 0, results });
  });
};

type Elected = ResponseFields<'ElectLeaders'>['replicaElectionResults'][number]['partitionResult'][number];

export const electLeaders: Handler<'ElectLeaders'> = ({ body }, context, respond) => {
  const partitions =
    body.topicPartitions?.flatMap(({ topic, partitions: numbers }) =>
      numbers.map((partition) => ({ topic, partition })),
    ) ?? null;
  const electionType = body.electionType === 1 ? 'UNCLEAN' : 'PREFERRED';
  run(context, { kind: 'ElectLeaders', electionType, partitions }, (reply, failure) => {
    // Kafka lists partitions under their topics.
    const byTopic = new Map<string, Elected[]>();
    for (const { topic, partition, failure: problem } of reply?.partitions ?? []) {
      const results = byTopic.get(topic) ?? [];
      results.push({ partitionId: partition, ...problemOf(problem) });
      byTopic.set(topic, results);
    }
    const replicaElectionResults = [...byTopic].map(([topic, partitionResult]) => ({ topic, partitionResult }));
    respond({ errorCode: kafkaError(failure), replicaElectionResults });
  });
};
