/**
 * Defends against disks that forget, as when a machine is set back to a snapshot. Raft assumes that none does, so
 * without such a disk no rule here changes the result of an election, or holds a node back.
 *
 * Invariants:
 * 1. A node that is held back changes nothing in its log, grants no vote, and does not campaign. It still learns who
 *    leads, so that it can send clients there.
 * 2. A follower is held back if its leader lacks a record that the follower knows to be committed.
 * 3. A node helps to elect no log, not even its own, that ends below the high watermark that its leader last reported.
 *    So a voter that has forgotten records, and has not copied them again yet, cannot decide an election.
 * 4. A leader does not count what a former process of a replica has acknowledged, if its successor lacks that.
 */
import { type Epoch, type Offset, ZERO_EPOCH } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import type { FetchRequest } from '../messages.ts';
import type { ReplicaProgress } from '../replication/replica-progress.ts';
import { because } from '../role-change-reason.ts';
import { enterUnattached } from '../transitions.ts';
import { type LostRecords, lostRecordsText } from './lost-records.ts';

/** Takes this node out of the quorum until an operator acts (invariant 1). */
export function holdBack(core: Core, lost: LostRecords): void {
  if (core.lostRecords !== null) return;
  core.lostRecords = lost;
  core.outbox.emit({ kind: 'heldBack', lost });
  enterUnattached(core, core.quorumState, because('records-lost', lostRecordsText(lost)));
}

/** This leader lacks what this node has from `startOffset` on, or has other records there (invariant 2). */
export function holdBackFrom(core: Core, leaderId: number, startOffset: number): void {
  const endOffset = Math.max(committedEnd(core), startOffset + 1) as Offset;
  const epoch = core.log.epochBefore(endOffset) ?? ZERO_EPOCH;
  holdBack(core, { witness: 'controller', witnessId: core.options.self.id, leaderId, startOffset, endOffset, epoch });
}

/** An epoch has two leaders only if a voter has forgotten its vote. The second lacks what the first has written. */
export function holdBackIfSecondLeader(core: Core, epoch: Epoch, leaderId: number): void {
  const { log, quorumState } = core;
  if (epoch === core.epoch && (quorumState.leaderId ?? leaderId) !== leaderId)
    holdBackFrom(core, leaderId, log.endOfEpoch((epoch - 1) as Epoch));
}

/** The end of the records in this node's log that it knows to be committed. */
export function committedEnd(core: Core): number {
  return Math.max(core.highWatermark ?? 0, core.log.minCommittedOffset, core.log.committedMark);
}

/** Whether this node must not help to elect a log that ends here (invariants 1 and 3). */
export function mustNotElect(core: Core, logEnd: Offset): boolean {
  const isBehind = core.log.end < core.reportedHighWatermark;
  return core.lostRecords !== null || (isBehind && logEnd < core.reportedHighWatermark);
}

/** Compares the first fetch of a process with what the replica has acknowledged before (invariant 4). */
export function noteNewProcess(core: Core, replica: ReplicaProgress, { fetchOffset }: FetchRequest): void {
  const { id, endOffset } = replica;
  if (endOffset === null || fetchOffset >= endOffset) return;
  replica.endOffset = null;
  core.outbox.emit({ kind: 'logShrank', id, acknowledgedOffset: endOffset, logEndOffset: fetchOffset });
}
