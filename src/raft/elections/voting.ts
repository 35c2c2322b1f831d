/**
 * Grants votes.
 *
 * Invariants:
 * 1. A node grants at most one vote per epoch, after writing it down (invariant 1 of `outbox.ts`). No other process of
 *    the same replica gets that vote.
 * 2. It does not vote for a node whose log is behind its own.
 * 3. It grants a pre-vote only if it knows no living leader. A pre-vote changes no quorum state, except that a higher
 *    epoch is adopted. A second process with the living leader's identity gets an error that says so.
 * 4. A follower grants no pre-vote under its leader's id until it doubts that leader, even before its first fetch is
 *    answered. A copy of the leader's directory and a restarted follower may both lack committed records.
 */

import { sometimes } from '../../base/coverage.ts';
import { compareOffsetAndEpoch, type NodeId } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import type { ReplyTo } from '../events.ts';
import { wouldForget } from '../identity/first-leader.ts';
import { mustNotElect } from '../identity/forgetting.ts';
import { rejectIfStaleOrMisdirected } from '../message-checks.ts';
import type { VoteRequest } from '../messages.ts';
import { because } from '../role-change-reason.ts';
import type { Follower } from '../roles.ts';
import { blankQuorumState, enterUnattached } from '../transitions.ts';
import { giveWayIfSecond } from './pre-vote-end.ts';

export function handleVote(core: Core, replyTo: ReplyTo, request: VoteRequest): void {
  const { preVote, replica, epoch, lastOffsetEpoch } = request;
  if (preVote ? lastOffsetEpoch > epoch : lastOffsetEpoch >= epoch) {
    core.refuse(replyTo, request, 'INVALID_REQUEST');
    return;
  }
  if (rejectIfStaleOrMisdirected(core, replyTo, request, request.voter)) return;
  if (epoch > core.epoch) {
    sometimes('raft: epoch raised by a vote request');
    enterUnattached(
      core,
      blankQuorumState(epoch),
      because('higher-epoch', `node ${replica.id} is a candidate in a newer epoch`),
    );
  }
  if (preVote && isSecondLeader(core, replica.id)) {
    sometimes('raft: second process of the leader refused');
    core.refuse(replyTo, request, 'DUPLICATE_INCARNATION');
    return;
  }
  const voteGranted = preVote ? wouldVote(core, request) : vote(core, request);
  core.respond(replyTo, { ...core.responseHead('NONE'), kind: 'Vote', preVote, voteGranted });
  if (preVote && voteGranted && core.role.kind === 'prospective') giveWayIfSecond(core, core.role, request);
  if (preVote && !voteGranted && core.role.kind === 'follower') notePreVoteDenied(core, core.role, replica.id);
}

/**
 * This node has denied a pre-vote. If it has lost the leader too, and only waited for that candidate, it campaigns at
 * once.
 */
function notePreVoteDenied(core: Core, role: Follower, candidate: NodeId): void {
  if (role.campaignReason?.cause === 'connection-lost' && candidate === onlyOtherCandidate(core, role))
    role.electionDeadlineMs = core.nowMs;
}

/** The only other voter that could succeed the leader; null: there are several, or none. */
export function onlyOtherCandidate(core: Core, role: Follower): NodeId | null {
  const [first, second] = core.otherVoters.filter(({ id }) => id !== role.leaderId);
  return first !== undefined && second === undefined ? first.id : null;
}

function vote(core: Core, request: VoteRequest): boolean {
  const { quorumState } = core;
  const { incarnationId } = request;
  const { id, directoryId } = request.replica;
  if (quorumState.votedId !== null) {
    const isSame = quorumState.votedId === id && (quorumState.votedDirectoryId ?? directoryId) === directoryId;
    // A restarted process begins a new epoch. So in this epoch, a second process must have a copied directory.
    const isRepeated = isSame && (incarnationId ?? core.votedIncarnationId) === core.votedIncarnationId;
    if (isSame && !isRepeated) sometimes('raft: vote denied, given to another process of the same replica');
    sometimes(isRepeated ? 'raft: vote given again' : 'raft: vote denied, given to another');
    return isRepeated;
  }
  if (quorumState.leaderId !== null) {
    sometimes('raft: vote denied, the epoch has a leader');
    return false;
  }
  if (!isUpToDate(core, request)) {
    sometimes('raft: vote denied, log behind');
    return false;
  }
  core.votedIncarnationId = incarnationId;
  core.changeQuorumState({ ...quorumState, votedId: id, votedDirectoryId: directoryId });
  // Give the candidate time to win.
  enterUnattached(core, core.quorumState, because('vote-granted', `voted for ${id}`), core.randomElectionTimeoutMs());
  return true;
}

function wouldVote(core: Core, request: VoteRequest): boolean {
  const role = core.role;
  if (role.kind === 'follower' && role.leaderId === request.replica.id && !doubtsLeader(core, role)) {
    sometimes("raft: pre-vote denied, asked under the leader's id");
    return false;
  }
  if (role.kind === 'leader') {
    sometimes('raft: pre-vote denied by the leader');
    return false;
  }
  if (role.kind === 'follower' && hasLiveLeader(core, role)) {
    sometimes('raft: pre-vote denied, the leader lives');
    return false;
  }
  const isBehind = !isUpToDate(core, request);
  if (isBehind) sometimes('raft: pre-vote denied, log behind');
  return !isBehind;
}

/**
 * Whether the sender has the id of the living leader. A leader would not ask, so this is another process on a copy of
 * its directory.
 */
function isSecondLeader(core: Core, id: NodeId): boolean {
  const role = core.role;
  return role.kind === 'follower' && role.leaderId === id && hasLiveLeader(core, role);
}

/** Whether the leader is alive, as far as this follower can tell. */
export function hasLiveLeader(core: Core, role: Follower): boolean {
  return role.hasFetched && !doubtsLeader(core, role);
}

function doubtsLeader(core: Core, role: Follower): boolean {
  return role.leaderLost || core.nowMs >= role.silentSinceMs + core.timeouts.fetchMs;
}

function isUpToDate(core: Core, request: VoteRequest): boolean {
  if (mustNotElect(core, request.lastOffset)) return false;
  if (wouldForget(core, request)) return false;
  const theirs = { offset: request.lastOffset, epoch: request.lastOffsetEpoch };
  return compareOffsetAndEpoch(theirs, core.log.last) >= 0;
}
