/**
 * AlterPartition: a leader shrinks or expands the ISR of its partitions. This is a compare-and-set: the leader must
 * know the newest leader and partition epochs. The checks and their order are KRaft's.
 */

import { HEAVY_ITEMS_PER_STEP, PAUSE } from '../../base/collections/steps.ts';
import { sometimes } from '../../base/coverage.ts';
import { type Failure, failure, isFailure } from '../../base/error.ts';
import { changedPartition } from '../../metadata/partitions/changed-partition.ts';
import type { PartitionRecord } from '../../metadata/records.ts';
import type { Topic } from '../../metadata/topics.ts';
import type { AlteredPartition, AlterPartitionCommand, AlterPartitionReply } from '../../schema/commands/commands.ts';
import { BatchBuilder } from '../batch-builder.ts';
import { electionFor, rulesFor } from '../configs/replication-rules.ts';
import type { ControllerContext, Decision } from '../context.ts';
import { findPartition, findSender, findTopic } from '../lookups.ts';
import { failed, type Outcome, type Steps, unit } from '../outcome.ts';
import { NamedPartitions } from '../repeated.ts';
import { AcceptableReplicas } from './acceptable-replicas.ts';
import { buildPartitionChange, goalOf } from './partition-change.ts';
import { lastBatch } from './row-scan.ts';

type WantedPartition = AlterPartitionCommand['topics'][number]['partitions'][number];
type AlteredTopic = AlterPartitionReply['topics'][number];

/**
 * Partition epochs are 32-bit integers, as in Kafka, where they wrap around to negative numbers. Here, the last 1/128
 * of them are reserved for changes that must not fail, such as those after the loss of a broker.
 */
const MAX_REQUESTED_EPOCH = 2 ** 31 - 2 ** 24;

/** Decides ISR changes. */
export function alterPartition(decision: Decision, command: AlterPartitionCommand): Outcome {
  const sender = findSender(decision.state, command);
  if (isFailure(sender)) return failed(sender);
  const results: AlteredTopic[] = [];
  return unit(`ISR changes of broker ${command.brokerId}`, steps(decision, command, results), () => ({
    kind: 'AlterPartition',
    topics: results,
  }));
}

function* steps(decision: Decision, command: AlterPartitionCommand, results: AlteredTopic[]): Steps {
  const builder = new BatchBuilder(decision.options);
  const acceptable = new AcceptableReplicas(decision.state, null);
  const named = new NamedPartitions();
  let worked = 0;
  for (const { topicId, partitions } of command.topics) {
    const topic = findTopic(decision.state, { topicId });
    const altered: { partition: number; result: AlteredPartition | Failure }[] = [];
    results.push({ topicId, partitions: altered });
    for (const wanted of partitions.toSorted((a, b) => a.partition - b.partition)) {
      if (++worked % HEAVY_ITEMS_PER_STEP === 0) yield PAUSE;
      if (builder.isFull) yield builder.take();
      const result = !named.tryAdd(topicId, wanted.partition)
        ? failure('INVALID_REQUEST', `the request names partition ${wanted.partition} of topic ${topicId} twice`)
        : isFailure(topic)
          ? topic
          : alterOne(decision, command.brokerId, topic, wanted, acceptable, builder);
      altered.push({ partition: wanted.partition, result });
    }
  }
  yield* lastBatch(builder);
}

function alterOne(
  context: ControllerContext,
  sender: number,
  topic: Topic,
  wanted: WantedPartition,
  acceptable: AcceptableReplicas,
  builder: BatchBuilder,
): AlteredPartition | Failure {
  const partition = findPartition(context.state, topic, wanted.partition);
  if (isFailure(partition)) return partition;
  const name = `${topic.name}-${wanted.partition}`;
  const isr = wanted.newIsr.map((member) => member.brokerId);
  const problem =
    epochProblem(name, sender, partition, wanted) ??
    isrProblem(name, partition, wanted) ??
    eligibilityProblem(context, name, wanted);
  if (problem !== null) {
    sometimes(`controller: ISR change refused, ${problem.code}`);
    return problem;
  }

  const goal = {
    ...goalOf(partition, electionFor(context, topic.name, partition.leader)),
    isr,
    leaderRecoveryState: wanted.leaderRecoveryState,
  };
  const change = buildPartitionChange(partition, goal, rulesFor(context, topic.name, acceptable.accepts));
  if (change === null) {
    sometimes('controller: ISR change asks for what is there');
    return asAltered(partition);
  }
  if (partition.partitionEpoch >= MAX_REQUESTED_EPOCH) return usedUp(name);
  builder.addChange(change);
  const after = changedPartition(partition, change);
  if (after.leader === partition.leader) return asAltered(after);
  return failure(
    'NEW_LEADER_ELECTED',
    `partition ${name}: the change was made and moved the leadership from broker ${partition.leader} to ` +
      `${after.leader < 0 ? 'no broker' : `broker ${after.leader}`}; wait for the metadata`,
  );
}

