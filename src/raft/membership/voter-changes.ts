/**
 * Adds and removes voters, one at a time (KIP-853), and transfers leadership.
 *
 * Invariants:
 * 1. Only a leader that knows what is committed begins a change, and only when the previous one is committed.
 * 2. A change adds or removes one voter, so that any two majorities before and after it share a voter.
 * 3. A replica becomes a voter only after it has caught up. No change begins unless a majority of the voters after it
 *    could commit it, as far as the leader has heard from them.
 * 4. A replica that an operator removed gets no vote until an operator adds it.
 * 5. A leader that removed itself leads until that is committed, does not count itself meanwhile, and then resigns.
 * 6. Without an operator, a voter loses its vote only if it is silent, and only to a replica with its id and address
 *    that has caught up.
 */
import { sometimes } from '../../base/coverage.ts';
import { type Failure, failure } from '../../base/error.ts';
import { isFeatureLevel, MAX_FEATURE_LEVEL } from '../../base/feature-level.ts';
import type { NodeId } from '../../base/ids.ts';
import { counted } from '../../base/text/sentences.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { Core } from '../core.ts';
import { preferredCandidates } from '../handover.ts';
import { type AppendResult, appendVoters, notLeading, type Refused, refused } from '../leadership.ts';
import { majorityOf } from '../majority.ts';
import type { ReplicaProgress } from '../replication/replica-progress.ts';
import type { Leader } from '../roles.ts';
import {
  isReachable,
  MAX_REMOVED,
  matches,
  type ReplicaKey,
  SUPPORTED_KRAFT_VERSIONS,
  sameEndpoints,
  type Voter,
  type VoterSet,
  voterWithId,
} from './voters.ts';

/** Adds one voter to the quorum, or removes one. */
export type VoterChange =
  | { readonly kind: 'add'; readonly voter: Voter & { readonly directoryId: Uuid } }
  | { readonly kind: 'remove'; readonly id: NodeId; readonly directoryId: Uuid };

/** The result of a change: its position in the log, or why it was rejected. With `dryRun`, nothing is appended. */
export type VoterChangeResult = AppendResult | { readonly kind: 'allowed' };

/** Begins a change. It is in effect at once, and final when the log is committed up to the end in the result. */
export function changeVoters(core: Core, change: VoterChange, dryRun: boolean): VoterChangeResult {
  const leader = core.role;
  if (leader.kind !== 'leader') return notLeading(core);
  const voters = after(core.voters, change);
  const problem = problemNow(core, leader) ?? problemOf(core, leader, change) ?? tooFewLive(core, leader, voters);
  if (problem !== null) return refused(problem);
  if (dryRun) return { kind: 'allowed' };
  sometimes(change.kind === 'add' ? 'raft: voter added' : 'raft: voter removed');
  return appendVoters(core, voters, removedAfter(core, change));
}

/**
 * A voter is removed with its directory in the log, whichever the operator named. While the log has none, no replica
 * with that id can rejoin by itself, because each may be the one that was meant (invariant 4).
 */
function removedAfter({ voters, log }: Core, change: VoterChange): readonly ReplicaKey[] {
  const { removed } = log.history;
  if (change.kind === 'add') return removed.filter((key) => !matches(key, change.voter));
  const key = { id: change.id, directoryId: voterWithId(voters, change.id)?.directoryId ?? null };
  const others = removed.filter((other) => other.id !== key.id || other.directoryId !== key.directoryId);
  return [...others, key].slice(-MAX_REMOVED);
}

/** Makes a replica that asks for it a voter, if nothing prevents this now. It will ask again. */
export function maybeAdmit(core: Core, leader: Leader, replica: ReplicaProgress): void {
  const { id, directoryId, endpoints } = replica;
  const { history } = core.log;
  if (history.removed.some((key) => matches(key, { id, directoryId }))) {
    sometimes('raft: removed voter wants its vote back');
    return;
  }
  const former = voterWithId(core.voters, id);
  if (former !== undefined) {
    maybeRemoveLostDisk(core, leader, former, replica);
    return;
  }
  const voter = { id, directoryId, endpoints, kraftVersion: SUPPORTED_KRAFT_VERSIONS };
  if (problemOfNew(core, leader, voter) !== null) return;
  if (changeVoters(core, { kind: 'add', voter }, false).kind === 'appended')
    sometimes('raft: voter has joined by itself');
}

