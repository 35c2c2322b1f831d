/**
 * Consensus as a state machine: events in, effects out. This file only passes each event to the right place.
 *
 * Invariants:
 * 1. Every request is answered once, now or later, unless its sender is gone.
 * 2. A response counts only for the request that it names, and only while that request is not cancelled.
 */
import { assertNever } from '../base/assert.ts';
import type { Epoch, NodeId, Offset, OffsetAndEpoch } from '../base/ids.ts';
import type { BoundUse } from '../base/limiter.ts';
import type { Random } from '../base/random.ts';
import { Core } from './core.ts';
import { advanceClock, noteResponseDelay } from './delays.ts';
import { handleBeginQuorumEpoch, handleEndQuorumEpoch } from './elections/announcements.ts';
import { onDiscoveryFailed, onDiscoveryResponse } from './elections/discovery.ts';
import { onStatePersisted, onVoteFailed, onVoteResponse, onVoteTimeout } from './elections/election.ts';
import { noteEpochOfKafka } from './elections/isolated-replicas.ts';
import { handleVote } from './elections/voting.ts';
import type { BatchDraft, RaftEffect, RaftEvent, ReplyTo } from './events.ts';
import { beginStop, onEndQuorumEpochFailed, onEndQuorumEpochResponse, resign } from './handover.ts';
import { type BrokerClaim, hasLost, OtherHistories, type PositionVerdict } from './identity/broker-positions.ts';
import { handleLateResponse, isPlausibleEpoch, rejectIfImplausible, validateResponse } from './identity/claims.ts';
import { noteLogOf } from './identity/first-leader.ts';
import { holdBackFrom } from './identity/forgetting.ts';
import type { LostRecords } from './identity/lost-records.ts';
import type { OtherHistory } from './identity/other-history.ts';
import { type AppendResult, advanceHighWatermark, append, beginRead } from './leadership.ts';
import type { RestoredLog } from './log-view.ts';
import { noteVoterReached } from './membership/voter-addresses.ts';
import {
  changeVoters,
  type TransferResult,
  transferLeadership,
  type VoterChange,
  type VoterChangeResult,
} from './membership/voter-changes.ts';
import type { PlacedControlRecord } from './membership/voter-history.ts';
import { noteLocations, processResponseHead, rejectIfUnknownReplica } from './message-checks.ts';
import type { RaftRequest, RaftResponse } from './messages.ts';
import type { RaftOptions } from './options.ts';
import type { PendingRequest } from './pending-requests.ts';
import { nextDeadlineMs, poll } from './polling.ts';
import { askReadOffset, handleReadOffset, onReadOffsetFailed, onReadOffsetResponse } from './reads/read-offsets.ts';
import { handleFetch, respondToParked } from './replication/fetch-serving.ts';
import { onConnectionLost, onFetchFailed, onFetchResponse } from './replication/follower.ts';
import { onFetchTimeout, onResponseArriving, onResponseInTransit } from './replication/slow-links.ts';
import {
  abandonReceiving,
  handleFetchSnapshot,
  onFetchSnapshotResponse,
  receiveFrom,
  takeSnapshot,
} from './replication/snapshot-transfer.ts';
import { restoreRole } from './restoring.ts';
import {
  describeQuorum,
  limitUses,
  loadOf,
  type QuorumDescription,
  type RaftLoad,
  type RaftStatus,
  statusOf,
} from './status.ts';

export type { AppendResult } from './leadership.ts';
export type { RestoredLog } from './log-view.ts';
export type { PlacedControlRecord } from './membership/voter-history.ts';

/** Consensus at one replica. */
export class Raft {
  readonly #core: Core;
  readonly #otherHistories = new OtherHistories();

