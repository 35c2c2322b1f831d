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
}

/** Only an `admitted` broker gets records (invariant 1). After `raises-suspicion`, consensus needs an event. */
export type WitnessVerdict = 'admitted' | 'waits' | 'raises-suspicion';

export function admitWitness(core: Core, { witness, witnessId, position, isUnserved }: Witness): WitnessVerdict {
  const { role, log, epoch } = core;
  if (core.lostRecords !== null || core.suspectedLoss !== null) return 'waits';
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