/** Makes way for the same node on a new disk (invariant 6), which a later fetch then adds. */
function maybeRemoveLostDisk(core: Core, leader: Leader, former: Voter, replica: ReplicaProgress): void {
  const { id, directoryId } = former;
  if (directoryId === null || !sameEndpoints(former.endpoints, replica.endpoints)) return;
  // A new leader has heard from nobody yet.
  if (isLive(core, replica.firstFetchMs) || isVoterLive(core, leader, former)) return;
  if (problemOfProgress(core, leader, id, replica.directoryId) !== null) return;
  changeVoters(core, { kind: 'remove', id, directoryId }, false);
}

function after(voters: VoterSet, change: VoterChange): VoterSet {
  if (change.kind === 'remove') return voters.filter(({ id }) => id !== change.id);
  return [...voters, change.voter].sort((a, b) => a.id - b.id);
}

/** Why no change can begin now (invariant 1). */
function problemNow(core: Core, leader: Leader): Failure | null {
  const { history } = core.log;
  if (core.stop !== 'no') return failure('SHUTTING_DOWN', `node ${core.options.self.id} is stopping`);
  if (leader.handOver !== null)
    return failure('NOT_CONTROLLER', 'leadership is being handed over; ask the next leader');
  if (history.kraftVersion < 1)
    return failure(
      'UNSUPPORTED_VERSION',
      `kraft.version is ${history.kraftVersion}, but changing the voters needs level 1 or later`,
    );
  if (leader.highWatermark === null)
    return failure('REQUEST_TIMED_OUT', 'this leader does not know yet what is committed; try again in a moment');
  if ((history.votersOffset ?? -1) >= leader.highWatermark) {
    sometimes('raft: voter change refused, another is under way');
    return failure('REQUEST_TIMED_OUT', 'another change of the voters is not committed yet; try again when it is');
  }
  return null;
}

function problemOf(core: Core, leader: Leader, change: VoterChange): Failure | null {
  return change.kind === 'add' ? problemOfNew(core, leader, change.voter) : problemOfRemoval(core, change);
}

function problemOfNew(core: Core, leader: Leader, voter: Voter & { readonly directoryId: Uuid }): Failure | null {
  const { id, directoryId } = voter;
  const known = voterWithId(core.voters, id);
  if (known !== undefined && known.directoryId === directoryId)
    return failure('DUPLICATE_VOTER', `node ${id} with directory ${directoryId} is a voter already`);
  if (known !== undefined) {
    const what = `node ${id} is a voter with directory ${known.directoryId ?? 'not known yet'}, not ${directoryId}`;
    return failure('DUPLICATE_VOTER', `${what}; remove that voter first, or replace it`);
  }
  if (!isReachable(voter.endpoints))
    return failure(
      'INVALID_REQUEST',
      `node ${id} has no endpoint with a host and a port, so the voters could not reach it`,
    );
  const { kraftVersion } = core.log.history;
  const { min, max } = voter.kraftVersion;
  const range = `${min} to ${max}`;
  if (!isFeatureLevel(min) || !isFeatureLevel(max))
    return failure(
      'INVALID_REQUEST',
      `node ${id}: the kraft.version range ${range} is invalid; its ends must be from 0 to ${MAX_FEATURE_LEVEL}`,
    );
  if (kraftVersion < min || kraftVersion > max) {
    return failure(
      'INVALID_REQUEST',
      `node ${id} supports kraft.version ${range}, but the quorum is at ${kraftVersion}`,
    );
  }
  return problemOfProgress(core, leader, id, directoryId);
}

/** A new voter must have nearly the whole log. Otherwise the next commits might have to wait for it (invariant 3). */
function problemOfProgress(core: Core, leader: Leader, id: NodeId, directoryId: Uuid): Failure | null {
  const replica = leader.replicas.of(id, directoryId);
  const name = `node ${id} with directory ${directoryId}`;
  if (replica === undefined || !isLive(core, replica.lastFetchMs)) {
    const what = `${name} has not fetched from this leader recently`;
    return failure('REQUEST_TIMED_OUT', `${what}; start it, and add it once it follows (see quorum describe)`);
  }
  if (replica.lastCaughtUpMs === null || !isLive(core, replica.lastCaughtUpMs)) {
    const behind = core.log.end - (replica.endOffset ?? 0);
    return failure('REQUEST_TIMED_OUT', `${name} is ${counted(behind, 'record')} behind; add it once it has caught up`);
  }
  return null;
}