  /** `nowMs` is monotonic time, here and everywhere. There may already be effects to take. */
  constructor(options: RaftOptions, restored: RestoredLog, random: Random, nowMs: number) {
    this.#core = new Core(options, restored, random, nowMs);
    restoreRole(this.#core);
    this.#poll();
  }

  /** Handles an event. */
  step(event: RaftEvent, nowMs: number): void {
    this.#advance(nowMs);
    this.#dispatch(event);
    this.#poll();
  }

  /** At the leader: appends the draft to the log. Effects carry it to disk and to the followers. */
  append(draft: BatchDraft, nowMs: number): AppendResult {
    this.#advance(nowMs);
    return append(this.#core, draft);
  }

  /** At the leader: begins to add or remove a voter. The change is in effect at once, and final when committed. */
  changeVoters(change: VoterChange, dryRun: boolean, nowMs: number): VoterChangeResult {
    this.#advance(nowMs);
    const result = changeVoters(this.#core, change, dryRun);
    this.#poll();
    return result;
  }

  /**
   * At the leader: hands leadership to `to`, or (null) to the voter with the longest log. With `dryRun`, only says
   * whether it would.
   */
  transferLeadership(to: NodeId | null, dryRun: boolean, nowMs: number): TransferResult {
    this.#advance(nowMs);
    const result = transferLeadership(this.#core, to, dryRun);
    this.#poll();
    return result;
  }

  /** At the leader: the round that confirms a read which was answered just now; see the effect `readsConfirmed`. */
  beginRead(nowMs: number): number {
    this.#advance(nowMs);
    return beginRead(this.#core);
  }

  /**
   * At a follower: asks the leader from which offset on this node may answer the reads that it has received so far. The
   * effect `readOffset` follows in any case. Returns false if there is no leader to ask. One request at a time.
   */
  askReadOffset(nowMs: number): boolean {
    this.#advance(nowMs);
    return this.#core.lostRecords === null && askReadOffset(this.#core);
  }

  /** Compares the position of a broker with the log. There may be effects to take, unless it is admitted. */
  checkPosition(claim: BrokerClaim, nowMs: number): PositionVerdict {
    return this.#otherHistories.check(this.#core, claim, nowMs);
  }

  /** The brokers that this node refuses, and that keep asking. */
  otherHistories(nowMs: number): OtherHistory[] {
    return this.#otherHistories.reported(nowMs);
  }

  /** Whether this node leads, and can rule out that the position belongs to its history. */
  hasLost(position: OffsetAndEpoch): boolean {
    return hasLost(this.#core, position);
  }

  /** Why this node is held back; null: it is not. */
  get lostRecords(): LostRecords | null {
    return this.#core.lostRecords;
  }

  /** The highest high watermark that this process or a former one is known to have had. */
  get committedEndOffset(): number {
    return Math.max(this.#core.highWatermark ?? 0, this.#core.log.committedMark);
  }

  /** What was committed when this node first followed a leader after its start; null: it has followed none. */
  get firstLeaderHighWatermark(): Offset | null {
    return this.#core.firstLeaderHighWatermark;
  }

  /** Whether there is a leader, and no sign that it is gone. */
  get hasLeader(): boolean {
    const { role } = this.#core;
    return role.kind === 'leader' || (role.kind === 'follower' && !role.leaderLost);
  }

  /**
   * Whole milliseconds since a leader last answered this node or it led itself; 0: it leads. null: never since it
   * started.
   */
  msSinceLeader(nowMs: number): number | null {
    const { role, leaderRespondedMs } = this.#core;
    if (role.kind === 'leader') return 0;
    return leaderRespondedMs === null ? null : Math.max(0, Math.floor(nowMs - leaderRespondedMs));
  }

  /** The effects to carry out, in order. Each one is returned once. */
  takeEffects(): RaftEffect[] {
    return this.#core.outbox.take();
  }

  status(): RaftStatus {
    return statusOf(this.#core, nextDeadlineMs(this.#core));
  }

  get logEndOffset(): Offset {
    return this.#core.log.end;
  }

  hasVoter(id: number): boolean {
    return this.#core.voters.some((voter) => voter.id === id);
  }

  /** The epoch that this node leads; null: it does not lead. */
  get ledEpoch(): Epoch | null {
    return this.#core.role.kind === 'leader' ? this.#core.epoch : null;
  }

  /** When to send `tick` at the latest; infinite: never. */
  get nextDeadlineMs(): number {
    return nextDeadlineMs(this.#core);
  }

  /** How many requests, messages and bytes are waiting. */
  load(): RaftLoad {
    return loadOf(this.#core);
  }

  /** The limits, how much of each is in use, and how much was rejected. */
  bounds(nowMs: number): readonly BoundUse[] {
    return limitUses(this.#core, nowMs);
  }

  /** The quorum for DescribeQuorum. */
  describe(nowMs: number): QuorumDescription {
    return describeQuorum(this.#core, nowMs);
  }

  /**
   * At a follower: requests the bytes of the snapshot from `position` on. No effect if the snapshot is no longer
   * wanted.
   */
  fetchSnapshotFrom(snapshotId: OffsetAndEpoch, position: number, nowMs: number): void {
    this.#advance(nowMs);
    receiveFrom(this.#core, snapshotId, position);
    this.#poll();
  }

  /** At a follower: gives the transfer up and returns to fetching. */
  snapshotAbandoned(nowMs: number): void {
    this.#advance(nowMs);
    abandonReceiving(this.#core);
    this.#poll();
  }

  /**
   * Notes that a received snapshot is durable. Returns the new generation of the log, which must be replaced by the
   * snapshot at once; or null if the log now has everything in it, and stays as it is.
   */
  snapshotReceived(id: OffsetAndEpoch, controlRecords: readonly PlacedControlRecord[], nowMs: number): number | null {
    this.#advance(nowMs);
    const generation = takeSnapshot(this.#core, id, controlRecords);
    this.#poll();
    return generation;
  }

  /** Notes that a snapshot of our own can be served, and that the log before `logStartOffset` is gone. */
  snapshotWritten(id: OffsetAndEpoch, logStartOffset: Offset): void {
    this.#core.log.noteSnapshot(id, logStartOffset);
  }

  #advance(nowMs: number): void {
    advanceClock(this.#core, nowMs);
  }

  #poll(): void {
    for (const expired of this.#core.pending.takeExpired(this.#core.nowMs)) {
      this.#core.noteSilence(expired);
      const isFetch = expired.request.kind === 'Fetch' || expired.request.kind === 'FetchSnapshot';
      const { role } = this.#core;
      if (isFetch && role.kind === 'follower') onFetchTimeout(this.#core, expired.to);
      if (role.kind === 'candidate') onVoteTimeout(this.#core, role, expired.to);
      else this.#onFailed(expired);
    }
    poll(this.#core);
  }

  #dispatch(event: RaftEvent): void {
    const core = this.#core;
    const { role } = core;
    switch (event.kind) {
      case 'tick':
        return;
      case 'request':
        this.#onRequest(event.replyTo, event.request);
        return;
      case 'requestCancelled':
        if (role.kind === 'leader') {
          const replica = role.parked.cancel(event.replyTo);
          if (replica !== null) role.replicas.lostTouch(replica);
          role.readOffsets.cancel(event.replyTo);
        }
        core.outbox.dropHeldResponse(event.replyTo);
        return;
      case 'response': {
        const pending = core.pending.settle(event.correlationId, event.from);
        if (pending === undefined) {
          const late = core.pending.givenUp(event.correlationId, event.from);
          if (late !== undefined) noteResponseDelay(core, late);
          if (late?.request.epoch === core.epoch) handleLateResponse(core, event.from, event.response);
          return;
        }
        noteResponseDelay(core, pending);
        core.noteResponse(pending, event.response);
        const isSound = pending.request.kind === event.response.kind;
        if (isSound && validateResponse(core, event.from, event.response)) this.#onResponse(pending, event.response);
        else this.#onFailed(pending);
        return;
      }
      case 'responseArriving':
        onResponseArriving(core, event.from);
        return;
      case 'responseInTransit':
        onResponseInTransit(core, event.fetch);
        return;
      case 'requestFailed': {
        const pending = core.pending.settle(event.correlationId, event.to);
        if (pending === undefined) return;
        core.noteSilence(pending);
        this.#onFailed(pending);
        return;
      }
      case 'connectionLost':
        if (role.kind === 'follower' && role.leaderId === event.to) onConnectionLost(core, role);
        return;
      case 'statePersisted':
        onStatePersisted(core, event.version);
        return;
      case 'persisted': {
        const isNewer = core.log.notePersisted(event.generation, event.endOffset);
        if (isNewer && role.kind === 'leader') advanceHighWatermark(core, role);
        return;
      }
      case 'turnEnd':
        core.timeouts.noteSize(event.partitions ?? 0);
        if (role.kind === 'leader') respondToParked(core, role, 'all');
        return;
      case 'epochSeen':
        if (isPlausibleEpoch(core.epoch, event.epoch)) noteEpochOfKafka(core, event);
        return;
      case 'logsDiffer':
        holdBackFrom(core, event.leaderId, core.log.end - 1);
        return;
      case 'resign':
        if (role.kind === 'leader') resign(core, role, event.reason, core.stop !== 'no');
        return;
      case 'shutdown':
        beginStop(core);
        return;
      default:
        assertNever(event);
    }
  }

  #onRequest(replyTo: ReplyTo, request: RaftRequest): void {
    const core = this.#core;
    if (rejectIfUnknownReplica(core, replyTo, request)) return;
    if (rejectIfImplausible(core, replyTo, request)) return;
    noteLocations(core, request);
    noteLogOf(core, request);
    switch (request.kind) {
      case 'Vote':
        handleVote(core, replyTo, request);
        return;
      case 'BeginQuorumEpoch':
        handleBeginQuorumEpoch(core, replyTo, request);
        return;
      case 'EndQuorumEpoch':
        handleEndQuorumEpoch(core, replyTo, request);
        return;
      case 'Fetch':
        handleFetch(core, replyTo, request);
        return;
      case 'FetchSnapshot':
        handleFetchSnapshot(core, replyTo, request);
        return;
      case 'ReadOffset':
        handleReadOffset(core, replyTo, request);
        return;
      default:
        assertNever(request);
    }
  }

  #onResponse(pending: PendingRequest, response: RaftResponse): void {
    const { to: from, request } = pending;
    const core = this.#core;
    const { role } = core;
    switch (response.kind) {
      case 'Vote':
        onVoteResponse(core, from, response);
        return;
      case 'BeginQuorumEpoch':
        if (role.kind === 'leader') noteVoterReached(role, pending, response);
        processResponseHead(core, response);
        return;
      case 'EndQuorumEpoch':
        onEndQuorumEpochResponse(core, from, response);
        return;
      case 'Fetch':
        if (role.kind === 'follower' && request.kind === 'Fetch')
          onFetchResponse(core, role, request.fetchOffset, response);
        else if (role.kind === 'unattached') onDiscoveryResponse(core, role, response);
        return;
      case 'FetchSnapshot':
        if (role.kind === 'follower') onFetchSnapshotResponse(core, role, response);
        return;
      case 'ReadOffset':
        onReadOffsetResponse(core, response);
        return;
      default:
        assertNever(response);
    }
  }

  #onFailed(pending: PendingRequest): void {
    const core = this.#core;
    const { role } = core;
    switch (pending.request.kind) {
      case 'Vote':
        onVoteFailed(core, pending.to);
        return;
      case 'BeginQuorumEpoch':
        return; // The leader announces itself again soon anyway.
      case 'EndQuorumEpoch':
        onEndQuorumEpochFailed(core, pending.to);
        return;
      case 'Fetch':
        if (role.kind === 'follower') onFetchFailed(core, role);
        if (role.kind === 'unattached') onDiscoveryFailed(core, role);
        return;
      case 'FetchSnapshot':
        if (role.kind === 'follower') onFetchFailed(core, role);
        return;
      case 'ReadOffset':
        onReadOffsetFailed(core);
        return;
      default:
        assertNever(pending.request);
    }
  }
}
