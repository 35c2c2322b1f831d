/**
 * The background task for sick brokers. It surveys the partitions of each sidelined broker again and again, and then
 * takes the step that `next-step.ts` names.
 *
 * Invariants:
 * 1. When `tick` returns null, `dueMs` is in the future.
 */

import { assertNever, must } from '../../../base/assert.ts';
import { OUT_OF_CONTACT_MS } from '../../../base/brokers/broker-silence.ts';
import { ORDER_TIMEOUT_MS, STEP_GAP_MS } from '../../../base/brokers/watch-times.ts';
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import { type Steps, type TickOutcome, unit } from '../../outcome.ts';
import type { ControllerContext, Decision } from '../context.ts';
import { silentMs, wouldServe } from './circumstances.ts';
import type { Dependents } from './dependents.ts';
import { nextStep, type Step } from './next-step.ts';
import type { SickCase } from './sick-case.ts';
import { cureSteps, removalSteps, unfencingSteps } from './sick-changes.ts';
import type { Measure } from './step-back.ts';
import { type Survey, survey } from './survey.ts';

const NEVER = Number.POSITIVE_INFINITY;

export class Sidelining {
  readonly #context: ControllerContext;
  readonly #surveys = new WeakMap<SickCase, { readonly steps: Survey; readonly dueMs: number }>();

  constructor(context: ControllerContext) {
    this.#context = context;
  }

  get dueMs(): number {
    const { sickness } = this.#context;
    let { dueMs } = sickness;
    if (sickness.cases.size > 0)
      for (const sick of sickness.cases.values()) dueMs = Math.min(dueMs, this.#dueMsOf(sick));
    return dueMs;
  }

  tick(decision: Decision): TickOutcome | null {
    const { sickness, now } = decision;
    if (sickness.dueMs <= now.monotonicMs) sickness.examine(now);
    for (const sick of sickness.cases.values()) {
      while (this.#dueMsOf(sick) <= now.monotonicMs) {
        const found = this.#surveySome(decision, sick);
        const steps = found === null ? null : this.#takeStep(decision, sick, found);
        const outcome = steps === null ? null : unit(`sidelining of broker ${sick.brokerId}`, steps, () => null);
        if (outcome !== null && (outcome.kind === 'transaction' || outcome.records.length > 0)) return outcome;
      }
    }
    return null;
  }

  #dueMsOf(sick: SickCase): number {
    if (!sick.isSidelined || this.#context.sickness.caseOf(sick.brokerId) === null) return NEVER;
    return this.#surveys.get(sick)?.dueMs ?? sick.removal.surveyDueMs;
  }

  /** null: the survey has further steps. */
  #surveySome(decision: Decision, sick: SickCase): Dependents | null {
    const nowMs = decision.now.monotonicMs;
    const running = this.#surveys.get(sick);
    if (running === undefined) sick.removal.advance({ kind: 'surveyBegan', nowMs });
    const steps = running?.steps ?? survey(decision, sick);
    const step = steps.next();
    if (step.done === true) this.#surveys.delete(sick);
    else this.#surveys.set(sick, { steps, dueMs: nowMs + STEP_GAP_MS });
    return step.done === true ? step.value : null;
  }

  /** Returns what to write, if anything. */
  #takeStep(decision: Decision, sick: SickCase, found: Dependents): Steps | null {
    const nowMs = decision.now.monotonicMs;
    const { removal } = sick;
    const broker = must(decision.state.brokers.get(sick.brokerId), 'a case ends with its registration');
    // The end of its session may have taken leaderships from it.
    const last = sick.dependents;
    if (broker.fenced && (last?.wasFenced !== true || last.leads > found.leads))
      removal.noteChangeOffset(decision.nextOffset - 1);
    const measure = measureOf(nextStep(decision, sick, found), found);
    if (measure !== null) sick.stepBack.giveUpIfRepeated(measure, sick.finding);
    // If the controller has just given up, this is another step.
    const step = nextStep(decision, sick, found);
    sick.noteSurvey(found);
    if (step === 'rest') removal.advance({ kind: 'nothingToDo' });
    else removal.advance({ kind: 'workRemains', nowMs });
    switch (step) {
      case 'read':
        orderReading(decision, sick, found);
        return null;
      case 'lockOut':
        removal.advance({ kind: 'lockOutOrdered', nowMs });
        if (!decision.sickness.reports.isLockedOut(sick.brokerId)) removal.noteNewLockOut();
        return null;
      case 'fence':
      case 'move':
        return removalSteps(decision, broker, sick, step);
      case 'cure':
        return cureSteps(decision, sick);
      case 'wait':
        return null;
      case 'rest':
        return mustUnfence(decision, broker, sick) ? unfencingSteps(decision, broker) : null;
      default:
        return assertNever(step);
    }
  }
}

/** Each log may take a further millisecond. */
function orderReading({ sickness, now }: Decision, { readings }: SickCase, { toRead, leads }: Dependents): void {
  const untilMs = now.monotonicMs + ORDER_TIMEOUT_MS + leads;
  for (const [nodeId, topics] of toRead) readings.ask(nodeId, topics, sickness.reports.takeOrderId(now), untilMs);
}

/** The lock-out of a broker that is fenced already belongs to that fencing. */
function measureOf(step: Step, { wasFenced }: Dependents): Measure | null {
  if (step === 'fence') return 'fencing';
  return step === 'cure' || (step === 'lockOut' && !wasFenced) ? step : null;
}

function mustUnfence(decision: Decision, broker: BrokerRegistration, sick: SickCase): boolean {
  const nowMs = decision.now.monotonicMs;
  const session = decision.sessions.get(broker.brokerId);
  if (!broker.fenced || sick.mustStayFenced || session?.fencing?.cause !== 'sick' || session.lacksDirectory)
    return false;
  return wouldServe(decision, broker, nowMs) && silentMs(decision, broker.brokerId, nowMs) < OUT_OF_CONTACT_MS;
}
