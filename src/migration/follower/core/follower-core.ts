/**
 * A follower of Kafka's own quorum. A shadow only reads. A stand-in is a voter that never campaigns: it keeps the
 * promises of the Kafka controller whose files it has, so Raft's proof holds for a quorum of both programs.
 *
 * Invariants:
 * 1. No fetch and no response is sent before all earlier writes are durable. So a fetch acknowledges only flushed
 *    records, and no epoch or vote that another node has seen is forgotten.
 * 2. At most one fetch counts at a time, and only in the epoch in which it was sent. So nothing is taken or
 *    acknowledged in an older epoch, and the log has not changed when the response arrives.
 * 3. Records count as committed only by a response in which the leader found no divergence.
 * 4. A shadow writes nothing, and its requests name no replica.
 */
import { assertNever, must } from '../../../base/assert.ts';
import { caught, ERROR_NUMBERS, errorCodeOf, failure, QuorateError } from '../../../base/error.ts';
import { compareOffsetAndEpoch, epoch, type NodeId, type OffsetAndEpoch, offset } from '../../../base/ids.ts';
import { type CheckedBatch, checkBatches } from '../../../net/kafka/log/checked-batch.ts';
import { idForBroker } from '../../../net/kafka/log/control-records.ts';
import { fetchRequest, fetchSnapshotRequest } from '../../../net/kafka/log/metadata-partition.ts';
import type { ResponseBody, ResponseFields } from '../../../net/kafka/wire/apis.ts';
import { decide, electionResponse, partitionOf, requestError, withEpoch } from './election.ts';
import type {
  ElectionRequest,
  FileChange,
  FollowerConfig,
  FollowerEffect,
  FollowerEvent,
  KafkaQuorumState,
  Peer,
  PeerAddress,
  StoredVoter,
} from './events.ts';
import { continues, endOf, FollowedLog } from './followed-log.ts';
import { addressAmong, KnownVoters } from './known-voters.ts';
import { addressKey, LeaderSearch } from './leader-search.ts';
import { SealRule } from './seal-rule.ts';
import { SnapshotDownload } from './snapshot-download.ts';
import { UncommittedDelay } from './uncommitted-delay.ts';

/** What a shadow begins with. */
export const NOTHING_STORED: StoredVoter = {
  quorumState: { epoch: 0, leaderId: null, voted: null },
  snapshot: null,
  batches: [],
};

interface SentFetch {
  readonly id: number;
  readonly to: PeerAddress;
  readonly sentAtMs: number;
}

/** What the responses to Fetch and FetchSnapshot have in common. */
interface ResponseHead {
  readonly errorCode: number;
  readonly nodeEndpoints: readonly ({ readonly nodeId: NodeId } & PeerAddress)[];
}
interface PartitionHead {
  readonly errorCode: number;
  readonly currentLeader: { readonly leaderId: NodeId; readonly leaderEpoch: number };
}

export class FollowerCore {
  readonly #config: FollowerConfig;
  readonly #search = new LeaderSearch();
  readonly #voters: KnownVoters;
  readonly #sealRule: SealRule;
  readonly #delay: UncommittedDelay;
  #clusterId: string | null;
  #state: KafkaQuorumState;
  #log: FollowedLog;
  /** The leader of this epoch, while the last fetch from it has succeeded. */
  #leader: Peer | null = null;
  #leaderHeardAtMs: number | null = null;
  #highWatermark: number | null = null;
  #fetch: SentFetch | null = null;
  #lastFetchId = 0;
  #fetchAtMs = 0;
  #download: SnapshotDownload | null = null;
  /** For each write that is not durable yet, the responses that wait for it. */
  readonly #writes: FollowerEffect[][] = [];
  #effects: FollowerEffect[] = [];
  #nowMs: number;

