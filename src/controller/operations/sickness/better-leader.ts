/**
 * Finds a voter that reaches the brokers which the active controller has lost, and should take over. A broker that is
 * cut off from the active controller learns of no new leaders. It holds its clients, and loses their writes with
 * acks=1.
 *
 * Invariants:
 * 1. A broker is cut off if it is silent, and this controller's own node cannot connect to it. Silence alone may only
 *    mean that the broker is busy, or still looks for a new active controller.
 * 2. Another voter reaches it only if that voter says so well after the failure began. Until its next probe, a voter
 *    still "reaches" a machine that is lost.
 * 3. The next controller must be able to cure what is left. On Kafka, the sessions of such brokers end, and that frees
 *    the partitions on both sides of a broken link. After a hand-over, only sidelining can do that.
 * 4. A hand-over that has not helped is not repeated for some minutes.
 * 5. It comes well before the sessions end, or not at all. Once some have ended, the next controller could sideline the
 *    brokers that have just taken over from them.
 * 6. The next controller misses no broker that serves. It would begin that broker's session again, and so fence it
 *    later than Kafka does.
 */
import { OUT_OF_CONTACT_MS } from '../../../base/brokers/broker-silence.ts';
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import { maySidelineAll } from '../../brokers/common-faults.ts';
import type { ControllerContext } from '../context.ts';
import { silentMs, wouldServe } from './circumstances.ts';
import { isDelayed } from './node-reports.ts';
import { settingRestraintOf } from './sick-case.ts';
import type { WatchReport } from './watch-report.ts';

/** By then, every node that has lost the broker too reports a delay. */
const NOTICED_MS = 900;
/** For this long after it has begun a hand-over, a controller may still be the active one. */
const UNDER_WAY_MS = 1_000;
/** A hand-over has not helped if this controller wants the next one within this time. */
const NO_HELP_MS = 30_000;
const PAUSE_MS = 300_000;
/** Invariant 5. */
const SHARE_OF_SESSION = 2 / 3;

export interface BetterLeader {
  readonly nodeId: number;
  /** The brokers that it reaches, and this controller does not. */
  readonly cutOffIds: readonly number[];
}

/** For how long the active controller's node has been unable to connect to each broker. */
type CutOff = ReadonlyMap<number, number>;

/** null: there is none, or no need for one. */
export function findBetterLeader(context: ControllerContext, nowMs: number): BetterLeader | null {
  if (settingRestraintOf(context.options) !== null) return null;
  const cutOff = findCutOff(context, nowMs);
  if (cutOff.size === 0) return null;
  const inContact = context
    .otherControllers()
    .filter(({ isVoter, msSinceLastFetch }) => isVoter && (msSinceLastFetch ?? OUT_OF_CONTACT_MS) < OUT_OF_CONTACT_MS);
  const [best] = inContact
    .flatMap(({ id }) => compareReach(context, id, cutOff, nowMs) ?? [])
    .sort((a, b) => b.cutOffIds.length - a.cutOffIds.length || a.nodeId - b.nodeId);
  if (best === undefined || best.cutOffIds.some((brokerId) => isTooLate(context, brokerId, nowMs))) return null;
  if (!isCurable(context, nowMs)) return null;
  return { nodeId: best.nodeId, cutOffIds: best.cutOffIds };
}

/** Invariant 4. It outlives a term of office, so the leadership cannot circle between controllers. */
export class HandOverLimit {
  #lastMs = Number.NEGATIVE_INFINITY;
  #hasHelped = true;

  /** Call this whenever there is a better leader. */
  noteNeed(nowMs: number): void {
    const sinceMs = nowMs - this.#lastMs;
    if (sinceMs >= UNDER_WAY_MS && sinceMs < NO_HELP_MS) this.#hasHelped = false;
  }

  permits(nowMs: number): boolean {
    return nowMs - this.#lastMs >= (this.#hasHelped ? NO_HELP_MS : PAUSE_MS);
  }

  noteHandOver(nowMs: number): void {
    this.#lastMs = nowMs;
    this.#hasHelped = true;
  }
}

/** Invariant 1. */
function findCutOff(context: ControllerContext, nowMs: number): CutOff {
  const { reports } = context.sickness;
  const isOwn = (id: number): boolean =>
    context.isController(id) && !context.otherControllers().some((other) => other.id === id);
  const ownId = reports.nodesWithFailures.find(isOwn);
  const own = ownId === undefined ? null : reports.ofNode(ownId, nowMs);
  const failing = (own?.report.brokers ?? []).filter(({ brokerId, brokerEpoch, isUnreachable }) => {
    const broker = context.state.brokers.get(brokerId);
    return isUnreachable === true && broker?.brokerEpoch === brokerEpoch && isSilent(context, broker, nowMs);
  });
  return new Map(failing.map(({ brokerId, waitingMs }) => [brokerId, waitingMs + (own?.ageMs ?? 0)]));
}

/** null: the voter is no better, or sends no reports. */
function compareReach(context: ControllerContext, nodeId: number, cutOff: CutOff, nowMs: number): BetterLeader | null {
  const last = context.sickness.reports.ofNode(nodeId, nowMs);
  if (last === null) return null;
  const { report, ageMs } = last;
  const cutOffIds = report.brokers
    .filter((one) => one.hasResponded && !isDelayed(one))
    .map(({ brokerId }) => brokerId)
    .filter((brokerId) => (cutOff.get(brokerId) ?? 0) - ageMs >= NOTICED_MS); // invariant 2
  const missesOne = report.brokers.some(({ brokerId, isUnreachable }) => {
    const broker = context.state.brokers.get(brokerId);
    return isUnreachable === true && broker !== undefined && wouldServe(context, broker, nowMs);
  });
  return cutOffIds.length === 0 || missesOne ? null : { nodeId, cutOffIds }; // invariant 6
}

/** Invariant 3. Without `quorate server` on the silent brokers, nobody knows which other links of theirs are broken. */
function isCurable(context: ControllerContext, nowMs: number): boolean {
  const { state, machines, sickness } = context;
  const serving = state.brokers.all().filter((broker) => wouldServe(context, broker, nowMs));
  const silent = serving.filter((broker) => isSilent(context, broker, nowMs));
  if (silent.some((broker) => machines.of(broker) === null && !context.isController(broker.brokerId))) return false;
  const silentIds = new Set(silent.map(({ brokerId }) => brokerId));
  const missesOne = ({ hasBroker, brokers }: WatchReport): boolean =>
    hasBroker && brokers.some((one) => silentIds.has(one.brokerId) && isDelayed(one));
  return maySidelineAll(silent, serving) || !sickness.reports.current(nowMs).some(missesOne);
}

/** Invariant 5. A new controller begins each session again. */
function isTooLate({ sessions, options }: ControllerContext, brokerId: number, nowMs: number): boolean {
  const lastMs = sessions.get(brokerId)?.lastContactMs ?? Number.NEGATIVE_INFINITY;
  return nowMs - lastMs >= SHARE_OF_SESSION * options.brokerSessionTimeoutMs;
}

function isSilent(context: ControllerContext, broker: BrokerRegistration, nowMs: number): boolean {
  return wouldServe(context, broker, nowMs) && silentMs(context, broker.brokerId, nowMs) >= OUT_OF_CONTACT_MS;
}
