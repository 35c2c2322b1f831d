/**
 * Fences a sidelined broker that clients should not contact at all.
 *
 * Invariants:
 * 1. No partition needs it, or it has taken no message for a session.
 * 2. The check and the fencing are one unit, so no ISR changes in between.
 * 3. Each of its leaderships may move (`move-risk.ts`).
 * 4. While its fault may pass, a broker with many partitions leaves them in steps, which end when it wakes up.
 */

import { timeText } from '../../base/text/time-text.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { SYMPTOM_TEXTS } from '../../schema/symptom-texts.ts';
import { BatchBuilder } from '../batch-builder.ts';
import { fencingSteps } from '../brokers/broker-fencing.ts';
import type { Decision } from '../context.ts';
import { type Steps, type TickOutcome, unit } from '../outcome.ts';
import { type RowSearch, visitRows } from '../partitions/row-scan.ts';
import type { SickCase } from './sick-case.ts';
import { SickReplicas } from './sick-replicas.ts';

/** The cost of checking a row, in units of rows scanned. */
const VISIT_COST = 30;

/** null: the broker stays as it is. */
export function fenceIfSpare(decision: Decision, sick: SickCase): TickOutcome | null {
  const broker = decision.state.brokers.get(sick.brokerId);
  if (broker?.fenced !== false || sick.mandate === 'NOTHING' || !sick.shouldBeFenced) return null;
  if (sick.mandate === 'SAFE_MOVES' && decision.busyTopics.hasManyPartitions(sick.brokerId)) return null; // invariant 4
  const outcome = unit(`fencing of sick broker ${sick.brokerId}`, steps(decision, broker, sick), () => null);
  return outcome.kind === 'records' && outcome.records.length === 0 ? null : outcome;
}

function* steps(decision: Decision, broker: BrokerRegistration, sick: SickCase): Steps {
  const { state, options, now } = decision;
  const { partitions } = state;
  const replicas = new SickReplicas(decision);
  const search: RowSearch = {
    scan: (from, max, out) => partitions.scanReplicas(broker.brokerId, from, max, out),
    ...{ rowCost: 1, visitCost: VISIT_COST, expected: partitions.liveRows },
  };
  let [isNeeded, mustLead] = [false, false];
  const risked = { count: 0, example: '' };
  yield* visitRows(decision, new BatchBuilder(options), search, (rows, count) => {
    for (const row of rows.subarray(0, count)) {
      isNeeded ||= !replicas.canSpareSick(row);
      if (partitions.leaderOf(row) !== broker.brokerId) continue;
      const verdict = replicas.verdictAt(row, sick);
      mustLead ||= verdict === 'STAYS';
      if (verdict === 'FORCED' && partitions.replicaCountOf(row) > 1) replicas.addTo(risked, row);
    }
  });
  if (isNeeded && !sick.isStuck) return; // invariant 1
  if (mustLead) return; // invariant 3
  sick.noteRisk(risked, now);
  const reason = `${SYMPTOM_TEXTS[sick.finding.symptom]}; it was fenced at ${timeText(now.wallMs)}`;
  yield* fencingSteps(decision, broker, { cause: 'sick', reason, sinceMs: sick.sinceMs });
}