  /** Throws a WireError if a stored control record cannot be read. */
  constructor(config: FollowerConfig, stored: StoredVoter, nowMs: number) {
    this.#config = config;
    this.#sealRule = new SealRule(config.limits);
    this.#delay = new UncommittedDelay(config.self === null ? 0 : config.limits.uncommittedDelayMs);
    this.#clusterId = config.clusterId;
    this.#log = new FollowedLog(stored.snapshot);
    this.#log.append(stored.batches);
    this.#state = withEpoch(stored.quorumState, this.#log.end.epoch, null);
    this.#voters = new KnownVoters(config, () => this.#log.voters);
    this.#search.suggest(this.#voters.addressOf(this.#state.leaderId));
    this.#nowMs = nowMs;
  }

  get clusterId(): string | null {
    return this.#clusterId;
  }

  get epoch(): number {
    return this.#state.epoch;
  }

  /** null: the last fetch has failed, or the epoch has ended since. */
  get leader(): Peer | null {
    return this.#leader;
  }

  get vote(): StoredVoter['quorumState']['voted'] {
    return this.#state.voted;
  }

  get leaderHeardAtMs(): number | null {
    return this.#leaderHeardAtMs;
  }

  get highWatermark(): number | null {
    return this.#highWatermark;
  }

  get end(): OffsetAndEpoch {
    return this.#log.end;
  }

  get problem(): string | null {
    return this.#search.problem?.text ?? null;
  }

  get voters(): readonly Peer[] {
    return this.#voters.peers;
  }

  get isVoter(): boolean {
    return this.#voters.includeSelf;
  }

  get haveVotersChanged(): boolean {
    return this.#voters.haveChanged;
  }

