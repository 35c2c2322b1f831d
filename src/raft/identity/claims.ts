/**
 * Checks what other nodes claim before anything changes. A value that no controller of this quorum can have is rejected
 * and reported once; then this node continues as before.
 *
 * Invariants:
 * 1. An epoch close to the maximum is accepted only if it is slightly ahead of ours. So no single message can exhaust
 *    the epochs.
 * 2. While its leader is alive, a node accepts a higher epoch only in requests from voters (section 4.2.3 of the Raft
 *    dissertation). KRaft accepts it from any node. If this node's voter set is old, the sender may be a voter after
 *    all: then the others elect it, or it asks again when the leader has fallen silent. isolated-replicas.ts helps
 *    replicas that are stuck in such an epoch.
 */
import { sometimes } from '../../base/coverage.ts';
import { type Epoch, MAX_EPOCH, type NodeId } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import { noteNewerEpoch } from '../elections/isolated-replicas.ts';
import { hasLiveLeader } from '../elections/voting.ts';
import type { ReplyTo } from '../events.ts';
import { isVoterIn } from '../membership/voters.ts';
import { processResponseHead } from '../message-checks.ts';
import type { RaftRequest, RaftResponse } from '../messages.ts';
import type { ControlRecord } from '../records.ts';

/** Epochs that are reserved for elections: enough for two years with one per minute. */
const KEPT_EPOCHS = 2 ** 20;
/** The most elections that a node can have missed while the last epochs are being used up. */
const MAX_MISSED = 1_000;

/** Whether a node in epoch `own` may take `epoch` from another one (invariant 1). */
export function isPlausibleEpoch(own: Epoch, epoch: Epoch): boolean {
  return epoch <= MAX_EPOCH - KEPT_EPOCHS || (epoch <= MAX_EPOCH && epoch - own <= MAX_MISSED);
}

/**
 * Rejects a request with an impossible claim, or with a new epoch that its sender may not begin. Returns true if it was
 * rejected and answered.
 */
export function rejectIfImplausible(core: Core, replyTo: ReplyTo, request: RaftRequest): boolean {
  const { epoch, replica } = request;
  const report = (why: string): void => core.reportRefused(request, why);
  if (!isPlausibleEpoch(core.epoch, epoch)) {
    sometimes('raft: request of an impossible epoch refused');
    core.refuse(replyTo, request, 'INVALID_REQUEST');
    report(`it claims epoch ${epoch}, which is impossibly high`);
    return true;
  }
  if (!raisesEpoch(core, request) || core.voters.length === 0 || isVoterIn(core.voters, replica)) return false;
  if (core.role.kind !== 'leader' && !(core.role.kind === 'follower' && hasLiveLeader(core, core.role))) return false;
  sometimes('raft: epoch of no voter ignored, the leader lives');
  noteNewerEpoch(core, replica, epoch);
  core.refuse(replyTo, request, 'VOTER_NOT_FOUND');
  report('it starts a newer epoch but is not a known voter, so it is ignored while the leader is alive');
  return true;
}

function raisesEpoch(core: Core, { kind, epoch }: RaftRequest): boolean {
  return epoch > core.epoch && (kind === 'Vote' || kind === 'BeginQuorumEpoch' || kind === 'EndQuorumEpoch');
}

/** Reports a response that cannot be true, and returns false for it. The caller must then ignore it. */
export function validateResponse(core: Core, from: NodeId, response: RaftResponse): boolean {
  const problem = problemOfResponse(core, response);
  if (problem === null) return true;
  sometimes('raft: impossible answer ignored');
  reportBadResponse(core, from, problem);
  return false;
}

/**
 * Adopts a newer epoch from a response whose request was cancelled or has timed out. The rest of the response does not
 * count.
 */
export function handleLateResponse(core: Core, from: NodeId, response: RaftResponse): void {
  if (response.epoch <= core.epoch || !validateResponse(core, from, response)) return;
  sometimes('raft: newer epoch in a late answer');
  processResponseHead(core, response);
}

export function reportBadResponse(core: Core, from: NodeId, problem: string): void {
  const { clusterId } = core.options;
  const why = `its response is ignored: ${problem}`;
  core.outbox.emit({ kind: 'refusedReplica', replica: { id: from, directoryId: null }, clusterId, why });
}

function problemOfResponse(core: Core, response: RaftResponse): string | null {
  const { epoch } = response;
  if (!isPlausibleEpoch(core.epoch, epoch)) return `it claims epoch ${epoch}, which is impossibly high`;
  if (response.kind !== 'Fetch') return null;
  const { content } = response;
  const named =
    content.kind === 'diverging' ? content.endOffset : content.kind === 'snapshot' ? content.snapshotId : null;
  if (named !== null && named.epoch > epoch)
    return `it refers to epoch ${named.epoch}, which is newer than its own epoch ${epoch}`;
  if (content.kind === 'snapshot' && content.snapshotId.offset === 0)
    return 'it offers a snapshot at offset 0, where each node has only its own';
  const isInvalid = content.kind === 'batches' && content.batches.some(({ control }) => control?.some(isWithoutVoters));
  return isInvalid ? 'its log has a voter set that is empty or has a duplicate' : null;
}

function isWithoutVoters(record: ControlRecord): boolean {
  if (record.kind !== 'Voters') return false;
  return record.voters.length === 0 || new Set(record.voters.map(({ id }) => id)).size < record.voters.length;
}
