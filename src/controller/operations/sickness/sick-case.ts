/**
 * What the active controller keeps about one sick broker.
 *
 * Invariants:
 * 1. Leaderships move only while the last examination has confirmed the symptom.
 * 2. A broker stays fenced while it has its symptom, unless it is only slow or at a broken link, or still serves and a
 *    partition needs it, or the controller has given up on that symptom (`step-back.ts`).
 * 3. A node is told to end its broker only if that has hung for long, is fenced, and is in no ISR or ELR. The count
 *    that shows this began after the fencing.
 * 4. A broker that has been well for 30 s is not kept fenced, however long it must still wait for its leaderships.
 * 5. Logs are read again whenever the symptom returns, and the leader's once more when its clients are locked out.
 */
import { LASTING_MS, QUIET_MS, RECOVERY_SPREAD_MS } from '../../../base/brokers/watch-times.ts';
import type { EndOrder, SicknessStage } from '../../../schema/commands/commands.ts';
import type { ControllerOptions } from '../../options.ts';
import type { Now } from '../../outcome.ts';
import type { LifeContext } from './circumstances.ts';
import type { Dependents } from './dependents.ts';
import { LogReadings } from './gate/log-readings.ts';
import { Removal } from './removal.ts';
import { StepBack, type StepBackReason } from './step-back.ts';
import { type Finding, isPause, isSlow, type Mandate, rankOf, secondsText } from './symptoms.ts';
import type { WatchReport } from './watch-report.ts';

/** Invariant 4. While it is fenced, each of its partitions has a replica less in sync. */
const MAX_FENCED_WHILE_WELL_MS = 30_000;

/** Why the controller does not act. */
export type Restraint =
  | 'REPORT_ONLY'
  | 'NO_FAST_FENCING'
  | 'SHOWS_LIFE'
  | 'CUT_OFF'
  | 'NOT_ISOLATED'
  | 'ONLY_SLOW'
  | 'TOO_MANY'
  | 'ONLY_BROKER';

/** `stayWellMs`: how long it must stay well before it returns. */
export type Treatment =
  | { readonly stage: 'REPORTED'; readonly restraint: Restraint }
  | { readonly stage: 'SIDELINED'; readonly stayWellMs: number }
  | { readonly stage: 'RECOVERING'; readonly stayWellMs: number };

/** What the last examination has found. `other`: another symptom, which has not lasted yet. */
type Latest =
  | { readonly kind: 'confirmed' | 'faint'; readonly seenMs: number }
  | { readonly kind: 'other'; readonly seenMs: number; readonly sinceMs: number }
  | { readonly kind: 'nothing'; readonly seenMs: number };

type Context = Pick<LifeContext, 'state' | 'options'>;

export class SickCase {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  /** When the first symptom began, on both clocks. */
  readonly sinceMs: number;
  readonly sinceTimestampMs: number;
  /** When the controller became certain of it. */
  readonly noticedMs: number;
  readonly removal: Removal = new Removal();
  readonly stepBack: StepBack = new StepBack();
  readonly #context: Context;
  #finding: Finding;
  #latest: Latest;
  #treatment: Treatment;
  #dependents: Dependents | null = null;
  #readings = new LogReadings();
  #wasFenced = false;
  /** Whether the last examination has found any sign that the broker stands still. */
  #isPaused: boolean;
  #hasLongBeenWell = false;
  /** The last one that its node has reported. */
  #lockOutId: number | null = null;
  #end: 'notOrdered' | 'due' | 'ordered' = 'notOrdered';

  constructor(context: Context, brokerEpoch: number, finding: Finding, treatment: Treatment, now: Now) {
    this.brokerId = finding.brokerId;
    this.brokerEpoch = brokerEpoch;
    this.sinceMs = now.monotonicMs - finding.forMs;
    this.sinceTimestampMs = Math.max(0, Math.floor(now.wallMs - finding.forMs));
    this.#context = context;
    this.#finding = finding;
    this.#latest = { kind: 'confirmed', seenMs: now.monotonicMs };
    this.#treatment = treatment;
    this.noticedMs = now.monotonicMs;
    this.#isPaused = isPause(finding);
  }

