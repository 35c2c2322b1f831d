/** Requests for topics and partitions, from brokers and, through them, from clients. */

import { eachInSteps, mapInSteps, type Pausing } from '../../../base/collections/steps.ts';
import { ERROR_NUMBERS, type Failure, failure as failureOf, isFailure } from '../../../base/error.ts';
import { ZERO_UUID } from '../../../base/uuid.ts';
import type { RequestBody, ResponseFields } from '../../../net/kafka/wire/apis.ts';
import { converted } from '../../../net/kafka/wire/coder.ts';
import { encodedElement, type RequestOf } from '../../../net/kafka/wire/frames.ts';
import type {
  ConfigDescription,
  CreateTopicsReply,
  DeleteTopicsReply,
  ElectLeadersReply,
  TopicSelector,
} from '../../../schema/commands/commands.ts';
import { CONFIG_SOURCES } from '../../../schema/commands/configs.ts';
import type { Caller } from '../../access/caller.ts';
import { mutationClient } from '../../access/mutation-client.ts';
import { kafkaError, problemOf } from '../errors.ts';
import { REFUSED_COMMANDS } from '../refused-commands.ts';
import { type Handler, handlerInSteps, inTurns, run } from '../serving.ts';
import { INTERNAL_TOPICS } from './metadata.ts';

/** The first versions whose clients know THROTTLING_QUOTA_EXCEEDED. */
const STRICT_SINCE = { createTopics: 6, deleteTopics: 5, createPartitions: 3 } as const;

/** The first version of DeleteTopics whose clients know TOPIC_DELETION_DISABLED. */
const DELETION_DISABLED_SINCE = 3;

/** The first version in which the response to CreateTopics contains the settings of the new topics. */
const CONFIGS_SINCE = 5;

export const createTopics: Handler<'CreateTopics'> = handlerInSteps(function* (request, context, respond) {
  const { body, clientId, apiVersion } = request;
  const topics = yield* mapInSteps(body.topics, (topic) => ({
    name: topic.name,
    partitions: topic.numPartitions,
    replicationFactor: topic.replicationFactor,
    assignments:
      topic.assignments.length === 0
        ? null
        : topic.assignments.map((one) => ({ partition: one.partitionIndex, replicas: one.brokerIds })),
    configs: topic.configs,
  }));
  const areInternal = topics.every(({ name }) => INTERNAL_TOPICS.includes(name));
  const client = mutationClient(context.origin.principal, clientId, apiVersion >= STRICT_SINCE.createTopics);
  const { validateOnly } = body;
  const requested = apiVersion < CONFIGS_SINCE ? {} : ({ includeDefaultConfigs: true } as const);
  const command = { kind: 'CreateTopics', topics, validateOnly, client, ...requested } as const;
  const done = (reply: CreateTopicsReply | null, failure: Failure): void => {
    let configsOf: ReturnType<typeof newTopicConfigs> | undefined;
    // The results are in the order of the request.
    const resultOf = ({ name, result }: CreateTopicsReply['topics'][number], at: number): Created => {
      if (isFailure(result)) return { name, topicId: ZERO_UUID, ...problemOf(result) };
      const { topicId, partitions: numPartitions, replicationFactor } = result;
      const errorCode = ERROR_NUMBERS.NONE;
      if (!maySeeConfigs(context.caller, name))
        return {
          name,
          topicId,
          errorCode,
          errorMessage: null,
          topicConfigErrorCode: ERROR_NUMBERS.TOPIC_AUTHORIZATION_FAILED,
        };
      configsOf ??= newTopicConfigs(request, reply?.defaultConfigs ?? []);
      const configs = configsOf(topics[at]?.configs ?? []);
      return { name, topicId, errorCode, errorMessage: null, numPartitions, replicationFactor, configs };
    };
    if (reply === null) respond(REFUSED_COMMANDS.CreateTopics(body, failure));
    else respond({ throttleTimeMs: reply.throttleMs ?? 0, topics: converted(reply.topics, resultOf) });
  };
  run(context, command, done, areInternal ? 'broker' : undefined);
});

export function maySeeConfigs(caller: Caller | null, resourceName: string): boolean {
  return caller?.aclsAllow({ operation: 'DESCRIBE_CONFIGS', resourceType: 'TOPIC', resourceName }) ?? true;
}

type Created = ResponseFields<'CreateTopics'>['topics'][number];

type CreatedConfig = NonNullable<Created['configs']>[number];

