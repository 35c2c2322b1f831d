/**
 * Serves a follower's pull. It responds as soon as one of the partitions has something new, or when the wait time is
 * over.
 */

import type { PullResult } from './core/leader.ts';
import { type LogFailure, logFailure } from './core/log-error.ts';
import type { Pull } from './core/replica.ts';
import type { HostedReplica, ReplicaSet } from './replica-set.ts';
import type { PulledPartition, PullPosition, PullRequest, PullResponse } from './service-definition.ts';
import { waitForChange } from './wait-for-change.ts';
import { fromLong, toLong, toWireError } from './wire-fields.ts';

/** Longer waits are shortened to this limit. */
const MAX_WAIT_MS = 10_000;

interface PendingPull {
  readonly position: PullPosition;
  readonly pull: Pull;
  readonly hosted: HostedReplica | null;
  readonly refused: LogFailure | null;
}

export async function servePull(request: PullRequest, replicas: ReplicaSet): Promise<PullResponse> {
  const requested = (request.positions ?? []).map((position) => take(request, position, replicas));
  const watched = requested.flatMap(({ hosted }) => (hosted === null ? [] : [hosted.watchers]));
  const waitMs = Math.min(request.maxWaitMs ?? 0, MAX_WAIT_MS);
  await waitForChange(watched, waitMs, () => requested.some((one) => hasUpdate(responseTo(one))));
  return { partitions: requested.flatMap((one) => toWire(one, responseTo(one))) };
}

function take(request: PullRequest, position: PullPosition, replicas: ReplicaSet): PendingPull {
  const topicId = position.topicId ?? '';
  const partition = position.partition ?? 0;
  const pull = {
    brokerId: request.brokerId ?? 0,
    brokerEpoch: fromLong(request.brokerEpoch),
    leaderEpoch: position.leaderEpoch ?? 0,
    offset: fromLong(position.offset),
    lastEpoch: position.lastEpoch ?? null,
  };
  const hosted = replicas.get(topicId, partition);
  if (hosted === null) {
    const text = `this broker has no replica of partition ${partition} of topic ${topicId}`;
    return { position, pull, hosted, refused: logFailure('UNKNOWN_TOPIC_OR_PARTITION', text) };
  }
  return { position, pull, hosted, refused: hosted.replica.notePull(pull, performance.now()) };
}

function responseTo({ hosted, pull, refused }: PendingPull): PullResult {
  if (refused !== null) return { kind: 'refused', failure: refused };
  if (hosted === null) throw new Error('a pull without a replica must have been rejected');
  return hosted.replica.handlePull(pull);
}

function hasUpdate(result: PullResult): boolean {
  return result.kind !== 'entries' || result.entries.length > 0;
}

/** Returns nothing if the follower is up to date. */
function toWire({ position, pull }: PendingPull, result: PullResult): PulledPartition[] {
  const where = { topicId: position.topicId ?? '', partition: position.partition ?? 0, leaderEpoch: pull.leaderEpoch };
  if (result.kind === 'refused') return [{ ...where, error: toWireError(result.failure) }];
  if (result.kind === 'diverging') {
    const { epoch, endOffset } = result.end;
    return [{ ...where, diverging: { epoch, endOffset: toLong(endOffset) } }];
  }
  const { entries, highWatermark } = result;
  if (entries.length === 0 && highWatermark === fromLong(position.highWatermark)) return [];
  return [{ ...where, entries, highWatermark: toLong(highWatermark) }];
}
