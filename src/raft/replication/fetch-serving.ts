/**
 * Answers fetches.
 *
 * Invariants:
 * 1. What a voter acknowledges counts only after its position was found in our log.
 * 2. Every fetch gets one response: at once if it is rejected or the follower's log must change; otherwise when there
 *    is something to send, and at the latest at its deadline.
 * 3. Records wait only for a spare voter, and at most `lingerMs`. The voters that made the last commit get them at
 *    once.
 */

import { sometimes } from '../../base/coverage.ts';
import type { Core } from '../core.ts';
import { noteNewerEpoch } from '../elections/isolated-replicas.ts';
import type { ReplyTo } from '../events.ts';
import { noteNewProcess } from '../identity/forgetting.ts';
import { isUnheardOf, refuseAnotherLog } from '../identity/formed-apart.ts';
import { claimIncarnation } from '../identity/incarnations.ts';
import { advanceHighWatermark, confirmReads, maybeRecordVoter, noteVoterHeard } from '../leadership.ts';
import { maybeAdmit } from '../membership/voter-changes.ts';
import {
  type FetchContent,
  type FetchRequest,
  type FetchResponse,
  type FetchSnapshotRequest,
  NOTHING,
  type ReadOffsetRequest,
} from '../messages.ts';
import type { Leader } from '../roles.ts';
import type { ParkedFetch } from './parked-requests.ts';
import { noteProgress, type ReplicaProgress, replicaName } from './replica-progress.ts';

export function handleFetch(core: Core, replyTo: ReplyTo, request: FetchRequest): void {
  const { epoch, lastFetchedEpoch, maxWaitMs, maxBytes } = request;
  const isSound = lastFetchedEpoch <= epoch && maxWaitMs >= 0 && maxBytes > 0;
  if (!isSound) core.refuse(replyTo, request, 'INVALID_REQUEST');
  else if (leads(core, replyTo, request)) serveFetch(core, core.role, replyTo, request);
}

/** Whether this node leads the epoch of a request that only a leader can serve. If not, the request is rejected. */
export function leads(
  core: Core,
  replyTo: ReplyTo,
  request: FetchRequest | FetchSnapshotRequest | ReadOffsetRequest,
): core is Core & { readonly role: Leader } {
  const { epoch } = request;
  if (epoch < core.epoch) {
    sometimes('raft: fetch of an old epoch refused');
    core.refuse(replyTo, request, 'FENCED_LEADER_EPOCH');
  } else if (epoch > core.epoch) {
    sometimes('raft: fetch of a newer epoch refused');
    noteNewerEpoch(core, request.replica, epoch);
    core.refuse(replyTo, request, 'UNKNOWN_LEADER_EPOCH');
  } else if (core.role.kind !== 'leader') core.refuse(replyTo, request, 'NOT_LEADER_OR_FOLLOWER');
  else return true;
  return false;
}

function serveFetch(core: Core, leader: Leader, replyTo: ReplyTo, request: FetchRequest): void {
  const { id, directoryId } = request.replica;
  if (request.committedVoters.some((voter) => isUnheardOf(core, voter))) {
    refuseAnotherLog(core, replyTo, request);
    return;
  }
  const { voters, nowMs } = core;
  const isVoter = leader.replicas.claimVoter(voters, id, directoryId);
  const replica = leader.replicas.contact(voters, id, directoryId, nowMs);
  const name = replicaName(id, directoryId);
  const isCrowded = leader.parked.size >= core.options.maxParkedFetches && !leader.parked.has(name);
  if (replica === null || (isCrowded && !isVoter)) {
    core.limiters[replica === null ? 'observers' : 'parkedFetches'].noteRefused();
    core.refuse(replyTo, request, 'OVERLOADED');
    return;
  }
  const servedBefore = replica.incarnation;
  if (!claimIncarnation(core, replica, request)) {
    core.refuse(replyTo, request, 'DUPLICATE_INCARNATION');
    return;
  }
  if (replica.incarnation !== servedBefore) noteNewProcess(core, replica, request);
  replica.endpoints = request.endpoints;
  if (isVoter) {
    noteVoterHeard(core, leader, id);
    if (leader.reads.note(id, request.readRound)) confirmReads(core, leader);
  }
  const verdict = core.log.validateFetch(request.fetchOffset, request.lastFetchedEpoch);
  if (verdict.kind !== 'valid') {
    replica.lastFetchMs = nowMs;
    sometimes(verdict.kind === 'diverging' ? 'raft: fetch answered with a divergence' : 'raft: fetch needs a snapshot');
    core.respond(replyTo, fetchResponse(core, leader, verdict));
    return;
  }
  const recordsAtMs = isVoter && isSpare(leader, replica, request) ? nowMs + core.options.lingerMs : nowMs;
  noteProgress(replica, request.fetchOffset, core.log.end, nowMs);
  if (isVoter) {
    advanceHighWatermark(core, leader);
    maybeRecordVoter(core, leader, request);
  } else if (request.joins) maybeAdmit(core, leader, replica);
  const deadlineMs = nowMs + Math.min(request.maxWaitMs, core.options.fetchTimeoutMs);
  const older = leader.parked.park({ replica: name, replyTo, request, recordsAtMs, deadlineMs });
  if (older !== undefined && older.replyTo !== replyTo) {
    sometimes('raft: parked fetch displaced by a newer one');
    core.respond(older.replyTo, fetchResponse(core, leader, NOTHING));
  }
}

