/** Handles BeginQuorumEpoch and EndQuorumEpoch, with which a leader announces itself and its resignation. */
import { sometimes } from '../../base/coverage.ts';
import type { NodeId } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import type { ReplyTo } from '../events.ts';
import { holdBackIfSecondLeader } from '../identity/forgetting.ts';
import { voterWithId } from '../membership/voters.ts';
import { rejectIfStaleOrMisdirected } from '../message-checks.ts';
import type { BeginQuorumEpochRequest, EndQuorumEpochRequest } from '../messages.ts';
import { because } from '../role-change-reason.ts';
import { learnLeader } from '../transitions.ts';

export function handleBeginQuorumEpoch(core: Core, replyTo: ReplyTo, request: BeginQuorumEpochRequest): void {
  if (rejectIfStaleOrMisdirected(core, replyTo, request, request.voter)) return;
  const { epoch, replica, leaderEndpoints } = request;
  // A leader on another directory belongs to a cluster that was formed again.
  if (voterWithId(core.voters, replica.id)?.directoryId === replica.directoryId)
    holdBackIfSecondLeader(core, epoch, replica.id);
  learnLeader(core, epoch, replica.id, leaderEndpoints, 'the leader announced itself');
  const { role } = core;
  // The leader's own endpoints are the newest; those known before may be from before it moved.
  if (role.kind === 'follower' && role.leaderId === replica.id && leaderEndpoints.length > 0)
    role.leaderEndpoints = leaderEndpoints;
  core.respond(replyTo, { ...core.responseHead('NONE'), kind: 'BeginQuorumEpoch' });
}

export function handleEndQuorumEpoch(core: Core, replyTo: ReplyTo, request: EndQuorumEpochRequest): void {
  if (rejectIfStaleOrMisdirected(core, replyTo, request, null)) return;
  const leaderId = request.replica.id;
  learnLeader(core, request.epoch, leaderId, [], 'the leader ended its epoch');
  const role = core.role;
  if (role.kind === 'follower' && role.leaderId === leaderId) {
    role.leaderLost = true;
    role.epochEnded = true;
    role.electionDeadlineMs = core.nowMs + turnDelayMs(core, request);
    role.campaignReason = because('leader-resigned', `leader ${leaderId} ended its epoch`);
  }
  core.respond(replyTo, { ...core.responseHead('NONE'), kind: 'EndQuorumEpoch' });
}

/**
 * The first candidate in the list campaigns at once. Each later one waits longer, to give those before it time to win.
 */
function turnDelayMs(core: Core, request: EndQuorumEpochRequest): number {
  const self: NodeId = core.options.self.id;
  const { preferredCandidates: candidates } = request;
  const position = candidates.findIndex((candidate) => candidate.id === self);
  if (position === 0) {
    sometimes('raft: first in line to stand');
    return 0;
  }
  const longest = core.options.electionTimeoutMs;
  return position < 0 ? longest : Math.floor(longest / 2 ** (candidates.length - position));
}