/**
 * The result lists all configs of a new topic: its own, and the effective defaults for the others. Those are most of
 * the response, so each is encoded only once.
 */
function newTopicConfigs(
  request: RequestOf<'CreateTopics'>,
  defaults: readonly ConfigDescription[],
): (own: RequestBody<'CreateTopics'>['topics'][number]['configs']) => readonly CreatedConfig[] {
  const places = new Map(defaults.map(({ name }, at) => [name, at]));
  const encoded = defaults.map(({ name, value, source, isSensitive }) =>
    encodedElement<CreatedConfig>(request, ['topics', 'configs'], {
      name,
      value,
      readOnly: false,
      configSource: CONFIG_SOURCES[source],
      isSensitive,
    }),
  );
  return (own) => {
    const all = encoded.slice();
    for (const { name, value } of own) {
      // Kafka shows an internal config only where it is set.
      const at = places.get(name) ?? all.length;
      const { value: unset = null, isSensitive = false } = defaults[at] ?? {};
      all[at] = {
        name,
        value: value ?? unset,
        readOnly: false,
        configSource: CONFIG_SOURCES.DYNAMIC_TOPIC_CONFIG,
        isSensitive,
      };
    }
    return all;
  };
}

export const deleteTopics: Handler<'DeleteTopics'> = handlerInSteps(function* (
  { body, clientId, apiVersion },
  context,
  respond,
) {
  const topics: TopicSelector[] = [
    ...(yield* mapInSteps(body.topicNames, (name) => ({ name }))),
    ...(yield* mapInSteps(body.topics, ({ name, topicId }) => (name === null ? { topicId } : { name }))),
  ];
  const client = mutationClient(context.origin.principal, clientId, apiVersion >= STRICT_SINCE.deleteTopics);
  const known = (problem: Failure | null): Failure | null =>
    problem?.code === 'TOPIC_DELETION_DISABLED' && apiVersion < DELETION_DISABLED_SINCE
      ? failureOf('INVALID_REQUEST', problem.message)
      : problem;
  run(context, { kind: 'DeleteTopics', topics, client }, (reply, failure) => {
    const resultOf = ({ name, topicId, failure: problem }: DeleteTopicsReply['topics'][number]) => ({
      name,
      topicId: topicId ?? ZERO_UUID,
      ...problemOf(known(problem)),
    });
    const responses =
      reply === null
        ? converted(topics, (topic) => resultOf({ name: null, topicId: null, ...topic, failure }))
        : converted(reply.topics, resultOf);
    respond({ throttleTimeMs: reply?.throttleMs ?? 0, responses });
  });
});

export const createPartitions: Handler<'CreatePartitions'> = handlerInSteps(function* (
  { body, clientId, apiVersion },
  context,
  respond,
) {
  const topics = yield* mapInSteps(body.topics, ({ name, count, assignments }) => ({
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
    const results = converted(reply.topics, ({ name, failure: problem }) => ({ name, ...problemOf(problem) }));
    respond({ throttleTimeMs: reply.throttleMs ?? 0, results });
  });
});

type ElectionResults = ResponseFields<'ElectLeaders'>['replicaElectionResults'];

export const electLeaders: Handler<'ElectLeaders'> = handlerInSteps(function* ({ body }, context, respond) {
  const partitions: { readonly topic: string; readonly partition: number }[] = [];
  yield* eachInSteps(body.topicPartitions ?? [], ({ topic, partitions: numbers }) => {
    for (const partition of numbers) partitions.push({ topic, partition });
  });
  const electionType = body.electionType === 1 ? 'UNCLEAN' : 'PREFERRED';
  const command = { kind: 'ElectLeaders', electionType, partitions: body.topicPartitions && partitions } as const;
  run(context, command, (reply, failure) =>
    inTurns(context, electionResults(reply?.partitions ?? []), (replicaElectionResults) =>
      respond({ errorCode: kafkaError(failure), replicaElectionResults }),
    ),
  );
});

/** Kafka lists partitions under their topics. */
function* electionResults(elections: ElectLeadersReply['partitions']): Pausing<ElectionResults> {
  const byTopic = new Map<string, ElectLeadersReply['partitions'][number][]>();
  yield* eachInSteps(elections, (election) => byTopic.getOrInsert(election.topic, []).push(election));
  return yield* mapInSteps(byTopic, ([topic, own]) => ({
    topic,
    partitionResult: converted(own, ({ partition, failure }) => ({ partitionId: partition, ...problemOf(failure) })),
  }));
}
