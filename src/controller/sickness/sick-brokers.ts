/**
 * Decides which brokers are sick, which of them are sidelined, and when they return. `sidelining.ts` writes the
 * records. This is soft state: a new active controller learns the symptoms from the nodes' next reports.
 *
 * Invariants:
 * 1. At most a third of the brokers are sidelined, or one. If more show symptoms, none is added.
 * 2. A broker returns only when it has stayed well, and later after each relapse. It returns early to make room for a
 *    broker that is sick now.
 * 3. A case ends with the broker's registration. It also ends with its process, unless a disk is the cause.
 * 4. A node is told to end its broker only if that has hung for long, is fenced, and is in no ISR or ELR.
 * 5. While no node sees a delay and no broker is sick, nothing is due.
 * 6. When a fault of too many brokers ends, the last one to recover is not blamed for it.
 */

import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { EndOrder, ReportNodeCommand, Sickness } from '../../schema/commands/commands.ts';
import type { BrokerReturns } from '../brokers/broker-returns.ts';
import type { Now } from '../outcome.ts';
import { circumstancesOf, isGone, type LifeContext, limitFactorOf, wouldServe } from './circumstances.ts';
import { diagnose } from './diagnosis.ts';
import { hasDelay, NodeReports } from './node-reports.ts';
import { OutsideSigns } from './outside-signs.ts';
import { Relapses } from './relapses.ts';
import {
  endAfterMs,
  isSidelined,
  QUIET_MS,
  type Restraint,
  type SickCase,
  shouldBeFenced,
  updateCase,
} from './sick-case.ts';
import { storyOf } from './story.ts';
import { type Finding, secondsText } from './symptoms.ts';
import { reportIntervalMs } from './watch-plan.ts';

/** The shortest time between two examinations, and the longest while a broker is sick. */
const MIN_PAUSE_MS = 25;
const MAX_PAUSE_MS = 250;
/** A new active controller waits this long for the reports of all nodes, so that it does not hear only one side. */
const SETTLE_MS = 300;
/** Brokers recover from a common fault within this time of each other. */
const RECOVERY_SPREAD_MS = 2_000;
const NEVER = Number.POSITIVE_INFINITY;

type Context = LifeContext & { readonly returns: BrokerReturns };

export class SickBrokers {
  readonly signs: OutsideSigns;
  readonly reports = new NodeReports();
  readonly #context: Context;
  readonly #cases = new Map<number, SickCase>();
  readonly #relapses = new Relapses();
  readonly #arrivedMs = new Map<number, number>();
  /** Brokers that have become well since {@link takeRecoveries}. */
  readonly #recovered: number[] = [];
  /** Until then, a fault of too many brokers may not be over. */
  #commonFaultUntilMs = 0;
  #notBeforeMs = 0;
  #dueMs = NEVER;

  constructor(context: Context) {
    this.#context = context;
    this.signs = new OutsideSigns(context);
  }

  /** When to call {@link examine}. */
  get dueMs(): number {
    return this.#dueMs;
  }

  get cases(): ReadonlyMap<number, SickCase> {
    return this.#cases;
  }

  get sidelinedIds(): readonly number[] {
    return this.#cases.size === 0 ? [] : [...this.#cases.keys()].filter((brokerId) => this.isSidelined(brokerId));
  }

  /** The case of the broker's present registration. */
  caseOf(brokerId: number): SickCase | null {
    const sick = this.#cases.get(brokerId);
    return sick !== undefined && sick.brokerEpoch === this.#context.state.brokers.get(brokerId)?.brokerEpoch
      ? sick
      : null;
  }

