/**
 * The demotions of a rolling restart.
 *
 * Invariants:
 * 1. The job neither replaces nor removes an operator's demotion.
 * 2. Its own demotions end in the same unit as the turn of their nodes, however that ends.
 */
import { demotionOf, isDemoted } from '../../metadata/demotions.ts';
import type { MetadataRecord } from '../../metadata/records.ts';
import { idsOf, nodesAt, type RestartJob } from '../../metadata/restart-job.ts';
import type { Decision } from '../context.ts';

export function demotionRecords({ state, now }: Decision, nodeIds: readonly number[]): readonly MetadataRecord[] {
  const demotion = { by: 'CONTROLLER', reason: 'rolling restart', sinceTimestampMs: Math.floor(now.wallMs) } as const;
  return nodeIds
    .filter((id) => state.brokers.get(id) !== undefined && !isDemoted(state, id))
    .map((brokerId) => ({ kind: 'BrokerDemotion', brokerId, demotion }));
}

/** Ends the turn of the current nodes, and returns the records. */
export function endTurn(decision: Decision, job: RestartJob, change: Partial<RestartJob>): readonly MetadataRecord[] {
  const { state, returns, runs, now } = decision;
  const marked = idsOf(nodesAt(job, 'CURRENT')).filter((id) => demotionOf(state, id)?.by === 'CONTROLLER');
  runs.withdrawOrders();
  for (const brokerId of marked) returns.notePromotion(brokerId, now.monotonicMs);
  return [
    ...marked.map((brokerId): MetadataRecord => ({ kind: 'BrokerDemotion', brokerId, demotion: null })),
    { kind: 'RestartJob', job: { ...job, ...change } },
  ];
}
