/**
 * Keeps a follower and its leader together while a response needs longer than the timeouts to pass a slow link. A fetch
 * returns at least one batch, so a smaller fetch size alone is not enough.
 *
 * Invariants:
 * 1. Bytes in transit only postpone timeouts. They acknowledge no record and confirm no read.
 * 2. When the bytes stop, every timeout runs from the last of them.
 */
import { sometimes } from '../../base/coverage.ts';
import type { NodeId } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import { noteVoterHeard } from '../leadership.ts';
import type { RequestHead } from '../messages.ts';

/** At the receiver: a part of a response has arrived. All requests to that node wait behind it. */
export function onResponseArriving(core: Core, from: NodeId): void {
  const { role, nowMs, timeouts } = core;
  core.pending.postpone(from, nowMs + timeouts.requestMs);
  if (role.kind !== 'follower' || role.leaderId !== from) return;
  sometimes('raft: response arrives slowly');
  core.fetchSize.noteArriving(nowMs);
  role.silentSinceMs = nowMs;
  if (role.epochEnded) return;
  role.leaderLost = false;
  role.electionDeadlineMs = Number.POSITIVE_INFINITY;
  role.campaignReason = null;
}

/** At the leader: the sender of this fetch is still receiving the response, and cannot fetch again before it ends. */
export function onResponseInTransit(core: Core, { clusterId, epoch, replica: key, incarnationId }: RequestHead): void {
  const leader = core.role;
  if (leader.kind !== 'leader' || epoch !== core.epoch || clusterId !== core.options.clusterId) return;
  const replica = leader.replicas.of(key.id, key.directoryId);
  if (replica === undefined || (replica.incarnation !== null && replica.incarnation.id !== incarnationId)) return;
  if (replica.incarnation !== null) replica.incarnation.heardMs = core.nowMs;
  if (core.otherVoters.some((voter) => leader.replicas.ofVoter(voter) === replica))
    noteVoterHeard(core, leader, key.id);
}

/** Requests less from now on, in case the response was too large to arrive in time. */
export function onFetchTimeout(core: Core, leaderId: NodeId): void {
  if (core.fetchSize.noteTimeout()) reportReduced(core, leaderId, 'timeout');
}

/** Adapts the fetch size to the time that a response with this many bytes took. */
export function noteFetched(core: Core, leaderId: NodeId, bytes: number): void {
  if (core.fetchSize.noteResponse(bytes, core.nowMs)) reportReduced(core, leaderId, 'slow-link');
}

function reportReduced(core: Core, leaderId: NodeId, cause: 'timeout' | 'slow-link'): void {
  core.outbox.emit({ kind: 'fetchSizeReduced', leaderId, cause, maxBytes: core.fetchSize.bytes });
}