function problemOfRemoval(
  core: Core,
  { id, directoryId }: { readonly id: NodeId; readonly directoryId: Uuid },
): Failure | null {
  const known = voterWithId(core.voters, id);
  if (known === undefined) return failure('VOTER_NOT_FOUND', `node ${id} is not a voter`);
  if ((known.directoryId ?? directoryId) !== directoryId)
    return failure('VOTER_NOT_FOUND', `voter ${id} has directory ${known.directoryId}, not ${directoryId}`);
  if (core.voters.length === 1)
    return failure('VOTER_NOT_FOUND', `node ${id} is the only voter; add another one first`);
  return null;
}

/** Checks invariant 3. The message contains the numbers, so that the operator sees what is missing. */
function tooFewLive(core: Core, leader: Leader, voters: VoterSet): Failure | null {
  const live = voters.filter((voter) => isVoterLive(core, leader, voter));
  const needed = majorityOf(voters.length);
  if (live.length >= needed) return null;
  sometimes('raft: voter change refused, too few are live');
  const silent = voters.filter((voter) => !live.includes(voter)).map(({ id }) => id);
  const sum = `the new set of ${voters.length} voters needs ${needed} for a majority, but only ${live.length} are reachable`;
  return failure('UNSAFE_VOTER_CHANGE', `${sum} (unreachable: ${silent.join(', ')}), so nothing could be committed`);
}

function isVoterLive(core: Core, leader: Leader, voter: Voter): boolean {
  if (voter.id === core.options.self.id) return true;
  const replica = leader.replicas.ofVoter(voter);
  return replica !== undefined && isLive(core, replica.lastFetchMs);
}

function isLive(core: Core, atMs: number): boolean {
  return core.nowMs - atMs <= core.options.checkQuorumTimeoutMs;
}

/** The next leader, or why there is none. With `dryRun`, nothing else happens. */
export type TransferResult = { readonly kind: 'transfer'; readonly to: NodeId } | Refused;

/**
 * Transfers leadership to a voter (null: the one with the longest log), once it has all records and they are committed,
 * or time is up.
 */
export function transferLeadership(core: Core, to: NodeId | null, dryRun: boolean): TransferResult {
  const leader = core.role;
  const { self, fetchTimeoutMs } = core.options;
  if (leader.kind !== 'leader') return notLeading(core);
  if (core.stop !== 'no') return refused(failure('SHUTTING_DOWN', `node ${self.id} is stopping`));
  if (leader.handOver !== null)
    return refused(failure('NOT_CONTROLLER', 'leadership is being handed over already; ask the next leader'));
  if (core.otherVoters.length === 0) return refused(failure('INVALID_REQUEST', `node ${self.id} is the only voter`));
  const problem = to === null ? null : problemOfSuccessor(core, leader, to);
  if (problem !== null) return refused(problem);
  const next = to ?? bestSuccessor(core, leader);
  if (next === null) {
    const what = `no other voter has caught up with node ${self.id}, so leadership cannot be transferred`;
    return refused(failure('INELIGIBLE_REPLICA', `${what}; see quorum describe`));
  }
  if (!dryRun) {
    sometimes('raft: leadership is transferred');
    leader.handOver = { deadlineMs: core.nowMs + fetchTimeoutMs, to };
  }
  return { kind: 'transfer', to: next };
}

/** A voter that is behind would not be elected, and another one would lead instead. */
function problemOfSuccessor(core: Core, leader: Leader, to: NodeId): Failure | null {
  if (to === core.options.self.id) return failure('INVALID_REQUEST', `node ${to} is already the leader`);
  const voter = voterWithId(core.voters, to);
  if (voter === undefined) return failure('VOTER_NOT_FOUND', `node ${to} is not a voter`);
  if (!isVoterLive(core, leader, voter))
    return failure('INELIGIBLE_REPLICA', `node ${to} has not fetched recently, so it cannot take over`);
  if (hasCaughtUp(core, leader, voter)) return null;
  const behind = core.log.end - (leader.replicas.ofVoter(voter)?.endOffset ?? 0);
  return failure(
    'INELIGIBLE_REPLICA',
    `node ${to} is ${counted(behind, 'record')} behind: wait until it has caught up`,
  );
}

function bestSuccessor(core: Core, leader: Leader): NodeId | null {
  const able = preferredCandidates(core, leader).find(({ id }) => {
    const voter = voterWithId(core.voters, id);
    return voter !== undefined && isVoterLive(core, leader, voter) && hasCaughtUp(core, leader, voter);
  });
  return able?.id ?? null;
}

function hasCaughtUp(core: Core, leader: Leader, voter: Voter): boolean {
  const caughtUpMs = leader.replicas.ofVoter(voter)?.lastCaughtUpMs ?? null;
  return caughtUpMs !== null && isLive(core, caughtUpMs);
}
