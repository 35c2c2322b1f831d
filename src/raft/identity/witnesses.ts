/**
 * Compares the position of a broker with the log. Brokers get only committed records, so a broker is a witness of what
 * every later leader must have.
 *
 * Invariants:
 * 1. A broker gets no records while its position is not in the log. Otherwise it would join two histories.
 * 2. A leader is held back if it lacks a broker's position of its own epoch. An earlier epoch counts once the leader
 *    has committed a record. What the broker may have from a later leader counts once a majority has confirmed that
 *    there is none.
 * 3. A position before the start of the log proves nothing. That covers all positions from before a restore.
 * 4. A node in any role is held back if a broker has records of its epoch from another leader than the one it knows.
 */
import type { OffsetAndEpoch } from '../../base/ids.ts';
import type { Core } from '../core.ts';
import { beginRead } from '../leadership.ts';
import { holdBack } from './forgetting.ts';
import type { LostRecords } from './lost-records.ts';

export interface Witness extends Pick<LostRecords, 'witness' | 'witnessId'> {
  readonly position: OffsetAndEpoch;
  /** It gets records only from the leader, and the leader of this node's epoch has sent it none. */
  readonly isUnserved: boolean;
  /** The leader that has sent it its last record, if that is known. */
  readonly sentBy?: number | undefined;
}

/** Only an `admitted` broker gets records (invariant 1). After `raises-suspicion`, consensus needs an event. */
export type WitnessVerdict = 'admitted' | 'waits' | 'raises-suspicion';

export function admitWitness(core: Core, broker: Witness): WitnessVerdict {
  const { witness, witnessId, position, isUnserved } = broker;
  const { role, log, epoch } = core;
  if (core.lostRecords !== null || core.suspectedLoss !== null) return 'waits';
  const proven = lossBySecondLeader(core, broker);
  if (proven !== null) {
    core.suspectedLoss = { lost: proven, epoch, round: null };
    return 'raises-suspicion';
  }
  // A leader that was set back begins the same epoch again, and soon has other records at the same positions.
  const isRepeatedEpoch = role.kind === 'leader' && isUnserved && position.epoch === epoch;
  if (!isRepeatedEpoch && !log.lacks(position)) return 'admitted';
  if (role.kind !== 'leader') return 'waits';
  const isProven = hasLost(core, position);
  if (!isProven && role.highWatermark === null) return 'waits';
  const sharedEnd = Math.min(log.endOfEpoch(position.epoch), role.epochStartOffset, position.offset - 1);
  const range = { startOffset: Math.max(0, sharedEnd), endOffset: position.offset, epoch: position.epoch };
  const lost = { witness, witnessId, leaderId: core.options.self.id, ...range };
  core.suspectedLoss = { lost, epoch, round: isProven ? null : beginRead(core) };
  return 'raises-suspicion';
}

/** An epoch has two leaders only if a voter has forgotten its vote (invariant 4). null: the broker shows only one. */
function lossBySecondLeader({ epoch, quorumState }: Core, broker: Witness): LostRecords | null {
  const { witness, witnessId, position, sentBy } = broker;
  const { leaderId } = quorumState;
  if (position.epoch !== epoch || leaderId === null || sentBy === undefined || sentBy === leaderId) return null;
  // This node's log may lag, so it cannot tell where the two histories part.
  return { witness, witnessId, leaderId, startOffset: position.offset - 1, endOffset: position.offset, epoch };
}

/** Whether this node leads, and it is certain that the quorum has not committed this position (invariant 2). */
export function hasLost({ role, log, epoch }: Core, position: OffsetAndEpoch): boolean {
  if (role.kind !== 'leader' || !log.lacks(position)) return false;
  return position.epoch === epoch || (position.epoch < epoch && role.highWatermark !== null);
}

export function pollSuspectedLoss(core: Core): void {
  const { role, suspectedLoss } = core;
  if (suspectedLoss === null) return;
  const { lost, epoch, round } = suspectedLoss;
  const leader = role.kind === 'leader' && core.epoch === epoch ? role : null;
  const isProven = round === null || (leader !== null && leader.reads.confirmed >= round);
  if (isProven || leader === null) core.suspectedLoss = null;
  if (isProven) holdBack(core, lost);
}
