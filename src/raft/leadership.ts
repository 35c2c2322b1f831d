/**
 * Leads an epoch: appends records, counts what is committed, and stays in touch with a majority.
 *
 * Invariants:
 * 1. The first batch of an epoch is its LeaderChange. A leader appends only in its own epoch.
 * 2. The leader's own end counts only as far as it is flushed, and only if the leader is a voter.
 * 3. The voter set changes one step at a time: only when the previous change is committed and the high watermark is
 *    known.
 * 4. Nothing follows the first records of an epoch before they are committed. So the log itself shows that they are.
 */

import { assert, broken } from '../base/assert.ts';
import { sometimes } from '../base/coverage.ts';
import { type Failure, failure } from '../base/error.ts';
import { type Epoch, type NodeId, type Offset, ZERO_OFFSET } from '../base/ids.ts';
import type { Core } from './core.ts';
import type { BatchDraft, BatchToAppend } from './events.ts';
import { resign } from './handover.ts';
import { majorityOf } from './majority.ts';
import { maybeProbeAddress, noteLeaderReached, provenEndpoints } from './membership/voter-addresses.ts';
import { keyOf, type ReplicaKey, sameEndpoints, type Voter, type VoterSet, voterWithId } from './membership/voters.ts';
import type { FetchRequest } from './messages.ts';
import { ReadRounds } from './reads/read-rounds.ts';
import type { ControlRecord } from './records.ts';
import { nextHighWatermark } from './replication/high-watermark.ts';
import { ParkedRequests } from './replication/parked-requests.ts';
import { type ReplicaProgress, ReplicaTable } from './replication/replica-progress.ts';
import { UncommittedTail } from './replication/uncommitted-tail.ts';
import { because } from './role-change-reason.ts';
import type { Candidate, Leader } from './roles.ts';
import { enterLeader } from './transitions.ts';

/** The result of appending a draft. */
export type AppendResult =
  | { readonly kind: 'appended'; readonly baseOffset: Offset; readonly endOffset: Offset; readonly epoch: Epoch }
  | Refused;

export type Refused = { readonly kind: 'refused'; readonly failure: Failure };

/** Begins leadership after a won election. */
export function beginLeadership(core: Core, candidate: Candidate): void {
  const { options, nowMs } = core;
  const granting = candidate.tally.granted();
  const leader: Leader = {
    kind: 'leader',
    epochStartOffset: core.log.end,
    highWatermark: null,
    replicas: new ReplicaTable(options),
    parked: new ParkedRequests(),
    tail: new UncommittedTail(),
    reads: new ReadRounds(),
    readOffsets: new ParkedRequests(),
    heardOf: new Set(),
    majorityHeardMs: nowMs,
    announceAtMs: nowMs,
    allFetchUntilMs: nowMs,
    hasMoved: core.log.history.hasMoved(options.self.id, options.endpoints),
    reachedAt: new Map(),
    probeAtMs: new Map(),
    handOver: null,
  };
  const voters = core.voters.map(keyOf);
  const grantingVoters = voters.filter((voter) => granting.includes(voter.id));
  enterLeader(core, leader, because('election-won', `elected by ${granting.join(', ')}`));
  const change: ControlRecord = { kind: 'LeaderChange', leaderId: options.self.id, voters, grantingVoters };
  appendControl(core, [change, ...ownVoterRecords(core, leader)]);
}

/**
 * Writes the voter set into the log if it came from the bootstrap snapshot, or no longer describes this node correctly.
 */
function ownVoterRecords(core: Core, leader: Leader): ControlRecord[] {
  const { history } = core.log;
  const { self, endpoints: configured } = core.options;
  const own = voterWithId(history.voters, self.id);
  if (own === undefined || history.kraftVersion < 1) return [];
  const endpoints = core.hasOtherVoters ? provenEndpoints(leader, own, configured) : configured;
  const isCurrent = own.directoryId === self.directoryId && sameEndpoints(own.endpoints, endpoints);
  if (history.votersOffset !== -1 && isCurrent) return [];
  const current = { ...own, directoryId: self.directoryId, endpoints };
  const voters = history.voters.map((voter) => (voter.id === self.id ? current : voter));
  return [
    { kind: 'KRaftVersion', kraftVersion: history.kraftVersion },
    { kind: 'Voters', voters, removed: history.removed },
  ];
}

