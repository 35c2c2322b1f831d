/** Batches and messages of Kafka's voters, for tests of a follower. Node N listens on `nodeN:9093`. */
import { concatenated } from '../../../../src/base/bytes.ts';
import { ERROR_NUMBERS, type ErrorCode } from '../../../../src/base/error.ts';
import { epoch, offset } from '../../../../src/base/ids.ts';
import { ONE_UUID, type Uuid, uuidFromBytes, ZERO_UUID } from '../../../../src/base/uuid.ts';
import type { KafkaSnapshot, Peer } from '../../../../src/migration/follower/core/events.ts';
import { BatchWriter } from '../../../../src/net/kafka/log/batch.ts';
import { type CheckedBatch, checkBatch } from '../../../../src/net/kafka/log/checked-batch.ts';
import { LOG_TOPIC } from '../../../../src/net/kafka/log/metadata-partition.ts';
import type { RequestBody, ResponseBody } from '../../../../src/net/kafka/wire/apis.ts';
import { recordWriter } from '../../../../src/net/kafka/wire/records.ts';
import type { WireWriter } from '../../../../src/net/kafka/wire/writer.ts';

export const CLUSTER_ID = 'vPeOCWypqUOSepEvx0cbog';

export function peer(id: number): Peer {
  return { id, address: { host: `node${id}`, port: 9093 } };
}

export function uuidOf(number: number): Uuid {
  return uuidFromBytes(new Uint8Array(16).fill(number));
}

export type RecordValue = (writer: WireWriter) => void;

export const NO_OP: RecordValue = (writer) => recordWriter('NoOpRecord', 0)(writer, {});

export function topicRecord(number: number): RecordValue {
  return (writer) => recordWriter('TopicRecord', 0)(writer, { name: `topic-${number}`, topicId: uuidOf(number) });
}

function checked(writer: BatchWriter): CheckedBatch {
  const result = checkBatch(writer.finish());
  if (typeof result === 'string') throw new Error(result);
  return result;
}

export function batch(baseOffset: number, epoch: number, records: readonly RecordValue[] = [NO_OP]): CheckedBatch {
  const writer = new BatchWriter({ baseOffset, epoch, appendTimeMs: 1000, control: false });
  for (const record of records) writer.add(record);
  return checked(writer);
}

/** The directory of voter N is `uuidOf(N)`. */
export function votersBatch(baseOffset: number, epoch: number, ids: readonly number[]): CheckedBatch {
  const writer = new BatchWriter({ baseOffset, epoch, appendTimeMs: 1000, control: true });
  const voters = ids.map((id) => ({
    voterId: id,
    voterDirectoryId: uuidOf(id),
    endpoints: [{ name: 'CONTROLLER', ...peer(id).address }],
    kRaftVersionFeature: { minSupportedVersion: 0, maxSupportedVersion: 1 },
  }));
  writer.addControl('VotersRecord', { version: 0, voters });
  return checked(writer);
}

/** All records are in one batch, which is how Kafka writes up to 8 MB. */
export function snapshot(endOffset: number, lastEpoch: number, records: readonly RecordValue[] = []): KafkaSnapshot {
  const head = { epoch: lastEpoch, appendTimeMs: 1000, control: true };
  const header = new BatchWriter({ ...head, baseOffset: 0 });
  header.addControl('SnapshotHeaderRecord', { version: 0, lastContainedLogTimestamp: 1000 });
  const footer = new BatchWriter({ ...head, baseOffset: records.length + 1 });
  footer.addControl('SnapshotFooterRecord', { version: 0 });
  const body = records.length === 0 ? [] : [batch(1, lastEpoch, records)];
  return {
    id: { offset: offset(endOffset), epoch: epoch(lastEpoch) },
    batches: [checked(header), ...body, checked(footer)],
  };
}

export function bytesOf(batches: readonly CheckedBatch[]): Uint8Array {
  return new Uint8Array(concatenated(batches.map(({ bytes }) => bytes)));
}

