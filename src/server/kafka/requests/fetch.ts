/**
 * Fetch: a Kafka broker follows the metadata log as with Kafka's own controllers. No response may make it exit:
 *
 * 1. The high watermark is the end of the sent batches. All of them are stable, so it never decreases, even if the
 *    leader changes. A broker whose position is not known to be in this log gets none: its last records may be ones
 *    that Kafka's controllers sent but never committed, and it would apply them.
 * 2. A response never has a diverging epoch, INVALID_REQUEST for the partition, or CLUSTER_AUTHORIZATION_FAILED.
 * 3. A response never names a leader without its endpoint.
 * 4. A response names an epoch without a leader only if its connection has learned of a leader before. A node that was
 *    just adopted is far above the epoch of Kafka's quorum, which may still work. A broker that took this epoch would
 *    ignore Kafka's leader.
 * 5. A broker whose position the leader lacks gets no records from it, because they belong to another history.
 */

import { concatenated } from '../../../base/bytes.ts';
import { ERROR_NUMBERS } from '../../../base/error.ts';
import { epoch, offset } from '../../../base/ids.ts';
import type { Address } from '../../../config/address.ts';
import { idForBroker } from '../../../net/kafka/log/control-records.ts';
import { LOG_TOPIC } from '../../../net/kafka/log/metadata-partition.ts';
import type { KafkaBatch } from '../../../net/kafka/log/stored-batch.ts';
import type { RequestBody, ResponseFields } from '../../../net/kafka/wire/apis.ts';
import type { PositionVerdict } from '../../../raft/identity/broker-positions.ts';
import type { NodeStatus } from '../../../schema/descriptions.ts';
import type { Followed } from '../broker-follower.ts';
import { type Context, endpointOf, type Handler, senderIn } from '../serving.ts';
import { finalizedVersion, rejectIfTooOld, tooOldFor } from './feature.ts';

const LOG_TOPIC_ID = 'AAAAAAAAAAAAAAAAAAAAAQ';
/** Maximum time for which a request is held, whatever it asks for. */
const MAX_WAIT_MS = 30_000;
/**
 * A response must arrive within the broker's timeout. That of a combined node is half of Kafka's (`leader-search.ts`),
 * so this is half of Kafka's largest response, and the link need not be faster.
 */
const MAX_RESPONSE_BYTES = 4 * 1024 * 1024;
/** How soon to check again whether there is another leader. */
const LEAVING_RETRY_MS = 20;

/** A broker that learns nothing repeats its request at once. */
export const NO_LEADER_DELAY_MS = 50;

/** How soon to check again whether a broker that is held back may have the metadata. */
const HELD_RETRY_MS = 50;

/** Kafka's error for a position that a log lacks. A broker logs it, keeps its copy of the metadata, and asks again. */
const OFFSET_OUT_OF_RANGE = 1;

const NOTHING = new Uint8Array();

type ResponsePartition = ResponseFields<'Fetch'>['responses'][number]['partitions'][number];

export const fetch: Handler<'Fetch'> = ({ body, apiVersion }, context, sendResponse) => {
  const status = context.service.status();
  if (body.clusterId !== null && body.clusterId !== status.clusterId) {
    sendResponse({ errorCode: ERROR_NUMBERS.INCONSISTENT_CLUSTER_ID, responses: [] });
    return;
  }
  const [topic, ...others] = body.topics;
  const [partition, ...more] = topic?.partitions ?? [];
  const isLog = topic?.topicId === LOG_TOPIC_ID || (apiVersion < 13 && topic?.topic === LOG_TOPIC);
  // This is the only log here. Clients that request anything else are not brokers that follow it.
  if (topic === undefined || partition === undefined || !isLog || others.length + more.length > 0) {
    sendResponse(null);
    return;
  }
  if (partition.fetchOffset < 0 || partition.lastFetchedEpoch < 0) {
    context.refused('a Fetch request has a negative offset or epoch');
    sendResponse(null);
    return;
  }
  if (rejectIfTooOld(context, finalizedVersion(context))) {
    sendResponse(null);
    return;
  }
  const replicaId = apiVersion < 15 ? body.replicaId : body.replicaState.replicaId;
  if (isBroker(context, replicaId) && isMisled(partition, status))
    context.noteEpoch?.({ id: replicaId, epoch: epoch(partition.currentLeaderEpoch), isLeftOver: false });
  const respond: PendingFetch['respond'] = (errorCode, content = {}) => {
    const { currentLeader, nodeEndpoints } = leaderFor(context, replicaId, partition.currentLeaderEpoch);
    const empty = { highWatermark: -1, logStartOffset: 0, abortedTransactions: [], records: NOTHING };
    const partitions = [{ partitionIndex: partition.partition, errorCode, currentLeader, ...empty, ...content }];
    sendResponse({ responses: [{ topic: topic.topic, topicId: topic.topicId, partitions }], nodeEndpoints });
  };
  const untilMs = context.turns.nowMs() + Math.min(Math.max(0, body.maxWaitMs), MAX_WAIT_MS);
  const maxBytes = responseBytesFor(body.maxBytes);
  serve(context, { replicaId, partition, untilMs, maxBytes, respond, disconnect: () => sendResponse(null) });
};