  /** The last one that was certain. */
  get finding(): Finding {
    return this.#finding;
  }

  get treatment(): Treatment {
    return this.#treatment;
  }

  get stage(): SicknessStage {
    return this.#treatment.stage;
  }

  get isSidelined(): boolean {
    return this.stage !== 'REPORTED';
  }

  get isPromoted(): boolean {
    return this.#treatment.stage !== 'REPORTED' && this.#treatment.stayWellMs === 0;
  }

  /** null: no survey has ended yet. */
  get dependents(): Dependents | null {
    return this.#dependents;
  }

  get readings(): LogReadings {
    return this.#readings;
  }

  /** Whether the gate is closed, and nothing has been taken from the broker. It then has nothing to recover from. */
  get isLeftAlone(): boolean {
    const isUntouched = !this.#wasFenced && !Number.isFinite(this.removal.changedMs);
    return isUntouched && this.#finding.symptom !== 'LINK_BROKEN' && this.#dependents?.closed.isEmpty === false;
  }

  /** What the controller may do now (invariant 1). */
  get mandate(): Mandate {
    if (!this.isSidelined || this.stepBackReason !== null) return 'NOTHING';
    return this.#latest.kind === 'confirmed' ? this.#finding.mandate : 'NOTHING';
  }

  /** Why the controller has given up on the present symptom; null: it has not. */
  get stepBackReason(): StepBackReason | null {
    return this.stepBack.reasonFor(this.#finding);
  }

  /** Whether the controller has done what it can for now. */
  get isAtRest(): boolean {
    return !this.isSidelined || this.removal.isAtRest;
  }

  get hasSymptom(): boolean {
    return isPause(this.#finding) ? this.#isPaused : this.stage !== 'RECOVERING';
  }

  /** Invariant 2. Unless it has only paused, it must stay well first. Leaders wait for it once it is unfenced. */
  get mustStayFenced(): boolean {
    if (!this.isSidelined || this.stepBackReason !== null || this.#hasLongBeenWell) return false;
    if (isSlow(this.#finding) || this.#finding.symptom === 'LINK_BROKEN' || (isPause(this.#finding) && !this.#isPaused))
      return false;
    const found = this.#dependents;
    return this.#finding.isDown || found === null || found.needing.count === 0;
  }

  get endOrder(): EndOrder | null {
    if (this.#end !== 'due') return null;
    return { brokerEpoch: this.brokerEpoch, reason: `it has hung for ${secondsText(this.#finding.hungMs)}` };
  }

  /** Whether its node was told to end it. */
  get isEnded(): boolean {
    return this.#end !== 'notOrdered';
  }

  /** Whether the broker has stayed well for long enough. */
  isOver(nowMs: number): boolean {
    const stayWellMs = this.#treatment.stage === 'REPORTED' || this.isLeftAlone ? 0 : this.#treatment.stayWellMs;
    return nowMs - this.#latest.seenMs >= Math.max(QUIET_MS, stayWellMs);
  }

  treat(treatment: Treatment): void {
    this.#treatment = treatment;
  }

  notePromotion(): void {
    if (this.#treatment.stage === 'REPORTED') return;
    this.#treatment = { stage: this.#treatment.stage, stayWellMs: 0 };
    if (this.stage === 'SIDELINED') this.stepBack.notePromotion(this.#finding);
    this.removal.advance({ kind: 'newEvidence' });
  }

  /** Takes the report of any node with a broker. */
  noteReport(report: WatchReport, nowMs: number): void {
    const { removal } = this;
    const { nodeId, lockOutId: id } = report;
    if (this.#readings.noteReport(report)) removal.advance({ kind: 'newEvidence' });
    if (nodeId !== this.brokerId) return;
    const wasLockedOut = removal.isLockedOut(nowMs);
    removal.advance({ kind: 'lockOutReported', id, nowMs });
    if (!wasLockedOut && removal.isLockedOut(nowMs)) this.#readings.forget(nodeId); // invariant 5
    // Only a lock-out that has taken effect counts as a measure. One that has failed may be ordered again.
    if (id !== undefined && id !== this.#lockOutId) this.stepBack.noteMeasure('lockOut', this.#finding);
    this.#lockOutId = id ?? this.#lockOutId;
  }

  noteSurvey(dependents: Dependents): void {
    this.#dependents = dependents;
  }

  /** Takes the result of an examination. `limitFactor`: how many times as long the limits are now. */
  update(finding: Finding | null, limitFactor: number, { monotonicMs: nowMs }: Now): void {
    const { mandate, mustStayFenced, finding: before } = this;
    this.#isPaused = finding !== null && isPause(finding);
    this.#latest = this.#compare(finding, nowMs);
    const isConfirmed = finding !== null && this.#latest.kind === 'confirmed';
    this.#finding = isConfirmed ? finding : { ...this.#finding, hungMs: finding?.hungMs ?? 0 };
    const treatment = this.#treatment;
    if (treatment.stage === 'RECOVERING' && isConfirmed) this.#treatment = { ...treatment, stage: 'SIDELINED' };
    if (treatment.stage === 'SIDELINED' && nowMs - this.#latest.seenMs >= QUIET_MS)
      this.#treatment = { ...treatment, stage: 'RECOVERING' };
    this.#hasLongBeenWell =
      this.stage === 'RECOVERING' && (this.#hasLongBeenWell || nowMs - this.#latest.seenMs >= MAX_FENCED_WHILE_WELL_MS);
    if (this.#hasLongBeenWell) this.stepBack.reset();
    const isFenced = this.#context.state.brokers.get(this.brokerId)?.fenced === true;
    this.stepBack.giveUpWithoutRelief(this.#finding, isFenced && this.mustStayFenced && this.hasSymptom, nowMs);
    const isSame = before.symptom === this.#finding.symptom && before.isDown === this.#finding.isDown;
    if (mandate === 'NOTHING' && this.mandate !== 'NOTHING') this.#readings = new LogReadings(); // invariant 5
    this.#wasFenced ||= isFenced;
    // The end of its session has taken away the partitions that have closed the gate.
    const isNewlyFenced = isFenced && this.#dependents?.wasFenced === false;
    if (!isSame || isNewlyFenced || mandate !== this.mandate || mustStayFenced !== this.mustStayFenced)
      this.removal.advance({ kind: 'newEvidence' });
    if (this.#mustEnd(limitFactor)) this.#end = 'due';
    else if (this.#end === 'due') this.#end = 'ordered';
  }

  /** Another symptom counts at once only if it explains more than the present one, or if that is over. */
  #compare(finding: Finding | null, nowMs: number): Latest {
    if (finding === null) return { kind: 'nothing', seenMs: this.#latest.seenMs };
    if (!finding.isCertain) return { kind: 'faint', seenMs: nowMs };
    const sinceMs = this.#latest.kind === 'other' ? this.#latest.sinceMs : nowMs;
    const counts =
      finding.symptom === this.#finding.symptom ||
      this.stage === 'RECOVERING' ||
      rankOf(finding) > rankOf(this.#finding) ||
      nowMs - sinceMs >= RECOVERY_SPREAD_MS;
    return counts ? { kind: 'confirmed', seenMs: nowMs } : { kind: 'other', seenMs: nowMs, sinceMs };
  }

  /** Invariant 3. */
  #mustEnd(limitFactor: number): boolean {
    const { state, options } = this.#context;
    if (this.#dependents?.wasFenced !== true || this.#dependents.complete.count > 0) return false;
    if (state.brokers.get(this.brokerId)?.fenced !== true || state.partitions.inIsrOf(this.brokerId) > 0) return false;
    return this.#finding.hungMs >= limitFactor * endAfterMs(options);
  }
}

/** How long a broker may hang before it loses leaderships without a lock-out, and its node ends it. */
export function endAfterMs({ sickBrokers, brokerSessionTimeoutMs }: ControllerOptions): number {
  return sickBrokers.endAfterMs > 0 ? sickBrokers.endAfterMs : Math.max(brokerSessionTimeoutMs, LASTING_MS);
}

/** null: the settings let the controller act. */
export function settingRestraintOf({ sickBrokers, fastFencing }: ControllerOptions): Restraint | null {
  if (sickBrokers.reportOnly) return 'REPORT_ONLY';
  return fastFencing ? null : 'NO_FAST_FENCING';
}
