/**
 * The rule for a sidelined broker: lock its clients out, compare its logs, and fence it.
 *
 * Invariants:
 * 1. A hung broker loses a leadership only while its clients are locked out, unless the fault has lasted. When it wakes
 *    up, it would acknowledge the requests in its sockets.
 * 2. A tail is saved before a move truncates it, if the node can do that in time.
 * 3. A broker that still serves is fenced only if no partition needs it, and it would keep no leadership. The node of
 *    a broker must have seen the fault.
 * 4. Clients are locked out only of a broker that is fenced, or about to be. They may be unable to connect again.
 * 5. A blocked port keeps its clients out by itself, and replication goes on. Their connections are reset only after
 *    the change. With old metadata they would dial that port again, and wait for a timeout.
 */
import { LATE_LOCK_OUT_MS } from '../../../base/brokers/watch-times.ts';
import type { Decision } from '../context.ts';
import type { Dependents } from './dependents.ts';
import type { LogComparison } from './log-comparison.ts';
import type { SickCase } from './sick-case.ts';
import { isHang } from './symptoms.ts';

/**
 * `compare` begins with the lock-out, if there is one. `cure`: see `network/broken-link.ts`. `wait`: for a node.
 * `rest`: nothing more can be done now.
 */
export type Step = 'compare' | 'saveTails' | 'fence' | 'move' | 'cure' | 'wait' | 'rest';

export function nextStep(decision: Decision, sick: SickCase, found: Dependents): Step {
  if (isResetStillToCome(decision, sick)) return 'wait';
  if (!wouldActingHelp(sick, found)) return 'rest';
  if (sick.finding.symptom === 'LINK_BROKEN') return found.curable.count > 0 ? 'cure' : 'rest';
  if (found.lastButOne.count > 0) return 'rest';
  const preparation = nextPreparation(decision, sick, found);
  if (preparation !== null) return preparation;
  if (shouldFence(sick, found)) return 'fence';
  return found.leaderships.length > 0 ? 'move' : 'rest';
}

/** Whether a comparison locks the broker's clients out and reads its logs. Otherwise it reads only the followers'. */
export function readsLeader({ sickness }: Decision, sick: SickCase, found: Dependents): boolean {
  return sick.finding.symptom !== 'LOST' && endsFenced(sick, found) && sickness.reports.canLockOut(sick.brokerId);
}

/** Invariant 5. */
function isResetStillToCome({ now }: Decision, { finding, removal }: SickCase): boolean {
  return finding.blocked === 'CLIENTS' && now.monotonicMs - removal.changedMs < LATE_LOCK_OUT_MS.to;
}

/** Invariants 1 and 4. */
function wouldActingHelp(sick: SickCase, found: Dependents): boolean {
  const { mandate, finding } = sick;
  if (mandate !== 'AFTER_LOCK_OUT') return mandate === 'MOVES';
  return isHang(finding) && endsFenced(sick, found);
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
  if (sick.finding.blocked === 'CLIENTS') return false; // invariant 5
  return !needsLockOut(sick) || readsLeader(decision, sick, found);
}

/** Invariant 1. */
function needsLockOut({ mandate }: SickCase): boolean {
  return mandate === 'AFTER_LOCK_OUT';
}

/** Invariant 4. */
function endsFenced(sick: SickCase, found: Dependents): boolean {
  return found.wasFenced || shouldFence(sick, found);
}

/** Invariant 3. Clients find no fenced broker, so one that serves must not be fenced while it keeps a leadership. */
function shouldFence({ finding }: SickCase, { wasFenced, needing, lossless }: Dependents): boolean {
  return !wasFenced && !finding.mayServeBrokers && (finding.isDown || needing.count + lossless.count === 0);
}
