/**
 * The demotions of a rolling restart.
 *
 * Invariants:
 * 1. The job neither replaces nor removes an operator's demotion.
 * 2. Its own demotions end in the same unit as the turn of their nodes, if that is done or has not touched them.
 * 3. A broker that may have restarted without a proof stays demoted, until it has one or an operator promotes it.
 */
import { demotionOf, isDemoted, isUnproven, UNPROVEN } from '../../../metadata/demotions.ts';
import type { MetadataRecord } from '../../../metadata/records.ts';
import { nodesAt, type RestartedNode, type RestartJob } from '../../../metadata/restart-job.ts';
import type { Decision } from '../context.ts';

export function demotionRecords({ state, now }: Decision, nodeIds: readonly number[]): readonly MetadataRecord[] {
  return nodeIds
    .filter((id) => state.brokers.get(id) !== undefined && !isDemoted(state, id))
    .map((brokerId) => mark(brokerId, 'rolling restart', now.wallMs));
}

/** Ends the turn of the current nodes, and returns the records. The turn is done if the job goes on. */
export function endTurn(decision: Decision, job: RestartJob, change: Partial<RestartJob>): readonly MetadataRecord[] {
  const changed = { ...job, ...change };
  const marks = nodesAt(job, 'CURRENT').flatMap((node) => settleMark(decision, node, changed.state));
  decision.runs.withdrawOrders();
  return [...marks, { kind: 'RestartJob', job: changed }];
}

function settleMark(
  decision: Decision,
  { nodeId, runId }: RestartedNode,
  end: RestartJob['state'],
): readonly MetadataRecord[] {
  const { state, runs, now } = decision;
  const demotion = demotionOf(state, nodeId);
  if (demotion?.by === 'OPERATOR' || state.brokers.get(nodeId) === undefined) return [];
  if (demotion === null) {
    const hasRestartedByItself = (runs.of(nodeId, now.monotonicMs)?.runId ?? runId) !== runId;
    return end === 'FAILED' && hasRestartedByItself ? [mark(nodeId, UNPROVEN, now.wallMs)] : [];
  }
  const mayLead = end === 'RUNNING' || (!isUnproven(demotion) && runs.isUntouched(nodeId, runId, now.monotonicMs));
  if (!mayLead) return [mark(nodeId, UNPROVEN, demotion.sinceTimestampMs)];
  return [promotion(decision, nodeId)];
}

export function promotion({ returns, now }: Decision, brokerId: number): MetadataRecord {
  returns.notePromotion(brokerId, now.monotonicMs);
  return { kind: 'BrokerDemotion', brokerId, demotion: null };
}

function mark(brokerId: number, reason: string, sinceMs: number): MetadataRecord {
  return {
    kind: 'BrokerDemotion',
    brokerId,
    demotion: { by: 'CONTROLLER', reason, sinceTimestampMs: Math.floor(sinceMs) },
  };
}
