/**
 * The rule for a sidelined broker: read the logs, lock its clients out if the gate is open, and fence it.
 *
 * Invariants:
 * 1. A broker is locked out or fenced only if the gate is open for all its partitions. If it is closed for one, the
 *    others move only while heartbeats go on. Otherwise the end of the session is near.
 * 2. A hung broker loses a leadership only while its clients are locked out, unless the fault has lasted. When it wakes
 *    up, it would acknowledge the requests in its sockets.
 * 3. A broker that still serves is fenced only if no partition needs it. The node of a broker must have seen the fault.
 * 4. Clients are locked out only of a broker that is fenced, or about to be. They may be unable to connect again.
 * 5. A blocked port keeps its clients out by itself, and replication goes on. Their connections are reset only after
 *    the change. With old metadata they would dial that port again, and wait for a timeout.
 */
import { LATE_LOCK_OUT_MS } from '../../../base/brokers/watch-times.ts';
import type { Decision } from '../context.ts';
import type { Dependents } from './dependents.ts';
import type { SickCase } from './sick-case.ts';
import { isHang } from './symptoms.ts';

/** `cure`: see `network/broken-link.ts`. `wait`: for a node. `rest`: nothing more can be done now. */
export type Step = 'read' | 'lockOut' | 'fence' | 'move' | 'cure' | 'wait' | 'rest';

export function nextStep(decision: Decision, sick: SickCase, found: Dependents): Step {
  const { mandate, finding, readings } = sick;
  const nowMs = decision.now.monotonicMs;
  if (isResetStillToCome(sick, nowMs)) return 'wait';
  if (mandate === 'NOTHING' || (mandate === 'AFTER_LOCK_OUT' && !isHang(finding))) return 'rest';
  if (found.toRead.size > 0) return 'read';
  if (found.closed.has('UNREAD') && readings.isPending(nowMs)) return 'wait';
  if (finding.symptom === 'LINK_BROKEN') return found.curable > 0 ? 'cure' : 'rest';
  if (finding.symptom === 'LOST' && !found.closed.isEmpty) return 'rest'; // invariant 1
  if (found.movable === 0) return shouldFence(sick, found) ? 'fence' : 'rest';
  return stepOfLockOut(decision, sick, found) ?? (shouldFence(sick, found) ? 'fence' : 'move');
}

/** Invariant 5. */
function isResetStillToCome({ finding, removal }: SickCase, nowMs: number): boolean {
  return finding.blocked === 'CLIENTS' && nowMs - removal.changedMs < LATE_LOCK_OUT_MS.to;
}

/** null: the leaderships may move now. */
function stepOfLockOut(decision: Decision, sick: SickCase, found: Dependents): Step | null {
  const { removal } = sick;
  const nowMs = decision.now.monotonicMs;
  const withoutLockOut = sick.mandate === 'AFTER_LOCK_OUT' ? 'rest' : null; // invariant 2
  if (!mayLockOut(decision, sick, found)) return removal.isLockingOut ? 'rest' : withoutLockOut;
  if (!removal.isLockingOut) return 'lockOut';
  if (removal.isLockedOut(nowMs)) return null;
  return removal.awaitsLockOut(nowMs) ? 'wait' : withoutLockOut;
}

/** Invariants 1, 4 and 5. */
function mayLockOut({ sickness }: Decision, sick: SickCase, found: Dependents): boolean {
  const { symptom, blocked } = sick.finding;
  if (symptom === 'LOST' || blocked === 'CLIENTS' || !sickness.reports.canLockOut(sick.brokerId)) return false;
  return found.wasFenced ? found.closed.isEmpty : shouldFence(sick, found);
}

/** Invariants 1 and 3. Clients find no fenced broker, so one that serves must not be fenced while it is needed. */
function shouldFence({ finding }: SickCase, { wasFenced, needing, closed }: Dependents): boolean {
  return !wasFenced && closed.isEmpty && !finding.mayServeBrokers && (finding.isDown || needing.count === 0);
}
