/** ReportNode: takes what a node sees, and tells it what to probe and what to do with its broker. It writes nothing. */

import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import { runningRestart } from '../../../metadata/restart-job.ts';
import type { ReportNodeCommand } from '../../../schema/commands/commands.ts';
import { leadsUntilMs } from '../../brokers/fenced-leaders.ts';
import { type Outcome, replyOnly } from '../../outcome.ts';
import type { Decision } from '../context.ts';
import { keptOrders } from '../kept/kept-commands.ts';
import { ListenerPlan } from '../listeners/listener-plan.ts';
import { isFetchOverdue, isGone } from '../sickness/circumstances.ts';
import { nodeOrders } from '../sickness/node-orders.ts';
import { hasDelay } from '../sickness/node-reports.ts';
import { hurriedIntervalMs, reportIntervalMs, watchedBy } from '../sickness/watch-plan.ts';

export function reportNode(decision: Decision, report: ReportNodeCommand): Outcome {
  const { state, options, sickness, now } = decision;
  const { nodeId, hasBroker } = report;
  const own = hasBroker ? state.brokers.get(nodeId) : undefined;
  if (own !== undefined) decision.machines.note(own, state.partitions.assignedTo(nodeId), report);
  const isEnabled = options.sickBrokers.enabled;
  const planned = isEnabled ? watchedBy(state.brokers, report) : [];
  // A client can name any id, so only the reports of the cluster's nodes are kept.
  const isKept = planned.length > 0 && (hasBroker || decision.isController(nodeId));
  if (isKept) sickness.noteReport(report, now);
  const isMember = own !== undefined || decision.isController(nodeId);
  const checker = isMember ? decision.listeners.note(report, now.monotonicMs) : null;
  const showsLife = isKept && hasBroker && hasDelay(report) && !isFetchOverdue(decision, nodeId, now.monotonicMs);
  // Nobody expects a response from a broker that is down.
  const mayRun = (broker: BrokerRegistration): boolean =>
    sickness.caseOf(broker.brokerId) !== null ||
    (!isGone(decision, broker) && leadsUntilMs(decision, broker) > now.monotonicMs);
  const watched = planned.filter((broker) => !broker.fenced || mayRun(broker) || broker.brokerId === own?.brokerId);
  // A controller cannot restart a broker that only shares its id.
  const isWholeNode = state.brokers.get(nodeId) === undefined ? decision.isController(nodeId) : hasBroker;
  const orders = isWholeNode && report.run ? decision.runs.note(nodeId, report.run, now.monotonicMs) : {};
  const hasTurn = runningRestart(state)?.nodes.some((node) => node.nodeId === nodeId && node.stage === 'CURRENT');
  // A node that sees nothing wrong must still get its orders soon.
  const isHurried = hasBroker && sickness.expectsOrders(now.monotonicMs);
  const calmIntervalMs = hasTurn ? 0 : reportIntervalMs(state.brokers);
  return replyOnly({
    kind: 'ReportNode',
    isEnabled,
    intervalMs: isHurried ? hurriedIntervalMs(state.brokers) : calmIntervalMs,
    watched: watched.map(({ brokerId, brokerEpoch, listeners }) => ({ brokerId, brokerEpoch, listeners })),
    ...(isKept && hasBroker ? nodeOrders(decision, report) : { end: null }),
    ...(checker && { listeners: new ListenerPlan(decision, now.monotonicMs).ordersFor(checker) }),
    ...(showsLife && { showsLife }),
    ...(own && report.kept && { kept: keptOrders(decision, nodeId, report.kept) }),
    ...orders,
  });
}
