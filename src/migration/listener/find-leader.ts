/**
 * Responds to a Fetch or FetchSnapshot that is not relayed. A stand-in serves no records: it only says who leads.
 *
 * 1. It names an epoch only together with its leader. A broker never lowers its epoch, and candidates that reach nobody
 *    may be far above the epoch in which Quorate begins.
 * 2. It names no leader to that leader's own node, which would stop if it does not lead any more.
 * 3. It names none to the node's own broker either, which must never fetch from Kafka's leader under its id.
 */
import { ERROR_NUMBERS } from '../../base/error.ts';
import type { ResponseFields } from '../../net/kafka/wire/apis.ts';
import type { RequestOf } from '../../net/kafka/wire/frames.ts';
import { leaderFor, type NamedLeader, NO_LEADER_DELAY_MS, noLeader } from '../../server/kafka/requests/fetch.ts';
import type { Context, Handler } from '../../server/kafka/serving.ts';

export function fetcherOf({ api, apiVersion, body }: RequestOf<'Fetch'> | RequestOf<'FetchSnapshot'>): number {
  return api === 'Fetch' && apiVersion >= 15 && 'replicaState' in body ? body.replicaState.replicaId : body.replicaId;
}

export const fetch: Handler<'Fetch'> = (request, context, respond) => {
  const [topic] = request.body.topics;
  const partition = topic?.partitions[0];
  if (isOfAnotherCluster(request.body.clusterId, context))
    respond({ errorCode: ERROR_NUMBERS.INCONSISTENT_CLUSTER_ID, responses: [] });
  else if (topic === undefined || partition === undefined) respond(null);
  else
    findLeader(context, fetcherOf(request), partition.currentLeaderEpoch, (errorCode, leader) => {
      const empty = { highWatermark: -1, abortedTransactions: [], records: new Uint8Array() };
      const { currentLeader, nodeEndpoints } = leader;
      const partitions = [{ partitionIndex: partition.partition, errorCode, currentLeader, ...empty }];
      respond({ responses: [{ topic: topic.topic, topicId: topic.topicId, partitions }], nodeEndpoints });
    });
};

export const fetchSnapshot: Handler<'FetchSnapshot'> = ({ body }, context, respond) => {
  const [topic] = body.topics;
  const partition = topic?.partitions[0];
  if (isOfAnotherCluster(body.clusterId, context))
    respond({ errorCode: ERROR_NUMBERS.INCONSISTENT_CLUSTER_ID, topics: [] });
  else if (topic === undefined || partition === undefined) respond(null);
  else
    findLeader(context, body.replicaId, partition.currentLeaderEpoch, (errorCode, { currentLeader, nodeEndpoints }) => {
      const { snapshotId, position } = partition;
      const empty = { snapshotId, size: 0, position, unalignedRecords: new Uint8Array() };
      const partitions = [{ index: partition.partition, errorCode, currentLeader, ...empty }];
      respond({ errorCode: ERROR_NUMBERS.NONE, topics: [{ name: topic.name, partitions }], nodeEndpoints });
    });
};

/** The one exception to invariant 1, for a rolling hand-back. If Quorate takes over again, it begins above `epoch`. */
export function epochWithoutLeader({ body }: RequestOf<'Fetch'>, epoch: number): ResponseFields<'Fetch'> {
  const content = { highWatermark: -1, abortedTransactions: [], records: new Uint8Array() };
  const { currentLeader } = noLeader(epoch);
  const responses = body.topics.map(({ topic, topicId, partitions }) => ({
    topic,
    topicId,
    partitions: partitions.map(({ partition }) => ({
      ...{ partitionIndex: partition, errorCode: ERROR_NUMBERS.FENCED_LEADER_EPOCH, currentLeader },
      ...content,
    })),
  }));
  return { responses };
}

export function isOfAnotherCluster(clusterId: string | null, { service }: Context): boolean {
  return clusterId !== null && clusterId !== service.status().clusterId;
}

function findLeader(
  context: Context,
  fetcherId: number,
  knownEpoch: number,
  done: (errorCode: number, leader: NamedLeader) => void,
): void {
  const { nodeId, leader, epoch } = context.service.status();
  if (leader === null || epoch < knownEpoch || fetcherId === leader.id || fetcherId === nodeId)
    context.turns.after(NO_LEADER_DELAY_MS, () => done(ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER, noLeader(knownEpoch)));
  else if (knownEpoch < epoch) done(ERROR_NUMBERS.FENCED_LEADER_EPOCH, leaderFor(context, fetcherId, knownEpoch));
  else done(ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER, leaderFor(context, fetcherId, knownEpoch));
}
