/** The one partition that Kafka's quorum replicates, and the requests that fetch it. */

import type { NodeId, OffsetAndEpoch } from '../../../base/ids.ts';
import { ONE_UUID, type Uuid, ZERO_UUID } from '../../../base/uuid.ts';
import type { RequestFields } from '../wire/apis.ts';

export const LOG_TOPIC = '__cluster_metadata';

/** The voter that a stand-in replaces. */
export interface OwnVoter {
  readonly id: NodeId;
  readonly directoryId: Uuid;
}

/** Who fetches. */
export interface Fetcher {
  readonly clusterId: string | null;
  /** null: the leader neither counts nor lists it. */
  readonly self: OwnVoter | null;
  readonly epoch: number;
  readonly maxBytes: number;
}

/** A fetch acknowledges the log up to `end`. The leader does not hold it if it has a newer high watermark. */
export function fetchRequest(
  { clusterId, self, epoch, maxBytes }: Fetcher,
  end: OffsetAndEpoch,
  highWatermark: number | null,
  maxWaitMs: number,
): RequestFields<'Fetch'> {
  const replicaId = self?.id ?? -1;
  const partition = {
    partition: 0,
    currentLeaderEpoch: epoch,
    fetchOffset: end.offset,
    lastFetchedEpoch: end.epoch,
    partitionMaxBytes: maxBytes,
    replicaDirectoryId: self?.directoryId ?? ZERO_UUID,
    highWatermark: highWatermark ?? -1,
  };
  const topics = [{ topic: LOG_TOPIC, topicId: ONE_UUID, partitions: [partition] }];
  return { clusterId, replicaId, replicaState: { replicaId }, maxWaitMs, minBytes: 0, maxBytes, topics };
}

export function fetchSnapshotRequest(
  { clusterId, self, epoch, maxBytes }: Fetcher,
  id: OffsetAndEpoch,
  position: number,
): RequestFields<'FetchSnapshot'> {
  const partition = {
    partition: 0,
    currentLeaderEpoch: epoch,
    snapshotId: { endOffset: id.offset, epoch: id.epoch },
    position,
    replicaDirectoryId: self?.directoryId ?? ZERO_UUID,
  };
  return { clusterId, replicaId: self?.id ?? -1, maxBytes, topics: [{ name: LOG_TOPIC, partitions: [partition] }] };
}
