/**
 * Reads at followers. A follower asks its leader, once for all waiting reads, up to which offset it must have
 * applied the log before it may answer them. The leader confirms its response like its own reads.
 *
 * Invariants:
 * 1. The leader notes the offset and begins the round after the request arrived, and after a record of this epoch is
 *    committed. So everything that was acknowledged before is below the offset.
 * 2. The leader sends the offset only when its round is confirmed.
 */
import { sometimes } from '../../base/coverage.ts';
import type { Core } from '../core.ts';
import type { ReplyTo } from '../events.ts';
import { beginRead } from '../leadership.ts';
import { processResponseHead } from '../message-checks.ts';
import type { ReadOffsetRequest, ReadOffsetResponse } from '../messages.ts';
import { leads } from '../replication/fetch-serving.ts';
import type { ParkedReadOffset } from '../replication/parked-requests.ts';
import { replicaName } from '../replication/replica-progress.ts';
import type { Leader } from '../roles.ts';

/** At the leader: takes a request, which {@link respondToReadOffsets} answers. */
export function handleReadOffset(core: Core, replyTo: ReplyTo, request: ReadOffsetRequest): void {
  if (!leads(core, replyTo, request)) return;
  const { readOffsets } = core.role;
  const name = replicaName(request.replica.id, request.replica.directoryId);
  if (!readOffsets.has(name) && !core.limiters.readOffsets.tryAdmit(readOffsets.size)) {
    core.refuse(replyTo, request, 'OVERLOADED');
    return;
  }
  const deadlineMs = core.nowMs + core.timeouts.requestMs;
  const older = readOffsets.park({ replica: name, replyTo, request, deadlineMs, proof: null });
  if (older !== undefined) core.refuse(older.replyTo, older.request, 'REQUEST_TIMED_OUT');
}

/**
 * At the leader: answers requests that are confirmed by now (invariants 1 and 2), and rejects those whose time is up.
 */
export function respondToReadOffsets(core: Core, leader: Leader): void {
  const { highWatermark, readOffsets } = leader;
  if (readOffsets.size === 0) return;
  const due = readOffsets.takeIf((request) => {
    if (request.proof === null && highWatermark !== null)
      request.proof = { offset: highWatermark, round: beginRead(core) };
    return isProven(leader, request) || request.deadlineMs <= core.nowMs;
  });
  for (const parked of due) {
    const { replyTo, request, proof } = parked;
    if (proof === null || !isProven(leader, parked)) core.refuse(replyTo, request, 'REQUEST_TIMED_OUT');
    else core.respond(replyTo, { ...core.responseHead('NONE'), kind: 'ReadOffset', readOffset: proof.offset });
  }
}

function isProven(leader: Leader, { proof }: ParkedReadOffset): boolean {
  return proof !== null && proof.round <= leader.reads.confirmed;
}

/** At a follower: asks the leader; the effect `readOffset` follows. Returns false if there is no leader to ask. */
export function askReadOffset(core: Core): boolean {
  const { role } = core;
  if (role.kind !== 'follower') return false;
  core.send(role.leaderId, { ...core.requestHead(), kind: 'ReadOffset' });
  return true;
}

export function onReadOffsetResponse(core: Core, response: ReadOffsetResponse): void {
  const isOfEpoch = processResponseHead(core, response);
  const isKnown = isOfEpoch && response.error === 'NONE' && core.role.kind === 'follower';
  if (!isKnown) sometimes('raft: read offset not told');
  core.outbox.emit({ kind: 'readOffset', offset: isKnown ? response.readOffset : null });
}

export function onReadOffsetFailed(core: Core): void {
  core.outbox.emit({ kind: 'readOffset', offset: null });
}