/**
 * Whether a voter keeps up, but acknowledges records that faster voters have already committed. It then gets the next
 * records in one response, which saves a round trip and a flush for each commit in between.
 */
function isSpare(leader: Leader, replica: ReplicaProgress, { fetchOffset }: FetchRequest): boolean {
  const { endOffset, leaderEndAtLastFetch } = replica;
  if (endOffset === null || leaderEndAtLastFetch === null || leader.highWatermark === null) return false;
  return fetchOffset > endOffset && fetchOffset >= leaderEndAtLastFetch && fetchOffset <= leader.highWatermark;
}

/** Answers parked fetches: all for which there is something to send, or only those whose time is up. */
export function respondToParked(core: Core, leader: Leader, which: 'all' | 'expired'): void {
  const due = leader.parked.takeIf((fetch) => {
    if (fetch.deadlineMs <= core.nowMs) return true;
    if (which === 'expired') return false;
    if (leader.reads.isAsking(fetch.request)) return true;
    fetch.deadlineMs = Math.min(fetch.deadlineMs, respondAtMs(core, leader, fetch));
    return fetch.deadlineMs <= core.nowMs;
  });
  for (const { replyTo, request } of due) core.respond(replyTo, fetchResponse(core, leader, contentFor(core, request)));
}

/** When to send what is new for a parked fetch; infinite: nothing is. */
function respondAtMs(core: Core, leader: Leader, { request, recordsAtMs }: ParkedFetch): number {
  if (core.log.end > request.fetchOffset) return recordsAtMs;
  // The high watermark can wait for the next records. Alone, it would cost each commit a second round to every replica.
  return hasNewHighWatermark(leader, request) ? core.nowMs + core.options.lingerMs : Number.POSITIVE_INFINITY;
}

function hasNewHighWatermark(leader: Leader, request: FetchRequest): boolean {
  // A replica can use a high watermark only up to its own end. A higher one would wake it again and again.
  const usable = Math.min(leader.highWatermark ?? -1, request.fetchOffset);
  return usable > (request.highWatermark ?? -1);
}

function contentFor(core: Core, request: FetchRequest): FetchContent {
  const { fetchOffset } = request;
  if (core.log.end <= fetchOffset) return NOTHING;
  if (fetchOffset < core.log.start) {
    const verdict = core.log.validateFetch(fetchOffset, request.lastFetchedEpoch);
    return verdict.kind === 'valid' ? NOTHING : verdict;
  }
  const maxBytes = Math.min(request.maxBytes, core.options.maxFetchBytes);
  return { kind: 'records', fetchOffset, endOffset: core.log.end, maxBytes };
}

function fetchResponse(core: Core, leader: Leader, content: FetchContent): FetchResponse {
  const { error, epoch, leader: hint } = core.responseHead('NONE');
  return {
    error,
    epoch,
    leader: hint,
    kind: 'Fetch',
    highWatermark: leader.highWatermark,
    logStartOffset: core.log.start,
    readRound: leader.reads.name(),
    content,
  };
}
