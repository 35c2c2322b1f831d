/** ReportNode: passes each part of a node's report to its subject, and joins their orders. It writes nothing. */

import { failure } from '../../../base/error.ts';
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import { runningRestart } from '../../../metadata/restart-job.ts';
import type { ReportNodeCommand } from '../../../schema/commands/commands.ts';
import { failed, type Outcome, replyOnly } from '../../outcome.ts';
import type { Decision } from '../context.ts';
import { keptOrders } from '../kept/kept-commands.ts';
import { ListenerPlan } from '../listeners/listener-plan.ts';
import { VoterPaths } from '../listeners/voter-paths.ts';
import { watchOrders } from '../sickness/watch-orders.ts';
import { hurriedIntervalMs, reportIntervalMs } from '../sickness/watch-plan.ts';

export function reportNode(decision: Decision, report: ReportNodeCommand): Outcome {
  const { state, options, now } = decision;
  const { nodeId, clusterId = options.clusterId, hasBroker, run, kept } = report;
  // A node that looks for its leader reports to any controller at a known address, and obeys the one that replies.
  if (clusterId !== options.clusterId) {
    const what = `node ${nodeId} belongs to another cluster than this controller, which is in ${options.clusterId}`;
    return failed(failure('INCONSISTENT_CLUSTER_ID', `${what}; check the addresses of the node's controllers`));
  }
  const own = hasBroker ? state.brokers.get(nodeId) : undefined;
  if (own !== undefined && isOfAnotherNode(decision, own, report)) {
    const what = `broker ${nodeId} runs on a node with other directories`;
    const wayOut = 'if this node replaces that one, wait until its session has ended; otherwise change node.id';
    return failed(failure('DUPLICATE_BROKER_REGISTRATION', `${what}; ${wayOut}`));
  }
  const isMember = own !== undefined || decision.isController(nodeId);
  // A controller cannot restart a broker that only shares its id.
  const isWholeNode = state.brokers.get(nodeId) === undefined ? decision.isController(nodeId) : hasBroker;
  if (own !== undefined) decision.machines.note(own, state.partitions.assignedTo(nodeId), report);
  if (decision.isController(nodeId)) decision.machines.noteController(report);
  const checker = isMember ? decision.listeners.note(report, now.monotonicMs) : null;
  return replyOnly({
    kind: 'ReportNode',
    ...watchOrders(decision, report),
    ...(isWholeNode && run && decision.runs.note(nodeId, run, now.monotonicMs)),
    ...(checker && { listeners: new ListenerPlan(decision, now.monotonicMs).ordersFor(checker) }),
    ...(checker?.voters && { voters: new VoterPaths(decision).targetsOf(checker) }),
    ...(own && kept && { kept: keptOrders(decision, nodeId, kept) }),
    intervalMs: intervalMsFor(decision, report),
  });
}

/** What a second node with the broker's id sees says nothing about that broker, and no order is meant for it. */
function isOfAnotherNode(
  { sessions, now }: Decision,
  { brokerId, logDirs }: BrokerRegistration,
  { directoryIds = [] }: ReportNodeCommand,
): boolean {
  if (directoryIds.length === 0 || logDirs.length === 0 || logDirs.some((id) => directoryIds.includes(id)))
    return false;
  return sessions.isLive(brokerId, now.monotonicMs);
}

/** A node that sees nothing wrong must still get its orders soon. */
function intervalMsFor({ state, sickness, runs, now }: Decision, { nodeId, hasBroker }: ReportNodeCommand): number {
  if (hasBroker && sickness.expectsOrders(now.monotonicMs)) return hurriedIntervalMs(state.brokers);
  const nodes = runningRestart(state)?.nodes ?? [];
  const nextGroup = nodes.find(({ stage }) => stage === 'PENDING')?.group;
  const own = nodes.find((node) => node.nodeId === nodeId);
  const hasTurnNowOrNext = own !== undefined && (own.stage === 'CURRENT' || own.group === nextGroup);
  return hasTurnNowOrNext || runs.isNextToCheck(nodeId, now.monotonicMs) ? 0 : reportIntervalMs(state.brokers);
}
