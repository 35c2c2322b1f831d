/** ReportNode: takes what a node sees, and tells it what to probe and whether to end its broker. It writes nothing. */
import type { ReportNodeCommand } from '../../schema/commands/commands.ts';
import type { Decision } from '../context.ts';
import { type Outcome, replyOnly } from '../outcome.ts';
import { reportIntervalMs, watchedBy } from './watch-plan.ts';

export function reportNode(decision: Decision, report: ReportNodeCommand): Outcome {
  const { state, options, sickness, now } = decision;
  const { nodeId, hasBroker } = report;
  const own = hasBroker ? state.brokers.get(nodeId) : undefined;
  if (own !== undefined) decision.strays.note(own, report.strayPartitions);
  const isEnabled = options.sickBrokers.enabled;
  const planned = isEnabled ? watchedBy(state.brokers, report) : [];
  // A client can name any id, so only the reports of the cluster's nodes are kept.
  const isKept = planned.length > 0 && (hasBroker || decision.isController(nodeId));
  if (isKept) sickness.noteReport(report, now.monotonicMs);
  // Nobody expects a response from a broker that is down.
  const watched = planned.filter(
    ({ brokerId, fenced }) => !fenced || sickness.caseOf(brokerId) !== null || (hasBroker && brokerId === nodeId),
  );
  return replyOnly({
    kind: 'ReportNode',
    isEnabled,
    intervalMs: reportIntervalMs(state.brokers),
    watched: watched.map(({ brokerId, brokerEpoch, listeners }) => ({ brokerId, brokerEpoch, listeners })),
    end: isKept ? sickness.endOrderFor(report, now) : null,
  });
}
