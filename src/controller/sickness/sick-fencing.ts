/**
 * Fences a sidelined broker that clients should not contact at all.
 *
 * Invariants:
 * 1. No partition needs it, or it has taken no message for a session.
 * 2. The check and the fencing are one unit, so no ISR changes in between.
 */

import { timeText } from '../../base/text/time-text.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { SYMPTOM_TEXTS } from '../../schema/symptom-texts.ts';
import { BatchBuilder } from '../batch-builder.ts';
import { fencingSteps } from '../brokers/broker-fencing.ts';
import type { Decision } from '../context.ts';
import { type Steps, type TickOutcome, unit } from '../outcome.ts';
import { type RowSearch, visitRows } from '../partitions/row-scan.ts';
import { isStuck, type SickCase, shouldBeFenced } from './sick-case.ts';
import { SickReplicas } from './sick-replicas.ts';

/** The cost of checking a row, in units of rows scanned. */
const VISIT_COST = 30;

/** null: the broker stays as it is. */
export function fenceIfSpare(decision: Decision, sick: SickCase): TickOutcome | null {
  const broker = decision.state.brokers.get(sick.brokerId);
  if (broker?.fenced !== false || sick.stage !== 'SIDELINED' || !shouldBeFenced(sick, decision.options)) return null;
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
  let isNeeded = false;
  yield* visitRows(decision, new BatchBuilder(options), search, (rows, count) => {
    isNeeded ||= rows.subarray(0, count).some((row) => !replicas.canSpareSick(row));
  });
  if (isNeeded && !isStuck(sick, options)) return; // invariant 1
  const reason = `${SYMPTOM_TEXTS[sick.finding.symptom]}; it was fenced at ${timeText(now.wallMs)}`;
  yield* fencingSteps(decision, broker, { cause: 'sick', reason, sinceMs: sick.sinceMs });
}
