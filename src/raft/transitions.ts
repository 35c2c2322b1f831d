/** How each role begins. These functions only set the initial state; the role's `poll…` function does the work. */

import { assert } from '../base/assert.ts';
import { sometimes } from '../base/coverage.ts';
import type { Epoch, NodeId } from '../base/ids.ts';
import type { Core } from './core.ts';
import { VoteTally } from './elections/vote-tally.ts';
import type { QuorumState } from './events.ts';
import type { Endpoint } from './membership/voters.ts';
import { because, type RoleChangeReason } from './role-change-reason.ts';
import type { Follower, Leader, Role } from './roles.ts';

const NEVER = Number.POSITIVE_INFINITY;

/** After a higher epoch without a (reachable) leader, or after giving up the leader of this one. */
export function enterUnattached(
  core: Core,
  quorumState: QuorumState,
  reason: RoleChangeReason,
  electionDelayMs?: number,
): void {
  const role = core.role;
  let electionDeadlineMs = core.nowMs + (electionDelayMs ?? core.randomElectionTimeoutMs());
  if (electionDelayMs === undefined && quorumState.leaderEpoch > core.epoch) {
    // Epochs that others begin must not postpone our own election forever.
    if (role.kind === 'unattached') electionDeadlineMs = role.electionDeadlineMs;
    if (role.kind === 'candidate') electionDeadlineMs = role.deadlineMs;
  }
  if (!core.mayCampaign) electionDeadlineMs = NEVER;
  else if (electionDeadlineMs === NEVER) electionDeadlineMs = core.nowMs + core.randomElectionTimeoutMs();
  enter(core, { kind: 'unattached', electionDeadlineMs, discoverAtMs: core.nowMs }, quorumState, reason);
}

/** A quorum state for a higher epoch, without leader or vote. */
export function blankQuorumState(epoch: Epoch): QuorumState {
  return { leaderEpoch: epoch, leaderId: null, votedId: null, votedDirectoryId: null };
}

/** Keeps the vote if the epoch is the same. A higher epoch begins without one. */
export function quorumStateWithLeader(core: Core, epoch: Epoch, leaderId: NodeId): QuorumState {
  return { ...(epoch === core.epoch ? core.quorumState : blankQuorumState(epoch)), leaderId };
}

export function enterProspective(core: Core, reason: RoleChangeReason): void {
  const tally = new VoteTally(core.voters, core.nowMs);
  tally.settle(core.options.self.id, 'granted');
  const deadlineMs = core.nowMs + core.randomElectionTimeoutMs();
  const asksAgainUntilMs = core.nowMs + lossNoticeMs(core, reason);
  enter(core, { kind: 'prospective', tally, asksAgainUntilMs, deadlineMs }, core.quorumState, reason);
}

/**
 * How long the others may need to learn that the leader is gone. A broken connection proves less than the leader's
 * resignation.
 */
function lossNoticeMs({ role, options }: Core, { cause }: RoleChangeReason): number {
  if (role.kind === 'follower' && role.epochEnded) return NEVER;
  return cause === 'connection-lost' ? options.lostLeaderDelayMs : 0;
}

/** Begins an epoch of its own and votes for itself. */
export function enterCandidate(core: Core, reason: RoleChangeReason): void {
  const { self } = core.options;
  const tally = new VoteTally(core.voters, core.nowMs);
  tally.noteAsked(self.id);
  const quorumState: QuorumState = {
    leaderEpoch: (core.epoch + 1) as Epoch,
    leaderId: null,
    votedId: self.id,
    votedDirectoryId: self.directoryId,
  };
  const deadlineMs = NEVER;
  const ownVoteVersion = core.outbox.writtenVersion + 1;
  enter(core, { kind: 'candidate', tally, deadlineMs, ownVoteVersion, noticedLoss: false }, quorumState, reason);
  assert(
    core.outbox.writtenVersion === ownVoteVersion,
    'core invariant 1: becoming a candidate must take exactly one write of the quorum state',
  );
}

/** After a lost round, a follower still doubts the leader, and the time of the next round is set. */
export interface Doubt {
  readonly electionDeadlineMs: number;
  readonly reason: RoleChangeReason;
}

export function enterFollower(
  core: Core,
  epoch: Epoch,
  leader: { readonly id: NodeId; readonly endpoints: readonly Endpoint[] },
  reason: RoleChangeReason,
  doubt?: Doubt,
): void {
  const role: Follower = {
    kind: 'follower',
    leaderId: leader.id,
    leaderEndpoints: leader.endpoints,
    silentSinceMs: core.nowMs,
    electionJitterMs: core.randomMs(0, core.options.lostLeaderDelayMs),
    electionDeadlineMs: doubt?.electionDeadlineMs ?? NEVER,
    campaignReason: doubt?.reason ?? null,
    leaderLost: doubt !== undefined,
    epochEnded: false,
    hasFetched: false,
    retryAtMs: core.nowMs,
    readRound: 0,
    receiving: null,
  };
  enter(core, role, quorumStateWithLeader(core, epoch, leader.id), reason);
}

/** Notes that a message named the leader of `epoch`, which is at least ours. `how` says which message, for people. */
export function learnLeader(core: Core, epoch: Epoch, id: NodeId, announced: readonly Endpoint[], how: string): void {
  if (core.foreignLeader?.id === id && core.foreignLeader.epoch === epoch) return;
  const isNew = epoch > core.epoch;
  const reason = because(isNew ? 'higher-epoch' : 'leader-found', how);
  if (id === core.options.self.id) {
    // This can only refer to our previous process, which no longer leads.
    sometimes('raft: told that it leads');
    if (isNew) enterUnattached(core, blankQuorumState(epoch), reason);
    return;
  }
  const role = core.role;
  const known = core.quorumState.leaderId;
  if (!isNew && known !== null && known !== id) {
    // This never happens within one cluster: the other node leads a cluster that was formed again with the same id.
    sometimes('raft: told of a second leader in an epoch');
    core.foreignLeader = { id, epoch };
    return;
  }
  const endpoints = announced.length > 0 ? announced : core.endpointsOf(id);
  if (!isNew && role.kind === 'follower') {
    if (announced.length > role.leaderEndpoints.length) role.leaderEndpoints = announced;
    return;
  }
  if (endpoints.length > 0) enterFollower(core, epoch, { id, endpoints }, reason);
  else if (isNew || core.quorumState.leaderId === null)
    enterUnattached(core, quorumStateWithLeader(core, epoch, id), reason);
}

export function enterLeader(core: Core, leader: Leader, reason: RoleChangeReason): void {
  enter(core, leader, { ...core.quorumState, leaderId: core.options.self.id }, reason);
}

/** Changes the role. A leader rejects the requests that wait at it. */
export function enter(core: Core, role: Role, quorumState: QuorumState, reason: RoleChangeReason): void {
  const former = core.role.kind === 'leader' ? core.role : null;
  const parked = former?.parked.takeIf(() => true) ?? [];
  const requests = former?.readOffsets.takeIf(() => true) ?? [];
  // Until now this node knew that it was the leader.
  if (former !== null) core.leaderRespondedMs = core.nowMs;
  core.changeRole(role, quorumState, reason);
  if (parked.length > 0) sometimes('raft: parked fetches told of the end');
  for (const { replyTo, request } of [...parked, ...requests]) core.refuse(replyTo, request, 'NOT_LEADER_OR_FOLLOWER');
}
