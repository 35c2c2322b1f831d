/** ReportNode: takes what a node sees, and tells it what to probe. It writes nothing. */
import type { ReportNodeCommand } from '../../schema/commands/commands.ts';
import type { Decision } from '../context.ts';
import { type Outcome, replyOnly } from '../outcome.ts';
import { reportIntervalMs, watchedBy } from './watch-plan.ts';

export function reportNode({ state, options }: Decision, report: ReportNodeCommand): Outcome {
  const isEnabled = options.sickBrokers.enabled;
  const watched = isEnabled ? watchedBy(state.brokers, report) : [];
  return replyOnly({
    kind: 'ReportNode',
    isEnabled,
    intervalMs: reportIntervalMs(state.brokers),
    watched: watched.map(({ brokerId, brokerEpoch, listeners }) => ({ brokerId, brokerEpoch, listeners })),
    end: null,
  });
}
