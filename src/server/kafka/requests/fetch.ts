/**
 * Fetch: a Kafka broker follows the metadata log as with Kafka's own controllers. No answer may make it exit:
 *
 * 1. The high watermark is the end of the sent batches. All of them are stable, so it never decreases, whoever leads.
 * 2. An answer never has a diverging epoch, INVALID_REQUEST for the partition, or CLUSTER_AUTHORIZATION_FAILED.
 * 3. An answer never names a leader without its endpoint.
 */
import { ERROR_NUMBERS } from '../../../base/error.ts';
import { idForBroker } from '../../../net/kafka/log/control-records.ts';
import type { KafkaBatch } from '../../../net/kafka/log/stored-batch.ts';
import type { RequestBody, ResponseFields } from '../../../net/kafka/wire/apis.ts';
import type { NodeStatus } from '../../../schema/descriptions.ts';
import { type Followed, positionOf } from '../broker-follower.ts';
import { type Answer, type Context, endpointOf, type Handler } from '../serving.ts';
import { finalizedVersion, tooOldFor } from './feature.ts';

/** The name and id of the metadata log as a topic. */
export const LOG_TOPIC = '__cluster_metadata';
const LOG_TOPIC_ID = 'AAAAAAAAAAAAAAAAAAAAAQ';
/** Maximum time for which a request is held, whatever it asks for. */
const MAX_WAIT_MS = 30_000;
/** How soon to check again whether there is another leader. */
const LEAVING_RETRY_MS = 20;

type Topic = RequestBody<'Fetch'>['topics'][number];
type Partition = Topic['partitions'][number];
type AnswerPartition = ResponseFields<'Fetch'>['responses'][number]['partitions'][number];

export const fetch: Handler<'Fetch'> = ({ body, apiVersion }, context, answer) => {
  const status = context.service.status();
  if (body.clusterId !== null && body.clusterId !== status.clusterId) {
    answer({ errorCode: ERROR_NUMBERS.INCONSISTENT_CLUSTER_ID, responses: [] });
    return;
  }
  const [topic, ...others] = body.topics;
  const [partition, ...more] = topic?.partitions ?? [];
  const isLog = topic?.topicId === LOG_TOPIC_ID || (apiVersion < 13 && topic?.topic === LOG_TOPIC);
  // This is the only log here. Clients that request anything else are not brokers that follow it.
  if (topic === undefined || partition === undefined || !isLog || others.length + more.length > 0) {
    answer(null);
    return;
  }
  if (partition.fetchOffset < 0 || partition.lastFetchedEpoch < 0) {
    context.refused('a Fetch from no place in the log');
    answer(null);
    return;
  }
  const replicaId = apiVersion < 15 ? body.replicaId : body.replicaState.replicaId;
  const tooOld = tooOldFor(context, finalizedVersion(context));
  if (tooOld !== null) {
    context.refused(tooOld);
    answer(null);
    return;
  }
  const wait = Math.min(Math.max(0, body.maxWaitMs), MAX_WAIT_MS);
  new Question(context, replicaId, topic, partition, answer).ask(
    context.turns.nowMs() + wait,
    Math.max(1, body.maxBytes),
  );
};

class Question {
  readonly #context: Context;
  readonly #replicaId: number;
  readonly #topic: Topic;
  readonly #partition: Partition;
  readonly #answer: Answer<'Fetch'>;

  constructor(context: Context, replicaId: number, topic: Topic, partition: Partition, answer: Answer<'Fetch'>) {
    this.#replicaId = replicaId;
    this.#context = context;
    this.#topic = topic;
    this.#partition = partition;
    this.#answer = answer;
  }

