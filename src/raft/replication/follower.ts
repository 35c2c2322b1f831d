/**
 * A follower sends one fetch after the other, each from its durable end.
 *
 * Invariants:
 * 1. Everything before the offset of a fetch is on disk here, because the leader counts it.
 * 2. A follower appends only batches that follow its log end, with epochs that do not decrease and are not above its
 *    own. It appends either all batches of a response or none.
 * 3. Nothing below the high watermark is ever truncated.
 * 4. A follower adopts the leader's high watermark only from a response that confirms its log up to the offset of the
 *    fetch.
 * 5. During a slow flush it repeats its fetch, so that it and the leader keep hearing each other. It takes neither
 *    records nor a high watermark from the responses. In KRaft, a slow disk looks like a lost node.
 */

import { assertNever, must } from '../../base/assert.ts';
import { sometimes } from '../../base/coverage.ts';
import type { Offset, OffsetAndEpoch } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import { fetchRequest } from '../elections/discovery.ts';
import { onlyOtherCandidate } from '../elections/voting.ts';
import { reportBadResponse } from '../identity/claims.ts';
import { committedEnd, holdBackFrom } from '../identity/forgetting.ts';
import { leaveForeignLeader } from '../identity/formed-apart.ts';
import { noteServedAnother } from '../identity/incarnations.ts';
import { processResponseHead } from '../message-checks.ts';
import type { FetchResponse, ResponseHead, StoredBatch } from '../messages.ts';
import { because, type RoleChangeReason } from '../role-change-reason.ts';
import type { Follower } from '../roles.ts';
import { HUNG_FLUSH_MS } from '../timeouts.ts';
import { enterProspective, enterUnattached } from '../transitions.ts';
import { noteFetched } from './slow-links.ts';

const FETCH_TIMEOUT: RoleChangeReason = because('fetch-timeout', 'the leader did not answer in time');

export function pollFollower(core: Core, role: Follower): void {
  if (campaignsAtMs(core, role) <= core.nowMs) {
    const isKnown = role.electionDeadlineMs <= core.nowMs;
    const reason = isKnown
      ? must(role.campaignReason, 'follower: the election deadline is set without a reason')
      : FETCH_TIMEOUT;
    sometimes(isKnown ? 'raft: leader seems gone' : 'raft: leader silent for too long');
    if (core.mayCampaign) enterProspective(core, reason);
    else enterUnattached(core, core.quorumState, reason);
    return;
  }
  if (isReadyToFetch(core, role) && role.retryAtMs <= core.nowMs) {
    // While the leader is in doubt, it has to answer a fetch at once. A parked fetch would prove nothing in time.
    const maxWaitMs = role.hasFetched && !role.leaderLost ? core.options.fetchMaxWaitMs : 0;
    core.fetchSize.noteSent(core.nowMs);
    core.send(role.leaderId, fetchRequest(core, maxWaitMs));
  } else if (repeatsFetchAtMs(core, role) <= core.nowMs) {
    sometimes('raft: fetch repeated during a slow flush');
    core.send(role.leaderId, { ...fetchRequest(core, 0), maxBytes: 1 });
  }
}

/** When to repeat the fetch (invariant 5); infinite: not in this state. */
function repeatsFetchAtMs(core: Core, role: Follower): number {
  const { log, fetchedMs } = core;
  if (log.durableEnd === log.end || core.pending.isFetching || role.receiving !== null) return Number.POSITIVE_INFINITY;
  const atMs = Math.max(role.retryAtMs, (core.leaderRespondedMs ?? fetchedMs) + core.options.fetchMaxWaitMs);
  return atMs < fetchedMs + HUNG_FLUSH_MS ? atMs : Number.POSITIVE_INFINITY;
}

function campaignsAtMs(core: Core, role: Follower): number {
  return Math.min(role.silentSinceMs + core.timeouts.fetchMs + role.electionJitterMs, role.electionDeadlineMs);
}

export function deadlineOfFollower(core: Core, role: Follower): number {
  const asks = isReadyToFetch(core, role) || (!core.pending.isFetching && role.receiving?.nextPosition != null);
  const retryAtMs = asks ? role.retryAtMs : core.pending.earliestDeadlineMs();
  return Math.min(campaignsAtMs(core, role), retryAtMs, repeatsFetchAtMs(core, role));
}

/** One fetch at a time, and no new records while a part of the log is not on disk yet. */
function isReadyToFetch(core: Core, role: Follower): boolean {
  return !core.pending.isFetching && core.log.durableEnd === core.log.end && role.receiving === null;
}

/** The connection to the leader broke: cancels the requests sent over it, so that a new fetch goes out at once. */
export function onConnectionLost(core: Core, role: Follower): void {
  core.voidRequests();
  const { self, lostLeaderDelayMs } = core.options;
  const other = onlyOtherCandidate(core, role);
  // Two candidates do not need random delays to avoid a collision. The first waits only until the other has noticed the
  // loss too.
  const share = other !== null && self.id < other ? 0.1 : 1;
  const delayMs = other === null ? core.randomMs(0, lostLeaderDelayMs) : share * lostLeaderDelayMs;
  doubtLeader(core, role, because('connection-lost', `the connection to leader ${role.leaderId} broke`), delayMs);
}

/** Notes a sign that the leader is gone. A second sign does not postpone the election. */
function doubtLeader(core: Core, role: Follower, reason: RoleChangeReason, delayMs: number): void {
  role.leaderLost = true;
  if (role.electionDeadlineMs === Number.POSITIVE_INFINITY) {
    role.electionDeadlineMs = core.nowMs + delayMs;
    role.campaignReason = reason;
  }
}

