/**
 * Asks one Kafka broker which replicas it has, and where their logs end. This works for partitions without a leader.
 */
import { ZERO_UUID } from '../base/uuid.ts';
import type { LogEndResult, RequestedPartition } from '../metadata/partitions/log-end.ts';
import type { BrokerConnection, BrokerConnections } from './broker-connections.ts';
import { throwRejection } from './broker-errors.ts';
import { byTopic } from './by-topic.ts';
import { type PartitionResponse, type ProbedPartition, searchLogEnds } from './core/log-end-search.ts';
import type { HostedReplica } from './core/restore-guard.ts';
import { describeLogDirs } from './size-reader.ts';

/** With this replica id and these timestamps, ListOffsets returns the start or the end of the log from any replica. */
export const DEBUGGING_REPLICA = -2;
export const EARLIEST = -2;
export const LATEST = -1;
const BEYOND_THE_END = Number.MAX_SAFE_INTEGER;

/** One result for each partition. */
export async function logEnds(
  { first: broker }: BrokerConnections,
  partitions: readonly RequestedPartition[],
): Promise<readonly LogEndResult[]> {
  const search = searchLogEnds(partitions);
  let step = search.next();
  while (!step.done) {
    const query = step.value;
    const responses =
      query.kind === 'epochs'
        ? probeEpochs(broker, query.partitions)
        : listOffsets(broker, query.partitions, query.kind === 'starts' ? EARLIEST : LATEST);
    step = search.next(await responses);
  }
  return step.value;
}

/** Throws if a log directory has failed, because the list would lack its replicas. */
export async function hostedReplicas({ first: broker }: BrokerConnections, _: null): Promise<readonly HostedReplica[]> {
  const directories = await describeLogDirs(broker, null);
  for (const directory of directories) throwRejection(directory);
  const hosted = directories.flatMap(({ topics }) => topics);
  const { topics } = await broker.request('Metadata', {
    topics: [...new Set(hosted.map(({ name }) => name))].map((name) => ({ topicId: ZERO_UUID, name })),
    allowAutoTopicCreation: false,
  });
  const known = topics.filter(({ topicId }) => topicId !== ZERO_UUID);
  const ids = new Map(known.map(({ name, topicId }) => [name, topicId]));
  return hosted.flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition }) => ({ topic, topicId: ids.get(topic) ?? null, partition })),
  );
}

async function listOffsets(
  broker: BrokerConnection,
  wanted: readonly RequestedPartition[],
  timestamp: number,
): Promise<readonly PartitionResponse[]> {
  const topics = byTopic(wanted).map(([{ topic: name }, partitions]) => ({
    name,
    partitions: partitions.map(({ partition, leaderEpoch }) => ({
      partitionIndex: partition,
      currentLeaderEpoch: leaderEpoch,
      timestamp,
    })),
  }));
  const response = await broker.request('ListOffsets', { replicaId: DEBUGGING_REPLICA, topics });
  return response.topics.flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition, errorCode, offset }) => ({ topic, partition, errorCode, offset })),
  );
}

/**
 * Sends a Fetch that names an epoch, and an offset beyond the end of the log. A replica that has the epoch, or a later
 * one, responds that the logs diverge, without an error. Any other responds OFFSET_OUT_OF_RANGE. No messages are read,
 * and the replica need not lead.
 */
async function probeEpochs(
  broker: BrokerConnection,
  probed: readonly ProbedPartition[],
): Promise<readonly PartitionResponse[]> {
  const topics = byTopic(probed).map(([{ topic, topicId }, partitions]) => ({
    topic,
    topicId,
    partitions: partitions.map(({ partition, leaderEpoch, epoch }) => ({
      partition,
      currentLeaderEpoch: leaderEpoch,
      fetchOffset: BEYOND_THE_END,
      lastFetchedEpoch: epoch,
      partitionMaxBytes: 1,
    })),
  }));
  const { responses } = await broker.request('Fetch', { maxWaitMs: 0, minBytes: 0, maxBytes: 1, topics });
  const names = new Map(topics.map(({ topic, topicId }) => [topicId, topic]));
  return responses.flatMap(({ topic, topicId, partitions }) =>
    partitions.map(({ partitionIndex: partition, errorCode, divergingEpoch }) => ({
      topic: names.get(topicId) ?? topic,
      partition,
      errorCode,
      divergingEpoch,
    })),
  );
}