/** Checks 3 to 6: the sender leads and knows the newest state. */
function epochProblem(
  name: string,
  sender: number,
  partition: PartitionRecord,
  wanted: WantedPartition,
): Failure | null {
  if (wanted.leaderEpoch > partition.leaderEpoch || wanted.partitionEpoch > partition.partitionEpoch) {
    return failure(
      'NOT_CONTROLLER',
      `partition ${name}: the sender is ahead (leader epoch ${wanted.leaderEpoch}, partition epoch ` +
        `${wanted.partitionEpoch}) of this controller (${partition.leaderEpoch}, ${partition.partitionEpoch}); ` +
        'ask the active controller',
    );
  }
  if (wanted.leaderEpoch < partition.leaderEpoch) {
    return failure(
      'FENCED_LEADER_EPOCH',
      `partition ${name}: the current leader epoch is ${partition.leaderEpoch}, not ${wanted.leaderEpoch}`,
    );
  }
  if (sender !== partition.leader) {
    return failure('INVALID_REQUEST', `partition ${name}: broker ${sender} is not the leader, ${partition.leader} is`);
  }
  if (wanted.partitionEpoch < partition.partitionEpoch) {
    return failure(
      'INVALID_UPDATE_VERSION',
      `partition ${name}: the current partition epoch is ${partition.partitionEpoch}, not ${wanted.partitionEpoch}`,
    );
  }
  return null;
}

function usedUp(name: string): Failure {
  const why = 'its partition epoch is too close to the maximum for further ISR changes';
  sometimes('controller: ISR change refused, OPERATION_NOT_ATTEMPTED');
  return failure('OPERATION_NOT_ATTEMPTED', `partition ${name}: ${why}; move its data to a new topic`);
}

/** Checks 7 and 8: the partition can have this ISR. */
function isrProblem(name: string, partition: PartitionRecord, wanted: WantedPartition): Failure | null {
  const refuse = (what: string): Failure => failure('INVALID_REQUEST', `partition ${name}: ${what}`);
  const isr = wanted.newIsr.map((member) => member.brokerId);
  for (const [index, broker] of isr.entries()) {
    if (!partition.replicas.includes(broker))
      return refuse(`broker ${broker} cannot be in the ISR because it is not a replica`);
    if (isr.indexOf(broker) !== index) return refuse(`the ISR names broker ${broker} twice`);
  }
  if (!isr.includes(partition.leader)) return refuse(`the ISR must contain the leader, broker ${partition.leader}`);
  if (wanted.leaderRecoveryState === 'RECOVERED') return null;
  if (isr.length > 1) return refuse('a recovering leader must be the only member of the ISR');
  if (partition.leaderRecoveryState === 'RECOVERED') return refuse('a recovered leader cannot go back to recovering');
  return null;
}

/** Check 9. The message gives the reason, because operators cannot guess it from the code. */
function eligibilityProblem(context: ControllerContext, name: string, wanted: WantedPartition): Failure | null {
  for (const { brokerId, brokerEpoch } of wanted.newIsr) {
    const why = ineligibleBecause(context, brokerId, brokerEpoch);
    if (why !== null) {
      return failure('INELIGIBLE_REPLICA', `partition ${name}: broker ${brokerId} cannot be in the ISR: ${why}`);
    }
  }
  return null;
}

function ineligibleBecause(context: ControllerContext, brokerId: number, brokerEpoch: number): string | null {
  const broker = context.state.brokers.get(brokerId);
  if (broker === undefined) return 'it is not registered';
  if (broker.inControlledShutdown) return 'it is shutting down';
  if (broker.fenced)
    return `it is fenced (${context.sessions.get(brokerId)?.fencing?.reason ?? 'not unfenced since it registered'})`;
  if (brokerEpoch === -1 || brokerEpoch === broker.brokerEpoch) return null;
  return `it has restarted: its broker epoch is ${broker.brokerEpoch}, but the leader sent ${brokerEpoch}`;
}

function asAltered(partition: PartitionRecord): AlteredPartition {
  const { leader, leaderEpoch, isr, leaderRecoveryState, partitionEpoch } = partition;
  return { leader, leaderEpoch, isr, leaderRecoveryState, partitionEpoch };
}