/** How many bytes of records a broker gets that has asked for `maxBytes`. */
export function responseBytesFor(maxBytes: number): number {
  return Math.min(Math.max(1, maxBytes), MAX_RESPONSE_BYTES);
}

/**
 * Whether a broker has taken a higher epoch from a controller of Kafka that is left over. One with records of a higher
 * epoch has followed another log instead.
 */
function isMisled({ currentLeaderEpoch, lastFetchedEpoch }: PendingFetch['partition'], status: NodeStatus): boolean {
  return currentLeaderEpoch > status.epoch && lastFetchedEpoch <= status.epoch;
}

/** A valid Fetch of the metadata log. */
interface PendingFetch {
  readonly replicaId: number;
  readonly partition: RequestBody<'Fetch'>['topics'][number]['partitions'][number];
  /** When it must be answered, by the monotonic clock. */
  readonly untilMs: number;
  readonly maxBytes: number;
  readonly respond: (errorCode: number, content?: Partial<ResponsePartition>) => void;
  readonly disconnect: () => void;
}

function serve(context: Context, fetch: PendingFetch): void {
  if (context.isOver()) return;
  const verdict = checkPosition(context, fetch);
  if (verdict !== 'admitted') {
    // A broker repeats its request at once, so a refusal waits too.
    if (context.turns.nowMs() < fetch.untilMs) context.turns.after(HELD_RETRY_MS, () => serve(context, fetch));
    else if (verdict === 'waits') fetch.disconnect();
    else
      fetch.respond(OFFSET_OUT_OF_RANGE, { currentLeader: noLeader(fetch.partition.currentLeaderEpoch).currentLeader });
    return;
  }
  // A broker with another history may have the id of one of this cluster, so only this is a sign of life.
  if (isBroker(context, fetch.replicaId)) {
    context.broker.identify(fetch.replicaId);
    context.service.noteEvidence({ kind: 'fetched', brokerId: fetch.replicaId });
  }
  const status = context.service.status();
  if (!leadsFor(fetch, status)) {
    sendToLeader(context, fetch, status);
    return;
  }
  const { follower, positions, turns } = context;
  const { replicaId, untilMs, maxBytes } = fetch;
  const { fetchOffset, lastFetchedEpoch, replicaDirectoryId } = fetch.partition;
  const position = { offset: offset(fetchOffset), epoch: epoch(lastFetchedEpoch) };
  const admission = context.admitFetch?.(replicaId, position, status.epoch);
  if (admission?.kind === 'hold') {
    // Without a high watermark, the broker does not apply its own copy of the metadata either.
    if (turns.nowMs() >= untilMs) fetch.respond(ERROR_NUMBERS.NONE);
    else turns.after(HELD_RETRY_MS, () => serve(context, fetch));
    return;
  }
  if (replicaId >= 0) positions.note(replicaId, replicaDirectoryId, fetchOffset, status.stableOffset);
  const stopWaiting = turns.after(Math.max(0, untilMs - turns.nowMs()), () => {
    follower.giveUp();
    if (admission?.kind === 'snapshot') fetch.respond(ERROR_NUMBERS.NONE);
    else sendRecords(context, fetch, []);
  });
  const take = (followed: Followed): void => {
    const unreadable = followed.kind === 'batches' ? lastUnreadable(context, followed.batches) : null;
    if (unreadable !== null) {
      follower.replace(unreadable.endOffset, maxBytes, take);
      return;
    }
    stopWaiting();
    if (followed.kind === 'batches') sendRecords(context, fetch, followed.batches);
    else if (followed.kind === 'snapshot')
      fetch.respond(ERROR_NUMBERS.NONE, { snapshotId: { endOffset: followed.id.offset, epoch: followed.id.epoch } });
    // A position that is not in this log is solved by a snapshot, any other problem by a new connection.
    else fetch.disconnect();
  };
  follower.brokerId = replicaId;
  follower.client = senderIn(context).client;
  if (admission?.kind === 'snapshot') follower.replaceNow(offset(admission.minOffset), maxBytes, take);
  else follower.next(position, maxBytes, take);
}

/** A client that may only read is not a broker, whatever id it names. */
function isBroker({ caller }: Context, replicaId: number): boolean {
  return replicaId >= 0 && caller?.canReadSecrets !== false;
}