function appendControl(core: Core, records: readonly ControlRecord[]): void {
  const baseOffset = core.log.end;
  const endOffset = (baseOffset + records.length) as Offset;
  appendBatch(core, { kind: 'control', baseOffset, endOffset, epoch: core.epoch, records });
}

/** Appends a new voter set, in effect at once. The caller has checked that this is allowed (invariant 3). */
export function appendVoters(
  core: Core,
  voters: VoterSet,
  removed: readonly ReplicaKey[] = core.log.history.removed,
): AppendResult {
  const { role } = core;
  const baseOffset = core.log.end;
  // The leader now needs fetches from a different majority. As a sole voter it needed none, so the timer starts now.
  if (role.kind === 'leader') restartCheckQuorum(core, role);
  appendControl(core, [{ kind: 'Voters', voters, removed }]);
  // The voters that stay may be a majority of the new set, and need not confirm the round again.
  if (role.kind === 'leader') confirmReads(core, role);
  return { kind: 'appended', baseOffset, endOffset: core.log.end, epoch: core.epoch };
}

function appendBatch(core: Core, batch: BatchToAppend): void {
  assert(
    batch.epoch === core.epoch && core.role.kind === 'leader',
    'leadership invariant 1: cannot append outside the epoch of this leader',
  );
  core.log.append(batch);
  core.outbox.emit({ kind: 'append', batch });
}

/** Appends a draft to the log, or returns why it cannot. */
export function append(core: Core, draft: BatchDraft): AppendResult {
  const leader = core.role;
  if (leader.kind !== 'leader') return notLeading(core);
  const problem = problemWith(core, leader, draft);
  if (problem !== null) return refused(problem);
  const baseOffset = core.log.end;
  const endOffset = (baseOffset + draft.offsetSpan) as Offset;
  const { epoch } = core;
  appendBatch(core, { kind: 'draft', baseOffset, endOffset, epoch, draft });
  leader.tail.add(endOffset, draft.payload.length);
  return { kind: 'appended', baseOffset, endOffset, epoch };
}

function problemWith(core: Core, leader: Leader, draft: BatchDraft): Failure | null {
  const { maxBatchBytes, maxBatchOffsets, maxUncommittedBytes } = core.options;
  const bytes = draft.payload.length;
  const span = draft.offsetSpan;
  if (!Number.isInteger(span) || span <= 0) broken(`leadership: a batch cannot span ${span} offsets`);
  if (core.stop !== 'no') return failure('SHUTTING_DOWN', `node ${core.options.self.id} is stopping`);
  if (leader.handOver !== null) return failure('NOT_CONTROLLER', 'leadership is being handed over');
  if (leader.highWatermark === null) return failure('NOT_CONTROLLER', 'no record of this epoch is committed yet');
  if (bytes > maxBatchBytes) {
    return failure('RECORD_TOO_LARGE', `a batch of ${bytes} bytes is above the limit of ${maxBatchBytes}`);
  }
  if (span > maxBatchOffsets) {
    return failure('RECORD_TOO_LARGE', `a batch of ${span} offsets is above the limit of ${maxBatchOffsets}`);
  }
  if (leader.tail.bytes + bytes > maxUncommittedBytes) {
    sometimes('raft: append refused, uncommitted tail full');
    const waiting = `${leader.tail.bytes} bytes wait for a majority, the limit is ${maxUncommittedBytes}`;
    return failure('UNCOMMITTED_TAIL_FULL', `${waiting}; try again when the quorum has caught up`);
  }
  return null;
}

export function notLeading({ options, epoch }: Core): Refused {
  return refused(failure('NOT_CONTROLLER', `node ${options.self.id} does not lead epoch ${epoch}`));
}

export function refused(why: Failure): Refused {
  return { kind: 'refused', failure: why };
}

