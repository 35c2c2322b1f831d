/**
 * Elects the first leader of a cluster. An empty voter cannot tell a new cluster from a lost disk that was formatted
 * again, and a majority of empty voters would form the cluster again. So an empty voter asks the others first.
 *
 * Invariants:
 * 1. An empty voter begins an epoch only when each other voter has said that it is empty too, or has been silent for
 *    `firstLeaderWaitMs`.
 * 2. While it knows of a log with committed records, it begins no epoch, and does not vote for another empty voter.
 */
import { sometimes } from '../../base/coverage.ts';
import type { NodeId, OffsetAndEpoch } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import type { RaftRequest, VoteRequest, VoteResponse } from '../messages.ts';
import type { Prospective } from '../roles.ts';

/** Voters report the end of their log whenever they look for the leader or ask for a vote. */
export function noteLogOf(core: Core, request: RaftRequest): void {
  const { id } = request.replica;
  if (core.log.end > 0 || !core.otherVoters.some((voter) => voter.id === id)) return;
  const end = endReportedBy(request);
  const isCommitted = request.kind === 'Fetch' && request.committedVoters.length > 0;
  if (end !== null) core.otherLogs.noteEnd(id, end, isCommitted, core.nowMs);
}

function endReportedBy(request: RaftRequest): OffsetAndEpoch | null {
  if (request.kind === 'Vote') return { offset: request.lastOffset, epoch: request.lastOffsetEpoch };
  return request.kind === 'Fetch' ? { offset: request.fetchOffset, epoch: request.lastFetchedEpoch } : null;
}

/** Notes what the response to a pre-vote says about the voter. */
export function noteVoter(core: Core, from: NodeId, { error, preVote, voteGranted }: VoteResponse): void {
  if (error === 'INVALID_VOTER_KEY') core.otherLogs.onOtherDisks.add(from);
  else core.otherLogs.onOtherDisks.delete(from);
  if (core.log.end === 0 && error === 'NONE' && preVote && !voteGranted) core.otherLogs.noteRefusal(from, core.nowMs);
}

/** Whether a majority of pre-votes is enough to begin an epoch (invariants 1 and 2). */
export function mayBegin(core: Core, role: Prospective): boolean {
  if (core.log.end > 0) return true;
  if (core.otherLogs.committed() !== null) return false;
  const unheard = votersUnheard(core, role);
  if (unheard.length === 0) return true;
  // Elapsed time alone does not prove silence, because this process may have been paused. So each voter has this round
  // to answer.
  if (role.deadlineMs > core.nowMs) return false;
  const isOver = unheard.every((id) => core.nowMs - core.otherLogs.quietSinceMs(id) >= core.options.firstLeaderWaitMs);
  if (isOver) sometimes('raft: first leader without word of every voter');
  return isOver;
}

/** The other voters that have not said that they are empty. */
export function votersUnheard(core: Core, { tally }: Prospective): NodeId[] {
  const granted = tally.granted();
  const ids = core.otherVoters.map(({ id }) => id);
  return ids.filter((id) => !granted.includes(id) && !core.otherLogs.isEmpty(id));
}

/** Whether an empty candidate would lead although this cluster already has a log (invariant 2). */
export function wouldForget(core: Core, { lastOffset }: VoteRequest): boolean {
  if (lastOffset > 0 || core.log.end > 0 || core.otherLogs.committed() === null) return false;
  sometimes('raft: vote denied, there is a log of this cluster');
  return true;
}