  /** When the next `tick` is needed; Infinity: none is. */
  get wakeAtMs(): number {
    const isPaused = this.#fetch === null && this.#fetchAtMs > this.#nowMs;
    return Math.min(isPaused ? this.#fetchAtMs : Number.POSITIVE_INFINITY, this.#sealRule.wakeAtMs(this.#nowMs));
  }

  /** Whether, as of the last event, a stand-in should leave Kafka's quorum. To leave is to get no further event. */
  get isDueToSeal(): boolean {
    if (this.#leader !== null || !this.isVoter) return false;
    return this.#sealRule.isDue(this.#voters.otherIds, this.#search.problem?.isRejection === true, this.#nowMs);
  }

  step(event: FollowerEvent, nowMs: number): readonly FollowerEffect[] {
    this.#nowMs = nowMs;
    this.#effects = [];
    const error = caught(() => this.#handle(event));
    if (error instanceof QuorateError) return [{ kind: 'fail', failure: failure(error.code, error.message) }];
    this.#startFetch();
    if (this.#config.self !== null) this.#effects.push(...this.#sealRule.startProbes(this.#voters.otherPeers, nowMs));
    return this.#effects;
  }

  #handle(event: FollowerEvent): void {
    switch (event.kind) {
      case 'tick':
        return;
      case 'fetched':
      case 'snapshotFetched':
      case 'fetchFailed': {
        const sent = this.#fetch;
        if (sent?.id !== event.id) return;
        this.#fetch = null;
        if (event.kind === 'fetched') this.#onFetched(sent, event.body);
        else if (event.kind === 'snapshotFetched') this.#onSnapshotFetched(sent, event.body);
        else this.#retry(sent, event.message, event.failure === 'rejected');
        return;
      }
      case 'probed':
        this.#sealRule.noteProbe(event.id, event.result, this.#nowMs);
        return;
      case 'kafkaAwaited':
        this.#sealRule.awaitKafka(this.#nowMs);
        return;
      case 'written':
        this.#effects.push(...must(this.#writes.shift(), 'a write was reported that was not requested'));
        return;
      case 'votersLearned':
        this.#voters.given = event.voters;
        return;
      case 'clusterIdLearned':
        this.#clusterId ??= event.clusterId;
        return;
      case 'Vote':
      case 'BeginQuorumEpoch':
      case 'EndQuorumEpoch': {
        const response: FollowerEffect = { kind: 'respond', id: event.id, body: this.#onElectionRequest(event) };
        (this.#writes.at(-1) ?? this.#effects).push(response);
        return;
      }
      default:
        assertNever(event);
    }
  }

  // --- fetching -----------------------------------------------------------------------------------------------------

  #startFetch(): void {
    if (this.#fetch !== null || this.#writes.length > 0 || this.#nowMs < this.#fetchAtMs) return;
    const to = this.#leader?.address ?? this.#search.take(this.#voters.addresses);
    if (to === null) return;
    const id = ++this.#lastFetchId;
    this.#fetch = { id, to, sentAtMs: this.#nowMs };
    const { self, limits } = this.#config;
    const fetcher = { clusterId: this.#clusterId, self, epoch: this.#state.epoch, maxBytes: limits.fetchBytes };
    if (this.#download === null) {
      const body = fetchRequest(fetcher, this.end, this.#highWatermark, this.#leader === null ? 0 : limits.fetchWaitMs);
      this.#effects.push({ kind: 'fetch', id, to, body });
    } else {
      const body = fetchSnapshotRequest(fetcher, this.#download.id, this.#download.position);
      this.#effects.push({ kind: 'fetchSnapshot', id, to, body });
    }
  }

  #onFetched(sent: SentFetch, body: ResponseBody<'Fetch'>): void {
    const partition = body.responses[0]?.partitions[0];
    if (!this.#acceptLeader(sent, body, partition) || partition === undefined) return;
    const { divergingEpoch, snapshotId, highWatermark } = partition;
    if (!Number.isSafeInteger(highWatermark)) {
      this.#retry(sent, `the leader at ${addressKey(sent.to)} names an impossible high watermark`, true);
      return;
    }
    let problem: string | null;
    if (divergingEpoch.epoch >= 0) problem = this.#truncate(divergingEpoch.epoch, divergingEpoch.endOffset);
    else if (snapshotId.epoch >= 0 && snapshotId.endOffset >= 0 && Number.isSafeInteger(snapshotId.endOffset))
      problem = this.#startDownload({ offset: offset(snapshotId.endOffset), epoch: epoch(snapshotId.epoch) });
    else problem = this.#append(sent, partition.records ?? new Uint8Array(0), highWatermark);
    if (problem !== null) this.#retry(sent, `the leader at ${addressKey(sent.to)} ${problem}`, true);
    else this.#search.noteSuccess();
    // A new leader has none until it has committed a record of its own.
    if (highWatermark >= 0) this.#highWatermark = Math.max(highWatermark, this.#highWatermark ?? 0);
    if (highWatermark >= 0 && this.end.offset >= highWatermark) this.#voters.noteCaughtUp();
  }

  /** This and the next two return what is wrong with the response, or null. */
  #truncate(lastEpoch: number, endOffset: number): string | null {
    const before = this.end.offset;
    if (!this.#log.tryTruncate(lastEpoch, endOffset)) {
      const what = `its epoch ${lastEpoch} ends at offset ${endOffset}, before records that were committed`;
      throw new QuorateError('STORAGE_STATE', `Kafka's leader has another log than this node: ${what}`);
    }
    if (this.end.offset === before) return 'reports a divergence after the end of the log';
    this.#write({ kind: 'truncate', endOffset: this.end.offset });
    return null;
  }

  #startDownload(id: OffsetAndEpoch): string | null {
    if (compareOffsetAndEpoch(id, this.end) <= 0 || id.epoch > this.#state.epoch)
      return `offers a snapshot at offset ${id.offset} of epoch ${id.epoch}, which cannot replace the log`;
    this.#download = new SnapshotDownload(id);
    return null;
  }

  #append(sent: SentFetch, records: Uint8Array, highWatermark: number): string | null {
    // The batches outlive the response.
    const offered = checkBatches(new Uint8Array(records));
    if (typeof offered === 'string') return `sent a damaged batch: ${offered}`;
    if (!this.#areNext(offered)) return `sent batches that do not continue the log at offset ${this.end.offset}`;
    const batches = this.#delay.admit(offered, highWatermark, sent.sentAtMs, this.#nowMs);
    if (batches.length > 0) {
      this.#log.append(batches);
      this.#write({ kind: 'append', batches });
    } else if (offered.length > 0) this.#fetchAtMs = this.#delay.endsAtMs;
    const committed = this.#log.commit(highWatermark);
    if (committed.length > 0) this.#effects.push({ kind: 'commit', batches: committed });
    return null;
  }

  #areNext(batches: readonly CheckedBatch[]): boolean {
    let { end } = this;
    for (const batch of batches) {
      if (!continues(end, batch) || batch.epoch > this.#state.epoch) return false;
      end = endOf(batch);
    }
    return true;
  }

  #onSnapshotFetched(sent: SentFetch, body: ResponseBody<'FetchSnapshot'>): void {
    const download = must(this.#download, 'follower-core invariant 2: a download ends with its fetch');
    const partition = body.topics[0]?.partitions[0];
    if (partition?.errorCode === ERROR_NUMBERS.SNAPSHOT_NOT_FOUND) {
      // The leader has a newer one by now.
      this.#download = null;
      this.#fetchAtMs = this.#nowMs + this.#config.limits.backoffMs;
      return;
    }
    if (!this.#acceptLeader(sent, body, partition) || partition === undefined) return;
    const snapshot = download.add(partition);
    if (typeof snapshot === 'string')
      this.#retry(sent, `the leader at ${addressKey(sent.to)} sent a bad snapshot: ${snapshot}`, true);
    else if (snapshot !== null) {
      this.#download = null;
      this.#log = new FollowedLog(snapshot);
      this.#write({ kind: 'install', snapshot });
      this.#effects.push({ kind: 'load', snapshot });
    }
  }

  /** Learns what a response says about the leader. Returns whether the leader of this epoch has served the request. */
  #acceptLeader(sent: SentFetch, head: ResponseHead, partition: PartitionHead | undefined): boolean {
    if (head.errorCode !== ERROR_NUMBERS.NONE || partition === undefined) {
      this.#onRejected(sent, head.errorCode);
      return false;
    }
    const { leaderId, leaderEpoch } = partition.currentLeader;
    const { self } = this.#config;
    // A bootstrap server may be this node, whose relay names itself by an alias.
    const isOwn = self !== null && (leaderId === self.id || leaderId === idForBroker(self.id, self.id));
    const named = leaderId < 0 || leaderEpoch <= 0 || isOwn ? null : leaderId;
    const before = this.#state;
    this.#setState(withEpoch(before, leaderEpoch, named));
    const isLeader = named !== null && leaderEpoch === this.#state.epoch && named === this.#state.leaderId;
    if (isLeader && partition.errorCode === ERROR_NUMBERS.NONE && leaderEpoch === before.epoch) {
      this.#leader = { id: named, address: sent.to };
      this.#leaderHeardAtMs = this.#nowMs;
      this.#sealRule.noteLeaderHeard();
      return true;
    }
    const found = head.nodeEndpoints.find(({ nodeId }) => nodeId === named);
    const address = found === undefined ? this.#voters.addressOf(named) : { host: found.host, port: found.port };
    if (isLeader && this.#state !== before) this.#turnTo(address ?? sent.to);
    else {
      // A leader that has resigned names itself.
      const isElsewhere = isLeader && address !== null && addressKey(address) !== addressKey(sent.to);
      const what = isElsewhere ? `names node ${named} as leader, which has not answered` : 'knows no leader';
      this.#retry(sent, `the controller at ${addressKey(sent.to)} ${what}`, false);
      if (isElsewhere) this.#search.suggest(address);
    }
    return false;
  }

  #onRejected(sent: SentFetch, errorCode: number): void {
    const who = `the controller at ${addressKey(sent.to)}`;
    const code = errorCodeOf(errorCode);
    if (code === 'INCONSISTENT_CLUSTER_ID') {
      const what = `${who} belongs to another cluster than ${this.#clusterId}`;
      // Once the own cluster was found, one wrong address is no reason to leave it.
      if (this.#leaderHeardAtMs === null)
        throw new QuorateError(code, `${what}: check the addresses of the controllers`);
      this.#retry(sent, what, true);
    } else if (code === 'CLUSTER_AUTHORIZATION_FAILED') {
      const what = `${who} denies the fetch: this principal needs the permission CLUSTER_ACTION on the cluster`;
      // A voter must stay to vote, and has nothing to lose by waiting for the right.
      if (this.#config.self === null && this.#leaderHeardAtMs === null) throw new QuorateError(code, what);
      this.#retry(sent, what, true);
    } else this.#retry(sent, `${who} answered the fetch with error ${errorCode}`, false);
  }

  #retry(sent: SentFetch, text: string, isRejection: boolean): void {
    const { backoffMs, fetchWaitMs } = this.#config.limits;
    // One broken connection does not mean that the leader is gone.
    const wasLeader = this.#leader !== null && this.#search.problem === null;
    this.#loseLeader();
    this.#sealRule.noteFetchFailed(this.#nowMs);
    if (wasLeader) this.#search.suggest(sent.to);
    const failures = this.#search.noteFailure(sent.to, { text, isRejection });
    this.#fetchAtMs = this.#nowMs + Math.min(backoffMs * 2 ** (failures - 1), fetchWaitMs);
  }

  /** Asks this address at once. */
  #turnTo(address: PeerAddress | null): void {
    this.#loseLeader();
    this.#search.suggest(address);
    this.#fetchAtMs = this.#nowMs;
  }

  #loseLeader(): void {
    this.#leader = null;
    this.#fetch = null;
    this.#download = null;
    this.#delay.forget();
    this.#sealRule.noteLeaderLost(this.#nowMs);
  }

  // --- elections ----------------------------------------------------------------------------------------------------

  #onElectionRequest(request: ElectionRequest): ResponseFields<'Vote'> {
    const self = must(this.#config.self, 'follower-core invariant 4: a shadow takes no part in elections');
    const error = requestError(request, this.#clusterId);
    if (error !== null) return { errorCode: ERROR_NUMBERS[error], topics: [] };
    const before = this.#state;
    const decision = decide({ self, state: before, logEnd: this.end, hearsLeader: this.#leader !== null }, request);
    this.#setState(decision.state);
    if (decision.error === 'NONE') this.#noteSender(request, decision.state !== before);
    // A leader that stops keeps its brokers for five seconds, unless it learns of a successor. This error makes it ask
    // again, until this node can name one. After a take-over, nothing else would tell it.
    if (request.kind === 'EndQuorumEpoch' && decision.error === 'NONE')
      return { errorCode: ERROR_NUMBERS.BROKER_NOT_AVAILABLE, topics: [] };
    return electionResponse(decision, this.#leader);
  }

  /** Learns from an accepted request whether its sender leads. */
  #noteSender(request: ElectionRequest, isNews: boolean): void {
    const { leaderId } = this.#state;
    if (request.kind === 'Vote') {
      if (partitionOf(request.body).replicaId !== leaderId) return;
      this.#sealRule.resignedId = null;
      if (this.#leader !== null) this.#loseLeader();
    } else if (request.kind === 'EndQuorumEpoch') {
      if (this.#sealRule.resignedId !== leaderId) this.#loseLeader();
      this.#sealRule.resignedId = leaderId;
    } else if (this.#leader === null) {
      const address =
        addressAmong(request.body.leaderEndpoints, this.#config.listenerName) ?? this.#voters.addressOf(leaderId);
      // A leader repeats the request until it gets a fetch, which must not be given up for that.
      const isAsked = this.#fetch !== null && address !== null && addressKey(this.#fetch.to) === addressKey(address);
      if (isNews || !isAsked) this.#turnTo(address);
    }
  }

  #setState(state: KafkaQuorumState): void {
    if (state === this.#state) return;
    if (state.epoch > this.#state.epoch) {
      this.#loseLeader();
      this.#search.suggest(null);
      this.#sealRule.resignedId = null;
    }
    this.#state = state;
    this.#write({ kind: 'quorumState', state });
  }

  #write(change: FileChange): void {
    if (this.#config.self === null) return;
    this.#writes.push([]);
    this.#effects.push({ kind: 'write', change });
  }
}
