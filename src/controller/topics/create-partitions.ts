/** CreatePartitions: adds partitions to topics. Existing partitions do not change. */

import { HEAVY_ITEMS_PER_STEP, PAUSE } from '../../base/collections/steps.ts';
import { type Failure, failure, isFailure } from '../../base/error.ts';
import { rowOf, type Topic } from '../../metadata/topics.ts';
import type { CreatePartitionsCommand } from '../../schema/commands/commands.ts';
import { BatchBuilder } from '../batch-builder.ts';
import type { Decision } from '../context.ts';
import { checkedUnit, type Deciding, type Outcome, type Steps } from '../outcome.ts';
import { lastBatch } from '../partitions/row-scan.ts';
import { repeatedKeys } from '../repeated.ts';
import { isAccepted, refusal } from '../risks.ts';
import { FileBudget } from './file-budget.ts';
import { assignmentProblem } from './manual-assignment.ts';
import { type Allowance, allowanceOf } from './mutation-quotas.ts';
import { NewReplicas, newPartitionSteps, type PartitionRun } from './new-partitions.ts';
import { PlacementBrokers } from './placement-brokers.ts';
import { isTopicOfBrokers, partitionsPolicy } from './policies.ts';
import { requestSizeProblem } from './request-size.ts';

type Growth = CreatePartitionsCommand['topics'][number];

/**
 * Decides the creation of partitions. A validate-only request writes no records, except for an empty transaction if it
 * is very long.
 */
export function createPartitions(decision: Decision, command: CreatePartitionsCommand): Outcome {
  return checkedUnit('creation of partitions', growthOf(decision, command));
}

function* growthOf(decision: Decision, command: CreatePartitionsCommand): Deciding {
  const addedTo = ({ name, count }: Growth): number =>
    count - (decision.state.topics.byName(name)?.partitionCount ?? count);
  const tooMany = yield* requestSizeProblem(decision, command.topics, addedTo);
  if (tooMany !== null) return tooMany;
  const growth = new TopicGrowth(decision, command);
  yield* growth.steps();
  return { kind: 'CreatePartitions', topics: growth.results, ...growth.allowance.charge() };
}

class TopicGrowth {
  readonly results: { name: string; failure: Failure | null }[] = [];
  readonly allowance: Allowance;
  readonly #decision: Decision;
  readonly #command: CreatePartitionsCommand;
  readonly #brokers: PlacementBrokers;
  readonly #files: FileBudget;

  constructor(decision: Decision, command: CreatePartitionsCommand) {
    this.#decision = decision;
    this.#command = command;
    this.#brokers = new PlacementBrokers(decision);
    this.#files = new FileBudget(decision);
    this.allowance = allowanceOf(decision, command);
  }

  *steps(): Steps {
    const builder = new BatchBuilder(this.#decision.options);
    const replicas = new NewReplicas(this.#decision);
    const repeated = yield* repeatedKeys(this.#command.topics, ({ name }) => name);
    let checked = 0;
    for (const growth of this.#command.topics) {
      if (++checked % HEAVY_ITEMS_PER_STEP === 0) yield PAUSE;
      const run = this.#plan(growth, repeated);
      this.results.push({ name: growth.name, failure: isFailure(run) ? run : null });
      if (!isFailure(run) && !this.#command.validateOnly) yield* newPartitionSteps(builder, replicas, run);
    }
    yield* lastBatch(builder);
  }

  #plan(growth: Growth, repeated: ReadonlySet<string>): PartitionRun | Failure {
    const { name, count } = growth;
    if (repeated.has(name)) return failure('INVALID_REQUEST', `the request names topic '${name}' twice`);
    const topic = this.#decision.state.topics.byName(name);
    if (topic === undefined) return failure('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic '${name}'`);
    if (!Number.isInteger(count) || count <= topic.partitionCount) {
      return failure(
        'INVALID_PARTITIONS',
        `topic '${name}' has ${topic.partitionCount} partition(s); the new total must be larger, not ${count}`,
      );
    }
    const added = count - topic.partitionCount;
    const tooMany = partitionsPolicy(this.#decision.options.policies, count) ?? this.#internalTopicProblem(name);
    if (tooMany !== null) return tooMany;
    const run =
      growth.assignments === null ? this.#placed(topic, added) : this.#assigned(topic, added, growth.assignments);
    if (isFailure(run)) return run;
    const replicasOf = this.#files.take(run);
    return typeof replicasOf === 'function' ? (this.allowance.take(added) ?? { ...run, replicasOf }) : replicasOf;
  }

  /** Kafka's controllers allow this. The harm shows only when a broker starts again and counts the partitions. */
  #internalTopicProblem(name: string): Failure | null {
    if (!isTopicOfBrokers(name) || isAccepted(this.#decision.state, 'internal-partitions')) return null;
    const why = 'brokers find their records in it by the number of its partitions';
    const harm = "so they would lose what it stores, such as the groups' offsets";
    return refusal('internal-partitions', `topic '${name}' cannot get more partitions: ${why}, ${harm}`);
  }

  #placed(topic: Topic, count: number): PartitionRun | Failure {
    const replicationFactor = this.#replicationFactorOf(topic);
    const problem = this.#brokers.problemFor(replicationFactor);
    if (problem !== null) return problem;
    const placer = this.#brokers.placerFor(topic.name, replicationFactor);
    return {
      topicId: topic.id,
      firstPartition: topic.partitionCount,
      count,
      replicationFactor,
      replicasOf: (_, out, at) => placer.place(replicationFactor, out, at),
    };
  }

  #assigned(topic: Topic, count: number, lists: readonly (readonly number[])[]): PartitionRun | Failure {
    if (lists.length !== count) {
      return failure(
        'INVALID_REPLICA_ASSIGNMENT',
        `topic '${topic.name}' gets ${count} new partition(s), but ${lists.length} are assigned`,
      );
    }
    const replicationFactor = this.#replicationFactorOf(topic);
    const firstPartition = topic.partitionCount;
    const problem = assignmentProblem(this.#decision.state, lists, firstPartition, replicationFactor);
    if (problem !== null) return problem;
    const replicasOf: PartitionRun['replicasOf'] = (index, out, at) => out.set(lists[index] ?? [], at);
    return { topicId: topic.id, firstPartition, count, replicationFactor, replicasOf };
  }

  /** The replication factor of partition 0, after its reassignment if there is one. */
  #replicationFactorOf(topic: Topic): number {
    const { partitions } = this.#decision.state;
    const row = rowOf(topic, 0);
    return partitions.replicaCountOf(row) - partitions.removingOf(row).length;
  }
}
