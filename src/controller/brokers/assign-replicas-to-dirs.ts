import { HEAVY_ITEMS_PER_STEP, PAUSE } from '../../base/collections/steps.ts';
import { type Failure, failure, isFailure } from '../../base/error.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { DIRECTORY_LOST, isDirectoryOnline } from '../../metadata/partitions/directory-table.ts';
import type { AssignReplicasToDirsCommand, AssignReplicasToDirsReply } from '../../schema/commands/commands.ts';
import { BatchBuilder } from '../batch-builder.ts';
import { electionFor, rulesFor } from '../configs/replication-rules.ts';
import type { Decision } from '../context.ts';
import { findPartition, findSender, findTopic } from '../lookups.ts';
import { failed, type Outcome, type Steps, unit } from '../outcome.ts';
import { AcceptableReplicas } from '../partitions/acceptable-replicas.ts';
import { epochRenewal } from '../partitions/epoch-renewal.ts';
import { buildPartitionChange, goalOf } from '../partitions/partition-change.ts';
import { lastBatch } from '../partitions/row-scan.ts';
import { NamedPartitions } from '../repeated.ts';

type AssignedDirectory = AssignReplicasToDirsReply['directories'][number];
type AssignedPartition = AssignedDirectory['topics'][number]['partitions'][number];

/** Decides changes of directories. */
export function assignReplicasToDirs(decision: Decision, command: AssignReplicasToDirsCommand): Outcome {
  const broker = findSender(decision.state, command);
  if (isFailure(broker)) return failed(broker);
  const foreign = command.directories.find(({ directoryId }) => !isOwnDirectory(decision, broker, directoryId));
  if (foreign !== undefined) {
    const what = `broker ${broker.brokerId} has not registered the directory ${foreign.directoryId}`;
    return failed(failure('INVALID_REQUEST', `${what}; does a second broker run with this node.id?`));
  }
  const directories: AssignedDirectory[] = [];
  const steps = assignments(decision, broker, command, directories);
  return unit(`directories of broker ${broker.brokerId}`, steps, () => ({ kind: 'AssignReplicasToDirs', directories }));
}

/**
 * Kafka's broker takes the epoch of this request from the metadata, and may send it before it has registered. So the
 * epoch also fits a second process with the same id, whose directories would all count as offline. The real broker
 * repeats a refused request, so it only waits for its registration, or for its first heartbeat to this controller.
 */
function isOwnDirectory({ sessions }: Decision, { brokerId, logDirs }: BrokerRegistration, directory: Uuid): boolean {
  if (directory === DIRECTORY_LOST || isDirectoryOnline(logDirs, directory)) return true;
  return sessions.get(brokerId)?.offlineLogDirs.includes(directory) === true;
}

function* assignments(
  decision: Decision,
  { brokerId, logDirs }: BrokerRegistration,
  command: AssignReplicasToDirsCommand,
  results: AssignedDirectory[],
): Steps {
  const { state, options } = decision;
  const renewsEpoch = epochRenewal(decision);
  const builder = new BatchBuilder(options);
  const { accepts } = new AcceptableReplicas(state, null);
  const named = new NamedPartitions();

  const assign = (topicId: Uuid, index: number, directory: Uuid): Failure | null => {
    if (!named.tryAdd(topicId, index))
      return failure('INVALID_REQUEST', `the request names partition ${index} of topic ${topicId} twice`);
    const topic = findTopic(state, { topicId });
    if (isFailure(topic)) return topic;
    const partition = findPartition(state, topic, index);
    if (isFailure(partition)) return partition;
    const { replicas, directories, isr } = partition;
    const at = replicas.indexOf(brokerId);
    if (at < 0) {
      const what = `partition ${topic.name}-${index} has no replica on broker ${brokerId}`;
      return failure('NOT_LEADER_OR_FOLLOWER', `${what}, only on ${replicas.join(', ')}`);
    }
    const goal = {
      ...goalOf(partition, electionFor(decision, topic.name, partition.leader)),
      directories: directories.with(at, directory),
      isr: isDirectoryOnline(logDirs, directory) ? isr : isr.filter((member) => member !== brokerId),
    };
    const change = buildPartitionChange(partition, goal, rulesFor(decision, topic.name, accepts));
    if (change === null) return null;
    const isRenewed =
      change.isr !== null && renewsEpoch(topic.name, topic.rowOf(partition.partition), change.isr.length);
    builder.addChange(isRenewed ? { ...change, leader: change.leader ?? partition.leader } : change);
    return null;
  };

  let worked = 0;
  for (const { directoryId, topics } of command.directories) {
    const assigned: AssignedDirectory['topics'][number][] = [];
    results.push({ directoryId, topics: assigned });
    for (const { topicId, partitions } of topics) {
      const results: AssignedPartition[] = [];
      assigned.push({ topicId, partitions: results });
      for (const partition of partitions) {
        if (++worked % HEAVY_ITEMS_PER_STEP === 0) yield PAUSE;
        if (builder.isFull) yield builder.take();
        results.push({ partition, failure: assign(topicId, partition, directoryId) });
      }
    }
  }
  yield* lastBatch(builder);
}
