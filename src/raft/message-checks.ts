/** Checks every request before anything changes, and learns from the head of each response. */
import { sometimes } from '../base/coverage.ts';
import type { ErrorCode } from '../base/error.ts';
import { ZERO_EPOCH } from '../base/ids.ts';
import { type Core, refusalOf } from './core.ts';
import type { ReplyTo } from './events.ts';
import { isUnheardOf, rejectIfFromAnotherLog, WHAT_TO_DO } from './identity/formed-apart.ts';
import { isVoterIn, matches, type ReplicaKey } from './membership/voters.ts';
import type { RaftRequest, RaftResponse } from './messages.ts';
import { because } from './role-change-reason.ts';
import { blankQuorumState, enterUnattached, learnLeader } from './transitions.ts';

/**
 * Rejects nodes of another cluster, and a node that uses our id. Returns true if the request was rejected and answered.
 */
export function rejectIfUnknownReplica(core: Core, replyTo: ReplyTo, request: RaftRequest): boolean {
  const { clusterId, self } = core.options;
  if (request.clusterId !== clusterId) {
    sometimes('raft: request of another cluster refused');
    // A node of another cluster learns nothing about this quorum, and this node adopts nothing from its responses.
    const head = { error: 'INCONSISTENT_CLUSTER_ID', epoch: ZERO_EPOCH, leader: null } as const;
    core.respond(replyTo, refusalOf(request, head));
    core.reportRefused(request, `it belongs to cluster ${request.clusterId}, but this node belongs to ${clusterId}`);
    return true;
  }
  if (request.replica.id === self.id) {
    sometimes('raft: request under the own id refused');
    core.refuse(replyTo, request, 'INVALID_REQUEST');
    core.reportRefused(request, `it uses this node's own id ${self.id}`);
    return true;
  }
  return false;
}

/**
 * Rejects a request of an older epoch, or one meant for another voter (another disk). Returns true if it was rejected
 * and answered.
 */
export function rejectIfStaleOrMisdirected(
  core: Core,
  replyTo: ReplyTo,
  request: RaftRequest,
  intended: ReplicaKey | null,
): boolean {
  if (rejectIfFromAnotherLog(core, replyTo, request, intended)) return true;
  if (request.epoch < core.epoch) {
    sometimes('raft: request of an old epoch refused');
    core.refuse(replyTo, request, 'FENCED_LEADER_EPOCH');
    return true;
  }
  const { self } = core.options;
  if (intended === null || matches(intended, self)) return false;
  sometimes('raft: request meant for another disk refused');
  core.refuse(replyTo, request, 'INVALID_VOTER_KEY');
  const named = `${intended.id} with directory ${intended.directoryId ?? 'unknown'}`;
  const isLost = isUnheardOf(core, intended) ? `; this node has never known that directory: see ${WHAT_TO_DO}` : '';
  const actual = `${self.id} with ${self.directoryId}`;
  core.reportRefused(request, `it is addressed to voter ${named}, but this is ${actual}${isLost}`);
  return true;
}

/** Remembers the endpoints that a voter reports, in case it cannot be found elsewhere. */
export function noteLocations(core: Core, request: RaftRequest): void {
  const { kind, replica } = request;
  if (kind !== 'Fetch' && kind !== 'Vote' && kind !== 'BeginQuorumEpoch') return;
  const endpoints = kind === 'BeginQuorumEpoch' ? request.leaderEndpoints : request.endpoints;
  if (isVoterIn(core.voters, replica)) core.locations.reports(replica.id, endpoints);
}

const IGNORED_ERRORS: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['INCONSISTENT_CLUSTER_ID', 'INVALID_VOTER_KEY']);

/**
 * Adopts a newer epoch or a newly learned leader from a response. Returns true if the rest of the response may be used,
 * because it is of our epoch and nothing changed.
 */
export function processResponseHead(core: Core, response: RaftResponse): boolean {
  if (IGNORED_ERRORS.has(response.error)) return true;
  if (response.epoch < core.epoch) {
    sometimes('raft: answer of an old epoch ignored');
    return false;
  }
  const { leader, epoch } = response;
  const why = `learned from a response to ${response.kind}`;
  if (epoch > core.epoch) {
    sometimes('raft: epoch raised by an answer');
    if (leader !== null) learnLeader(core, epoch, leader.id, leader.endpoints, why);
    else enterUnattached(core, blankQuorumState(epoch), because('higher-epoch', why));
    return false;
  }
  // A prospective node doubts the leader that it knows. If others still name that leader, this is not news.
  const isNewer = leader !== null && (core.quorumState.leaderId === null || core.role.kind !== 'prospective');
  if (!isNewer) return true;
  const before = core.role;
  learnLeader(core, epoch, leader.id, leader.endpoints, why);
  return core.role === before;
}
