/**
 * Says which reports count, from what the controller knows of the brokers' lives.
 *
 * Invariants:
 * 1. A broker that starts, stops or has crashed is not expected to respond, and its disks may be busy.
 * 2. A delay from before a broker was unfenced does not count.
 * 3. A broker that has not responded since it registered gets a session to open its ports.
 * 4. While most nodes are overloaded, every limit is several times as long. But an overload does not keep a kernel
 *    from accepting connections, and each second at a blocked port costs messages.
 * 5. Silence is no sign of a frozen broker until the broker has had time to find a new active controller.
 * 6. An overload does not end the hang of a broker that is fenced for it, or the failure of connections to one that is
 *    sidelined. The fail-over itself may be that overload.
 * 7. A link may fail for all of `stallMs`, although the probes can make that seem longer.
 */

import { FETCH_OVERDUE_MS } from '../../../base/brokers/broker-silence.ts';
import { OVERLOAD_FACTOR, PROBE_ERROR_MS } from '../../../base/brokers/watch-times.ts';
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { BrokerSighting } from '../../../schema/commands/commands.ts';
import type { BrokerSessions } from '../../brokers/broker-sessions.ts';
import type { CrashDetector } from '../../brokers/crash-detector.ts';
import type { ControllerOptions } from '../../options.ts';
import { areMostOverloaded } from './node-reports.ts';
import type { RecentPast } from './recent-past.ts';
import type { Circumstances } from './views.ts';
import type { WatchReport } from './watch-report.ts';

const FIND_CONTROLLER_MS = 3_000;

/** The part of the controller's context that says which brokers run. */
export interface LifeContext {
  readonly state: ReadonlyState;
  readonly options: ControllerOptions;
  readonly sessions: BrokerSessions;
  readonly crashes: CrashDetector;
}

/** What the controller remembers of earlier moments. */
export interface Memory {
  /** Whether the present registration of the broker is known to be sick. */
  isSick(brokerId: number): boolean;
  isSidelined(brokerId: number): boolean;
  readonly past: RecentPast;
}

/** Invariant 4. */
export function limitFactorOf(reports: readonly WatchReport[]): number {
  return areMostOverloaded(reports) ? OVERLOAD_FACTOR : 1;
}

/** Whether the process has ended, or is about to. */
export function isGone({ sessions, crashes }: LifeContext, broker: BrokerRegistration): boolean {
  return broker.inControlledShutdown || sessions.get(broker.brokerId)?.ended === true || crashes.hasEnded(broker);
}

/** Whether the broker serves, or would if the controller let it. */
export function wouldServe(context: LifeContext, broker: BrokerRegistration, nowMs: number): boolean {
  if (isGone(context, broker)) return false;
  const session = context.sessions.get(broker.brokerId);
  return !broker.fenced || (session?.wantFence === false && context.sessions.isLive(broker.brokerId, nowMs));
}

/** The time since the broker's last fetch or heartbeat. It is infinite if this controller has had none. */
export function silentMs({ sessions }: Pick<LifeContext, 'sessions'>, brokerId: number, nowMs: number): number {
  const session = sessions.get(brokerId);
  const never = Number.NEGATIVE_INFINITY;
  const contactMs = Math.max(sessions.fetchedMs(brokerId) ?? never, session?.heard ? session.lastContactMs : never);
  return nowMs - contactMs;
}

export function isFetchOverdue(context: Pick<LifeContext, 'sessions'>, brokerId: number, nowMs: number): boolean {
  return silentMs(context, brokerId, nowMs) >= FETCH_OVERDUE_MS;
}

/** For how long this controller has been active without a fetch or a heartbeat of the broker. */
function missedForMs(context: LifeContext, past: RecentPast, brokerId: number, nowMs: number): number {
  return Math.min(silentMs(context, brokerId, nowMs), nowMs - past.sinceMs);
}

