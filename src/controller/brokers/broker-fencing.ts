/** Fences a broker that has not asked for it: one that has crashed or is sick, or whose session has expired. */

import { sometimes } from '../../base/coverage.ts';
import { timeText } from '../../base/text/time-text.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { Decision } from '../context.ts';
import { type Steps, type TickOutcome, unit } from '../outcome.ts';
import { registrationChange } from './broker-heartbeat.ts';
import { departureSteps } from './broker-moves.ts';
import type { FencingDecision } from './broker-sessions.ts';
import { beginDeparture } from './departures.ts';

/** Fences a broker whose process is gone; null: none is due. */
export function fenceCrashed(decision: Decision): TickOutcome | null {
  const { now, state, crashes } = decision;
  const crash = crashes.takeCrash(now.monotonicMs);
  if (crash === null) return null;
  const broker = state.brokers.get(crash.brokerId);
  if (broker?.brokerEpoch !== crash.brokerEpoch || broker.fenced) return null;
  const { cause, evidence, sinceMs } = crash;
  sometimes('controller: crashed broker fenced');
  const tookMs = Math.round(now.monotonicMs - sinceMs);
  const reason = `${evidence}; it was fenced ${tookMs} ms later, at ${timeText(now.wallMs)}`;
  decision.sessions.noteFencing(broker.brokerId, { cause, reason, sinceMs }, now.monotonicMs);
  return fence(decision, broker, beginDeparture(decision, broker, registrationChange(broker, { fenced: true })));
}

/** Fences a broker whose session has expired. */
export function fenceSilent(decision: Decision, broker: BrokerRegistration): TickOutcome {
  const { now, sessions } = decision;
  const sinceMs = sessions.get(broker.brokerId)?.lastContactMs ?? now.monotonicMs;
  const silentMs = Math.round(now.monotonicMs - sinceMs);
  const reason = `its session expired at ${timeText(now.wallMs)} after ${silentMs} ms without a heartbeat`;
  return fence(decision, broker, fencingSteps(decision, broker, { cause: 'session-expired', reason, sinceMs }));
}

function fence(decision: Decision, broker: BrokerRegistration, steps: Steps): TickOutcome {
  decision.returns.noteCrash(broker.brokerId, decision.now.monotonicMs);
  return unit(`fencing of broker ${broker.brokerId}`, steps, () => null);
}

/** The records that fence a broker. Remembers the reason. */
export function fencingSteps(decision: Decision, broker: BrokerRegistration, fencing: FencingDecision): Steps {
  decision.sessions.noteFencing(broker.brokerId, fencing, decision.now.monotonicMs);
  return departureSteps(decision, { broker, unclean: false, last: registrationChange(broker, { fenced: true }) });
}
