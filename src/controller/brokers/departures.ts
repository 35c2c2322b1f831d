/**
 * Takes a broker out of its partitions in two units: the busy topics first, and the others after a head start. Kafka's
 * brokers need seconds for one batch with thousands of partitions, and producers wait meanwhile.
 *
 * Invariants:
 * 1. The first unit fences the broker, or begins its controlled shutdown. Otherwise Kafka's leaders would wait for it,
 *    although it has left their ISRs (`Partition.maybeIncrementLeaderHW`).
 * 2. The broker is not unfenced during its head start.
 * 3. The second unit is repeated until nothing is left, because a write can be rejected.
 * 4. A new active controller completes the departures that it finds. That also replaces a leader which Kafka's
 *    controller has overlooked, because it was outside its ISR.
 * 5. Both units leave out the partitions that the broker must go on leading (`fenced-leaders.ts`). The second one is
 *    repeated when its session ends.
 */
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { type BrokerRegistrationChangeRecord, NO_LEADER } from '../../metadata/records.ts';
import { BatchBuilder } from '../batch-builder.ts';
import type { Decision } from '../context.ts';
import { type Steps, type TickOutcome, unit } from '../outcome.ts';
import { HEAD_START_MS } from '../partitions/busy-topics.ts';
import { lastBatch } from '../partitions/row-scan.ts';
import { departureSteps, leavePartitions } from './broker-moves.ts';
import { keptLeaderships, leadsUntilMs, NO_ROW } from './fenced-leaders.ts';
import { leaveBusyTopics } from './leave-busy-topics.ts';

const RETRY_MS = 1_000;

/** `record` fences the broker, or begins its controlled shutdown. With few partitions, there is only this unit. */
export function* beginDeparture(
  decision: Decision,
  broker: BrokerRegistration,
  record: BrokerRegistrationChangeRecord,
): Steps {
  const { departures, now } = decision;
  const { brokerId } = broker;
  const keeps = record.fenced === true ? keptLeaderships(decision, brokerId) : NO_ROW;
  const changes = leaveBusyTopics(decision, brokerId, keeps);
  if (changes.length > 0) {
    departures.add(brokerId, now.monotonicMs + HEAD_START_MS, 'headStart');
    yield [...changes, record]; // invariant 1
    return;
  }
  if (keeps !== NO_ROW) departures.add(brokerId, nextCheckMs(decision, brokerId), 'check'); // invariant 5
  yield* departureSteps(decision, { broker, unclean: false, last: record, keeps });
}

/** Invariant 4. */
export function resumeDepartures({ state, departures }: Pick<Decision, 'state' | 'departures'>, nowMs: number): void {
  for (const brokerId of [...state.brokers.all().map((broker) => broker.brokerId), ...unregisteredLeaders(state)])
    if (mayHavePartitionsLeft(state, brokerId)) departures.add(brokerId, nowMs, 'check');
}

/** The second unit of a departure that is due. After null, none is due. */
export function completeDeparture(decision: Decision): TickOutcome | null {
  const { departures, state, sessions, now, nextOffset } = decision;
  for (const brokerId of departures.dueIds(now.monotonicMs)) {
    if (!mayHavePartitionsLeft(state, brokerId)) {
      departures.delete(brokerId);
      continue;
    }
    departures.add(brokerId, now.monotonicMs + RETRY_MS, 'check'); // invariant 3
    const outcome = unit(`departure of broker ${brokerId}`, remainingSteps(decision, brokerId), () => null);
    if (outcome.kind === 'records' && outcome.records.length === 0) continue;
    sessions.noteDeparture(brokerId, outcome, nextOffset);
    return outcome;
  }
  return null;
}

/** Whether a second unit is due for the first time. The later ones rarely find anything. */
export function hasHeadStartEnded({ departures, now }: Decision): boolean {
  return departures.dueIds(now.monotonicMs).some((brokerId) => departures.isInHeadStart(brokerId));
}

function* remainingSteps(decision: Decision, brokerId: number): Steps {
  const builder = new BatchBuilder(decision.options);
  const keeps = keptLeaderships(decision, brokerId); // invariant 5
  const rows = yield* leavePartitions(decision, builder, { brokerId, unclean: false, keeps });
  if (keeps !== NO_ROW && decision.state.partitions.leadsOf(brokerId) > 0)
    decision.departures.add(brokerId, nextCheckMs(decision, brokerId), 'check');
  else if (rows === 0) decision.departures.delete(brokerId);
  yield* lastBatch(builder);
}

function nextCheckMs(decision: Decision, brokerId: number): number {
  return Math.min(decision.now.monotonicMs + RETRY_MS, leadsUntilMs(decision, decision.state.brokers.get(brokerId)));
}

function mayHavePartitionsLeft({ brokers, partitions }: ReadonlyState, brokerId: number): boolean {
  return !brokers.isActive(brokerId) && partitions.inIsrOf(brokerId) > 0;
}

/** Reads the rows only if the counts show that there is one. */
function unregisteredLeaders({ brokers, partitions }: ReadonlyState): ReadonlySet<number> {
  const ids = new Set<number>();
  const led = brokers.all().reduce((sum, { brokerId }) => sum + partitions.leadsOf(brokerId), 0);
  if (led + partitions.leaderless === partitions.liveRows) return ids;
  for (let row = 0; row < partitions.rowEnd; row++) {
    const leader = partitions.isLive(row) ? partitions.leaderOf(row) : NO_LEADER;
    if (leader !== NO_LEADER && brokers.get(leader) === undefined) ids.add(leader);
  }
  return ids;
}
