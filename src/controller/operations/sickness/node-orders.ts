/**
 * What a node must do about sick brokers. The orders travel in the replies to its reports.
 *
 * Invariants:
 * 1. Clients are locked out for a fencing, while a fenced broker hangs, and after a fencing for a blocked port.
 *    The gate must be open. When a session ends, the partitions that have closed it get other leaders.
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
import { gateConfigsOf } from './gate/partition-gates.ts';
import type { Removal } from './removal.ts';
import { type SickCase, settingRestraintOf } from './sick-case.ts';
import { isHang } from './symptoms.ts';
import type { WatchReport } from './watch-report.ts';

/** Brokers connect to the old leader again until they have applied the change. */
const DISCONNECT_FOR_MS = 5_000;

export type NodeOrders = Pick<
  ReportNodeReply,
  | 'end'
  | 'lockOutEpoch'
  | 'letIn'
  | 'cutOffAfterMs'
  | 'earlyCutOff'
  | 'unfencedAtOffset'
  | 'readLogs'
  | 'disconnectFrom'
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
  const readers = [...cases.map(({ readings }) => readings), sickness.outlook];
  const readLogs = readers
    .values()
    .map((each) => each.orderFor(nodeId))
    .find((order) => order !== undefined);
  const isUnfenced = state.brokers.get(nodeId)?.fenced === false;
  return {
    end: own?.endOrder ?? null,
    ...(locksOut && { lockOutEpoch: own.brokerEpoch }),
    ...(!locksOut && lockOutId !== undefined && { letIn: letInOrder(decision, nodeId, own) }),
    ...(mayAct && cutOffOrders(decision, nodeId)),
    ...(mayAct && isUnfenced && { unfencedAtOffset: decision.nextOffset }),
    ...(readLogs !== undefined && { readLogs }),
    ...(disconnectFrom.length > 0 && { disconnectFrom }),
  };
}

/** Invariant 4. */
function cutOffOrders(
  { state, options, sickness, now }: Decision,
  nodeId: number,
): Pick<NodeOrders, 'cutOffAfterMs' | 'earlyCutOff'> {
  const cutOffAfterMs = options.brokerSessionTimeoutMs;
  if (!sickness.outlook.dependsOnlyOnProducers(nodeId, now.monotonicMs)) return { cutOffAfterMs };
  const afterMs = Math.round(HANG_FACTOR * options.sickBrokers.stallMs);
  return { cutOffAfterMs, earlyCutOff: { afterMs, topics: gateConfigsOf(state).early } };
}

/** Invariant 1. */
function mustLockOut({ state, sickness, now }: Decision, sick: SickCase): boolean {
  const { brokerId, removal, mandate, finding, dependents } = sick;
  if (removal.isLockingOut) return true;
  if (mandate === 'NOTHING' || state.brokers.get(brokerId)?.fenced !== true) return false;
  // A lock-out that has passed the gate goes on while the logs are read again, as after a fail-over.
  const goesOn = sickness.reports.isLockedOut(brokerId) && dependents?.closed.isFinal !== true;
  if (dependents?.closed.isEmpty !== true && !goesOn) return false;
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
