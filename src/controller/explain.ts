/** Explain: why brokers and partitions are in their present state. */

import { type Failure, failure, isFailure } from '../base/error.ts';
import { rowOf } from '../metadata/topics.ts';
import type {
  BrokerExplanation,
  EarlyFailover,
  ExplainCommand,
  ExplainReply,
} from '../schema/commands/explanations.ts';
import { withSpaceWarning } from './brokers/describe-space.ts';
import { explainBroker } from './brokers/explain-broker.ts';
import { FailedDirectories } from './brokers/failed-directories.ts';
import { knownDefaults, RowMinimums } from './configs/known-minimums.ts';
import type { QueryContext } from './context.ts';
import { notRegistered } from './lookups.ts';
import type { GateDescription } from './operations-view.ts';
import { explainPartition } from './partitions/explain-partition.ts';
import { ResponseSizeBudget } from './response-size-budget.ts';

/** This many take a few milliseconds. */
const MAX_EXPLAINED = 500;

export function explain(context: QueryContext, { brokerIds, partitions }: ExplainCommand): ExplainReply | Failure {
  if (brokerIds.length + partitions.length > MAX_EXPLAINED) {
    return failure(
      'INVALID_REQUEST',
      `at most ${MAX_EXPLAINED} brokers and partitions can be explained at a time; ask for fewer`,
    );
  }
  const { state } = context;
  const budget = new ResponseSizeBudget(context.options.maxResponseBytes);
  const failed = new FailedDirectories();
  if (brokerIds.length > 0) failed.addRows(state, 0, state.partitions.rowEnd);
  const minimums = new RowMinimums(state, knownDefaults(context));
  const reply: ExplainReply = {
    kind: 'Explain',
    brokers: brokerIds.map((brokerId) => {
      const broker = state.brokers.get(brokerId);
      if (broker === undefined) return { ...notRegistered(context, brokerId), brokerId };
      const explanation = explainBroker(context, broker, failed.replicasOf(brokerId));
      return withEarlyFailover(context, withSpaceWarning(context, broker, explanation));
    }),
    partitions: partitions.map(({ topic: name, partition }) => {
      const topic = state.topics.byName(name);
      const row = topic === undefined ? -1 : rowOf(topic, partition);
      if (topic !== undefined && row >= 0) return explainPartition(context, minimums, topic, row);
      const message =
        topic === undefined ? `there is no topic '${name}'` : `topic '${name}' has no partition ${partition}`;
      return { ...failure('UNKNOWN_TOPIC_OR_PARTITION', message), topic: name, partition };
    }),
  };
  const explained = [...reply.brokers, ...reply.partitions];
  return budget.reserveTexts(explained.map((one) => (isFailure(one) ? one.message : one.summary))) ?? reply;
}

/** Only the active controller gets the reports of the nodes. */
function withEarlyFailover(context: QueryContext, explanation: BrokerExplanation): BrokerExplanation {
  if (!context.isActive || context.options.followsKafka) return explanation;
  const gate = context.sickness.describeGate(explanation.brokerId, context.now);
  return { ...explanation, earlyFailover: earlyFailoverOf(gate) };
}

function earlyFailoverOf(gate: GateDescription | null): EarlyFailover {
  if (gate === null) return { state: 'unused', isReading: false, closers: [] };
  const { isReading, closers } = gate;
  // Before the first reading, the absence of a reason proves nothing, and unread logs call for no change.
  if (isReading && closers.every(({ closer }) => closer === 'UNREAD'))
    return { state: 'pending', isReading, closers: [] };
  return { state: closers.length === 0 ? 'open' : 'closed', isReading, closers };
}
