/**
 * Says which reports count, from what the controller knows of the brokers' lives.
 *
 * Invariants:
 * 1. A broker that starts, stops or has crashed is not expected to respond, and its disks may be busy.
 * 2. A delay from before a broker was unfenced does not count.
 * 3. A broker that has not responded since it registered gets a session to open its ports.
 * 4. While most nodes are overloaded, every limit is several times as long.
 */

import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { BrokerSighting, ReportNodeCommand } from '../../schema/commands/commands.ts';
import type { BrokerSessions } from '../brokers/broker-sessions.ts';
import type { CrashDetector } from '../brokers/crash-detector.ts';
import type { ControllerOptions } from '../options.ts';
import type { Circumstances } from './diagnosis.ts';
import { areMostOverloaded } from './node-reports.ts';

const OVERLOAD_FACTOR = 5;
/** A running Kafka broker fetches the metadata twice a second. */
export const SILENT_MS = 1_000;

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
  /** When this controller last unfenced the broker; null: never. */
  arrivedMs(brokerId: number): number | null;
}

/** Invariant 4. */
export function limitFactorOf(reports: readonly ReportNodeCommand[]): number {
  return areMostOverloaded(reports) ? OVERLOAD_FACTOR : 1;
}

/** Whether the process has ended, or is about to. */
export function isGone({ sessions, crashes }: LifeContext, broker: BrokerRegistration): boolean {
  return (
    broker.inControlledShutdown || sessions.get(broker.brokerId)?.ended === true || crashes.crashOf(broker) !== null
  );
}

/** Whether the broker serves, or would if the controller let it. */
export function wouldServe(context: LifeContext, broker: BrokerRegistration, nowMs: number): boolean {
  if (isGone(context, broker)) return false;
  const session = context.sessions.get(broker.brokerId);
  return !broker.fenced || (session?.wantFence === false && context.sessions.isLive(broker.brokerId, nowMs));
}

export function isSilent({ sessions }: Pick<LifeContext, 'sessions'>, brokerId: number, nowMs: number): boolean {
  const session = sessions.get(brokerId);
  const never = Number.NEGATIVE_INFINITY;
  const contactMs = Math.max(sessions.fetchedMs(brokerId) ?? never, session?.heard ? session.lastContactMs : never);
  return nowMs - contactMs >= SILENT_MS;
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
  const weigh = (sighting: BrokerSighting, isOwn: boolean): BrokerSighting | null => {
    const { brokerId, hasResponded } = sighting;
    const broker = state.brokers.get(brokerId);
    if (broker?.brokerEpoch !== sighting.brokerEpoch || isGone(context, broker)) return null; // invariant 1
    // Its own node must be believed even if it is fenced: a hung broker may hold clients.
    if (isOwn) return hasResponded ? sighting : null;
    if (!isRunning(brokerId)) return null;
    if (memory.isSick(brokerId)) return sighting;
    const servedMs = nowMs - (memory.arrivedMs(brokerId) ?? Number.NEGATIVE_INFINITY);
    const [waitingMs, slowForMs] = [Math.min(sighting.waitingMs, servedMs), Math.min(sighting.slowForMs, servedMs)];
    if (!hasResponded && waitingMs < options.brokerSessionTimeoutMs) return null; // invariant 3
    return { ...sighting, waitingMs, slowForMs }; // invariant 2
  };
  return {
    stallMs: limitFactor * options.sickBrokers.stallMs,
    weigh,
    checksDisks: ({ nodeId, brokers }) =>
      memory.isSick(nodeId) ||
      isRunning(nodeId) ||
      brokers.some((sighting) => sighting.brokerId === nodeId && weigh(sighting, true) !== null),
    isRunning,
    isSilent: (brokerId) => isSilent(context, brokerId, nowMs),
    isSidelined: (brokerId) => memory.isSidelined(brokerId),
    leadsOf: (brokerId) => state.partitions.leadsOf(brokerId),
  };
}
