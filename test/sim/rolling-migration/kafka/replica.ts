/**
 * A model of a Kafka process in its quorum: a voter, or an observer such as a broker. It starts from its files, follows
 * the leader that is named in a higher epoch, and throws BrokerDeath where the real process would end.
 */
import { ERROR_NUMBERS } from '../../../../src/base/error.ts';
import type { Address } from '../../../../src/config/address.ts';
import type { ApiName, RequestBody, RequestFields, ResponseBody } from '../../../../src/net/kafka/wire/apis.ts';
import { die } from '../../kafka/broker-death.ts';
import { heavyTail, pick, uniform } from '../../world/random-streams.ts';
import { isBehind, type Voters } from './batches.ts';
import { beginEpochRequest, endEpochRequest, voteRequest } from './election-requests.ts';
import { Fetcher } from './fetcher.ts';
import type { Image } from './image.ts';
import { isVoter, Leader } from './leader.ts';
import { MetadataLog } from './metadata-log.ts';
import {
  BACKOFF_MS,
  ELECTION_TIMEOUT_MS,
  FETCH_TIMEOUT_MS,
  type KafkaNode,
  type LeaderAndEpoch,
  LISTENER,
  type NodeEndpoints,
  type Peer,
} from './node.ts';
import { readElection } from './stored-log.ts';

type Role = 'unattached' | 'follower' | 'prospective' | 'candidate' | 'leader' | 'resigned';
type VotePartition = RequestBody<'Vote'>['topics'][number]['partitions'][number];

export class KafkaReplica {
  readonly node: KafkaNode;
  readonly log: MetadataLog;
  readonly #fetcher: Fetcher;
  #role: Role = 'unattached';
  #epoch: number;
  #leaderId: number;
  #leaderAddress: Address | null = null;
  #votedId: number;
  #leading: Leader | null = null;
  #deadlineMs = 0;
  #hasFetched = false;
  #isStopping = false;
  /** Counts the changes of role. Timers and responses of an earlier role are ignored. */
  #turn = 0;

  constructor(node: KafkaNode) {
    this.node = node;
    this.log = new MetadataLog(node.disk, node.segmentBytes);
    this.#fetcher = new Fetcher(node, this.log);
    const stored = readElection(node.disk);
    const isStale = stored.leaderEpoch < this.log.end.epoch;
    this.#epoch = Math.max(stored.leaderEpoch, this.log.end.epoch);
    this.#leaderId = isStale ? -1 : stored.leaderId;
    this.#votedId = isStale ? -1 : stored.votedId;
  }

  get voters(): Voters {
    return this.log.voters ?? this.node.staticVoters;
  }

  get image(): Image {
    return this.#fetcher.image;
  }

  /** null: it does not lead. */
  get leading(): Leader | null {
    return this.#leading;
  }

