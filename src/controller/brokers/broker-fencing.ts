/** Fences a broker that has not asked for it: one that has crashed or is sick, or whose session has expired. */

import { sometimes } from '../../base/coverage.ts';
import { timeText } from '../../base/text/time-text.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { SYMPTOM_TEXTS } from '../../schema/symptom-texts.ts';
import type { Decision } from '../context.ts';
import { type TickOutcome, unit } from '../outcome.ts';
import type { SickCase } from '../sickness/sick-case.ts';
import { registrationChange } from './broker-heartbeat.ts';
import { departureSteps } from './broker-moves.ts';
import type { FencingDecision } from './broker-sessions.ts';

/** Fences one broker whose process is gone; null: there is none. */
export function fenceCrashed(decision: Decision): TickOutcome | null {
  const { crashes, now, state } = decision;
  const crash = crashes.takeCrash(now.monotonicMs);
  const broker = crash === null ? undefined : state.brokers.get(crash.brokerId);
  if (crash === null || broker === undefined) return null;
  const { cause, evidence, sinceMs } = crash;
  sometimes('controller: crashed broker fenced');
  const tookMs = Math.round(now.monotonicMs - sinceMs);
  const reason = `${evidence}; it was fenced ${tookMs} ms later, at ${timeText(now.wallMs)}`;
  return fence(decision, broker, { cause, reason, sinceMs });
}

/** Fences a broker whose session has expired. */
export function fenceSilent(decision: Decision, broker: BrokerRegistration): TickOutcome {
  const { now, sessions } = decision;
  const sinceMs = sessions.get(broker.brokerId)?.lastContactMs ?? now.monotonicMs;
  const silentMs = Math.round(now.monotonicMs - sinceMs);
  const reason = `its session expired at ${timeText(now.wallMs)} after ${silentMs} ms without a heartbeat`;
  return fence(decision, broker, { cause: 'session-expired', reason, sinceMs });
}

/** Fences a broker that is sidelined. */
export function fenceSick(decision: Decision, broker: BrokerRegistration, { finding, sinceMs }: SickCase): TickOutcome {
  const reason = `${SYMPTOM_TEXTS[finding.symptom]}; it was fenced at ${timeText(decision.now.wallMs)}`;
  return fence(decision, broker, { cause: 'sick', reason, sinceMs });
}

function fence(decision: Decision, broker: BrokerRegistration, fencing: FencingDecision): TickOutcome {
  decision.sessions.noteFencing(broker.brokerId, fencing, decision.now.monotonicMs);
  if (fencing.cause !== 'sick') decision.returns.noteCrash(broker.brokerId, decision.now.monotonicMs);
  const last = registrationChange(broker, { fenced: true });
  const steps = departureSteps(decision, { broker, unclean: false, last });
  return unit(`fencing of broker ${broker.brokerId}`, steps, () => null);
}
