/**
 * The rule for a sidelined broker: lock its clients out, compare its logs, and fence it.
 *
 * Invariants:
 * 1. A hung broker loses a leadership only while its clients are locked out, unless the fault has lasted. When it wakes
 *    up, it would acknowledge the requests in its sockets.
 * 2. A tail is saved before a forced move cuts it off.
 * 3. A broker that still serves is fenced only if no partition needs it, and none would have to wait. The node of
 *    a broker must have seen the fault.
 * 4. A broker that cannot be fenced loses only leaderships. That does not help in a pause, because the other leaders
 *    go on waiting for it.
 * 5. Clients are locked out of an unfenced broker once, and not again until the conditions change.
 * 6. A blocked port keeps its clients out by itself, and replication goes on. Their connections are reset only after
 *    the change. With old metadata they would dial that port again, and wait for a timeout.
 * 7. No fencing leaves a partition without a leader if that could break a transaction (`open-transactions.ts`).
 */
import type { Decision } from '../context.ts';
import type { Dependents } from './dependents.ts';
import type { LogComparison } from './log-comparison.ts';
import type { Attempt } from './removal.ts';
import type { SickCase } from './sick-case.ts';
import { isHang, isSlow } from './symptoms.ts';

/** Nodes get this long to find the idempotent topics. A partition that waits and then moves would change twice. */
const READING_MS = 500;

/** From the change on (invariant 6). */
export const LATE_LOCK_OUT_MS = { from: 250, to: 600 };

/** `compare` begins with the lock-out. `wait`: for a node. `rest`: nothing more can be done now. */
export type Step = 'compare' | 'saveTails' | 'fence' | 'move' | 'wait' | 'rest';

export function nextStep(decision: Decision, sick: SickCase, found: Dependents): Step {
  if (isLastChangeUnderWay(decision, sick)) return 'wait';
  if (!wouldActingHelp(sick, found)) return 'rest';
  const preparation = nextPreparation(decision, sick, found);
  if (preparation !== null) return preparation;
  if (shouldFence(sick, found)) return 'fence';
  return found.movable.count + found.dropping.count > 0 ? 'move' : 'rest';
}

export function attemptOf(sick: SickCase, found: Dependents): Attempt {
  const { mandate, finding } = sick;
  return { mandate, couldFence: couldFence(sick, found), isDown: finding.isDown, kept: found.leaderships.length };
}

/** The busy topics have their head start, or the connections at a blocked port are still to be reset (invariant 6). */
function isLastChangeUnderWay({ departures, now }: Decision, { brokerId, finding, removal }: SickCase): boolean {
  if (departures.isInHeadStart(brokerId)) return true;
  return finding.blocked === 'CLIENTS' && now.monotonicMs - removal.changedMs < LATE_LOCK_OUT_MS.to;
}

/** Invariant 4. */
function wouldActingHelp(sick: SickCase, found: Dependents): boolean {
  const { mandate, finding } = sick;
  if (mandate === 'NOTHING') return false;
  if (mandate === 'FORCED_MOVES' || isSlow(finding)) return true;
  const isStuck = isHang(finding) || finding.isDown;
  return isStuck && (found.wasFenced || couldFence(sick, found));
}

/** What must happen before a leadership moves, so that no message is lost; null: nothing more. */
function nextPreparation(decision: Decision, sick: SickCase, found: Dependents): Step | null {
  if (found.leaderships.length === 0) return null;
  const { comparison } = sick.removal;
  if (comparison !== null) return continueComparison(comparison, sick, found, decision.now.monotonicMs);
  if (shouldCompare(decision, sick, found)) return 'compare';
  if (needsLockOut(sick)) return 'rest';
  return areSuccessorsReading(decision, sick, found) ? 'wait' : null;
}

function continueComparison(comparison: LogComparison, sick: SickCase, found: Dependents, nowMs: number): Step | null {
  if (comparison.isPending(nowMs)) return 'wait';
  if (needsLockOut(sick) && !comparison.isLockedOut(nowMs)) return 'rest';
  return comparison.hasOrdered(found.tails) ? null : 'saveTails'; // invariant 2
}

function shouldCompare({ sickness }: Decision, sick: SickCase, found: Dependents): boolean {
  const { brokerId, mandate, finding } = sick;
  if (finding.blocked === 'CLIENTS') return false; // invariant 6
  if (!sickness.reports.canLockOut(brokerId) || hasTried(sick, found)) return false;
  return mandate === 'FORCED_MOVES' || isHang(finding);
}

/** Invariant 1. */
function needsLockOut({ finding, mandate }: SickCase): boolean {
  return isHang(finding) && mandate !== 'FORCED_MOVES';
}

/** Invariant 5. */
function hasTried(sick: SickCase, found: Dependents): boolean {
  const last = sick.removal.attempt;
  const next = attemptOf(sick, found);
  if (last === null || found.wasFenced || next.kept > last.kept) return false;
  return last.mandate === next.mandate && last.couldFence === next.couldFence && last.isDown === next.isDown;
}

/** Whether a node that could lead has yet to name its idempotent topics, and still has time for that. */
function areSuccessorsReading({ sickness, now }: Decision, sick: SickCase, { leaderships }: Dependents): boolean {
  if (now.monotonicMs - sick.noticedMs >= READING_MS) return false;
  return leaderships.some(({ successors }) => successors.some((nodeId) => !sickness.reports.hasRead(nodeId)));
}

/** Invariants 3 and 7. */
function shouldFence(sick: SickCase, found: Dependents): boolean {
  if (found.wasFenced || !couldFence(sick, found) || found.transactional.count > 0) return false;
  // The partitions that stay would wait without a leader.
  return found.staying.count === 0 || sick.finding.isDown;
}

/** Invariant 3, apart from the partitions that would wait. */
function couldFence({ finding }: SickCase, { pinning, needing }: Dependents): boolean {
  if (finding.mayServeBrokers || pinning.count > 0) return false;
  return finding.isDown || needing.count === 0;
}
