/**
 * Rewrites the Fetch and FetchSnapshot of a node's own broker for Kafka's leader, and the responses for that broker.
 *
 * 1. The leader sees no id and no directory. It would count a fetch with the node's id as that of the voter, which may
 *    not have these records.
 * 2. The broker knows the leader and its own node only by an alias, at the address of the stand-in.
 * 3. The broker gets only responses in which the leader names itself. So it learns no epoch that has no leader of
 *    Kafka, and such epochs are all below those of Quorate.
 */
import { ERROR_NUMBERS } from '../../base/error.ts';
import { ZERO_UUID } from '../../base/uuid.ts';
import type { Address } from '../../config/address.ts';
import { idForBroker } from '../../net/kafka/log/control-records.ts';
import { renameVoter } from '../../net/kafka/log/rename-voter.ts';
import type { ResponseBody } from '../../net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest, encodeResponse, type RequestOf } from '../../net/kafka/wire/frames.ts';
import { WireError } from '../../net/kafka/wire/wire-error.ts';

export type FetchRequest = RequestOf<'Fetch'> | RequestOf<'FetchSnapshot'>;

/** The node of the broker. */
export interface RelayNode {
  readonly nodeId: number;
  /** Where the broker reaches the stand-in. */
  readonly address: Address;
}

/** The first piece of a snapshot must have all of its Voters record. */
const FIRST_PIECE_BYTES = 64 * 1024;

/** With these errors a node may name itself, although it does not lead or the broker is ahead of it. */
const NOT_LEADING: readonly number[] = [ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER, ERROR_NUMBERS.UNKNOWN_LEADER_EPOCH];

/** The frame for Kafka's leader (invariant 1). */
export function anonymousFetch(request: FetchRequest): Uint8Array {
  const { apiVersion, correlationId, clientId } = request;
  if (request.api === 'Fetch') {
    const replica = { replicaId: -1, replicaState: { replicaId: -1, replicaEpoch: -1 } };
    const body = { ...request.body, ...replica, topics: request.body.topics.map(withoutDirectories) };
    return encodeRequest('Fetch', apiVersion, correlationId, clientId, body);
  }
  const { topics, maxBytes } = request.body;
  const isFirst = topics[0]?.partitions[0]?.position === 0;
  return encodeRequest('FetchSnapshot', apiVersion, correlationId, clientId, {
    ...request.body,
    replicaId: -1,
    maxBytes: isFirst ? Math.max(maxBytes, FIRST_PIECE_BYTES) : maxBytes,
    topics: topics.map(withoutDirectories),
  });
}

function withoutDirectories<T extends { readonly partitions: readonly object[] }>(topic: T): T {
  return { ...topic, partitions: topic.partitions.map((each) => ({ ...each, replicaDirectoryId: ZERO_UUID })) };
}

/**
 * The frame for the broker (invariants 2 and 3); null: the controller `leaderId`, which has sent `frame`, does not lead
 * for this broker. Throws a WireError if the frame cannot be read, or has an error for the whole request.
 */
export function aliasedResponse(
  request: FetchRequest,
  frame: Uint8Array,
  leaderId: number,
  { nodeId, address }: RelayNode,
): Uint8Array | null {
  const { apiVersion, correlationId } = request;
  const alias = idForBroker(nodeId, nodeId);
  const nodeEndpoints = [{ nodeId: alias, host: address.host, port: address.port }];
  const aliased = <P extends Partition>(partition: P): P | null =>
    partition.currentLeader.leaderId !== leaderId || NOT_LEADING.includes(partition.errorCode)
      ? null
      : { ...partition, currentLeader: { ...partition.currentLeader, leaderId: alias } };
  if (request.api === 'Fetch') {
    const { body } = decodeResponse('Fetch', apiVersion, frame);
    const topic = onlyTopic(body.errorCode, body.responses);
    const partition = aliased(topic.partition);
    if (partition === null) return null;
    const records = partition.records && renameVoter(partition.records, nodeId, alias).bytes;
    const responses = [{ ...topic.topic, partitions: [{ ...partition, records }] }];
    return encodeResponse('Fetch', apiVersion, correlationId, { ...body, responses, nodeEndpoints });
  }
  const { body } = decodeResponse('FetchSnapshot', apiVersion, frame);
  const topic = onlyTopic(body.errorCode, body.topics);
  const piece = aliased(topic.partition);
  if (piece === null) return null;
  const topics = [{ ...topic.topic, partitions: [{ ...piece, unalignedRecords: renamedPiece(piece, nodeId, alias) }] }];
  return encodeResponse('FetchSnapshot', apiVersion, correlationId, { ...body, topics, nodeEndpoints });
}

interface Partition {
  readonly errorCode: number;
  readonly currentLeader: { readonly leaderId: number; readonly leaderEpoch: number };
}

type Piece = ResponseBody<'FetchSnapshot'>['topics'][number]['partitions'][number];

function onlyTopic<T extends { readonly partitions: readonly Partition[] }>(
  errorCode: number,
  topics: readonly T[],
): { readonly topic: T; readonly partition: T['partitions'][number] } {
  if (errorCode === ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED)
    throw unusable('this node is not allowed the operation CLUSTER_ACTION');
  if (errorCode !== ERROR_NUMBERS.NONE) throw unusable(`the response has the error ${errorCode}`);
  const [topic] = topics;
  const partition = topic?.partitions[0];
  if (topic === undefined || partition === undefined) throw unusable('the response has no partition');
  return { topic, partition };
}

function renamedPiece({ errorCode, position, size, unalignedRecords }: Piece, from: number, to: number): Uint8Array {
  if (errorCode !== ERROR_NUMBERS.NONE || position !== 0) return unalignedRecords;
  const { bytes, reachesMetadata } = renameVoter(unalignedRecords, from, to);
  if (reachesMetadata || bytes.length >= size) return bytes;
  throw unusable(`the first ${bytes.length} bytes of the snapshot do not have all voters`);
}

function unusable(why: string): WireError {
  return new WireError('MALFORMED_MESSAGE', why);
}
