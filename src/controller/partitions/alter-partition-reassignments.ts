/**
 * AlterPartitionReassignments: gives partitions other replicas, or cancels such a change while it is in progress. New
 * replicas join at once. Old ones stay until the added replicas are in sync; then an ISR change completes the
 * reassignment ({@link ./partition-change.ts}). The rules are KRaft's, with one difference: a replica that an earlier,
 * unfinished reassignment was adding still counts as being added. So cancelling restores the replicas from before all
 * of them.
 */

import { HEAVY_ITEMS_PER_STEP, PAUSE } from '../../base/collections/steps.ts';
import { type Failure, failure, isFailure } from '../../base/error.ts';
import type { Uuid } from '../../base/uuid.ts';
import {
  cancelLosesRecords,
  cancelProblem,
  decommissionedTargetProblem,
  moveProblem,
  replicasToRemove,
} from '../../metadata/partitions/reassignment-checks.ts';
import type { PartitionRecord } from '../../metadata/records.ts';
import type { Topic } from '../../metadata/topics.ts';
import type {
  AlterPartitionReassignmentsCommand,
  AlterPartitionReassignmentsReply,
} from '../../schema/commands/commands.ts';
import { BatchBuilder } from '../batch-builder.ts';
import { electsUncleanly, rulesFor } from '../configs/replication-rules.ts';
import type { Decision } from '../context.ts';
import { findPartition, findTopic } from '../lookups.ts';
import { type Outcome, type Steps, unit } from '../outcome.ts';
import { NamedPartitions } from '../repeated.ts';
import { FileBudget } from '../topics/file-budget.ts';
import { NewReplicas } from '../topics/new-partitions.ts';
import { AcceptableReplicas } from './acceptable-replicas.ts';
import { buildPartitionChange, type ElectionRules, goalOf, type PartitionGoal } from './partition-change.ts';
import { lastBatch } from './row-scan.ts';

type Reassigned = AlterPartitionReassignmentsReply['topics'][number];

/** Decides reassignments. */
export function alterPartitionReassignments(decision: Decision, command: AlterPartitionReassignmentsCommand): Outcome {
  const run = new Reassignment(decision, command.allowReplicationFactorChange);
  return unit('reassignment of partitions', run.steps(command), () => ({
    kind: 'AlterPartitionReassignments',
    topics: run.results,
  }));
}

class Reassignment {
  readonly results: Reassigned[] = [];
  readonly #decision: Decision;
  readonly #allowsOtherFactor: boolean;
  readonly #builder: BatchBuilder;
  readonly #acceptable: AcceptableReplicas;
  readonly #newReplicas: NewReplicas;
  readonly #files: FileBudget;

  constructor(decision: Decision, allowsOtherFactor: boolean) {
    this.#decision = decision;
    this.#allowsOtherFactor = allowsOtherFactor;
    this.#builder = new BatchBuilder(decision.options);
    this.#acceptable = new AcceptableReplicas(decision.state, null);
    this.#newReplicas = new NewReplicas(decision);
    this.#files = new FileBudget(decision);
  }

  *steps({ topics }: AlterPartitionReassignmentsCommand): Steps {
    const named = new NamedPartitions();
    let worked = 0;
    for (const { name, partitions } of topics) {
      if (partitions.length === 0 && ++worked % HEAVY_ITEMS_PER_STEP === 0) yield PAUSE;
      const topic = findTopic(this.#decision.state, { name });
      const rules = rulesFor(this.#decision, name, this.#acceptable.accepts);
      const results: Reassigned['partitions'][number][] = [];
      this.results.push({ name, partitions: results });
      for (const { partition, replicas } of partitions) {
        if (++worked % HEAVY_ITEMS_PER_STEP === 0) yield PAUSE;
        if (this.#builder.isFull) yield this.#builder.take();
        const problem = !named.tryAdd(name, partition)
          ? failure('INVALID_REQUEST', `the request names partition ${name}-${partition} twice`)
          : isFailure(topic)
            ? topic
            : this.#reassign(topic, partition, replicas, rules);
        results.push({ partition, failure: problem });
      }
    }
    yield* lastBatch(this.#builder);
  }

  #reassign(topic: Topic, index: number, replicas: readonly number[] | null, rules: ElectionRules): Failure | null {
    const partition = findPartition(this.#decision.state, topic, index);
    if (isFailure(partition)) return partition;
    const name = `${topic.name}-${index}`;
    const { brokers } = this.#decision.state;
    const problem =
      replicas === null
        ? cancelProblem(name, partition, brokers, electsUncleanly(this.#decision, topic.name))
        : (moveProblem(name, partition, replicas, brokers, this.#allowsOtherFactor) ??
          decommissionedTargetProblem(this.#decision.state, name, partition, replicas) ??
          this.#files.takeForReassignment(partition.replicas, replicas));
    if (problem !== null) return problem;
    const goal = replicas === null ? cancelledGoal(partition) : reassignedGoal(partition, replicas, this.#newReplicas);
    const change = buildPartitionChange(partition, goal, rules);
    if (change !== null) this.#builder.addChange(change);
    const { otherMovers, state, now } = this.#decision;
    if (change !== null && replicas !== null) otherMovers.noteRequest(state, partition, replicas, now.monotonicMs);
    return null;
  }
}

/** The state during the reassignment: both new and old replicas, the new ones first. */
export function reassignedGoal(
  partition: PartitionRecord,
  target: readonly number[],
  newReplicas: NewReplicas,
): PartitionGoal {
  const { addingReplicas } = partition;
  const removing = replicasToRemove(partition, target);
  const replicas = [...target, ...removing];
  const isNew = (broker: number): boolean => !partition.replicas.includes(broker) || addingReplicas.includes(broker);
  const directoryOf = (broker: number): Uuid =>
    partition.directories[partition.replicas.indexOf(broker)] ?? newReplicas.of(broker).directory;
  return {
    ...goalOf(partition, 'ONLINE'),
    replicas,
    directories: replicas.map(directoryOf),
    removingReplicas: removing,
    addingReplicas: target.filter(isNew).sort((a, b) => a - b),
  };
}

/** Without the replicas that were being added, and with those that were being removed. */
export function cancelledGoal(partition: PartitionRecord): PartitionGoal {
  const stays = (broker: number): boolean => !partition.addingReplicas.includes(broker);
  return {
    ...goalOf(partition, cancelLosesRecords(partition) ? 'UNCLEAN' : 'ONLINE'),
    replicas: partition.replicas.filter(stays),
    directories: partition.directories.filter((_, at) => stays(partition.replicas[at] ?? -1)),
    isr: partition.isr.filter(stays),
    removingReplicas: [],
    addingReplicas: [],
  };
}
