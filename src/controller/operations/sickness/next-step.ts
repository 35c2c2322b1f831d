/**
 * The rule for a sidelined broker: lock its clients out, compare its logs, and fence it.
 *
 * Invariants:
 * 1. A hung broker loses a leadership only while its clients are locked out, unless the fault has lasted. When it wakes
 *    up, it would acknowledge the requests in its sockets.
 * 2. A tail is saved before a move truncates it, if the node can do that in time.
 * 3. A broker that still serves is fenced only if no partition needs it, and it would keep no leadership. The node of
 *    a broker must have seen the fault.
 * 4. A broker that cannot be fenced loses only leaderships. That does not help in a pause, because the other leaders
 *    go on waiting for it.
 * 5. Clients are locked out of an unfenced broker once, and not again until the conditions change.
 * 6. A blocked port keeps its clients out by itself, and replication goes on. Their connections are reset only after
 *    the change. With old metadata they would dial that port again, and wait for a timeout.
 */
import { LATE_LOCK_OUT_MS } from '../../../base/brokers/watch-times.ts';
import type { Decision } from '../context.ts';
import type { Dependents } from './dependents.ts';
import type { LogComparison } from './log-comparison.ts';
import type { Attempt } from './removal.ts';
import type { SickCase } from './sick-case.ts';
import { isHang } from './symptoms.ts';

/**
 * `compare` begins with the lock-out, if there is one. `cure`: see `network/broken-link.ts`. `wait`: for a node.
 * `rest`: nothing more can be done now.
 */
export type Step = 'compare' | 'saveTails' | 'fence' | 'move' | 'cure' | 'wait' | 'rest';

export function nextStep(decision: Decision, sick: SickCase, found: Dependents): Step {
  if (isLastChangeUnderWay(decision, sick)) return 'wait';
  if (!wouldActingHelp(sick, found)) return 'rest';
  if (sick.finding.symptom === 'LINK_BROKEN') return found.curable.count > 0 ? 'cure' : 'rest';
  const preparation = nextPreparation(decision, sick, found);
  if (preparation !== null) return preparation;
  if (shouldFence(sick, found)) return 'fence';
  return found.leaderships.length > 0 ? 'move' : 'rest';
}

export function attemptOf(sick: SickCase, found: Dependents): Attempt {
  const { mandate, finding } = sick;
  return { mandate, couldFence: couldFence(sick, found), isDown: finding.isDown, kept: found.leaderships.length };
}

/** Whether a comparison locks the broker's clients out and reads its logs. Otherwise it reads only the followers'. */
export function readsLeader({ sickness }: Decision, { brokerId, finding }: SickCase): boolean {
  return finding.symptom !== 'LOST' && sickness.reports.canLockOut(brokerId);
}

/** The busy topics have their head start, or the connections at a blocked port are still to be reset (invariant 6). */
function isLastChangeUnderWay({ departures, now }: Decision, { brokerId, finding, removal }: SickCase): boolean {
  if (departures.isInHeadStart(brokerId)) return true;
  return finding.blocked === 'CLIENTS' && now.monotonicMs - removal.changedMs < LATE_LOCK_OUT_MS.to;
}

/** Invariant 4. */
function wouldActingHelp(sick: SickCase, found: Dependents): boolean {
  const { mandate, finding } = sick;
  if (mandate !== 'AFTER_LOCK_OUT') return mandate === 'MOVES';
  return isHang(finding) && (found.wasFenced || couldFence(sick, found));
}

/** What must happen before a leadership moves, so that few messages are lost; null: nothing more. */
function nextPreparation(decision: Decision, sick: SickCase, found: Dependents): Step | null {
  if (found.leaderships.length === 0) return null;
  const { comparison } = sick.removal;
  if (comparison !== null) return continueComparison(comparison, sick, found, decision.now.monotonicMs);
  if (shouldCompare(decision, sick, found)) return 'compare';
  return needsLockOut(sick) ? 'rest' : null;
}

function continueComparison(comparison: LogComparison, sick: SickCase, found: Dependents, nowMs: number): Step | null {
  if (comparison.isPending(nowMs)) return 'wait';
  if (needsLockOut(sick) && !comparison.isLockedOut(nowMs)) return 'rest';
  return comparison.hasOrdered(found.tails) ? null : 'saveTails'; // invariant 2
}

function shouldCompare(decision: Decision, sick: SickCase, found: Dependents): boolean {
  if (sick.finding.blocked === 'CLIENTS' || hasTried(sick, found)) return false; // invariants 5 and 6
  return !needsLockOut(sick) || readsLeader(decision, sick);
}

/** Invariant 1. */
function needsLockOut({ mandate }: SickCase): boolean {
  return mandate === 'AFTER_LOCK_OUT';
}

/** Invariant 5. */
function hasTried(sick: SickCase, found: Dependents): boolean {
  const last = sick.removal.attempt;
  const next = attemptOf(sick, found);
  if (last === null || found.wasFenced || next.kept > last.kept) return false;
  return last.mandate === next.mandate && last.couldFence === next.couldFence && last.isDown === next.isDown;
}

/** Invariant 3. Clients find no fenced broker, so one that serves must not be fenced while it keeps a leadership. */
function shouldFence(sick: SickCase, found: Dependents): boolean {
  return !found.wasFenced && couldFence(sick, found) && (sick.finding.isDown || found.lossless.count === 0);
}

/** Invariant 3, apart from the lossless topics. */
function couldFence({ finding }: SickCase, { needing }: Dependents): boolean {
  return !finding.mayServeBrokers && (finding.isDown || needing.count === 0);
}
