/**
 * AlterPartitionReassignments: gives partitions other replicas, or cancels such a change while it is in progress. New replicas
 * join at once. Old ones stay until all remaining replicas are in sync; then an ISR change completes the reassignment
 * ({@link ./partition-change.ts}). The rules are KRaft's, with one difference: a replica that an earlier, unfinished
 * reassignment was adding still counts as being added. So cancelling restores the replicas from before all of them.
 */
import { type Failure, failure } from '../base/error.ts';
import type { Uuid } from '../base/uuid.ts';
import { MAX_REPLICAS } from '../metadata/isr-mask.ts';
import type { PartitionRecord } from '../metadata/records.ts';
import { isRestored } from '../metadata/restored-partitions.ts';
import type { Topic } from '../metadata/topics.ts';
import type {
  AlterPartitionReassignmentsCommand,
  AlterPartitionReassignmentsReply,
} from '../schema/commands/commands.ts';
import { AcceptableReplicas } from './acceptable-replicas.ts';
import { BatchBuilder } from './batch-builder.ts';
import type { Decision } from './context.ts';
import { findPartition, findTopic } from './lookups.ts';
import { replicasProblem } from './manual-assignment.ts';
import { NewReplicas } from './new-partitions.ts';
import { type Outcome, type Steps, unit } from './outcome.ts';
import { buildPartitionChange, goalOf, type PartitionGoal } from './partition-change.ts';
import { lastBatch } from './row-scan.ts';
import { electsUncleanly, elrEnabled, rulesFor } from './topic-settings.ts';

type Reassigned = AlterPartitionReassignmentsReply['topics'][number];

/** How many partitions one step processes. */
const PARTITIONS_PER_STEP = 2000;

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

  constructor(decision: Decision, allowsOtherFactor: boolean) {
    this.#decision = decision;
    this.#allowsOtherFactor = allowsOtherFactor;
    this.#builder = new BatchBuilder(decision.options);
    this.#acceptable = new AcceptableReplicas(decision.state, null);
    this.#newReplicas = new NewReplicas(decision.state);
  }

  *steps({ topics }: AlterPartitionReassignmentsCommand): Steps {
    const done = new Set<string>();
    let worked = 0;
    for (const { name, partitions } of topics) {
      const topic = findTopic(this.#decision.state, { name });
      const answered: Reassigned['partitions'][number][] = [];
      this.results.push({ name, partitions: answered });
      for (const { partition, replicas } of partitions) {
        if (++worked % PARTITIONS_PER_STEP === 0) yield [];
        if (this.#builder.isFull) yield this.#builder.take();
        const key = `${name}/${partition}`;
        const problem = done.has(key)
          ? failure('INVALID_REQUEST', `the request names partition ${name}-${partition} twice`)
          : 'code' in topic
            ? topic
            : this.#reassign(topic, partition, replicas);
        done.add(key);
        answered.push({ partition, failure: problem });
      }
    }
    yield* lastBatch(this.#builder);
  }

  #reassign(topic: Topic, index: number, replicas: readonly number[] | null): Failure | null {
    const partition = findPartition(this.#decision.state, topic, index);
    if ('code' in partition) return partition;
    const name = `${topic.name}-${index}`;
    if (isRestored(partition)) {
      const message = `partition ${name} has had no leader since a restore; elect one first (quorate partitions explain ${name})`;
      return failure('INVALID_REPLICA_ASSIGNMENT', message);
    }
    const goal = replicas === null ? this.#cancelled(name, topic, partition) : this.#begun(name, partition, replicas);
    if ('code' in goal) return goal;
    const change = buildPartitionChange(
      partition,
      goal,
      rulesFor(this.#decision, topic.name, this.#acceptable.accepts),
    );
    if (change !== null) this.#builder.addChange(change);
    return null;
  }

  /** The state during the reassignment: both new and old replicas, the new ones first. */
  #begun(name: string, partition: PartitionRecord, target: readonly number[]): PartitionGoal | Failure {
    const problem = replicasProblem(this.#decision.state, target);
    if (problem !== null) return failure('INVALID_REPLICA_ASSIGNMENT', `partition ${name}: ${problem}`);
    const factor = partition.replicas.length - partition.removingReplicas.length;
    if (!this.#allowsOtherFactor && target.length !== factor) {
      const message = `partition ${name} has ${factor} replica(s) and would get ${target.length}; allow another replication factor`;
      return failure('INVALID_REPLICATION_FACTOR', message);
    }
    const { addingReplicas, isr, elr } = partition;
    // Replicas that an earlier change was adding and this one does not want are dropped at once, unless they are in the ISR or ELR.
    const isVoid = (broker: number): boolean =>
      addingReplicas.includes(broker) && !isr.includes(broker) && !elr.includes(broker);
    const removing = partition.replicas
      .filter((broker) => !target.includes(broker) && !isVoid(broker))
      .sort((a, b) => a - b);
    const replicas = [...target, ...removing];
    if (replicas.length > MAX_REPLICAS) {
      const message = `partition ${name}: ${replicas.length} replicas, old and new, are more than the most, ${MAX_REPLICAS}; go there in two steps`;
      return failure('INVALID_REPLICA_ASSIGNMENT', message);
    }
    const isNew = (broker: number): boolean => !partition.replicas.includes(broker) || addingReplicas.includes(broker);
    return {
      ...goalOf(partition, 'ONLINE'),
      replicas,
      directories: replicas.map((broker) => this.#directoryOf(partition, broker)),
      removingReplicas: removing,
      addingReplicas: target.filter(isNew).sort((a, b) => a - b),
    };
  }

  #directoryOf({ replicas, directories }: PartitionRecord, broker: number): Uuid {
    return directories[replicas.indexOf(broker)] ?? this.#newReplicas.of(broker).directory;
  }

  /** Without the replicas that were being added, and with those that were being removed. */
  #cancelled(name: string, topic: Topic, partition: PartitionRecord): PartitionGoal | Failure {
    const { addingReplicas, removingReplicas, isr, elr } = partition;
    if (addingReplicas.length + removingReplicas.length === 0) {
      return failure(
        'NO_REASSIGNMENT_IN_PROGRESS',
        `partition ${name} is not being reassigned, so nothing can be cancelled`,
      );
    }
    const stays = (broker: number): boolean => !addingReplicas.includes(broker);
    const goal: PartitionGoal = {
      ...goalOf(partition, 'ONLINE'),
      replicas: partition.replicas.filter(stays),
      directories: partition.directories.filter((_, at) => stays(partition.replicas[at] ?? -1)),
      isr: isr.filter(stays),
      removingReplicas: [],
      addingReplicas: [],
    };
    const hasHeirs = goal.isr.length > 0 || isr.length === 0 || (elrEnabled(this.#decision) && elr.some(stays));
    if (hasHeirs) return goal;
    // Only new replicas are in sync, so cancelling loses the records that the others do not have.
    const refuse = (why: string): Failure =>
      failure(
        'INVALID_REPLICA_ASSIGNMENT',
        `partition ${name}: only replicas that are being added are in sync, ${why}`,
      );
    if (!electsUncleanly(this.#decision, topic.name)) {
      return refuse(
        'so cancelling could lose records; let it complete, or set unclean.leader.election.enable for the topic',
      );
    }
    const available = goal.replicas.some((broker, at) =>
      this.#acceptable.accepts(broker, goal.directories[at] as Uuid),
    );
    if (!available) return refuse(`and none of ${goal.replicas.join(', ')} is available; start one of them first`);
    return { ...goal, election: 'UNCLEAN' };
  }
}
