/** The requests that Kafka's controllers and brokers send to a member of their quorum. */
import { ONE_UUID, type Uuid, ZERO_UUID } from '../../../src/base/uuid.ts';
import type { RequestFields } from '../../../src/net/kafka/wire/apis.ts';
import { CLUSTER_ID } from '../../engine/driver/small-cluster.ts';

export const LOG = '__cluster_metadata';
export const DIRECTORY = 'b3JpZ2luYWwtZGlyZWN0bw' as Uuid;

export interface Sender {
  readonly id: number;
  readonly epoch: number;
  readonly clusterId?: string;
}

/** `offset` and `lastEpoch`: the end of the sender's log. */
export function fetchOf(
  { id, epoch, clusterId = CLUSTER_ID }: Sender,
  offset = 0,
  lastEpoch = 0,
): RequestFields<'Fetch'> {
  const position = { currentLeaderEpoch: epoch, fetchOffset: offset, lastFetchedEpoch: lastEpoch };
  const partitions = [{ partition: 0, ...position, partitionMaxBytes: 0, replicaDirectoryId: DIRECTORY }];
  return {
    ...{ clusterId, replicaId: id, replicaState: { replicaId: id, replicaEpoch: 5 }, maxWaitMs: 500, minBytes: 0 },
    topics: [{ topic: LOG, topicId: ONE_UUID, partitions }],
  };
}

export function fetchSnapshotOf(
  { id, epoch, clusterId = CLUSTER_ID }: Sender,
  position = 0,
): RequestFields<'FetchSnapshot'> {
  const piece = { snapshotId: { endOffset: 10, epoch: 1 }, position, replicaDirectoryId: DIRECTORY };
  const partitions = [{ partition: 0, currentLeaderEpoch: epoch, ...piece }];
  return { clusterId, replicaId: id, maxBytes: 100, topics: [{ name: LOG, partitions }] };
}

export function voteOf({ id, epoch, clusterId = CLUSTER_ID }: Sender, lastOffsetEpoch = epoch): RequestFields<'Vote'> {
  const directories = { replicaDirectoryId: DIRECTORY, voterDirectoryId: ZERO_UUID };
  const log = { lastOffsetEpoch, lastOffset: 1_000_000 };
  const partitions = [{ partitionIndex: 0, replicaEpoch: epoch, replicaId: id, ...directories, ...log }];
  return { clusterId, topics: [{ topicName: LOG, partitions }] };
}

/** For BeginQuorumEpoch and EndQuorumEpoch. */
export function epochOf({ id, epoch, clusterId = CLUSTER_ID }: Sender) {
  const partitions = [{ partitionIndex: 0, voterDirectoryId: ZERO_UUID, leaderId: id, leaderEpoch: epoch }];
  return { clusterId, topics: [{ topicName: LOG, partitions }] };
}

export function heartbeatOf(brokerId: number): RequestFields<'BrokerHeartbeat'> {
  return { brokerId, brokerEpoch: 1, currentMetadataOffset: 1, wantFence: false, wantShutDown: false };
}