/** Recalculates the high watermark from what the voters have flushed. */
export function advanceHighWatermark(core: Core, leader: Leader): void {
  const flushedEnds = core.voters.map((voter) => flushedEndOf(core, leader, voter));
  const next = nextHighWatermark(leader.highWatermark, leader.epochStartOffset, flushedEnds);
  if (next === null || next === leader.highWatermark) return;
  leader.highWatermark = next;
  core.backoff.noteLeader();
  leader.tail.release(next);
  core.raiseHighWatermark(next);
}

function flushedEndOf(core: Core, leader: Leader, voter: Voter): Offset {
  if (voter.id === core.options.self.id) return core.isVoter ? core.log.durableEnd : ZERO_OFFSET;
  return leader.replicas.ofVoter(voter)?.endOffset ?? ZERO_OFFSET;
}

/** Notes a fetch from a voter. Fetches from a majority show that the leader is not isolated. */
export function noteVoterHeard(core: Core, leader: Leader, id: NodeId): void {
  leader.heardOf.add(id);
  const others = majorityOf(core.voters.length) - (core.isVoter ? 1 : 0);
  if (leader.heardOf.size < others) return;
  core.timeouts.noteDelay(leader.majorityHeardMs + core.options.fetchMaxWaitMs, core.nowMs);
  restartCheckQuorum(core, leader);
}

/**
 * Begins a round for a read that was just answered from this leader's state. The response may be sent once the round is
 * confirmed: by then a majority has confirmed, after this read, that it knows of no newer leader.
 */
export function beginRead(core: Core): number {
  const leader = core.role;
  if (leader.kind !== 'leader') return Number.POSITIVE_INFINITY;
  const round = leader.reads.open();
  confirmReads(core, leader);
  return round;
}

/** Recalculates which rounds a majority has confirmed. */
export function confirmReads(core: Core, leader: Leader): void {
  const before = leader.reads.confirmed;
  const voters = core.voters.map((voter) => voter.id);
  const confirmed = leader.reads.count(voters, core.options.self.id);
  if (confirmed > before) core.outbox.emit({ kind: 'readsConfirmed', round: confirmed });
}

function restartCheckQuorum(core: Core, leader: Leader): void {
  leader.heardOf.clear();
  leader.majorityHeardMs = core.nowMs;
}

function checkQuorumDeadlineMs(core: Core, leader: Leader): number {
  return leader.majorityHeardMs + core.timeouts.checkQuorumMs;
}

/** At a voter's fetch: records its directory id on first contact, and new endpoints of it or of the leader. */
export function maybeRecordVoter(core: Core, leader: Leader, request: FetchRequest): void {
  const { history } = core.log;
  const voter = voterWithId(history.voters, request.replica.id);
  if (voter === undefined || history.kraftVersion < 1 || core.stop !== 'no' || leader.handOver !== null) return;
  const own = voterWithId(history.voters, core.options.self.id);
  if (own !== undefined && !sameEndpoints(own.endpoints, core.options.endpoints)) {
    noteLeaderReached(core, leader, request);
    maybeReplaceVoter(core, leader, own, { ...own, endpoints: provenEndpoints(leader, own, core.options.endpoints) });
  }
  if (voter.directoryId !== null && sameEndpoints(voter.endpoints, request.endpoints)) return;
  maybeProbeAddress(core, leader, voter, request);
  const endpoints = provenEndpoints(leader, voter, request.endpoints);
  maybeReplaceVoter(core, leader, voter, { ...voter, directoryId: request.replica.directoryId, endpoints });
}

/** While another change is not committed, this one is left to a later fetch (invariant 3). */
function maybeReplaceVoter(core: Core, leader: Leader, voter: Voter, current: Voter): void {
  const { history } = core.log;
  if (voter.directoryId === current.directoryId && sameEndpoints(voter.endpoints, current.endpoints)) return;
  if (leader.highWatermark === null || (history.votersOffset ?? -1) >= leader.highWatermark) return;
  const voters = history.voters.map((other) => (other.id === voter.id ? current : other));
  sometimes('raft: disk of a voter recorded');
  appendVoters(core, voters);
}