/** Kafka's controllers have fenced such a broker. A new active controller of Quorate may wait longer for it. */
function hasMissedSession(context: LifeContext, past: RecentPast, brokerId: number, nowMs: number): boolean {
  return missedForMs(context, past, brokerId, nowMs) >= context.options.brokerSessionTimeoutMs;
}

export function circumstancesOf(
  context: LifeContext,
  memory: Memory,
  limitFactor: number,
  nowMs: number,
): Circumstances {
  const { state, options } = context;
  const isRunning = (brokerId: number): boolean => {
    const broker = state.brokers.get(brokerId);
    return broker !== undefined && wouldServe(context, broker, nowMs) && (!broker.fenced || memory.isSick(brokerId));
  };
  const isTakenOut = (brokerId: number): boolean =>
    memory.isSidelined(brokerId) && state.brokers.get(brokerId)?.fenced === true;
  const weigh = (sighting: BrokerSighting, isOwn: boolean): BrokerSighting | null => {
    const { brokerId, hasResponded } = sighting;
    const broker = state.brokers.get(brokerId);
    if (broker?.brokerEpoch !== sighting.brokerEpoch || isGone(context, broker)) return null; // invariant 1
    // Its own node must be believed even if it is fenced: a hung broker may hold clients.
    if (isOwn) return hasResponded ? sighting : null;
    if (!isRunning(brokerId)) return null;
    if (memory.isSick(brokerId)) return sighting;
    const servedMs = nowMs - memory.past.arrivedMs(brokerId);
    const [waitingMs, slowForMs] = [Math.min(sighting.waitingMs, servedMs), Math.min(sighting.slowForMs, servedMs)];
    if (!hasResponded && waitingMs < options.brokerSessionTimeoutMs) return null; // invariant 3
    return { ...sighting, waitingMs, slowForMs }; // invariant 2
  };
  const lifelessMs = (brokerId: number): number => {
    if (!isFetchOverdue(context, brokerId, nowMs)) return 0;
    const forMs = silentMs(context, brokerId, nowMs);
    const maySearch = !Number.isFinite(forMs) && nowMs - memory.past.sinceMs < FIND_CONTROLLER_MS;
    return maySearch && state.brokers.get(brokerId)?.fenced === false ? 0 : forMs; // invariant 5
  };
  return {
    stallMs: limitFactor * options.sickBrokers.stallMs,
    // Invariant 6.
    unreachableMs: (id) => (memory.isSidelined(id) ? 1 : limitFactor) * options.sickBrokers.stallMs + PROBE_ERROR_MS,
    blockedPortMs: options.sickBrokers.stallMs + PROBE_ERROR_MS, // invariant 7
    ownStallMs: (brokerId) => (isTakenOut(brokerId) ? 1 : limitFactor) * options.sickBrokers.stallMs, // invariant 6
    weigh,
    checksDisks: ({ nodeId, brokers }) =>
      memory.isSick(nodeId) ||
      isRunning(nodeId) ||
      brokers.some((sighting) => sighting.brokerId === nodeId && weigh(sighting, true) !== null),
    isRunning,
    isFetchOverdue: (brokerId) => isFetchOverdue(context, brokerId, nowMs),
    missedForMs: (brokerId) => missedForMs(context, memory.past, brokerId, nowMs),
    lifelessMs,
    hasMissedSession: (brokerId) => hasMissedSession(context, memory.past, brokerId, nowMs),
    hasStayedPrompt: (brokerId) => memory.past.hasStayedPrompt(brokerId, nowMs),
    wasFetchOverdue: (brokerId) => memory.past.wasFetchOverdue(brokerId, nowMs),
    mayHavePaused: (brokerId) => memory.past.mayHavePaused(brokerId, nowMs),
    isSidelined: (brokerId) => memory.isSidelined(brokerId),
    leadsOf: (brokerId) => state.partitions.leadsOf(brokerId),
    rackOf: (brokerId) => state.brokers.get(brokerId)?.rack ?? null,
  };
}
