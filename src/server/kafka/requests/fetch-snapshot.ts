/** FetchSnapshot: a broker reads the snapshot that it was offered, chunk by chunk. */
import { ERROR_NUMBERS } from '../../../base/error.ts';
import { epoch, offset } from '../../../base/ids.ts';
import type { ResponseFields } from '../../../net/kafka/wire/apis.ts';
import { type Handler, senderIn } from '../serving.ts';
import { rejectIfTooOld } from './feature.ts';
import { leaderFor, responseBytesFor } from './fetch.ts';

type ResponsePartition = ResponseFields<'FetchSnapshot'>['topics'][number]['partitions'][number];

export const fetchSnapshot: Handler<'FetchSnapshot'> = ({ body }, context, sendResponse) => {
  const status = context.service.status();
  if (body.clusterId !== null && body.clusterId !== status.clusterId) {
    sendResponse({ errorCode: ERROR_NUMBERS.INCONSISTENT_CLUSTER_ID, topics: [] });
    return;
  }
  const [topic] = body.topics;
  const [partition] = topic?.partitions ?? [];
  const id = partition?.snapshotId;
  // A broker that names no snapshot was not offered one.
  if (topic === undefined || partition === undefined || id === undefined || id.endOffset < 0 || id.epoch < 0) {
    sendResponse(null);
    return;
  }
  const respond = (errorCode: number, piece: Partial<ResponsePartition> = {}): void => {
    const { currentLeader, nodeEndpoints } = leaderFor(context, body.replicaId, partition.currentLeaderEpoch);
    const empty = { snapshotId: id, size: 0, position: partition.position, unalignedRecords: new Uint8Array() };
    const partitions = [{ index: partition.partition, errorCode, currentLeader, ...empty, ...piece }];
    sendResponse({ errorCode: ERROR_NUMBERS.NONE, topics: [{ name: topic.name, partitions }], nodeEndpoints });
  };
  if (status.role !== 'leader' || partition.currentLeaderEpoch !== status.epoch) {
    const isOld = partition.currentLeaderEpoch < status.epoch;
    respond(isOld ? ERROR_NUMBERS.FENCED_LEADER_EPOCH : ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER);
    return;
  }
  const wanted = { offset: offset(id.endOffset), epoch: epoch(id.epoch) };
  context.follower.brokerId = body.replicaId;
  context.follower.client = senderIn(context).client;
  context.follower.snapshot(wanted, Math.max(0, partition.position), responseBytesFor(body.maxBytes), (piece) => {
    if (piece === null) respond(ERROR_NUMBERS.SNAPSHOT_NOT_FOUND);
    else if (rejectIfTooOld(context, piece.metadataVersion)) sendResponse(null);
    else respond(ERROR_NUMBERS.NONE, { size: piece.sizeBytes, unalignedRecords: piece.bytes });
  });
};