/** Notes that the leader is alive, and accepts this process as the replica. */
export function noteServed(core: Core, role: Follower): void {
  core.refusals.end();
  noteLeaderResponded(core, role);
}

function noteLeaderResponded(core: Core, role: Follower): void {
  core.leaderRespondedMs = core.nowMs;
  core.backoff.noteLeader();
  role.silentSinceMs = core.nowMs;
  role.hasFetched = true;
  if (role.epochEnded) return;
  role.leaderLost = false;
  role.electionDeadlineMs = Number.POSITIVE_INFINITY;
  role.campaignReason = null;
}

export function onFetchFailed(core: Core, role: Follower): void {
  role.retryAtMs = core.nowMs + core.options.retryBackoffMs;
}

export function onFetchResponse(core: Core, role: Follower, fetchOffset: Offset, response: FetchResponse): void {
  const isOfEpoch = processResponseHead(core, response);
  if (core.role !== role) return;
  if (!isOfEpoch || response.error !== 'NONE') {
    refusedByLeader(core, role, response);
    return;
  }
  core.reportedHighWatermark = response.highWatermark ?? core.reportedHighWatermark;
  if (fetchOffset < core.log.end) {
    noteServed(core, role);
    role.readRound = response.readRound;
    return;
  }
  if (!takeContent(core, role, response)) {
    if (core.role === role)
      reportBadResponse(core, role.leaderId, 'the fetch response does not continue the local log');
    onFetchFailed(core, role);
    return;
  }
  noteServed(core, role);
  const { content, highWatermark, readRound } = response;
  role.readRound = readRound;
  core.fetchedMs = core.nowMs;
  if (content.kind === 'batches') noteFetched(core, role.leaderId, sizeOf(content.batches));
  // Only a response to a fetch that matched the leader's log shows that our records are those committed (invariant 4).
  const isOnLeadersLog = content.kind === 'none' || content.kind === 'batches';
  if (highWatermark === null || !isOnLeadersLog) return;
  core.firstLeaderHighWatermark ??= highWatermark;
  core.raiseHighWatermark(Math.min(highWatermark, core.log.end) as Offset);
}

function sizeOf(batches: readonly StoredBatch[]): number {
  let size = 0;
  for (const { bytes } of batches) size += bytes.length;
  return size;
}

/** Handles an error from the leader. It is asked again after a pause, and is in doubt if it no longer leads. */
export function refusedByLeader(core: Core, role: Follower, response: ResponseHead): void {
  if (response.error === 'INVALID_VOTER_KEY') {
    leaveForeignLeader(core, role);
    return;
  }
  onFetchFailed(core, role);
  if (response.epoch !== core.epoch) return;
  if (response.error === 'DUPLICATE_INCARNATION') {
    // It leads, so there is no need for an election. Most likely it has not noticed yet that our previous process is
    // gone.
    noteLeaderResponded(core, role);
    noteServedAnother(core, role.leaderId);
  }
  if (response.error !== 'NOT_LEADER_OR_FOLLOWER') return;
  sometimes('raft: leader says that it leads no more');
  // The leader is about to name the voter that should campaign first. Leave time for that message to arrive.
  const { lostLeaderDelayMs } = core.options;
  doubtLeader(
    core,
    role,
    because('leader-resigned', `leader ${role.leaderId} says that it is no longer the leader`),
    core.randomMs(lostLeaderDelayMs, 2 * lostLeaderDelayMs),
  );
}

/** Returns false if the response makes no sense and nothing was taken from it. */
function takeContent(core: Core, role: Follower, response: FetchResponse): boolean {
  const { content } = response;
  switch (content.kind) {
    case 'none':
      return true;
    case 'batches':
      return appendBatches(core, content.batches);
    case 'diverging':
      return cutDivergence(core, role, content.endOffset);
    case 'snapshot':
      if (content.snapshotId.offset < committedEnd(core)) {
        holdBackFrom(core, role.leaderId, content.snapshotId.offset);
        return false;
      }
      role.receiving = { id: content.snapshotId, nextPosition: null };
      core.outbox.emit({ kind: 'receiveSnapshot', snapshotId: content.snapshotId });
      return true;
    case 'records':
      return false;
    default:
      return assertNever(content);
  }
}

function appendBatches(core: Core, batches: readonly StoredBatch[]): boolean {
  let end = core.log.end;
  let last = core.log.lastEpoch;
  for (const batch of batches) {
    const follows = batch.baseOffset === end && batch.endOffset > batch.baseOffset;
    if (!follows || batch.epoch < last || batch.epoch > core.epoch) return false;
    if (batch.control !== null && batch.control.length !== batch.endOffset - batch.baseOffset) return false;
    end = batch.endOffset;
    last = batch.epoch;
  }
  for (const batch of batches) {
    const { baseOffset, endOffset, epoch } = batch;
    const append = { kind: 'stored', baseOffset, endOffset, epoch, batch } as const;
    core.log.append(append);
    core.outbox.emit({ kind: 'append', batch: append });
  }
  return true;
}

function cutDivergence(core: Core, role: Follower, leaderEnd: OffsetAndEpoch): boolean {
  const cut = core.log.cutFor(leaderEnd);
  if (cut === null || cut < committedEnd(core)) {
    holdBackFrom(core, role.leaderId, cut ?? Math.min(leaderEnd.offset, core.log.start - 1));
    return false;
  }
  if (cut >= core.log.end) return false;
  sometimes('raft: divergence cut');
  core.log.truncate(cut);
  core.outbox.emit({ kind: 'truncate', endOffset: cut, generation: core.log.generation });
  return true;
}
