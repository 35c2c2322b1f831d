/**
 * The records that fence a sidelined broker, take leaderships from it, and unfence it.
 *
 * Invariants:
 * 1. The rule is checked again in the unit that writes, so no ISR changes in between.
 * 2. A fencing also repeats the ISRs that the broker is not in. A Kafka leader may wait for it there too, and looks at
 *    its high watermark again only when the partition changes.
 */
import { timeText } from '../../../base/text/time-text.ts';
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import type { PartitionChangeRecord } from '../../../metadata/records.ts';
import { SYMPTOM_TEXTS } from '../../../schema/symptom-texts.ts';
import { BatchBuilder } from '../../batch-builder.ts';
import { registrationChange } from '../../brokers/broker-heartbeat.ts';
import { arrivalSteps } from '../../brokers/broker-moves.ts';
import type { Steps } from '../../outcome.ts';
import { lastBatch } from '../../partitions/row-scan.ts';
import type { Decision } from '../context.ts';
import { PartitionGates } from './gate/partition-gates.ts';
import { BrokenLink } from './network/broken-link.ts';
import { nextStep } from './next-step.ts';
import type { SickCase } from './sick-case.ts';
import { SickReplicas } from './sick-replicas.ts';
import { survey, visitReplicas } from './survey.ts';

/** From this time after the fencing, `../../brokers/departures.ts` looks after the partitions that the broker keeps. */
const FIRST_CHECK_MS = 500;

export function* removalSteps(
  decision: Decision,
  broker: BrokerRegistration,
  sick: SickCase,
  step: 'fence' | 'move',
): Steps {
  const found = yield* survey(decision, sick);
  if (nextStep(decision, sick, found) !== step) return; // invariant 1
  const { state, options, sessions, departures, now } = decision;
  const { brokerId, removal } = sick;
  const replicas = new SickReplicas(decision, brokerId);
  const gates = new PartitionGates(decision, sick.readings);
  const builder = new BatchBuilder(options);
  const endsFenced = step === 'fence' || broker.fenced;
  const decide = (row: number): void => {
    if (!state.partitions.isInIsr(row, brokerId)) {
      if (step === 'fence' && state.partitions.leaderOf(row) >= 0) builder.addChange(replicas.repetitionAt(row));
      return;
    }
    if (step === 'move' && gates.closerAt(row, brokerId) !== null) return;
    const successor = replicas.successorAt(row);
    let change: PartitionChangeRecord | null;
    if (successor !== null) change = replicas.changeForMove(row, successor, endsFenced);
    else change = endsFenced ? replicas.changeForFollower(row) : null;
    if (change !== null) builder.addChange(change);
  };
  removal.noteChange(now.monotonicMs);
  removal.noteChangeOffset(decision.nextOffset);
  yield* visitReplicas(decision, brokerId, builder, decide);
  if (step === 'fence') {
    sick.stepBack.noteMeasure('fencing', sick.finding);
    const reason = `${SYMPTOM_TEXTS[sick.finding.symptom]}; it was fenced at ${timeText(now.wallMs)}`;
    sessions.noteFencing(brokerId, { cause: 'sick', reason, sinceMs: sick.sinceMs }, now.monotonicMs);
    departures.add(brokerId, now.monotonicMs + FIRST_CHECK_MS, 'check');
    builder.add(registrationChange(broker, { fenced: true }));
  }
  yield* lastBatch(builder);
}

/** Changes the partitions that wait because of the broker's broken link. */
export function* cureSteps(decision: Decision, sick: SickCase): Steps {
  const { partitions } = decision.state;
  const gates = new PartitionGates(decision, sick.readings);
  const link = new BrokenLink(decision, sick.brokerId, new SickReplicas(decision, sick.brokerId), gates);
  const builder = new BatchBuilder(decision.options);
  sick.stepBack.noteMeasure('cure', sick.finding);
  yield* visitReplicas(decision, sick.brokerId, builder, (row) => {
    const change = link.cureAt(row);
    if (change === null) return;
    if (change.leader !== partitions.leaderOf(row)) sick.removal.noteChange(decision.now.monotonicMs);
    builder.addChange(change);
  });
  yield* lastBatch(builder);
}

/** The partitions that the broker still leads must not wait for its next heartbeat. */
export function unfencingSteps(decision: Decision, broker: BrokerRegistration): Steps {
  decision.sickness.noteArrival(broker.brokerId, decision.now.monotonicMs);
  return arrivalSteps(decision, { ...broker, fenced: false }, registrationChange(broker, { fenced: false }));
}
