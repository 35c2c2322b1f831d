/**
 * Transfers a snapshot to a follower that needs records which the leader's log no longer has. The follower pulls the
 * file in parts, as it pulls the log. The drivers on both sides handle the bytes.
 *
 * Invariants:
 * 1. A follower requests one part at a time, and the next one only when the driver has processed the previous one.
 * 2. It accepts only the requested part of the requested snapshot.
 * 3. A snapshot replaces the log only if the log does not contain everything in it, and never at a leader.
 */
import { assert } from '../../base/assert.ts';
import { sometimes } from '../../base/coverage.ts';
import { compareOffsetAndEpoch, type OffsetAndEpoch } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import type { ReplyTo } from '../events.ts';
import { claimIncarnation } from '../identity/incarnations.ts';
import { noteVoterHeard } from '../leadership.ts';
import type { PlacedControlRecord } from '../membership/voter-history.ts';
import { processResponseHead } from '../message-checks.ts';
import type { FetchSnapshotRequest, FetchSnapshotResponse } from '../messages.ts';
import type { Follower, Leader } from '../roles.ts';
import { leads } from './fetch-serving.ts';
import { noteServed, onFetchFailed, refusedByLeader } from './follower.ts';
import { noteFetched } from './slow-links.ts';

// --- the leader's side -----------------------------------------------------------------------------------------------

export function handleFetchSnapshot(core: Core, replyTo: ReplyTo, request: FetchSnapshotRequest): void {
  if (request.maxBytes <= 0 || request.position < 0) core.refuse(replyTo, request, 'INVALID_REQUEST');
  else if (leads(core, replyTo, request)) serveSnapshot(core, core.role, replyTo, request);
}

function serveSnapshot(core: Core, leader: Leader, replyTo: ReplyTo, request: FetchSnapshotRequest): void {
  const { id, directoryId } = request.replica;
  const { voters, nowMs, options } = core;
  const isVoter = leader.replicas.claimVoter(voters, id, directoryId);
  const replica = leader.replicas.contact(voters, id, directoryId, nowMs);
  if (replica === null) {
    core.limiters.observers.noteRefused();
    core.refuse(replyTo, request, 'OVERLOADED');
    return;
  }
  if (!claimIncarnation(core, replica, request)) {
    core.refuse(replyTo, request, 'DUPLICATE_INCARNATION');
    return;
  }
  replica.lastFetchMs = nowMs;
  if (isVoter) noteVoterHeard(core, leader, id);
  const { snapshotId, position } = request;
  // The bootstrap snapshot is local to this node, and is never served.
  if (snapshotId.offset === 0) {
    core.refuse(replyTo, request, 'SNAPSHOT_NOT_FOUND');
    return;
  }
  const maxBytes = Math.min(request.maxBytes, options.maxFetchBytes);
  const content = { kind: 'slice', snapshotId, position, maxBytes } as const;
  core.respond(replyTo, { ...core.responseHead('NONE'), kind: 'FetchSnapshot', content });
}

// --- the follower's side ---------------------------------------------------------------------------------------------

/** The driver is ready for the bytes from `position` on. */
export function receiveFrom({ role }: Core, snapshotId: OffsetAndEpoch, position: number): void {
  if (role.kind !== 'follower' || role.receiving === null) return;
  if (compareOffsetAndEpoch(role.receiving.id, snapshotId) === 0) role.receiving.nextPosition = position;
}

/** Requests the next part, if one is wanted. */
export function pollReceiving(core: Core, role: Follower): void {
  const { receiving } = role;
  if (receiving === null || receiving.nextPosition === null) return;
  if (core.pending.isFetching || role.retryAtMs > core.nowMs) return;
  core.fetchSize.noteSent(core.nowMs);
  core.send(role.leaderId, {
    ...core.requestHead(),
    kind: 'FetchSnapshot',
    snapshotId: receiving.id,
    position: receiving.nextPosition,
    maxBytes: core.fetchSize.bytes,
  });
}

export function onFetchSnapshotResponse(core: Core, role: Follower, response: FetchSnapshotResponse): void {
  const isOfEpoch = processResponseHead(core, response);
  if (core.role !== role) return;
  const { receiving } = role;
  const { content } = response;
  if (!isOfEpoch || response.error !== 'NONE') {
    if (response.error === 'SNAPSHOT_NOT_FOUND' || response.error === 'POSITION_OUT_OF_RANGE') {
      sometimes('raft: snapshot is gone at the leader');
      // The leader has a newer snapshot by now, or its log again has the records that come next.
      role.receiving = null;
    }
    refusedByLeader(core, role, response);
    return;
  }
  const isAsked =
    receiving !== null &&
    content.kind === 'bytes' &&
    compareOffsetAndEpoch(content.snapshotId, receiving.id) === 0 &&
    content.position === receiving.nextPosition;
  if (!isAsked) {
    onFetchFailed(core, role);
    return;
  }
  noteServed(core, role);
  receiving.nextPosition = null;
  const { snapshotId, position, sizeBytes, bytes } = content;
  noteFetched(core, role.leaderId, bytes.length);
  core.outbox.emit({ kind: 'snapshotBytes', snapshotId, position, sizeBytes, bytes });
}

/** The driver gives the transfer up: fetch again after a pause. */
export function abandonReceiving(core: Core): void {
  const { role } = core;
  if (role.kind !== 'follower' || role.receiving === null) return;
  role.receiving = null;
  onFetchFailed(core, role);
}

/**
 * Notes that the snapshot is complete and durable. Returns the new generation of the log, which the snapshot replaced:
 * it is empty and begins at the end of the snapshot. Returns null if the log has everything in the snapshot by now, and
 * stays.
 */
export function takeSnapshot(
  core: Core,
  snapshotId: OffsetAndEpoch,
  controlRecords: readonly PlacedControlRecord[],
): number | null {
  const { role, log } = core;
  if (role.kind === 'follower' && role.receiving !== null) {
    role.receiving = null;
    role.retryAtMs = core.nowMs;
  }
  if (log.holds(snapshotId)) {
    sometimes('raft: log has overtaken a snapshot');
    return null;
  }
  assert(
    role.kind !== 'leader',
    `snapshot-transfer invariant 3: a leader cannot replace its log with the snapshot at ${snapshotId.offset}`,
  );
  const committed = core.highWatermark ?? 0;
  assert(
    snapshotId.offset >= committed,
    `snapshot-transfer invariant 3: the snapshot at ${snapshotId.offset} is below the committed offset ${committed}`,
  );
  sometimes('raft: snapshot has replaced the log');
  log.resetTo(snapshotId, controlRecords);
  core.raiseHighWatermark(snapshotId.offset);
  return log.generation;
}
