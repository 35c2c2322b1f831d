/**
 * What a node must do about sick brokers. The orders travel in the replies to its reports.
 *
 * Invariants:
 * 1. Clients are locked out while the leader's logs are compared, while a fenced broker hangs, and after a fencing
 *    for a blocked port.
 * 2. Afterwards the node learns which metadata its broker must have applied first. A controller that does not know the
 *    change names all of its log.
 * 3. The other brokers' connections are ended only towards a broker that has just been fenced. Those at a broken link
 *    stay, because they work again after the repair, and new ones may fail.
 * 4. No order reaches a node that is cut off, so each reply says in advance what the node must do then.
 */
import { HANG_FACTOR, LASTING_MS, LATE_LOCK_OUT_MS } from '../../../base/brokers/watch-times.ts';
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import type { LetInOrder, ReportNodeReply } from '../../../schema/commands/commands.ts';
import type { Decision } from '../context.ts';
import type { Removal } from './removal.ts';
import { type SickCase, settingRestraintOf } from './sick-case.ts';
import { isHang } from './symptoms.ts';
import type { WatchReport } from './watch-report.ts';

/** Brokers connect to the old leader again until they have applied the change. */
const DISCONNECT_FOR_MS = 5_000;

export type NodeOrders = Pick<
  ReportNodeReply,
  'end' | 'lockOutEpoch' | 'letIn' | 'cutOffAfterMs' | 'unfencedAtOffset' | 'readEnds' | 'saveTails' | 'disconnectFrom'
>;

/** For a node with a broker. */
export function nodeOrders(decision: Decision, { nodeId, lockOutId }: WatchReport): NodeOrders {
  const { state, options, sickness } = decision;
  const own = sickness.caseOf(nodeId);
  const cases = sickness.sidelinedIds.flatMap((brokerId) => sickness.caseOf(brokerId) ?? []);
  const mayAct = settingRestraintOf(options) === null;
  const disconnectFrom = (mayAct ? stuckPeersOf(decision, nodeId) : []).map(({ brokerId, brokerEpoch, listeners }) => ({
    brokerId,
    brokerEpoch,
    listeners,
  }));
  const locksOut = own !== null && mustLockOut(decision, own);
  const comparisons = cases.map(({ removal }) => removal.comparison?.ordersFor(nodeId));
  const isUnfenced = state.brokers.get(nodeId)?.fenced === false;
  return {
    end: own?.endOrder ?? null,
    ...(locksOut && { lockOutEpoch: own.brokerEpoch }),
    ...(!locksOut && lockOutId !== undefined && { letIn: letInOrder(decision, nodeId, own) }),
    ...(mayAct && { cutOffAfterMs: Math.round(HANG_FACTOR * options.sickBrokers.stallMs) }), // invariant 4
    ...(mayAct && isUnfenced && { unfencedAtOffset: decision.nextOffset }),
    ...comparisons.find((orders) => orders?.readEnds !== undefined || orders?.saveTails !== undefined),
    ...(disconnectFrom.length > 0 && { disconnectFrom }),
  };
}

/** Invariant 1. */
function mustLockOut({ state, now }: Decision, { brokerId, removal, mandate, finding }: SickCase): boolean {
  if (removal.comparison?.readsLeader === true) return true;
  if (mandate === 'NOTHING' || state.brokers.get(brokerId)?.fenced !== true) return false;
  return isHang(finding) || (finding.blocked === 'CLIENTS' && needsLateLockOut(removal, now.monotonicMs));
}

/** The node sees no fault, so it reports rarely. The order waits for it until the clients time out by themselves. */
function needsLateLockOut({ changedMs, lockedOutMs }: Removal, nowMs: number): boolean {
  const { from, to } = LATE_LOCK_OUT_MS;
  const isConfirmed = lockedOutMs >= changedMs + from;
  return nowMs >= changedMs + from && nowMs < changedMs + (isConfirmed ? to : LASTING_MS);
}

/** Invariant 2. */
function letInOrder({ sessions, options, nextOffset }: Decision, brokerId: number, sick: SickCase | null): LetInOrder {
  const offset = sick?.removal.changeOffset ?? null;
  if (offset === null) return { offset: nextOffset - 1, timeoutMs: 0 };
  const hasApplied = (sessions.get(brokerId)?.metadataEndOffset ?? 0) > offset;
  return { offset: hasApplied ? 0 : offset, timeoutMs: options.brokerSessionTimeoutMs };
}

/** Invariant 3. The brokers at which requests of this node's broker would wait for their timeout. */
function stuckPeersOf(decision: Decision, nodeId: number): readonly BrokerRegistration[] {
  const { state, sessions, sickness, now } = decision;
  const isRecent = (atMs: number): boolean => now.monotonicMs - atMs < DISCONNECT_FOR_MS;
  const hasJustLeft = (brokerId: number): boolean => {
    const session = sessions.get(brokerId);
    if (session?.fencing?.cause === 'session-expired' && isRecent(session.fencedMs)) return true;
    const sick = sickness.sidelinedIds.includes(brokerId) ? sickness.caseOf(brokerId) : null;
    if (sick === null || sick.mandate === 'NOTHING') return false;
    return sick.finding.blocked === 'REPLICAS' && isRecent(sick.removal.changedMs);
  };
  return state.brokers.all().filter(({ brokerId, fenced }) => fenced && brokerId !== nodeId && hasJustLeft(brokerId));
}
