/**
 * Responds to a controller of Kafka that is left over from a migration, because it had crashed or was cut off.
 *
 * 1. It gets no vote, and is never counted. It learns the leader, and then fetches like a broker.
 * 2. The quorum goes beyond its epoch only if it asks for votes with this cluster's id, and with a log from before the
 *    migration. A controller that was started on an export, or that belongs to another cluster, changes nothing.
 * 3. Without a leader it gets no response. Kafka's quorum may still work, and would be disturbed by this node's epoch.
 */
import { ERROR_NUMBERS } from '../../../base/error.ts';
import { epoch } from '../../../base/ids.ts';
import { EPOCH_MARGIN } from '../../../engine/storage/base-snapshot.ts';
import { LOG_TOPIC } from '../../../net/kafka/log/metadata-partition.ts';
import type { RequestBody, ResponseFields } from '../../../net/kafka/wire/apis.ts';
import type { Context, Handler, Respond } from '../serving.ts';
import { leaderFor } from './fetch.ts';

/** Kafka ignores a response of an older epoch, and repeats its request at once. */
const IGNORED_DELAY_MS = 200;

/** What the sender of a request says about itself. */
interface Claim {
  readonly id: number;
  readonly epoch: number;
  /** The epoch of its last record. Only a request for votes has it. */
  readonly lastEpoch?: number;
}

export const vote: Handler<'Vote'> = ({ body }, context, respond) => {
  const partition = body.topics[0]?.partitions[0];
  const claim = partition && {
    id: partition.replicaId,
    epoch: partition.replicaEpoch,
    lastEpoch: partition.lastOffsetEpoch,
  };
  nameLeader(context, body.clusterId, claim, respond);
};

export function beginOrEndEpoch(
  { body }: { readonly body: RequestBody<'BeginQuorumEpoch' | 'EndQuorumEpoch'> },
  context: Context,
  respond: Respond<'BeginQuorumEpoch' | 'EndQuorumEpoch'>,
): void {
  const partition = body.topics[0]?.partitions[0];
  nameLeader(context, body.clusterId, partition && { id: partition.leaderId, epoch: partition.leaderEpoch }, respond);
}

/** The response to Vote has all fields of the other two. */
function nameLeader(
  context: Context,
  clusterId: string | null,
  claim: Claim | undefined,
  respond: (fields: ResponseFields<'Vote'> | null) => void,
): void {
  const status = context.service.status();
  if (clusterId !== null && clusterId !== status.clusterId) {
    context.refused(`a controller of Kafka belongs to another cluster than ${status.clusterId}`);
    respond({ errorCode: ERROR_NUMBERS.INCONSISTENT_CLUSTER_ID, topics: [] });
    return;
  }
  if (claim === undefined || claim.id < 0 || claim.epoch < 0) {
    respond({ errorCode: ERROR_NUMBERS.INVALID_REQUEST, topics: [] });
    return;
  }
  const send = (): void => {
    const { currentLeader, nodeEndpoints } = leaderFor(context, claim.id, claim.epoch);
    if (currentLeader.leaderId < 0) {
      respond(null);
      return;
    }
    context.noteKafkaController?.(claim.id);
    const partition = { partitionIndex: 0, errorCode: ERROR_NUMBERS.FENCED_LEADER_EPOCH, voteGranted: false };
    const topics = [{ topicName: LOG_TOPIC, partitions: [{ ...partition, ...currentLeader }] }];
    respond({ errorCode: ERROR_NUMBERS.NONE, topics, nodeEndpoints });
  };
  if (claim.epoch <= status.epoch) {
    send();
    return;
  }
  // A migration skips a margin of epochs. The sender may have led a few that the migrated nodes have not seen.
  const isOfOldLog = claim.lastEpoch !== undefined && status.epoch - claim.lastEpoch >= EPOCH_MARGIN / 2;
  context.noteEpoch?.({ id: claim.id, epoch: epoch(claim.epoch), isLeftOver: clusterId !== null && isOfOldLog });
  context.turns.after(IGNORED_DELAY_MS, send);
}