  ask(until: number, maxBytes: number): void {
    if (this.#context.isOver()) return;
    const status = this.#context.service.status();
    if (!this.#isOurs(status)) {
      this.#sendToLeader(status, until, maxBytes);
      return;
    }
    const { follower, positions, turns } = this.#context;
    const { fetchOffset, lastFetchedEpoch, replicaDirectoryId } = this.#partition;
    if (this.#replicaId >= 0) positions.note(this.#replicaId, replicaDirectoryId, fetchOffset, status.stableOffset);
    const stopWaiting = turns.after(Math.max(0, until - turns.nowMs()), () => {
      follower.giveUp();
      this.#records([]);
    });
    const take = (followed: Followed): void => {
      const unreadable = followed.kind === 'batches' ? this.#unreadable(followed.batches) : null;
      if (unreadable !== null) {
        follower.replace(unreadable.endOffset, maxBytes, take);
        return;
      }
      stopWaiting();
      if (followed.kind === 'batches') this.#records(followed.batches);
      else if (followed.kind === 'snapshot') this.#snapshot(followed.id);
      // A position that is not in this log is solved by a snapshot, any other problem by a new connection.
      else this.#answer(null);
    };
    follower.brokerId = this.#replicaId;
    follower.next(positionOf(fetchOffset, lastFetchedEpoch), maxBytes, take);
  }

  /** The last batch that the broker cannot read although it may join: after a downgrade, a snapshot must replace it. null: none. */
  #unreadable(batches: readonly KafkaBatch[]): KafkaBatch | null {
    if (tooOldFor(this.#context, finalizedVersion(this.#context)) !== null) return null;
    const last = batches.findLast(({ metadataVersion }) => tooOldFor(this.#context, metadataVersion) !== null);
    if (last === undefined) return null;
    this.#context.refused(tooOldFor(this.#context, last.metadataVersion) ?? '');
    return last;
  }

  /** Whether this node leads in the epoch that the broker knows. */
  #isOurs({ role, epoch }: NodeStatus): boolean {
    return role === 'leader' && this.#partition.currentLeaderEpoch === epoch;
  }

  #records(batches: readonly KafkaBatch[]): void {
    const status = this.#context.service.status();
    // The broker would refuse records of a newer epoch than it knows.
    if (!this.#isOurs(status)) {
      this.#respond(status, ERROR_NUMBERS.FENCED_LEADER_EPOCH, {});
      return;
    }
    const tooOld = tooOldFor(this.#context, Math.max(0, ...batches.map(({ metadataVersion }) => metadataVersion)));
    if (tooOld !== null) {
      this.#context.refused(tooOld);
      this.#answer(null);
      return;
    }
    const end = batches.at(-1)?.endOffset ?? this.#partition.fetchOffset;
    this.#respond(status, ERROR_NUMBERS.NONE, { highWatermark: end, records: joined(batches) });
  }

  #snapshot({ offset, epoch }: { readonly offset: number; readonly epoch: number }): void {
    const status = this.#context.service.status();
    this.#respond(status, ERROR_NUMBERS.NONE, { snapshotId: { endOffset: offset, epoch } });
  }

  #sendToLeader(status: NodeStatus, until: number, maxBytes: number): void {
    const { currentLeaderEpoch } = this.#partition;
    const isLeaving = status.leader?.id === status.nodeId && status.role !== 'leader';
    // A broker that is sent back to a node which has just lost its leadership would repeat the request at once, again and again.
    const { turns } = this.#context;
    if (isLeaving && turns.nowMs() < until) {
      turns.after(LEAVING_RETRY_MS, () => this.ask(until, maxBytes));
      return;
    }
    const error =
      currentLeaderEpoch < status.epoch
        ? ERROR_NUMBERS.FENCED_LEADER_EPOCH
        : currentLeaderEpoch > status.epoch
          ? ERROR_NUMBERS.UNKNOWN_LEADER_EPOCH
          : ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER;
    this.#respond(status, error, {});
  }

  #respond({ leader, epoch }: NodeStatus, errorCode: number, partition: Partial<AnswerPartition>): void {
    const endpoint = leader && endpointOf(leader, this.#context.listenerName);
    const leaderId = leader === null || endpoint === null ? -1 : idForBroker(leader.id, this.#replicaId);
    this.#answer({
      responses: [
        {
          topic: this.#topic.topic,
          topicId: this.#topic.topicId,
          partitions: [
            {
              partitionIndex: this.#partition.partition,
              errorCode,
              highWatermark: -1,
              logStartOffset: 0,
              currentLeader: { leaderId, leaderEpoch: epoch },
              abortedTransactions: [],
              records: NOTHING,
              ...partition,
            },
          ],
        },
      ],
      nodeEndpoints: endpoint === null ? [] : [{ nodeId: leaderId, host: endpoint.host, port: endpoint.port }],
    });
  }
}

const NOTHING = new Uint8Array();

function joined(batches: readonly KafkaBatch[]): Uint8Array {
  const bytes = new Uint8Array(batches.reduce((sum, batch) => sum + batch.bytes.length, 0));
  let at = 0;
  for (const batch of batches) {
    bytes.set(batch.bytes, at);
    at += batch.bytes.length;
  }
  return bytes;
}
