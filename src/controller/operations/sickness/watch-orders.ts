/** Takes what a node sees of disks and brokers, and says what it must probe and do. */
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import type { ReportNodeReply } from '../../../schema/commands/node-reports.ts';
import { leadsUntilMs } from '../../brokers/fenced-leaders.ts';
import type { Decision } from '../context.ts';
import { isFetchOverdue, isGone } from './circumstances.ts';
import { type NodeOrders, nodeOrders } from './node-orders.ts';
import { hasDelay } from './node-reports.ts';
import { watchedBy } from './watch-plan.ts';
import type { WatchReport } from './watch-report.ts';

type WatchOrders = Pick<ReportNodeReply, 'isEnabled' | 'watched' | 'showsLife'> & NodeOrders;

export function watchOrders(decision: Decision, report: WatchReport): WatchOrders {
  const { state, options, sickness, now } = decision;
  const { nodeId, hasBroker } = report;
  const isEnabled = options.sickBrokers.enabled;
  const planned = isEnabled ? watchedBy(state.brokers, report) : [];
  // A client can name any id, so only the reports of the cluster's nodes are kept.
  const isKept = planned.length > 0 && (hasBroker || decision.isController(nodeId));
  if (isKept) sickness.noteReport(report, now);
  const watched = planned
    .filter((broker) => mayRun(decision, broker) || (hasBroker && broker.brokerId === nodeId))
    .map(({ brokerId, brokerEpoch, listeners }) => ({ brokerId, brokerEpoch, listeners }));
  if (!isKept || !hasBroker) return { isEnabled, watched, end: null };
  const showsLife = hasDelay(report) && !isFetchOverdue(decision, nodeId, now.monotonicMs);
  return { isEnabled, watched, ...nodeOrders(decision, report), ...(showsLife && { showsLife }) };
}

/** Nobody expects a response from a broker that is down. */
function mayRun(decision: Decision, broker: BrokerRegistration): boolean {
  if (!broker.fenced || decision.sickness.caseOf(broker.brokerId) !== null) return true;
  return !isGone(decision, broker) && leadsUntilMs(decision, broker) > decision.now.monotonicMs;
}
