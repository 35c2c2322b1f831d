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
 */
import type { Decision } from '../context.ts';
import type { Dependents } from './dependents.ts';
import type { Attempt } from './removal.ts';
import type { SickCase } from './sick-case.ts';
import { isHang, isSlow } from './symptoms.ts';

/** Nodes get this long to find the idempotent topics. A partition that waits and then moves would change twice. */
const READING_MS = 500;

/** From the change on (invariant 6). */
export const LATE_LOCK_OUT_MS = { from: 250, to: 600 };

/** `wait`: for a node. `rest`: nothing more can be done now. */
export type Step = 'compare' | 'saveTails' | 'fence' | 'move' | 'wait' | 'rest';

export function nextStep(decision: Decision, sick: SickCase, found: Dependents): Step {
  const { reports } = decision.sickness;
  const nowMs = decision.now.monotonicMs;
  const { finding, mandate, removal } = sick;
  const { comparison } = removal;
  if (decision.departures.isInHeadStart(sick.brokerId)) return 'wait';
  const isClientPort = finding.blocked === 'CLIENTS'; // invariant 6
  if (isClientPort && nowMs - removal.changedMs < LATE_LOCK_OUT_MS.to) return 'wait';
  const isForced = mandate === 'FORCED_MOVES';
  const isWorthwhile = (isHang(finding) || finding.isDown) && (found.wasFenced || couldFence(sick, found));
  if (mandate === 'NOTHING' || !(isForced || isSlow(finding) || isWorthwhile)) return 'rest'; // invariant 4
  if (found.leaderships.length > 0) {
    const mayCompare = (isForced || isHang(finding)) && !isClientPort && reports.canLockOut(sick.brokerId);
    if (comparison === null && mayCompare && !hasTried(sick, found)) return 'compare';
    if (comparison?.isPending(nowMs) === true) return 'wait';
    if (isHang(finding) && !isForced && comparison?.isLockedOut(nowMs) !== true) return 'rest'; // invariant 1
    if (comparison?.hasOrdered(found.tails) === false) return 'saveTails'; // invariant 2
    const isReading = nowMs - sick.noticedMs < READING_MS && !haveSuccessorsRead(decision, found);
    if (comparison === null && isReading) return 'wait';
  }
  const mayWait = finding.isDown && !reports.hasFormerController;
  if (!found.wasFenced && couldFence(sick, found) && (mayWait || found.staying.count === 0)) return 'fence';
  return found.movable.count > 0 ? 'move' : 'rest';
}

export function attemptOf(sick: SickCase, found: Dependents): Attempt {
  const { mandate, finding } = sick;
  return { mandate, couldFence: couldFence(sick, found), isDown: finding.isDown, kept: found.leaderships.length };
}

/** Invariant 3, apart from the partitions that would wait. */
function couldFence({ finding }: SickCase, { pinning, needing }: Dependents): boolean {
  return !finding.mayServeBrokers && pinning.count === 0 && (finding.isDown || needing.count === 0);
}

/** Invariant 5. */
function hasTried(sick: SickCase, found: Dependents): boolean {
  const [last, next] = [sick.removal.attempt, attemptOf(sick, found)];
  if (last === null || found.wasFenced || next.kept > last.kept) return false;
  return last.mandate === next.mandate && last.couldFence === next.couldFence && last.isDown === next.isDown;
}

function haveSuccessorsRead({ sickness }: Decision, { leaderships }: Dependents): boolean {
  return leaderships.every(({ successors }) => successors.every((nodeId) => sickness.reports.hasRead(nodeId)));
}
