/**
 * Asks Kafka's leader to describe its quorum. The response also shows that it still leads: a leader that is cut off
 * goes on answering for some seconds, while Quorate may have taken over, so a majority must have fetched lately.
 */
import { ERROR_NUMBERS, errorCodeOf, type Failure, failure, isFailure } from '../../base/error.ts';
import { epoch, offset } from '../../base/ids.ts';
import { ZERO_UUID } from '../../base/uuid.ts';
import { voterStates } from '../../client/health/voter-states.ts';
import { addressText } from '../../config/address.ts';
import { LOG_TOPIC } from '../../net/kafka/log/metadata-partition.ts';
import type { ResponseBody } from '../../net/kafka/wire/apis.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { Endpoint } from '../../raft/membership/voters.ts';
import type { QuorumDescription, ReplicaDescription } from '../../schema/descriptions.ts';
import type { KafkaVoter } from '../follower/ports.ts';
import type { KafkaLink, LinkFailure } from '../kafka-link.ts';
import type { FollowedView } from './followed-view.ts';

const TIMEOUT_MS = 2_000;
export const DESCRIBE_QUORUM = { topics: [{ topicName: LOG_TOPIC, partitions: [{ partitionIndex: 0 }] }] };

type Response = ResponseBody<'DescribeQuorum'>;
type Replica = Response['topics'][number]['partitions'][number]['currentVoters'][number];

export class KafkaLeader {
  readonly #view: FollowedView;
  readonly #link: KafkaLink;
  /** The last request; it may have ended. */
  #sent: Promise<unknown> = Promise.resolve();
  /** The request that is sent after that one; null: no caller waits. */
  #next: Promise<QuorumDescription | Failure> | null = null;

  constructor(view: FollowedView, link: KafkaLink) {
    this.#view = view;
    this.#link = link;
  }

  /**
   * The response to a request that is sent after this call. Callers share requests, and one is in flight at a time.
   * Fails with NOT_CONTROLLER, or with CLUSTER_AUTHORIZATION_FAILED if the right to describe is missing.
   */
  describe(): Promise<QuorumDescription | Failure> {
    this.#next ??= this.#sent.then(() => {
      this.#next = null;
      const result = this.#request();
      this.#sent = result;
      return result;
    });
    return this.#next;
  }

  /** What the follower knows without the leader. */
  describeLocally(): QuorumDescription {
    const { clusterId, leader, epoch: leaderEpoch, highWatermark } = this.#view.status();
    const unknown = {
      directoryId: null,
      logEndOffset: null,
      lastFetchTimestampMs: null,
      lastCaughtUpTimestampMs: null,
    };
    const voters = this.#view.quorum.status().voters.map(({ id }) => ({ id, endpoints: this.#known(id), ...unknown }));
    const members = { voters, observers: [], stateAlarm: null, ledByKafka: true } as const;
    return { clusterId, leaderId: leader?.id ?? -1, leaderEpoch, highWatermark, ...members };
  }

  async #request(): Promise<QuorumDescription | Failure> {
    const leader = this.#view.leader();
    if (leader === null) {
      const { problem } = this.#view.quorum.status();
      const why = problem === null ? '' : `: ${problem}`;
      return failure('NOT_CONTROLLER', `${this.#view.name} hears no leader of Kafka's controllers${why}`);
    }
    const result = await new Promise<{ readonly body: Response } | LinkFailure>((done) =>
      this.#link.request(leader.address, 'DescribeQuorum', DESCRIBE_QUORUM, TIMEOUT_MS, done),
    );
    const quorum = 'body' in result ? this.#read(result.body, leader) : notLeading(leader, result.message);
    if (isFailure(quorum)) return quorum;
    const silentIds = voterStates(quorum).flatMap(({ id, state }) => (state === 'silent' ? [id] : []));
    if (quorum.voters.length - silentIds.length >= majorityOf(quorum.voters.length)) return quorum;
    return notLeading(leader, `it has no majority, because these voters do not fetch: ${silentIds.join(', ')}`);
  }

  #read({ errorCode, topics, nodes }: Response, leader: KafkaVoter): QuorumDescription | Failure {
    const partition = topics[0]?.partitions[0];
    const code = errorCode || (partition?.errorCode ?? ERROR_NUMBERS.UNKNOWN_SERVER_ERROR);
    if (code === ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED) {
      const todo = `allow the user of ${this.#view.name} the operation Describe on the cluster`;
      return failure('CLUSTER_AUTHORIZATION_FAILED', `Kafka's leader refuses to describe its quorum: ${todo}`);
    }
    if (partition === undefined || code !== ERROR_NUMBERS.NONE) return notLeading(leader, errorCodeOf(code));
    const ends = [...partition.currentVoters, ...partition.observers].map(({ logEndOffset }) => logEndOffset);
    if (partition.leaderEpoch < 0 || ![partition.highWatermark, ...ends].every(Number.isSafeInteger))
      return notLeading(leader, 'it names an impossible epoch or offset');
    const replicaOf = (replica: Replica): ReplicaDescription => ({
      id: replica.replicaId,
      directoryId: replica.replicaDirectoryId === ZERO_UUID ? null : replica.replicaDirectoryId,
      endpoints: nodes.find(({ nodeId }) => nodeId === replica.replicaId)?.listeners ?? this.#known(replica.replicaId),
      logEndOffset: replica.logEndOffset < 0 ? null : offset(replica.logEndOffset),
      lastFetchTimestampMs: replica.lastFetchTimestamp < 0 ? null : replica.lastFetchTimestamp,
      lastCaughtUpTimestampMs: replica.lastCaughtUpTimestamp < 0 ? null : replica.lastCaughtUpTimestamp,
    });
    const byId = (replicas: readonly Replica[]): readonly ReplicaDescription[] =>
      replicas
        .filter(({ replicaId }) => replicaId >= 0)
        .map(replicaOf)
        .sort((a, b) => a.id - b.id);
    return {
      clusterId: this.#view.status().clusterId,
      leaderId: partition.leaderId,
      leaderEpoch: epoch(partition.leaderEpoch),
      highWatermark: partition.highWatermark < 0 ? null : offset(partition.highWatermark),
      voters: byId(partition.currentVoters),
      observers: byId(partition.observers),
      stateAlarm: null,
      ledByKafka: true,
    };
  }

  /** The address of a voter, as the follower knows it. */
  #known(id: number): readonly Endpoint[] {
    const voter = this.#view.quorum.status().voters.find((each) => each.id === id);
    return voter === undefined ? [] : [{ name: this.#view.config.kafkaListenerName, ...voter.address }];
  }
}

function notLeading({ id, address }: KafkaVoter, why: string): Failure {
  return failure(
    'NOT_CONTROLLER',
    `Kafka's controller ${id} at ${addressText(address)} does not answer as the leader: ${why}`,
  );
}
