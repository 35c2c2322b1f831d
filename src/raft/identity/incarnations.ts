/**
 * Detects two processes that claim to be one replica: they have the same node id and directory id, as after a directory
 * was copied. Each process draws an incarnation id when it starts, and sends it with its requests. KRaft does this only
 * for brokers.
 *
 * Invariants:
 * 1. A leader that heard from one process of a replica within the last fetch timeout serves no other process of that
 *    replica.
 * 2. The successor of a dead process is served once that process has been silent for a fetch timeout, or at once if the
 *    connection broke on which the process was waiting.
 * 3. A follower of a living leader gives no pre-vote to another process of that leader.
 * 4. A process concludes that the other one is alive only after it was refused for several fetch timeouts without a
 *    break. No message from a dead process arrives that late.
 *
 * What this does not prevent:
 * - The leader keeps the process that it served first, even if that one runs on the copy. Records that the original
 *   acknowledged may then be on fewer disks than the leader counts.
 * - Before there is a leader, nobody compares the two. In one epoch they may vote for different candidates, or campaign
 *   themselves, so two leaders of one epoch are possible while both run. (A voter does not give its own vote to both of
 *   them.)
 * - A follower that cannot reach the leader may form a majority with a copy of the leader's directory.
 * - A release that sends no incarnation id is served beside the other process.
 */
import { sometimes } from '../../base/coverage.ts';
import type { Core } from '../core.ts';
import type { FetchRequest, FetchSnapshotRequest } from '../messages.ts';
import type { ReplicaProgress } from '../replication/replica-progress.ts';

/** In fetch timeouts: when a leader reports the second process, and when a refused process stops. */
const REPORT_AFTER = 2;
const STOP_AFTER = 4;

/**
 * Records the sender as the process that runs this replica. Returns false if another process does (invariants 1 and 2).
 * Earlier releases send no incarnation id.
 */
export function claimIncarnation(
  core: Core,
  replica: ReplicaProgress,
  request: FetchRequest | FetchSnapshotRequest,
): boolean {
  const { incarnationId } = request;
  const { nowMs } = core;
  const { fetchTimeoutMs } = core.options;
  if (incarnationId === null) return true;
  const served = replica.incarnation;
  const isFree = served === null || nowMs - served.heardMs > fetchTimeoutMs;
  if (served?.id === incarnationId) served.heardMs = nowMs;
  else if (isFree) {
    if (served !== null) sometimes('raft: a process takes the place of a former one');
    replica.incarnation = { id: incarnationId, heardMs: nowMs };
    replica.duplicates.end();
  } else {
    sometimes('raft: second process of a replica refused');
    const forMs = replica.duplicates.note(nowMs);
    if (forMs > REPORT_AFTER * fetchTimeoutMs) {
      const why = `two processes run as node ${replica.id} with directory ${replica.directoryId}: stop the one that runs on a copy`;
      core.reportRefused(request, why);
    }
    return false;
  }
  return true;
}

/** Notes that the leader serves another process with this node's identity, or is that process itself (invariant 4). */
export function noteServedAnother(core: Core, leaderId: number): void {
  const forMs = core.refusals.note(core.nowMs);
  if (forMs <= STOP_AFTER * core.options.fetchTimeoutMs) return;
  sometimes('raft: second process of a replica gives up');
  core.outbox.emit({ kind: 'anotherProcess', leaderId, refusedForMs: forMs });
}