export interface FetchOutcome {
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly error?: ErrorCode;
  readonly highWatermark?: number;
  readonly records?: Uint8Array;
  readonly divergingEpoch?: { readonly epoch: number; readonly endOffset: number };
  readonly snapshotId?: { readonly epoch: number; readonly endOffset: number };
}

const ABSENT = { epoch: -1, endOffset: -1 };

export function fetchResponse(outcome: FetchOutcome): ResponseBody<'Fetch'> {
  const { leaderId, leaderEpoch, error = 'NONE', highWatermark = -1, records = null } = outcome;
  const partition = {
    partitionIndex: 0,
    errorCode: ERROR_NUMBERS[error],
    highWatermark,
    lastStableOffset: -1,
    logStartOffset: 0,
    divergingEpoch: outcome.divergingEpoch ?? ABSENT,
    currentLeader: { leaderId, leaderEpoch },
    snapshotId: outcome.snapshotId ?? ABSENT,
    abortedTransactions: null,
    preferredReadReplica: -1,
    records,
  };
  return {
    ...rejectedFetch('NONE'),
    responses: [{ topic: '', topicId: ONE_UUID, partitions: [partition] }],
    nodeEndpoints: leaderId < 0 ? [] : [{ nodeId: leaderId, ...peer(leaderId).address, rack: null }],
  };
}

export function rejectedFetch(error: ErrorCode): ResponseBody<'Fetch'> {
  return { throttleTimeMs: 0, errorCode: ERROR_NUMBERS[error], sessionId: 0, responses: [], nodeEndpoints: [] };
}

export function snapshotResponse(
  { leaderId, leaderEpoch, error = 'NONE' }: FetchOutcome,
  { id, batches }: KafkaSnapshot,
  position: number,
  maxBytes: number,
): ResponseBody<'FetchSnapshot'> {
  const bytes = bytesOf(batches);
  const partition = {
    index: 0,
    errorCode: ERROR_NUMBERS[error],
    snapshotId: { endOffset: id.offset, epoch: id.epoch },
    currentLeader: { leaderId, leaderEpoch },
    size: bytes.length,
    position,
    unalignedRecords: bytes.subarray(position, position + maxBytes),
  };
  return { throttleTimeMs: 0, errorCode: 0, topics: [{ name: LOG_TOPIC, partitions: [partition] }], nodeEndpoints: [] };
}

export interface Campaign {
  readonly replicaId: number;
  readonly replicaEpoch: number;
  readonly lastOffset: number;
  readonly lastOffsetEpoch: number;
  readonly preVote?: boolean;
  readonly voterDirectoryId?: Uuid;
}

/** For node 1. */
export function voteRequest(campaign: Campaign, clusterId: string = CLUSTER_ID): RequestBody<'Vote'> {
  const replicaDirectoryId = uuidOf(campaign.replicaId);
  const partition = { partitionIndex: 0, replicaDirectoryId, voterDirectoryId: ZERO_UUID, preVote: false, ...campaign };
  return { clusterId, voterId: 1, topics: [{ topicName: LOG_TOPIC, partitions: [partition] }] };
}

export function beginRequest(leaderId: number, leaderEpoch: number): RequestBody<'BeginQuorumEpoch'> {
  const partitions = [{ partitionIndex: 0, voterDirectoryId: ZERO_UUID, leaderId, leaderEpoch }];
  const leaderEndpoints = [{ name: 'CONTROLLER', ...peer(leaderId).address }];
  return { clusterId: CLUSTER_ID, voterId: 1, topics: [{ topicName: LOG_TOPIC, partitions }], leaderEndpoints };
}

export function endRequest(leaderId: number, leaderEpoch: number): RequestBody<'EndQuorumEpoch'> {
  const partitions = [{ partitionIndex: 0, leaderId, leaderEpoch, preferredSuccessors: [], preferredCandidates: [] }];
  return { clusterId: CLUSTER_ID, topics: [{ topicName: LOG_TOPIC, partitions }], leaderEndpoints: [] };
}