export function pollLeader(core: Core, leader: Leader): void {
  if (core.hasOtherVoters && checkQuorumDeadlineMs(core, leader) <= core.nowMs) {
    sometimes('raft: leader without a majority resigns');
    const reason = because('no-majority', 'no majority of the voters has fetched in time');
    resign(core, leader, reason, core.stop !== 'no');
    return;
  }
  if (leader.handOver !== null) {
    const isDone = leader.highWatermark === core.log.end && !isBehind(core, leader, leader.handOver.to);
    if (isDone || leader.handOver.deadlineMs <= core.nowMs) {
      sometimes(isDone ? 'raft: stopping leader has committed all' : 'raft: stopping leader gives up on its tail');
      const when = isDone ? 'everything is committed' : 'the wait for uncommitted records timed out';
      const reason =
        core.stop === 'no'
          ? because('leadership-transferred', `handing over, ${when}`)
          : because('shutdown', `stopping, ${when}`);
      resign(core, leader, reason, core.stop !== 'no');
      return;
    }
  }
  if (!core.isVoter && (leader.highWatermark ?? 0) > (core.log.history.votersOffset ?? 0)) {
    sometimes('raft: leader has removed itself');
    resign(core, leader, because('no-voter', 'no longer a voter'), core.stop !== 'no');
    return;
  }
  if (leader.announceAtMs <= core.nowMs) announce(core, leader);
}

/** A chosen successor that lacks records would lose the election to another voter. */
function isBehind(core: Core, leader: Leader, successor: NodeId | null): boolean {
  const voter = successor === null ? undefined : voterWithId(core.voters, successor);
  return voter !== undefined && flushedEndOf(core, leader, voter) < core.log.end;
}

export function deadlineOfLeader(core: Core, leader: Leader): number {
  const handOverMs = leader.handOver?.deadlineMs ?? Number.POSITIVE_INFINITY;
  const parkedMs = Math.min(leader.parked.earliestDeadlineMs(), leader.readOffsets.earliestDeadlineMs());
  if (!core.hasOtherVoters) {
    const announceAtMs = leader.hasMoved ? leader.announceAtMs : Number.POSITIVE_INFINITY;
    return Math.min(handOverMs, parkedMs, announceAtMs);
  }
  const announceAtMs = Math.max(leader.announceAtMs, leader.allFetchUntilMs);
  return Math.min(handOverMs, parkedMs, checkQuorumDeadlineMs(core, leader), announceAtMs);
}

/** Announces the leader to voters that did not fetch recently. */
function announce(core: Core, leader: Leader): void {
  leader.announceAtMs = core.nowMs + core.options.beginQuorumEpochIntervalMs;
  leader.allFetchUntilMs = core.nowMs + core.options.fetchTimeoutMs;
  for (const voter of core.otherVoters) {
    const progress = leader.replicas.ofVoter(voter);
    leader.allFetchUntilMs = Math.min(leader.allFetchUntilMs, fetchesUntilMs(core, progress));
    announceTo(core, keyOf(voter), progress);
  }
  if (leader.hasMoved && !core.hasOtherVoters) announceToObservers(core, leader);
}

/**
 * Observers learn the leader's address from other voters. A sole voter that has moved must tell them itself, so it
 * announces itself to the controllers of its configuration. KRaft does not do this.
 */
function announceToObservers(core: Core, leader: Leader): void {
  const observers = leader.replicas.observers(core.voters, core.nowMs);
  for (const { id } of core.options.bootstrapPeers) {
    // A bootstrap server has a negative id in place of its own, and would reject a request that names it so.
    if (id < 0 || id === core.options.self.id) continue;
    const progress = observers.findLast((observer) => observer.id === id);
    announceTo(core, { id, directoryId: null }, progress);
  }
}

/** When a replica no longer counts as fetching, unless it fetches again. */
function fetchesUntilMs(core: Core, progress: ReplicaProgress | undefined): number {
  return progress === undefined ? core.nowMs : progress.lastFetchMs + core.options.fetchTimeoutMs;
}

function announceTo(core: Core, replica: ReplicaKey, progress: ReplicaProgress | undefined): void {
  if (core.nowMs < fetchesUntilMs(core, progress) || core.pending.isWaitingFor(replica.id)) return;
  core.send(replica.id, {
    ...core.requestHead(),
    kind: 'BeginQuorumEpoch',
    voter: replica,
    leaderEndpoints: core.options.endpoints,
  });
}