function checkPosition(context: Context, { replicaId, partition }: PendingFetch): PositionVerdict {
  const brokerId = isBroker(context, replicaId) ? replicaId : null;
  const position = { offset: offset(partition.fetchOffset), epoch: epoch(partition.lastFetchedEpoch) };
  return context.checkPosition?.({ brokerId, position, knownEpoch: partition.currentLeaderEpoch }) ?? 'admitted';
}

/**
 * The last batch that the broker cannot read although it may join: after a downgrade, a snapshot must replace it. null:
 * none.
 */
function lastUnreadable(context: Context, batches: readonly KafkaBatch[]): KafkaBatch | null {
  if (tooOldFor(context, finalizedVersion(context)) !== null) return null;
  return batches.findLast(({ metadataVersion }) => rejectIfTooOld(context, metadataVersion)) ?? null;
}

/** Whether this node leads in the epoch that the broker knows. */
function leadsFor({ partition }: PendingFetch, status: NodeStatus): boolean {
  return status.role === 'leader' && partition.currentLeaderEpoch === status.epoch;
}

function sendRecords(context: Context, fetch: PendingFetch, batches: readonly KafkaBatch[]): void {
  // The broker would refuse records of a newer epoch than it knows.
  if (!leadsFor(fetch, context.service.status())) fetch.respond(ERROR_NUMBERS.FENCED_LEADER_EPOCH);
  else if (rejectIfTooOld(context, Math.max(0, ...batches.map((batch) => batch.metadataVersion)))) fetch.disconnect();
  else {
    const { fetchOffset } = fetch.partition;
    const highWatermark = batches.at(-1)?.endOffset ?? (context.follower.isStableUpTo(fetchOffset) ? fetchOffset : -1);
    fetch.respond(ERROR_NUMBERS.NONE, { highWatermark, records: concatenated(batches.map(({ bytes }) => bytes)) });
  }
}

function sendToLeader(context: Context, fetch: PendingFetch, status: NodeStatus): void {
  const { turns } = context;
  const { currentLeaderEpoch } = fetch.partition;
  const isLeaving = status.leader?.id === status.nodeId && status.role !== 'leader';
  // A broker that is sent back to a node which has just lost its leadership would repeat the request at once, again and
  // again.
  if (isLeaving && turns.nowMs() < fetch.untilMs) turns.after(LEAVING_RETRY_MS, () => serve(context, fetch));
  else if (status.leader === null && context.client.hasLearnedLeader !== true)
    turns.after(NO_LEADER_DELAY_MS, () => {
      if (context.service.status().leader === null) fetch.respond(ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER);
      else serve(context, fetch);
    });
  else if (currentLeaderEpoch < status.epoch) fetch.respond(ERROR_NUMBERS.FENCED_LEADER_EPOCH);
  else if (currentLeaderEpoch > status.epoch) fetch.respond(ERROR_NUMBERS.UNKNOWN_LEADER_EPOCH);
  else fetch.respond(needsEmptyFetch(fetch, status) ? ERROR_NUMBERS.NONE : ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER);
}

/**
 * After a fetch timeout, older brokers ask only their bootstrap servers until a fetch succeeds or the epoch changes
 * (KAFKA-19354). The broker of this node reaches no other controller that way. So it gets a fetch without records and
 * without a high watermark, which sends it back to the leader.
 */
function needsEmptyFetch({ replicaId }: PendingFetch, { nodeId, leader }: NodeStatus): boolean {
  return replicaId === nodeId && leader !== null && leader.id !== nodeId;
}

export interface NamedLeader {
  readonly currentLeader: { readonly leaderId: number; readonly leaderEpoch: number };
  readonly nodeEndpoints: readonly (Address & { readonly nodeId: number })[];
}

/** The fields that say who leads, for a broker that is in `knownEpoch`. Notes that it has learned of a leader. */
export function leaderFor(
  { service, listenerName, client }: Context,
  brokerId: number,
  knownEpoch: number,
): NamedLeader {
  const { leader, epoch: leaderEpoch } = service.status();
  if (leader === null && client.hasLearnedLeader !== true) return noLeader(knownEpoch);
  client.hasLearnedLeader = true;
  const endpoint = leader && endpointOf(leader, listenerName);
  const leaderId = leader === null || endpoint === null ? -1 : idForBroker(leader.id, brokerId);
  const nodeEndpoints = endpoint === null ? [] : [{ nodeId: leaderId, host: endpoint.host, port: endpoint.port }];
  return { currentLeader: { leaderId, leaderEpoch }, nodeEndpoints };
}

/** Says nothing new to a broker that is in `knownEpoch`. It would ignore a response with an older epoch. */
export function noLeader(knownEpoch: number): NamedLeader {
  return { currentLeader: { leaderId: -1, leaderEpoch: knownEpoch }, nodeEndpoints: [] };
}
