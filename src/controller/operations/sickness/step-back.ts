/**
 * The limit on the harm of a wrong guess: the controller gives up on a symptom if its measures do not help. It then
 * fences and unfences the broker as Kafka's controllers would, and takes nothing more from it. The broker stays
 * sidelined, so it gets no leaderships back until the symptom is gone.
 *
 * Invariants:
 * 1. Until the broker has been well again, each measure is taken at most three times for the same symptom.
 * 2. A fencing lasts only for a limited time if it may itself cause the symptom. So no state keeps itself alive.
 * 3. A promotion ends the fencing of a broker that runs. For one that stands still, the measures may be tried again.
 * 4. Giving up on one symptom does not keep the controller from acting on another.
 */
import { type Finding, isPause, mayComeFromFencing, type Symptom } from './symptoms.ts';

export const MAX_TRIES = 3;
/** Longer than a session, so that clients have left the broker. Short enough to be back in the ISRs within 30 s. */
export const FENCING_TRIAL_MS = 15_000;

/** What the controller does to a broker that Kafka would leave alone. */
export type Measure = 'lockOut' | 'fencing' | 'cure';

export type StepBackReason = 'REPEATED' | 'NO_RELIEF' | 'PROMOTED';

/** Belongs to one case, and ends with it. */
export class StepBack {
  readonly #tries = new Map<`${Measure} ${Symptom}`, number>();
  readonly #reasons = new Map<Symptom, StepBackReason>();
  /** Since when the broker has been fenced with a symptom that may come from that; null: it is not. */
  #trialSinceMs: number | null = null;

  /** null: the controller still acts on this symptom. */
  reasonFor({ symptom }: Finding): StepBackReason | null {
    return this.#reasons.get(symptom) ?? null;
  }

  noteMeasure(measure: Measure, { symptom }: Finding): void {
    this.#tries.set(`${measure} ${symptom}`, (this.#tries.get(`${measure} ${symptom}`) ?? 0) + 1);
  }

  /** Invariant 1. Call this when the measure is needed. */
  giveUpIfRepeated(measure: Measure, { symptom }: Finding): void {
    if ((this.#tries.get(`${measure} ${symptom}`) ?? 0) >= MAX_TRIES) this.#reasons.set(symptom, 'REPEATED');
  }

  /** Invariant 2. Call this at each examination. `isHeld`: the broker is kept fenced, and still has the symptom. */
  giveUpWithoutRelief(finding: Finding, isHeld: boolean, nowMs: number): void {
    this.#trialSinceMs = isHeld && mayComeFromFencing(finding) ? (this.#trialSinceMs ?? nowMs) : null;
    if (nowMs - (this.#trialSinceMs ?? nowMs) >= FENCING_TRIAL_MS) this.#reasons.set(finding.symptom, 'NO_RELIEF');
  }

  reset(): void {
    this.#tries.clear();
    this.#reasons.clear();
  }

  /** Invariant 3. */
  notePromotion(finding: Finding): void {
    this.reset();
    if (!isPause(finding)) this.#reasons.set(finding.symptom, 'PROMOTED');
  }
}