  /** The broker's story; null: it is not sick. */
  of(brokerId: number): Sickness | null {
    const sick = this.caseOf(brokerId);
    return sick === null ? null : storyOf(this.#context, sick);
  }

  isSidelined(brokerId: number): boolean {
    const sick = this.caseOf(brokerId);
    return sick !== null && isSidelined(sick);
  }

  /** Whether a heartbeat must not unfence the broker. */
  isHeldFenced(brokerId: number): boolean {
    const sick = this.caseOf(brokerId);
    return sick !== null && shouldBeFenced(sick, this.#context.options);
  }

  activate(nowMs: number): void {
    this.#notBeforeMs = nowMs + SETTLE_MS;
  }

  deactivate(): void {
    for (const part of [this.signs, this.reports, this.#cases, this.#relapses, this.#arrivedMs]) part.clear();
    this.#recovered.length = 0;
    this.#dueMs = NEVER;
  }

  noteReport(report: ReportNodeCommand, nowMs: number): void {
    this.reports.note(report, reportIntervalMs(this.#context.state.brokers), nowMs);
    if (hasDelay(report)) this.#examineSoon(nowMs);
  }

  noteHeartbeat(broker: BrokerRegistration, nowMs: number): void {
    if (this.#context.options.sickBrokers.enabled && this.signs.noteHeartbeat(broker, nowMs)) this.#examineSoon(nowMs);
  }

  /** Notes that a broker was unfenced. */
  noteArrival(brokerId: number, nowMs: number): void {
    this.#arrivedMs.set(brokerId, nowMs);
  }

  /** The operator vouches for the broker: it returns as soon as no node sees its symptom. */
  notePromotion(brokerId: number, nowMs: number): void {
    this.#relapses.forget(brokerId);
    this.signs.forget(brokerId);
    const sick = this.#cases.get(brokerId);
    if (sick === undefined) return;
    sick.stayWellMs = 0;
    this.#examineSoon(nowMs);
  }

  takeRecoveries(): readonly number[] {
    return this.#recovered.splice(0);
  }

  /** Invariant 4. `report`: the one that the node has just sent. */
  endOrderFor(report: ReportNodeCommand, now: Now): EndOrder | null {
    const { state, options } = this.#context;
    const sick = report.hasBroker ? this.caseOf(report.nodeId) : null;
    if (sick?.dependents?.wasFenced !== true || sick.dependents.complete.count > 0) return null;
    if (state.brokers.get(sick.brokerId)?.fenced !== true || state.partitions.inIsrOf(sick.brokerId) > 0) return null;
    // The last examination may be older than the end of the hang.
    this.examine(now);
    const { hungMs } = sick.finding;
    const limitMs = limitFactorOf(this.reports.current(now.monotonicMs)) * endAfterMs(options);
    if (sick.seenMs < now.monotonicMs || !isSidelined(sick) || hungMs < limitMs) return null;
    sick.isEnded = true;
    return { brokerEpoch: sick.brokerEpoch, reason: `it has hung for ${secondsText(hungMs)}, and may hold clients` };
  }

  /** Weighs all reports and signs, and updates the cases. */
  examine(now: Now): void {
    const nowMs = now.monotonicMs;
    this.#dropEndedCases(nowMs);
    const findings = this.#find(nowMs);
    for (const finding of findings) this.#noteFinding(finding, now);
    for (const sick of this.#cases.values()) this.#noteQuiet(sick, nowMs);
    this.#sidelineWithinLimit(findings, nowMs);
    this.#notBeforeMs = Math.max(this.#notBeforeMs, nowMs + MIN_PAUSE_MS);
    this.#dueMs = this.#cases.size === 0 ? NEVER : nowMs + MAX_PAUSE_MS; // invariant 5
  }

  #examineSoon(nowMs: number): void {
    this.#dueMs = Math.min(this.#dueMs, Math.max(nowMs, this.#notBeforeMs));
  }

  /** One finding for each broker. Those of the probes say more than the signs. */
  #find(nowMs: number): readonly Finding[] {
    const reports = this.reports.current(nowMs);
    const memory = {
      isSick: (brokerId: number) => this.#cases.has(brokerId),
      isSidelined: (brokerId: number) => this.isSidelined(brokerId),
      arrivedMs: (brokerId: number) => this.#arrivedMs.get(brokerId) ?? null,
    };
    const probed = diagnose(reports, circumstancesOf(this.#context, memory, limitFactorOf(reports), nowMs));
    const all = [...this.signs.findings(nowMs), ...probed].sort((a, b) => Number(a.isCertain) - Number(b.isCertain));
    return [...new Map(all.map((finding) => [finding.brokerId, finding])).values()];
  }

  /** Invariant 3. A broker whose session has expired is simply gone, unless its own node still sees it hang. */
  #dropEndedCases(nowMs: number): void {
    for (const [brokerId, { brokerEpoch, finding }] of this.#cases) {
      const broker = this.#context.state.brokers.get(brokerId);
      if (broker?.brokerEpoch !== brokerEpoch) this.#cases.delete(brokerId);
      else if (finding.symptom === 'DISK_HUNG') continue;
      else if (finding.symptom === 'FROZEN' ? isGone(this.#context, broker) : !wouldServe(this.#context, broker, nowMs))
        this.#cases.delete(brokerId);
    }
  }

  #noteFinding(finding: Finding, { monotonicMs: nowMs, wallMs }: Now): void {
    const { brokerId, isCertain, forMs } = finding;
    const sick = this.#cases.get(brokerId);
    const broker = this.#context.state.brokers.get(brokerId);
    if (sick !== undefined) updateCase(sick, finding, nowMs);
    else if (isCertain && broker !== undefined) {
      this.#cases.set(brokerId, {
        ...{ brokerId, brokerEpoch: broker.brokerEpoch, finding, seenMs: nowMs },
        ...{ sinceMs: nowMs - forMs, sinceTimestampMs: Math.max(0, Math.floor(wallMs - forMs)) },
        ...{ stage: 'REPORTED', restraint: 'TOO_MANY', stayWellMs: 0, mustLeave: true },
        ...{ dependents: null, isEnded: false, differsSinceMs: null },
      });
    }
  }

  /** Invariant 2. */
  #noteQuiet(sick: SickCase, nowMs: number): void {
    const quietMs = nowMs - sick.seenMs;
    if (quietMs > 0) sick.finding = { ...sick.finding, hungMs: 0, stuckMs: 0 };
    if (quietMs >= Math.max(QUIET_MS, sick.stayWellMs)) this.#release(sick, nowMs);
    else if (quietMs >= QUIET_MS) sick.stage = 'RECOVERING';
  }

  #release(sick: SickCase, nowMs: number): void {
    const { brokerId } = sick;
    const { state, returns } = this.#context;
    this.#cases.delete(brokerId);
    const broker = state.brokers.get(brokerId);
    if (broker !== undefined && !isGone(this.#context, broker)) this.#recovered.push(brokerId);
    if (!isSidelined(sick)) return;
    if (sick.stayWellMs > 0) this.#relapses.noteReturn(brokerId, nowMs);
    returns.notePromotion(brokerId, nowMs);
  }

  /** Invariant 1. Brokers that would not serve anyway do not count. */
  #sidelineWithinLimit(findings: readonly Finding[], nowMs: number): void {
    const waiting = [...this.#cases.values()].filter((sick) => !isSidelined(sick) && sick.seenMs === nowMs);
    if (waiting.length === 0) return;
    const serving = this.#context.state.brokers.all().filter((broker) => wouldServe(this.#context, broker, nowMs));
    const servingIds = new Set(serving.map(({ brokerId }) => brokerId));
    const countOf = (ids: readonly number[]): number => new Set(ids.filter((id) => servingIds.has(id))).size;
    const unwell = [...this.#cases.values()].filter(({ stage }) => stage === 'SIDELINED');
    const limit = Math.max(1, Math.floor(serving.length / 3));
    const affected = countOf([...findings, ...unwell].map(({ brokerId }) => brokerId));
    const certainIds = findings.flatMap(({ brokerId, isCertain }) => (isCertain ? [brokerId] : []));
    if (countOf(certainIds) > limit) this.#commonFaultUntilMs = nowMs + RECOVERY_SPREAD_MS; // invariant 6
    const areTooMany = affected > limit || nowMs < this.#commonFaultUntilMs;
    for (const sick of waiting) {
      const isAlone = serving.length === 1 && servingIds.has(sick.brokerId);
      sick.restraint = restraintOf(this.#context, isAlone, areTooMany || !certainIds.includes(sick.brokerId));
      if (sick.restraint !== null) continue;
      sick.stage = 'SIDELINED';
      sick.stayWellMs = this.#relapses.stayWellMs(sick.brokerId, nowMs);
    }
    for (const sick of this.#cases.values())
      if (sick.stage === 'RECOVERING' && countOf(this.sidelinedIds) > limit) this.#release(sick, nowMs);
  }
}

function restraintOf({ options }: Context, isAlone: boolean, areTooMany: boolean): Restraint | null {
  if (options.sickBrokers.reportOnly) return 'REPORT_ONLY';
  if (!options.fastFencing) return 'NO_FAST_FENCING';
  if (isAlone) return 'ONLY_BROKER';
  return areTooMany ? 'TOO_MANY' : null;
}
