/**
 * Keeps two logs under one cluster id apart. When a majority of the voters has lost its directories and was formatted
 * again, it may form the cluster again. Then a controller with the old log may return. The two logs never mix: neither
 * side truncates the other's log, votes for it or counts it.
 *
 * Invariants:
 * 1. A leader's log names every directory that a committed record has ever named as a voter's, among the voters or the
 *    removed voters. A follower that knows any other directory has a different log, and is not served.
 * 2. A follower that is rejected for this reason leaves that leader, and keeps its log unchanged.
 */
import { sometimes } from '../../base/coverage.ts';
import type { Epoch, NodeId } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import type { ReplyTo } from '../events.ts';
import { keyOf, MAX_REMOVED, matches, type ReplicaKey, voterWithId } from '../membership/voters.ts';
import type { RaftRequest } from '../messages.ts';
import { because } from '../role-change-reason.ts';
import type { Follower } from '../roles.ts';
import { enterUnattached } from '../transitions.ts';

/** The page that tells operators what to do. */
export const WHAT_TO_DO = 'docs/disaster.md, "A majority was emptied"';

/** The voters with their directories, from the newest record that is known to be committed. */
export function committedVoters(core: Core): readonly ReplicaKey[] {
  const { log } = core;
  const committed = Math.max(core.highWatermark ?? 0, log.minCommittedOffset);
  return log.history
    .writtenBefore(committed)
    .filter(({ directoryId }) => directoryId !== null)
    .map(keyOf);
}

/**
 * Whether this log has never named the directory as that voter's. Certain only if all committed records are here
 * (invariant 1).
 */
export function isUnheardOf(core: Core, { id, directoryId }: ReplicaKey): boolean {
  const { voters, removed } = core.log.history;
  // The oldest removed voters are forgotten.
  if (core.log.end === 0 || directoryId === null || removed.length >= MAX_REMOVED) return false;
  const isVoter = voters.some((voter) => voter.id === id && voter.directoryId === directoryId);
  return !isVoter && !removed.some((key) => matches(key, { id, directoryId }));
}

/**
 * Rejects a request from a cluster that was formed again, and returns true if it did: its sender has a voter's id but
 * another directory, and does not know the directory that votes here. Pre-votes of empty nodes are exempt; they are
 * refused in the usual way.
 */
export function rejectIfFromAnotherLog(
  core: Core,
  replyTo: ReplyTo,
  request: RaftRequest,
  intended: ReplicaKey | null,
): boolean {
  if (intended === null || intended.directoryId !== null || committedVoters(core).length === 0) return false;
  if (request.kind === 'Vote' && request.preVote && request.lastOffset === 0) return false;
  const { id, directoryId } = request.replica;
  const { self } = core.options;
  const known = voterWithId(core.voters, id)?.directoryId ?? directoryId;
  if (known === directoryId || voterWithId(core.voters, self.id)?.directoryId !== self.directoryId) return false;
  sometimes('raft: request of a cluster that was formed again refused');
  if (request.kind === 'BeginQuorumEpoch') core.foreignLeader = { id, epoch: request.epoch };
  refuseAnotherLog(core, replyTo, request);
  return true;
}

export function refuseAnotherLog(core: Core, replyTo: ReplyTo, request: RaftRequest): void {
  core.refuse(replyTo, request, 'INVALID_VOTER_KEY');
  const what =
    'it has a different log with the same cluster id: one of the two clusters was formed again on empty directories';
  const why = `${what}. Neither cluster changes the other. Topics that are missing in one may be in the other: ${WHAT_TO_DO}`;
  core.reportRefused(request, why);
}

/** Whether this node is known to lead another log. */
export function isForeignLeader({ foreignLeader }: Core, id: NodeId, epoch: Epoch): boolean {
  return foreignLeader !== null && foreignLeader.id === id && foreignLeader.epoch === epoch;
}

/** Leaves a leader that has another log (invariant 2). */
export function leaveForeignLeader(core: Core, role: Follower): void {
  sometimes('raft: leader of another log left');
  core.foreignLeader = { id: role.leaderId, epoch: core.epoch };
  const why = `leader ${role.leaderId} has a different log with the same cluster id`;
  enterUnattached(core, core.quorumState, because('foreign-leader', why));
}
