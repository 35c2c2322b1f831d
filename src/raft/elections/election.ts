/**
 * Elections: pre-vote, vote, and the steps after winning or losing.
 *
 * Invariants:
 * 1. A node begins an epoch only after a majority said that it would vote for this node.
 * 2. A node's own vote counts only once it is durable.
 * 3. The time that a voter gives a candidate begins when its vote has left.
 */

import { sometimes } from '../../base/coverage.ts';
import type { NodeId } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import { mayBegin, noteVoter } from '../identity/first-leader.ts';
import { mustNotElect } from '../identity/forgetting.ts';
import { noteServedAnother } from '../identity/incarnations.ts';
import { beginLeadership } from '../leadership.ts';
import { processResponseHead } from '../message-checks.ts';
import type { VoteResponse } from '../messages.ts';
import { because } from '../role-change-reason.ts';
import type { Candidate, Prospective, Unattached } from '../roles.ts';
import { enterCandidate, enterProspective } from '../transitions.ts';
import { discover, nextDiscoveryMs } from './discovery.ts';
import { reportElectionStall, reportSlowElections } from './election-stall.ts';
import { endPreVote } from './pre-vote-end.ts';

/**
 * When to ask a voter again that may not know yet that the leader is gone. By default, this is before the next
 * candidate's turn.
 */
const IN_FLIGHT_GRACE_MS = 5;

export function pollUnattached(core: Core, role: Unattached): void {
  if (core.outbox.isHolding) return;
  if (role.electionDeadlineMs <= core.nowMs) enterProspective(core, because('no-leader', 'no leader found'));
  else discover(core, role);
}

export function deadlineOfUnattached(core: Core, role: Unattached): number {
  if (core.outbox.isHolding) return Number.POSITIVE_INFINITY;
  return Math.min(role.electionDeadlineMs, nextDiscoveryMs(core, role));
}

/** Releases the messages that waited for this version of the quorum state. */
export function onStatePersisted(core: Core, version: number): void {
  const { outbox, role, nowMs } = core;
  const wasHolding = outbox.isHolding;
  outbox.notePersisted(version);
  if (!wasHolding || outbox.isHolding) return;
  core.backoff.noteWriteEnded(nowMs);
  if (role.kind !== 'unattached' || core.quorumState.votedId === null) return;
  const decidedMs = nowMs + core.options.electionTimeoutMs + extraVoteMs(core);
  role.electionDeadlineMs = Math.max(role.electionDeadlineMs, decidedMs);
}

function extraVoteMs({ backoff, options }: Core): number {
  return backoff.extraVoteMs(options.electionTimeoutMs);
}

export function pollProspective(core: Core, role: Prospective): void {
  if (role.tally.isWon() && mayBegin(core, role) && !mustNotElect(core, core.log.end))
    enterCandidate(core, because('pre-vote-won', 'a majority would vote for this node'));
  else if (role.tally.isLost()) {
    sometimes('raft: pre-vote lost');
    loseProspective(core, role, 'no majority would vote for this node');
  } else if (role.deadlineMs <= core.nowMs) {
    sometimes('raft: pre-vote timed out');
    loseProspective(core, role, 'the pre-vote timed out');
  } else askForVotes(core, role);
}

function loseProspective(core: Core, role: Prospective, why: string): void {
  reportElectionStall(core, role);
  endPreVote(core, role, why, core.randomLostRoundDelayMs());
}

export function pollCandidate(core: Core, role: Candidate): void {
  if (!core.outbox.isDurable(role.ownVoteVersion)) return;
  if (role.deadlineMs === Number.POSITIVE_INFINITY) {
    role.deadlineMs = core.nowMs + core.randomElectionTimeoutMs() + extraVoteMs(core);
    role.tally.settle(core.options.self.id, 'granted');
  }
  if (role.tally.isWon()) {
    beginLeadership(core, role);
  } else if (role.deadlineMs <= core.nowMs) {
    sometimes('raft: election lost or timed out');
    reportSlowElections(core);
    enterProspective(core, because('election-lost', 'the election was lost or timed out'));
  } else {
    askForVotes(core, role);
  }
}

export function deadlineOfRound(role: Prospective | Candidate): number {
  if (role.deadlineMs === Number.POSITIVE_INFINITY) return role.deadlineMs;
  return Math.min(role.deadlineMs, role.tally.nextAskMs());
}

function askForVotes(core: Core, role: Prospective | Candidate): void {
  const last = core.log.last;
  for (const id of role.tally.due(core.nowMs)) {
    role.tally.noteAsked(id);
    const voter = core.otherVoters.find((other) => other.id === id);
    if (voter === undefined) continue;
    core.send(id, {
      ...core.requestHead(),
      kind: 'Vote',
      preVote: role.kind === 'prospective',
      voter: { id, directoryId: voter.directoryId },
      lastOffset: last.offset,
      lastOffsetEpoch: last.epoch,
      endpoints: core.options.endpoints,
    });
  }
}

export function onVoteResponse(core: Core, from: NodeId, response: VoteResponse): void {
  if (!processResponseHead(core, response)) return;
  noteVoter(core, from, response);
  const role = core.role;
  if (role.kind !== 'prospective' && role.kind !== 'candidate') return;
  if (response.error === 'DUPLICATE_INCARNATION') noteServedAnother(core, core.options.self.id);
  const granted =
    response.error === 'NONE' && response.voteGranted && response.preVote === (role.kind === 'prospective');
  if (!granted && response.error === 'NONE' && role.kind === 'prospective' && core.nowMs < role.asksAgainUntilMs) {
    sometimes('raft: pre-vote asked for again, the leader seems gone');
    role.tally.askAgain(from, core.nowMs + IN_FLIGHT_GRACE_MS);
    return;
  }
  role.tally.settle(from, granted ? 'granted' : 'rejected');
  if (role.kind === 'candidate') noticeLoss(core, role);
}

/** A candidate that cannot win gives up soon, instead of waiting for its timeout. */
function noticeLoss(core: Core, role: Candidate): void {
  if (!role.tally.isLost() || role.noticedLoss) return;
  role.noticedLoss = true;
  sometimes('raft: candidate sees that it cannot win');
  role.deadlineMs = Math.min(role.deadlineMs, core.nowMs + core.randomLostRoundDelayMs());
}

/** A silent voter may still be flushing its vote, so the election is not lost yet. */
export function onVoteTimeout(core: Core, role: Candidate, to: NodeId): void {
  role.tally.askAgain(to, core.nowMs);
}

/** A failed request counts at once in a pre-vote, because the next round comes soon. A candidate keeps asking. */
export function onVoteFailed(core: Core, to: NodeId): void {
  const role = core.role;
  if (role.kind === 'prospective') role.tally.noteFailed(to, Number.POSITIVE_INFINITY);
  if (role.kind !== 'candidate') return;
  role.tally.noteFailed(to, core.nowMs + core.options.retryBackoffMs);
  noticeLoss(core, role);
}