  get current(): LeaderAndEpoch {
    return { leaderId: this.#leaderId, leaderEpoch: this.#epoch };
  }

  get nodeEndpoints(): NodeEndpoints {
    const address = this.#leaderAddress ?? this.#addressOf(this.#leaderId);
    return address === null ? [] : [{ nodeId: this.#leaderId, host: address.host, port: address.port }];
  }

  describe(): string {
    const { endOffset, epoch } = this.log.end;
    const log = `log to ${endOffset} of epoch ${epoch}, ${this.image.topics.length} topics`;
    return `${this.#role} in epoch ${this.#epoch}, leader ${this.#leaderId}, ${log}`;
  }

  start(): void {
    const { id } = this.node;
    const address = this.#addressOf(this.#leaderId);
    if (this.#leaderId === id && !this.#isVoter()) die('its quorum-state names it as leader, but it is no voter');
    if (this.#leaderId === id) this.#resign(this.#others());
    else if (this.#votedId === id && this.#isVoter()) this.#requestVotes('candidate');
    else if (address !== null) this.#follow({ id: this.#leaderId, address });
    else this.#detach();
    if (this.#isVoter() && this.voters.length === 1) this.#campaign();
  }

  /** Begins an orderly stop. */
  stop(): void {
    this.#isStopping = true;
    this.log.flush();
    if (this.#leading !== null) this.#resign(this.#leading.successors);
  }

  /** Takes note of what a request or a response says about the leader. */
  hear({ leaderId, leaderEpoch }: LeaderAndEpoch, given: Address | null = null): void {
    if (leaderEpoch < this.#epoch) return;
    const isNewer = leaderEpoch > this.#epoch;
    if (leaderId === this.node.id && (isNewer || this.#leaderId !== leaderId)) die('another process leads with its id');
    if (!isNewer && leaderId >= 0 && this.#leaderId >= 0 && leaderId !== this.#leaderId)
      die(`epoch ${leaderEpoch} has two leaders, ${this.#leaderId} and ${leaderId}`);
    if (isNewer) this.#enterEpoch(leaderEpoch);
    if (leaderId >= 0 && leaderId !== this.node.id && this.#leaderAddress === null) {
      const address = given ?? this.#addressOf(leaderId) ?? die(`Unknown leader endpoints: ${leaderId}`);
      this.#follow({ id: leaderId, address });
    } else if (isNewer) this.#detach(this.#role === 'unattached' || this.#role === 'candidate');
    else if (leaderId >= 0 && given !== null && this.#role === 'follower') this.#leaderAddress = given;
  }

  /** Returns whether the vote is granted. The request is not of an older epoch. */
  vote({ replicaId, replicaEpoch, lastOffset, lastOffsetEpoch, preVote }: VotePartition): boolean {
    this.hear({ leaderId: -1, leaderEpoch: replicaEpoch });
    const isComplete = !isBehind({ endOffset: lastOffset, epoch: lastOffsetEpoch }, this.log.end);
    if (preVote) return isComplete && this.#role !== 'leader' && !(this.#role === 'follower' && this.#hasFetched);
    if (this.#role !== 'unattached' && this.#role !== 'prospective') return false;
    if (this.#votedId >= 0) return this.#votedId === replicaId;
    if (this.#leaderId >= 0 || !isComplete) return false;
    this.#votedId = replicaId;
    this.#detach();
    return true;
  }

  /** The leader has resigned. `rank`: the place of this voter among its successors. */
  succeed(rank: number): void {
    if (this.#role === 'follower') this.#setTimeout(rank < 0 ? ELECTION_TIMEOUT_MS : rank * (ELECTION_TIMEOUT_MS / 2));
  }

  #isVoter(): boolean {
    const { id, directoryId, isController } = this.node;
    const isListed = this.voters.some((voter) => isVoter(voter, id, directoryId));
    if (!isController && this.voters.some(({ voterId }) => voterId === id))
      die('a broker finds its id among the voters');
    return isListed;
  }

  #others(): Voters {
    return this.voters.filter(({ voterId }) => voterId !== this.node.id);
  }

  #addressOf(id: number): Address | null {
    return this.voters.find(({ voterId }) => voterId === id)?.endpoints.find(({ name }) => name === LISTENER) ?? null;
  }

  #enterEpoch(epoch: number): void {
    this.#epoch = epoch;
    this.#leaderId = -1;
    this.#leaderAddress = null;
    this.#votedId = -1;
  }

  #become(role: Role, timeoutMs: number): void {
    const leading = this.#leading;
    this.#turn++;
    this.#role = role;
    this.#leading = null;
    this.#hasFetched = false;
    this.#fetcher.dropSnapshot();
    const election = { leaderId: this.#leaderId, leaderEpoch: this.#epoch, votedId: this.#votedId };
    this.log.saveElection(
      election,
      this.node.staticVoters.map(({ voterId }) => voterId),
    );
    this.node.events.note(this.describe());
    leading?.end();
    this.#setTimeout(timeoutMs);
  }

  #setTimeout(ms: number): void {
    this.#deadlineMs = this.node.nowMs() + ms;
    const check = (): void => {
      const leftMs = this.#deadlineMs - this.node.nowMs();
      if (leftMs > 0.001) this.#after(leftMs, check);
      else this.#timedOut();
    };
    this.#after(ms, check);
  }

  #electionTimeoutMs(): number {
    return uniform(this.node.random, 1, 2) * ELECTION_TIMEOUT_MS;
  }

  #timedOut(): void {
    const [address, leading] = [this.#leaderAddress, this.#leading];
    if (leading !== null) this.#lead(leading);
    else if (!this.#isVoter() || this.#isStopping) this.#setTimeout(FETCH_TIMEOUT_MS);
    else if (this.node.release === '3.9.2') this.#campaign();
    else if (this.#role === 'resigned') this.hear({ leaderId: -1, leaderEpoch: this.#epoch + 1 });
    else if (this.#role !== 'prospective') this.#requestVotes('prospective');
    else if (address === null) this.#detach();
    else this.#follow({ id: this.#leaderId, address });
  }

  #detach(keepsTimeout = false): void {
    const leftMs = Math.max(0, this.#deadlineMs - this.node.nowMs());
    this.#become('unattached', keepsTimeout ? leftMs : this.#electionTimeoutMs());
    if (!this.#isVoter() || this.node.release === '4.4.0') this.#fetch(null);
  }

  #follow({ id, address }: Peer): void {
    this.#leaderId = id;
    this.#leaderAddress = address;
    if (this.node.release === '3.9.2') this.#votedId = -1;
    this.#become('follower', FETCH_TIMEOUT_MS);
    this.#fetch(address);
  }

  #campaign(): void {
    this.#enterEpoch(this.#epoch + 1);
    this.#votedId = this.node.id;
    this.#requestVotes('candidate');
  }

  #requestVotes(role: 'prospective' | 'candidate'): void {
    const { node } = this;
    this.#become(role, this.#electionTimeoutMs());
    if (role === 'candidate') node.events.campaigned(this.#epoch);
    const granting: number[] = [];
    const count = (id: number): void => {
      if (2 * granting.push(id) <= this.voters.length) return;
      if (role === 'prospective') this.#campaign();
      else this.#win(granting);
    };
    for (const voter of this.#others())
      this.#sendUntilHeard(voter, 'Vote', voteRequest(node, voter, this.#epoch, this.log.end, role), ({ topics }) => {
        if (topics[0]?.partitions[0]?.voteGranted === true) count(voter.voterId);
      });
    count(node.id);
  }

  #win(granting: readonly number[]): void {
    const { node, log, voters } = this;
    this.#leaderId = node.id;
    this.#votedId = -1;
    this.#become('leader', 0);
    node.events.elected(this.#epoch);
    this.#leading = new Leader({ node, log, voters, epoch: this.#epoch, commit: (end) => this.#fetcher.commit(end) });
    this.#leading.begin(granting);
  }

  /** A leader announces itself again and again, and resigns without a majority. */
  #lead(leading: Leader): void {
    if (!leading.hasQuorum(this.node.nowMs() - 1.5 * FETCH_TIMEOUT_MS)) {
      this.node.events.count('kafka.quorumLost');
      this.#resign(leading.successors);
      return;
    }
    for (const voter of this.#others()) {
      const body = beginEpochRequest(this.node, this.voters, voter, this.#epoch);
      this.#send(this.#addressOf(voter.voterId), 'BeginQuorumEpoch', body, (response) => this.#hearFromVoter(response));
    }
    this.#setTimeout(FETCH_TIMEOUT_MS / 2);
  }

  #resign(successors: Voters): void {
    this.#become('resigned', this.#electionTimeoutMs());
    const body = endEpochRequest(this.node, successors, this.#epoch);
    for (const voter of successors) this.#sendUntilHeard(voter, 'EndQuorumEpoch', body, () => {});
  }

  /** `leader` null: it looks for the leader at a bootstrap server. */
  #fetch(leader: Address | null): void {
    const { node, log } = this;
    if (!log.isFlushed) {
      this.#after(heavyTail(node.random, node.flushMs, 100), () => {
        log.flush();
        this.#fetch(leader);
      });
      return;
    }
    const to = leader ?? pick(node.random, node.bootstrapServers);
    const next = (isServed: boolean): void => {
      if (isServed) {
        this.#hasFetched = true;
        this.#deadlineMs = node.nowMs() + FETCH_TIMEOUT_MS;
        this.#fetch(this.#leaderAddress);
      } else
        this.#after(BACKOFF_MS, () => this.#fetch(leader !== null && !this.#isVoter() ? null : this.#leaderAddress));
    };
    const piece = leader === null ? null : this.#fetcher.snapshotRequest(this.#epoch);
    if (piece !== null) {
      this.#send(to, 'FetchSnapshot', piece, (response) => {
        const partition = response?.topics[0]?.partitions[0];
        if (response !== null && partition !== undefined) {
          if (!this.#hearInResponse(partition.errorCode, partition.currentLeader, response.nodeEndpoints)) return;
          this.#fetcher.takePiece(partition);
        }
        next(partition?.errorCode === ERROR_NUMBERS.NONE);
      });
      return;
    }
    this.#send(to, 'Fetch', this.#fetcher.fetchRequest(this.#epoch), (response) => {
      const partition = response?.responses[0]?.partitions[0];
      if (response === null || partition === undefined) return next(false);
      const { errorCode, currentLeader } = partition;
      if (!this.#hearInResponse(errorCode, currentLeader, response.nodeEndpoints)) return;
      const isServed = errorCode === ERROR_NUMBERS.NONE && currentLeader.leaderEpoch === this.#epoch;
      if (isServed && this.#role === 'follower') this.#fetcher.take(partition, this.#epoch);
      next(isServed && this.#role === 'follower');
    });
  }

  /** Returns whether the role is still the same. */
  #hearInResponse(errorCode: number, current: LeaderAndEpoch, endpoints: NodeEndpoints): boolean {
    if (errorCode === ERROR_NUMBERS.INVALID_REQUEST) die('Received unexpected invalid request error');
    const turn = this.#turn;
    if (errorCode !== ERROR_NUMBERS.UNKNOWN_LEADER_EPOCH)
      this.hear(current, endpoints.find(({ nodeId }) => nodeId === current.leaderId) ?? null);
    return turn === this.#turn;
  }

  /** Returns whether the response belongs to the present epoch and role. */
  #hearFromVoter(response: ResponseBody<'Vote' | 'BeginQuorumEpoch'> | null): boolean {
    const partition = response?.topics[0]?.partitions[0];
    if (response === null || partition === undefined) return false;
    const isSame = this.#hearInResponse(partition.errorCode, partition, response.nodeEndpoints);
    return isSame && partition.leaderEpoch === this.#epoch;
  }

  #sendUntilHeard<A extends 'Vote' | 'EndQuorumEpoch'>(
    voter: Voters[number],
    api: A,
    body: RequestFields<A>,
    done: (response: ResponseBody<A>) => void,
  ): void {
    this.#send(this.#addressOf(voter.voterId), api, body, (response) => {
      if (response === null || (response as ResponseBody<'Vote'>).errorCode !== 0)
        this.#after(2 * BACKOFF_MS, () => this.#sendUntilHeard(voter, api, body, done));
      else if (this.#hearFromVoter(response as ResponseBody<'BeginQuorumEpoch'>)) done(response);
    });
  }

  #send<A extends ApiName>(
    to: Address | null,
    api: A,
    body: RequestFields<A>,
    done: (response: ResponseBody<A> | null) => void,
  ): void {
    const turn = this.#turn;
    this.node.send(to ?? die(`a voter has no listener ${LISTENER}`), api, body, (response) => {
      if (turn === this.#turn) done(response);
    });
  }

  #after(ms: number, callback: () => void): void {
    const turn = this.#turn;
    this.node.after(ms, () => {
      if (turn === this.#turn) callback();
    });
  }
}
