/**
 * The state that all parts of consensus share: the durable quorum state (epoch, vote, leader), the role, the shape of
 * the log, and the outbox. Roles change only through this class.
 *
 * Invariants:
 * 1. The epoch never decreases. Within an epoch, neither the vote nor the leader is ever replaced by another.
 * 2. The high watermark never decreases.
 * 3. A change of role or epoch cancels all our unanswered requests.
 */
import { assert, broken } from '../base/assert.ts';
import type { ErrorCode } from '../base/error.ts';
import { type Epoch, type NodeId, type Offset, ZERO_OFFSET } from '../base/ids.ts';
import { Limiter } from '../base/limiter.ts';
import type { Random } from '../base/random.ts';
import type { Uuid } from '../base/uuid.ts';
import { ElectionBackoff } from './elections/election-backoff.ts';
import { IsolatedReplicas } from './elections/isolated-replicas.ts';
import type { CorrelationId, QuorumState, ReplyTo } from './events.ts';
import type { LostRecords } from './identity/lost-records.ts';
import { OtherLogs } from './identity/other-logs.ts';
import { LogView, type RestoredLog } from './log-view.ts';
import { Locations } from './membership/locations.ts';
import {
  type Endpoint,
  isVoterIn,
  peerAddressOf,
  type Voter,
  type VoterSet,
  voterWithId,
} from './membership/voters.ts';
import { NOTHING, type RaftRequest, type RaftResponse, type RequestHead, type ResponseHead } from './messages.ts';
import type { RaftOptions } from './options.ts';
import { Outbox } from './outbox.ts';
import { type PendingRequest, PendingRequests } from './pending-requests.ts';
import { FetchSize } from './replication/fetch-size.ts';
import type { RoleChangeReason } from './role-change-reason.ts';
import { LEGAL_TRANSITIONS, type Role, VOTERS_ONLY } from './roles.ts';
import { Streak } from './streak.ts';
import { Timeouts } from './timeouts.ts';

/** Errors that only another node returns: another replica, this node itself, or a node of another cluster. */
const IS_ANOTHER: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'INVALID_VOTER_KEY',
  'INVALID_REQUEST',
  'INCONSISTENT_CLUSTER_ID',
]);

export class Core {
  readonly options: RaftOptions;
  readonly random: Random;
  readonly log: LogView;
  readonly outbox = new Outbox();
  readonly pending: PendingRequests;
  /** Not part of the role, because a slow link stays slow when the leader changes. */
  readonly fetchSize: FetchSize;
  /** The limits of a leader. They are not part of its role, so that rejections are counted across all its epochs. */
  readonly limiters: Readonly<Record<'parkedFetches' | 'observers' | 'readOffsets', Limiter>>;
  readonly locations: Locations;
  readonly backoff = new ElectionBackoff();
  readonly timeouts: Timeouts;
  nowMs: number;
  /** Refusals by leaders that serve another process with this node's identity. */
  readonly refusals: Streak;
  /** The incarnation id of the process that this node voted for, or null if it is not known. */
  votedIncarnationId: Uuid | null = null;
  /** When a leader last answered this node, or when this node last led; null: never. */
  leaderRespondedMs: number | null = null;
  /** The first high watermark that a leader has reported since the start. It can be far beyond this node's log. */
  firstLeaderHighWatermark: Offset | null = null;
  /** The high watermark that a leader has reported last. It can be beyond this node's log too. */
  reportedHighWatermark: Offset = ZERO_OFFSET;
  /** Why this node is held back; null: it takes part in the quorum. */
  lostRecords: LostRecords | null;
  /** When a leader last served a fetch from the end of this node's log. A flush that is pending began then. */
  fetchedMs: number = Number.NEGATIVE_INFINITY;
  /** What other voters said about their logs while this node's log was empty. */
  readonly otherLogs: OtherLogs;
  /** The leader of another log under the same cluster id, or null if none is known. */
  foreignLeader: { readonly id: NodeId; readonly epoch: Epoch } | null = null;
  /** Replicas that cannot follow this node. Used only while it leads. */
  readonly isolated = new IsolatedReplicas();
  /** Whether a graceful stop was requested, and whether it is complete. */
  stop: 'no' | 'asked' | 'done' = 'no';
  #quorumState: QuorumState;
  #role: Role;
  #highWatermark: Offset | null;

  constructor(options: RaftOptions, restored: RestoredLog, random: Random, nowMs: number) {
    this.options = options;
    this.random = random;
    this.nowMs = nowMs;
    this.timeouts = new Timeouts(options, () =>
      this.outbox.emit({ kind: 'timeoutsChanged', factor: this.timeouts.factor }),
    );
    this.refusals = new Streak(options.fetchTimeoutMs);
    this.log = new LogView(restored);
    this.lostRecords = restored.lostRecords ?? null;
    this.otherLogs = new OtherLogs(nowMs);
    this.pending = new PendingRequests(random.nextUint32());
    this.fetchSize = new FetchSize(options);
    this.limiters = {
      parkedFetches: new Limiter('parked_fetches', options.maxParkedFetches),
      observers: new Limiter('observers', options.maxObservers),
      readOffsets: new Limiter('read_offset_questions', options.maxParkedFetches),
    };
    this.locations = new Locations(options);
    this.#quorumState = restored.quorumState;
    this.#highWatermark = restored.committedOffset;
    // Voters that start together should not campaign together. A sole voter does not need to wait.
    const delayMs = this.hasOtherVoters ? this.randomMs(0, options.startDelayMs) : 0;
    const electionDeadlineMs = this.mayCampaign ? nowMs + delayMs : Number.POSITIVE_INFINITY;
    this.#role = { kind: 'unattached', electionDeadlineMs, discoverAtMs: nowMs };
  }

