/** CreateTopics: one atomic unit for all topics of the request. Rejected topics add no records. */

import { HEAVY_ITEMS_PER_STEP, PAUSE } from '../../base/collections/steps.ts';
import { type Failure, failure, isFailure } from '../../base/error.ts';
import { randomUuid, type Uuid, ZERO_UUID } from '../../base/uuid.ts';
import { MAX_REPLICAS } from '../../metadata/partitions/isr-mask.ts';
import { collisionKey } from '../../metadata/topics.ts';
import type { CreatedTopic, CreateTopicsCommand, NewTopic } from '../../schema/commands/commands.ts';
import type { PolicyVerdicts } from '../../schema/policy-request.ts';
import { BatchBuilder } from '../batch-builder.ts';
import { defaultTopicConfigs } from '../configs/describe-configs.ts';
import { topicConfigsFor } from '../configs/former-topic-configs.ts';
import { newTopicConfigProblem, type TopicConfigDefinition } from '../configs/topic-configs.ts';
import { TopicConflicts } from '../configs/topic-conflicts.ts';
import type { Decision } from '../context.ts';
import { checkedUnit, type Deciding, type Outcome, type Steps } from '../outcome.ts';
import { lastBatch } from '../partitions/row-scan.ts';
import { repeatedKeys } from '../repeated.ts';
import { FileBudget } from './file-budget.ts';
import { assignmentProblem, orderAssignments } from './manual-assignment.ts';
import { type Allowance, allowanceOf } from './mutation-quotas.ts';
import { NewReplicas, newPartitionSteps, type ReplicaSource } from './new-partitions.ts';
import { PlacementBrokers } from './placement-brokers.ts';
import { configPolicy, isTopicOfBrokers, partitionsPolicy, replicationPolicy, topicNamePolicy } from './policies.ts';
import { requestSizeProblem } from './request-size.ts';
import { type Reservation, reservationProblem, reservations } from './reserved-names.ts';
import { CLUSTER_METADATA_TOPIC, topicNameProblem } from './topic-name.ts';

const NO_CONFIGS: ReadonlyMap<string, string> = new Map();

/**
 * Decides the creation of topics. A validate-only request writes no records, except for an empty transaction if it is
 * very long.
 */
export function createTopics(decision: Decision, command: CreateTopicsCommand): Outcome {
  return checkedUnit('creation of topics', creationOf(decision, command));
}

function* creationOf(decision: Decision, command: CreateTopicsCommand): Deciding {
  const tooMany = yield* requestSizeProblem(decision, command.topics, ({ partitions, assignments }) =>
    assignments === null ? (partitions === -1 ? decision.options.defaultPartitions : partitions) : assignments.length,
  );
  if (tooMany !== null) return tooMany;
  const creation = new TopicCreation(decision, command);
  yield* creation.steps();
  return {
    kind: 'CreateTopics',
    topics: creation.results,
    ...(command.includeDefaultConfigs === true ? { defaultConfigs: defaultTopicConfigs(decision) } : {}),
    ...creation.allowance.charge(),
  };
}

/** Why a client could not create this topic; null: it could. */
export function creationProblem(decision: Decision, topic: NewTopic, policy?: PolicyVerdicts): Failure | null {
  const command = { kind: 'CreateTopics', topics: [topic], validateOnly: true, ...(policy && { policy }) } as const;
  const creation = new TopicCreation(decision, command);
  Array.from(creation.steps());
  return creation.results.map(({ result }) => result).find(isFailure) ?? null;
}

interface TopicPlan {
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly replicasOf: ReplicaSource;
}

class TopicCreation {
  readonly results: { name: string; result: CreatedTopic | Failure }[] = [];
  readonly allowance: Allowance;
  readonly #decision: Decision;
  readonly #command: CreateTopicsCommand;
  readonly #brokers: PlacementBrokers;
  readonly #files: FileBudget;
  /** Names that this request will create, by collision key. */
  readonly #created = new Map<string, string>();
  readonly #definitions: ReadonlyMap<string, TopicConfigDefinition>;
  readonly #namePolicy: (name: string) => Failure | null;
  readonly #reserved: readonly Reservation[];
  readonly #conflicts: TopicConflicts;

