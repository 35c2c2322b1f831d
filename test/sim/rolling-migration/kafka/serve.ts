/** The listener of a Kafka controller. */
import { ERROR_NUMBERS } from '../../../../src/base/error.ts';
import { ONE_UUID } from '../../../../src/base/uuid.ts';
import type { ApiName, RequestBody, ResponseFields } from '../../../../src/net/kafka/wire/apis.ts';
import { encodeResponse, type Request } from '../../../../src/net/kafka/wire/frames.ts';
import type { FetchResult } from './leader.ts';
import { CLUSTER_ID, type LeaderAndEpoch, LOG_TOPIC } from './node.ts';
import type { KafkaReplica } from './replica.ts';

const { NONE, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH, NOT_LEADER_OR_FOLLOWER } = ERROR_NUMBERS;
const NOTHING = new Uint8Array();

export function serveAsKafka(replica: KafkaReplica, request: Request, respond: (frame: Uint8Array) => void): void {
  const reply = <A extends ApiName>(api: A, body: ResponseFields<A>): void =>
    respond(encodeResponse(api, request.apiVersion, request.correlationId, body));
  const { api, body } = request;
  if ('clusterId' in body && body.clusterId !== null && body.clusterId !== CLUSTER_ID)
    throw new Error(`${api} names the cluster ${body.clusterId}`);
  if (api === 'Fetch') fetch(replica, body, (response) => reply(api, response));
  else if (api === 'FetchSnapshot') reply(api, fetchSnapshot(replica, body));
  else if (api === 'DescribeQuorum') reply(api, describeQuorum(replica));
  else if (api === 'Vote') {
    const partition = only(only(body.topics).partitions);
    const isOld = partition.replicaEpoch < replica.current.leaderEpoch;
    reply(api, voterResponse(replica, isOld, { voteGranted: !isOld && replica.vote(partition) }));
  } else if (api === 'BeginQuorumEpoch') {
    const partition = only(only(body.topics).partitions);
    replica.hear(partition, body.leaderEndpoints[0]);
    reply(api, voterResponse(replica, partition.leaderEpoch < replica.current.leaderEpoch, {}));
  } else if (api === 'EndQuorumEpoch') {
    const partition = only(only(body.topics).partitions);
    const isOld = partition.leaderEpoch < replica.current.leaderEpoch;
    replica.hear(partition);
    if (!isOld)
      replica.succeed(partition.preferredCandidates.findIndex((each) => each.candidateId === replica.node.id));
    reply(api, voterResponse(replica, isOld, {}));
  } else throw new Error(`the model of Kafka does not serve ${api}`);
}

function only<T>(items: readonly T[]): T {
  if (items[0] === undefined || items.length > 1) throw new Error('a request must name exactly one partition');
  return items[0];
}

function voterResponse<More>({ current, nodeEndpoints }: KafkaReplica, isOld: boolean, more: More) {
  const partitions = [{ partitionIndex: 0, errorCode: isOld ? FENCED_LEADER_EPOCH : NONE, ...current, ...more }];
  return { errorCode: NONE, topics: [{ topicName: LOG_TOPIC, partitions }], nodeEndpoints };
}

function leaderError({ leaderEpoch }: LeaderAndEpoch, named: number): number {
  return named < leaderEpoch
    ? FENCED_LEADER_EPOCH
    : named > leaderEpoch
      ? UNKNOWN_LEADER_EPOCH
      : NOT_LEADER_OR_FOLLOWER;
}

function fetch(
  replica: KafkaReplica,
  body: RequestBody<'Fetch'>,
  respond: (body: ResponseFields<'Fetch'>) => void,
): void {
  const partition = only(only(body.topics).partitions);
  const { currentLeaderEpoch, lastFetchedEpoch, fetchOffset } = partition;
  const finish = (result: FetchResult): void => {
    const empty = { partitionIndex: 0, errorCode: NONE, highWatermark: -1, abortedTransactions: [], records: NOTHING };
    const partitions = [{ ...empty, currentLeader: replica.current, ...result }];
    respond({ responses: [{ topicId: ONE_UUID, partitions }], nodeEndpoints: replica.nodeEndpoints });
  };
  const { leading, current } = replica;
  if (fetchOffset < 0 || lastFetchedEpoch < 0 || lastFetchedEpoch > currentLeaderEpoch)
    finish({ errorCode: ERROR_NUMBERS.INVALID_REQUEST });
  else if (leading !== null && currentLeaderEpoch === current.leaderEpoch) leading.fetch(body, partition, finish);
  else finish({ errorCode: leaderError(current, currentLeaderEpoch) });
}

function fetchSnapshot(
  { leading, current, nodeEndpoints }: KafkaReplica,
  body: RequestBody<'FetchSnapshot'>,
): ResponseFields<'FetchSnapshot'> {
  const partition = only(only(body.topics).partitions);
  const { snapshotId, currentLeaderEpoch } = partition;
  const result =
    leading !== null && currentLeaderEpoch === current.leaderEpoch
      ? leading.fetchSnapshot(body, partition)
      : { errorCode: leaderError(current, currentLeaderEpoch) };
  const empty = { index: 0, errorCode: NONE, size: 0, position: 0, unalignedRecords: NOTHING };
  const partitions = [{ ...empty, snapshotId, currentLeader: current, ...result }];
  return { errorCode: NONE, topics: [{ name: LOG_TOPIC, partitions }], nodeEndpoints };
}

function describeQuorum({ leading, current, voters }: KafkaReplica): ResponseFields<'DescribeQuorum'> {
  const listed = leading === null ? [] : voters;
  const currentVoters = listed.map(({ voterId, voterDirectoryId }) => ({
    replicaId: voterId,
    replicaDirectoryId: voterDirectoryId,
    logEndOffset: leading?.endOf(voterId) ?? -1,
  }));
  const errorCode = leading === null ? NOT_LEADER_OR_FOLLOWER : NONE;
  const partition = { partitionIndex: 0, errorCode, ...current, highWatermark: leading?.highWatermark ?? -1 };
  return {
    errorCode: NONE,
    topics: [{ topicName: LOG_TOPIC, partitions: [{ ...partition, currentVoters, observers: [] }] }],
    nodes: listed.map(({ voterId, endpoints }) => ({ nodeId: voterId, listeners: endpoints })),
  };
}