  get quorumState(): QuorumState {
    return this.#quorumState;
  }

  get epoch(): Epoch {
    return this.#quorumState.leaderEpoch;
  }

  get role(): Role {
    return this.#role;
  }

  /** Everything before this offset is known to be committed. Learned from any leader. */
  get highWatermark(): Offset | null {
    return this.#highWatermark;
  }

  get voters(): VoterSet {
    return this.log.history.voters;
  }

  get isVoter(): boolean {
    return isVoterIn(this.voters, this.options.self);
  }

  /**
   * Whether this node may campaign. A voter may. So may a removed voter, until it knows that its removal is
   * committed: it may be the only node with that record, and the others may be unable to elect a leader without it.
   */
  get mayCampaign(): boolean {
    if (this.isVoter) return true;
    const { votersBefore, votersOffset } = this.log.history;
    return (votersOffset ?? -1) >= (this.#highWatermark ?? 0) && isVoterIn(votersBefore, this.options.self);
  }

  get hasOtherVoters(): boolean {
    return this.voters.some((voter) => voter.id !== this.options.self.id);
  }

  get otherVoters(): Voter[] {
    return this.voters.filter((voter) => voter.id !== this.options.self.id);
  }

  /** The endpoints of a node, as far as they are known; otherwise empty. */
  endpointsOf(id: NodeId): readonly Endpoint[] {
    return this.locations.find(id, this.#knownPlacesOf(id));
  }

  /** The endpoints of a node according to messages and to the log. */
  #knownPlacesOf(id: NodeId): (readonly Endpoint[])[] {
    const role = this.#role;
    const announced = role.kind === 'follower' && role.leaderId === id ? role.leaderEndpoints : [];
    return [announced, voterWithId(this.voters, id)?.endpoints ?? []];
  }

  /** Changes the role, and the quorum state if it differs. */
  changeRole(role: Role, quorumState: QuorumState, reason: RoleChangeReason): void {
    const from = this.#role;
    assert(
      LEGAL_TRANSITIONS[from.kind].includes(role.kind),
      `roles invariant 1: illegal transition from ${from.kind} to ${role.kind} (${reason.text})`,
    );
    assert(
      !VOTERS_ONLY.has(role.kind) || this.mayCampaign || from.kind === 'leader',
      `roles invariant 1: an observer cannot become ${role.kind}`,
    );
    this.voidRequests();
    const before = this.#quorumState;
    this.changeQuorumState(quorumState);
    this.#role = role;
    const same =
      from.kind === role.kind &&
      before.leaderEpoch === quorumState.leaderEpoch &&
      before.leaderId === quorumState.leaderId;
    if (same) return;
    const leaderId = this.responseHead('NONE').leader?.id ?? null;
    this.outbox.emit({ kind: 'roleChanged', from: from.kind, to: role.kind, epoch: this.epoch, leaderId, reason });
  }

  /** Writes the quorum state if it changed. All later messages wait until its epoch and vote are durable. */
  changeQuorumState(next: QuorumState): void {
    const now = this.#quorumState;
    if (!this.outbox.isHolding) this.backoff.noteWriteBegun(this.nowMs);
    assert(
      next.leaderEpoch >= now.leaderEpoch,
      `core invariant 1: the epoch cannot go back from ${now.leaderEpoch} to ${next.leaderEpoch}`,
    );
    if (next.leaderEpoch === now.leaderEpoch) {
      const leaderKept = now.leaderId === null || now.leaderId === next.leaderId;
      const { votedId, votedDirectoryId: directory } = now;
      const voteKept = votedId === null || (votedId === next.votedId && directory === next.votedDirectoryId);
      assert(
        leaderKept,
        `core invariant 1: two leaders, ${now.leaderId} and ${next.leaderId}, in epoch ${now.leaderEpoch}`,
      );
      assert(
        voteKept,
        `core invariant 1: two votes, for ${now.votedId} and ${next.votedId}, in epoch ${now.leaderEpoch}`,
      );
      if (now.leaderId === next.leaderId && votedId === next.votedId) return;
    }
    if (next.leaderEpoch > now.leaderEpoch) this.backoff.noteEpoch();
    this.#quorumState = next;
    this.outbox.persist(next, next.leaderEpoch > now.leaderEpoch || next.votedId !== now.votedId);
  }

  /** Notes that everything before `offset` is committed. */
  raiseHighWatermark(offset: Offset): void {
    if (this.#highWatermark !== null && offset <= this.#highWatermark) return;
    if (offset > this.log.end)
      broken(`core invariant 2: the high watermark ${offset} is past the log end ${this.log.end}`);
    this.#highWatermark = offset;
    this.outbox.emit({ kind: 'highWatermark', offset });
  }

  /** The fields that all our requests begin with. */
  requestHead(): RequestHead {
    const { clusterId, self, incarnationId } = this.options;
    return { clusterId, replica: self, incarnationId, epoch: this.epoch };
  }

  send(to: NodeId, request: RaftRequest): CorrelationId {
    const endpoints = this.locations.ask(to, this.#knownPlacesOf(to), this.nowMs);
    const addressed = request.kind === 'Fetch' ? { ...request, sentTo: peerAddressOf(endpoints) } : request;
    return this.sendTo(to, endpoints, addressed);
  }

  sendTo(to: NodeId, endpoints: readonly Endpoint[], request: RaftRequest): CorrelationId {
    const deadlineMs = this.nowMs + this.timeouts.requestMs;
    const dueMs = this.nowMs + (request.kind === 'Fetch' ? request.maxWaitMs : 0);
    const correlationId = this.pending.add({ to, endpoints, request, dueMs, deadlineMs });
    this.outbox.post({ kind: 'request', to, endpoints, correlationId, request });
    return correlationId;
  }

  /** Notes a response, either from the node that was asked or from another one at its address. */
  noteResponse({ to, endpoints }: PendingRequest, { error }: ResponseHead): void {
    if (IS_ANOTHER.has(error)) this.locations.failed(to, endpoints, this.#knownPlacesOf(to));
    else this.locations.responded(to, endpoints);
  }

  /** Notes that a request got no response. The next one goes to another address, if the node may have one. */
  noteSilence({ to, endpoints, request }: PendingRequest): void {
    // A controller of an earlier release does not know this request, but is reachable all the same.
    if (request.kind !== 'ReadOffset') this.locations.failed(to, endpoints, this.#knownPlacesOf(to));
  }

  /** Cancels all our unanswered requests. Reads that wait for a read offset fail. */
  voidRequests(): void {
    const isWaited = this.pending.has('ReadOffset');
    this.outbox.dropHeldRequests(this.pending.clear());
    if (isWaited) this.outbox.emit({ kind: 'readOffset', offset: null });
  }

  /**
   * The fields that all our responses begin with. Only a leader and its followers name a leader; other nodes know at
   * best a former one.
   */
  responseHead(error: ErrorCode): ResponseHead {
    const role = this.#role;
    const { self, endpoints } = this.options;
    if (role.kind === 'leader') return { error, epoch: this.epoch, leader: { id: self.id, endpoints } };
    if (role.kind !== 'follower') return { error, epoch: this.epoch, leader: null };
    return { error, epoch: this.epoch, leader: { id: role.leaderId, endpoints: this.endpointsOf(role.leaderId) } };
  }

  respond(replyTo: ReplyTo, response: RaftResponse): void {
    this.outbox.post({ kind: 'respond', replyTo, response });
  }

  /** Rejects a request of any kind. */
  refuse(replyTo: ReplyTo, request: RaftRequest, error: ErrorCode): void {
    this.respond(replyTo, refusalOf(request, this.responseHead(error)));
  }

  /** Reports why the sender of a request was rejected, for the log. */
  reportRefused({ replica, clusterId }: RaftRequest, why: string): void {
    this.outbox.emit({ kind: 'refusedReplica', replica, clusterId, why });
  }

  /** A random number of milliseconds between `min` and `max`, in steps of 0.1. */
  randomMs(min: number, max: number): number {
    return min + this.random.nextInt(Math.floor((max - min) * 10) + 1) / 10;
  }

  get #electionFactor(): number {
    return Math.max(this.backoff.factor, this.timeouts.factor);
  }

  randomElectionTimeoutMs(): number {
    const { electionTimeoutMs, electionJitterMs } = this.options;
    return this.#electionFactor * this.randomMs(electionTimeoutMs, electionTimeoutMs + electionJitterMs);
  }

  randomLostRoundDelayMs(): number {
    const { lostRoundDelayMinMs, lostRoundDelayMaxMs } = this.options;
    return this.#electionFactor * this.randomMs(lostRoundDelayMinMs, lostRoundDelayMaxMs);
  }
}

/** The response that rejects a request, in the shape that belongs to its kind. */
export function refusalOf(request: RaftRequest, head: ResponseHead): RaftResponse {
  switch (request.kind) {
    case 'Vote':
      return { ...head, kind: 'Vote', preVote: request.preVote, voteGranted: false };
    case 'Fetch':
      return {
        ...head,
        kind: 'Fetch',
        highWatermark: null,
        logStartOffset: ZERO_OFFSET,
        readRound: 0,
        content: NOTHING,
      };
    case 'ReadOffset':
      return { ...head, kind: 'ReadOffset', readOffset: null };
    case 'FetchSnapshot':
      return { ...head, kind: 'FetchSnapshot', content: NOTHING };
    case 'BeginQuorumEpoch':
    case 'EndQuorumEpoch':
      return { ...head, kind: request.kind };
  }
}