  constructor(decision: Decision, command: CreateTopicsCommand) {
    this.#decision = decision;
    this.#command = command;
    this.#brokers = new PlacementBrokers(decision);
    this.#files = new FileBudget(decision);
    this.#definitions = topicConfigsFor(decision.state.brokers);
    this.#namePolicy = topicNamePolicy(decision.options.policies);
    this.#conflicts = new TopicConflicts(decision);
    this.#reserved = reservations(decision.state);
    this.allowance = allowanceOf(decision, command);
  }

  *steps(): Steps {
    const builder = new BatchBuilder(this.#decision.options);
    const replicas = new NewReplicas(this.#decision);
    const repeated = yield* repeatedKeys(this.#command.topics, ({ name }) => name);
    let checked = 0;
    for (const topic of this.#command.topics) {
      if (++checked % HEAVY_ITEMS_PER_STEP === 0) yield PAUSE;
      const plan = repeated.has(topic.name)
        ? failure('INVALID_REQUEST', `the request names topic '${topic.name}' twice`)
        : this.#plan(topic);
      if (isFailure(plan)) {
        this.results.push({ name: topic.name, result: plan });
        continue;
      }
      const { partitions, replicationFactor } = plan;
      this.#created.set(collisionKey(topic.name), topic.name);
      const topicId = this.#command.validateOnly ? ZERO_UUID : this.#newTopicId();
      this.results.push({ name: topic.name, result: { topicId, partitions, replicationFactor } });
      if (!this.#command.validateOnly) yield* this.#records(builder, replicas, topic, topicId, plan);
    }
    yield* lastBatch(builder);
  }

  *#records(builder: BatchBuilder, replicas: NewReplicas, topic: NewTopic, topicId: Uuid, plan: TopicPlan): Steps {
    if (builder.isFull) yield builder.take();
    builder.add({ kind: 'Topic', name: topic.name, topicId });
    for (const { name, value } of topic.configs) {
      if (builder.isFull) yield builder.take();
      builder.add({ kind: 'Config', resourceType: 'TOPIC', resourceName: topic.name, name, value });
    }
    const { replicationFactor, replicasOf } = plan;
    const run = { topicId, firstPartition: 0, count: plan.partitions, replicationFactor, replicasOf };
    yield* newPartitionSteps(builder, replicas, run);
  }

  #newTopicId(): Uuid {
    for (;;) {
      const id = randomUuid(this.#decision.random);
      if (this.#decision.state.topics.byId(id) === undefined) return id;
    }
  }

  #plan(topic: NewTopic): TopicPlan | Failure {
    const problem = this.#nameProblem(topic.name) ?? this.#configsProblem(topic);
    if (problem !== null) return problem;
    const plan = topic.assignments === null ? this.#placed(topic) : this.#assigned(topic, topic.assignments);
    if (isFailure(plan)) return plan;
    const { partitions: count, replicationFactor } = plan;
    const replicasOf =
      this.#policyProblem(topic, plan) ??
      this.#verdictOn(topic, plan) ??
      this.#files.take({ count, replicationFactor, replicasOf: plan.replicasOf });
    if (typeof replicasOf !== 'function') return replicasOf;
    return this.allowance.take(count) ?? { partitions: count, replicationFactor, replicasOf };
  }

  #configsProblem({ configs }: NewTopic): Failure | null {
    // Only configs that have passed the checks below get to the one for conflicts.
    if (configs.length === 0 || this.#conflicts.isKnownValid(NO_CONFIGS, configs)) return null;
    const kind = this.#decision.state.brokers.clusterKind();
    const seen = new Set<string>();
    for (const { name, value } of configs) {
      if (seen.has(name)) return failure('INVALID_CONFIG', `the config '${name}' is given twice`);
      seen.add(name);
      const problem = newTopicConfigProblem(kind, name, value, this.#definitions);
      if (problem !== null) return problem;
    }
    return this.#conflicts.of(NO_CONFIGS, configs);
  }

  /** As in Kafka, the policy for configs checks those of a new topic too. */
  #verdictOn({ name, configs, assignments }: NewTopic, { partitions, replicationFactor }: TopicPlan): Failure | null {
    const { policy } = this.#command;
    if (policy === undefined) return null;
    const onConfigs =
      configs.length === 0 ? null : policy({ kind: 'configs', resourceType: 'TOPIC', resourceName: name, configs });
    return onConfigs ?? policy({ kind: 'topic', name, partitions, replicationFactor, assignments, configs });
  }

  #policyProblem({ name, configs }: NewTopic, { partitions, replicationFactor }: TopicPlan): Failure | null {
    if (isTopicOfBrokers(name)) return null;
    const { policies } = this.#decision.options;
    for (const definition of configs) {
      const problem = configPolicy(policies, definition.name);
      if (problem !== null) return problem;
    }
    return (
      this.#namePolicy(name) ?? partitionsPolicy(policies, partitions) ?? replicationPolicy(policies, replicationFactor)
    );
  }

  #nameProblem(name: string): Failure | null {
    if (name === CLUSTER_METADATA_TOPIC) {
      return failure('INVALID_REQUEST', `'${name}' is the cluster's own metadata log; choose another name`);
    }
    const { topics } = this.#decision.state;
    if (topics.byName(name) !== undefined) return failure('TOPIC_ALREADY_EXISTS', `topic '${name}' exists already`);
    const illegal = topicNameProblem(name);
    if (illegal !== null) return failure('INVALID_TOPIC_EXCEPTION', illegal);
    const colliding = topics.collidingName(name) ?? this.#created.get(collisionKey(name)) ?? null;
    if (colliding === null) return reservationProblem(this.#reserved, name);
    return failure(
      'INVALID_TOPIC_EXCEPTION',
      `topic '${name}' collides with topic '${colliding}': '.' and '_' look the same in the names of metrics`,
    );
  }

  #assigned(topic: NewTopic, assignments: NonNullable<NewTopic['assignments']>): TopicPlan | Failure {
    if (topic.partitions !== -1 || topic.replicationFactor !== -1) {
      return failure(
        'INVALID_REQUEST',
        `topic '${topic.name}' has a manual assignment, so partitions and replication factor must both be -1`,
      );
    }
    const lists = orderAssignments(assignments);
    if (isFailure(lists)) return lists;
    const problem = assignmentProblem(this.#decision.state, lists, 0, null);
    if (problem !== null) return problem;
    const replicasOf: ReplicaSource = (index, out, at) => out.set(lists[index] ?? [], at);
    return { partitions: lists.length, replicationFactor: lists[0]?.length ?? 0, replicasOf };
  }

  #placed(topic: NewTopic): TopicPlan | Failure {
    const { options } = this.#decision;
    const { replicationFactor: factor } = topic;
    if (!Number.isInteger(factor) || factor === 0 || factor < -1 || factor > MAX_REPLICAS) {
      return failure(
        'INVALID_REPLICATION_FACTOR',
        `the replication factor must be 1 to ${MAX_REPLICAS}, or -1 for the default, not ${factor}`,
      );
    }
    if (!Number.isInteger(topic.partitions) || topic.partitions === 0 || topic.partitions < -1) {
      return failure(
        'INVALID_PARTITIONS',
        `the number of partitions must be at least 1, or -1 for the default, not ${topic.partitions}`,
      );
    }
    const replicationFactor = factor === -1 ? options.defaultReplicationFactor : factor;
    const partitions = topic.partitions === -1 ? options.defaultPartitions : topic.partitions;
    const problem = this.#brokers.problemFor(replicationFactor);
    if (problem !== null) return problem;
    const placer = this.#brokers.placerFor(topic.name, replicationFactor);
    return { partitions, replicationFactor, replicasOf: (_, out, at) => placer.place(replicationFactor, out, at) };
  }
}
