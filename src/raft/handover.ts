/**
 * Resigning, and stopping gracefully.
 *
 * Invariants:
 * 1. A stopping leader accepts no more records. It hands over when everything it accepted is committed, or its time is
 *    up.
 * 2. A node that has stopped does not campaign.
 */
import { sometimes } from '../base/coverage.ts';
import type { NodeId } from '../base/ids.ts';
import type { Core } from './core.ts';
import { keyOf, type ReplicaKey } from './membership/voters.ts';
import { processResponseHead } from './message-checks.ts';
import type { EndQuorumEpochResponse } from './messages.ts';
import { because, type RoleChangeReason } from './role-change-reason.ts';
import type { Leader, Resigned } from './roles.ts';
import { enter, enterProspective, enterUnattached } from './transitions.ts';

/** Makes the leader give up its epoch. The best of the other voters is asked to campaign first. */
export function resign(core: Core, leader: Leader, reason: RoleChangeReason, stopping: boolean): void {
  const others = core.otherVoters;
  const timeoutMs = stopping ? core.options.requestTimeoutMs : core.randomElectionTimeoutMs();
  const resigned: Resigned = {
    kind: 'resigned',
    preferredCandidates: preferredCandidates(core, leader),
    notifyAtMs: new Map(others.map((voter) => [voter.id, core.nowMs])),
    deadlineMs: core.nowMs + timeoutMs,
    stopping,
  };
  enter(core, resigned, core.quorumState, reason);
}

/** The other voters: first the chosen successor, then those with the longest logs. */
export function preferredCandidates(core: Core, leader: Leader): ReplicaKey[] {
  const first = leader.handOver?.to ?? null;
  return core.otherVoters
    .map((voter) => ({ key: keyOf(voter), end: leader.replicas.ofVoter(voter)?.endOffset ?? -1 }))
    .sort((a, b) => Number(b.key.id === first) - Number(a.key.id === first) || b.end - a.end || a.key.id - b.key.id)
    .map(({ key }) => key);
}

export function pollResigned(core: Core, role: Resigned): void {
  if (role.stopping) {
    if (role.notifyAtMs.size === 0 || role.deadlineMs <= core.nowMs) completeStop(core);
  } else if (role.deadlineMs <= core.nowMs) {
    sometimes('raft: resigned, and nobody took over');
    const reason = because('nobody-took-over', 'no other voter took over');
    if (core.mayCampaign) enterProspective(core, reason);
    else enterUnattached(core, core.quorumState, reason);
    return;
  }
  notifyVoters(core, role);
}

function notifyVoters(core: Core, role: Resigned): void {
  for (const voter of core.otherVoters) {
    const notifyAtMs = role.notifyAtMs.get(voter.id) ?? Number.POSITIVE_INFINITY;
    if (notifyAtMs > core.nowMs || core.pending.isWaitingFor(voter.id)) continue;
    role.notifyAtMs.set(voter.id, Number.POSITIVE_INFINITY);
    const { preferredCandidates } = role;
    core.send(voter.id, { ...core.requestHead(), kind: 'EndQuorumEpoch', preferredCandidates });
  }
}

export function deadlineOfResigned(role: Resigned): number {
  return Math.min(role.deadlineMs, ...role.notifyAtMs.values());
}

export function onEndQuorumEpochResponse(core: Core, from: NodeId, response: EndQuorumEpochResponse): void {
  if (processResponseHead(core, response) && core.role.kind === 'resigned') core.role.notifyAtMs.delete(from);
}

/** A stopping node does not wait for voters that do not answer. */
export function onEndQuorumEpochFailed(core: Core, to: NodeId): void {
  const role = core.role;
  if (role.kind !== 'resigned') return;
  if (role.stopping) role.notifyAtMs.delete(to);
  else role.notifyAtMs.set(to, core.nowMs + core.options.retryBackoffMs);
}

/** Begins a graceful stop. A leader hands over first. */
export function beginStop(core: Core): void {
  if (core.stop !== 'no') return;
  core.stop = 'asked';
  if (core.role.kind === 'leader')
    core.role.handOver = { deadlineMs: core.nowMs + core.options.fetchTimeoutMs, to: null };
}

/** A node that does not lead has nothing to hand over. */
export function pollStop(core: Core): void {
  if (core.stop !== 'asked' || core.role.kind === 'leader') return;
  if (core.role.kind !== 'resigned' || !core.role.stopping) completeStop(core);
}

function completeStop(core: Core): void {
  core.stop = 'done';
  core.outbox.emit({ kind: 'shutdownComplete' });
}
