/**
 * Decides which brokers are sick, which of them are sidelined, and when they return. `sidelining.ts` writes the
 * records. This is soft state: a new active controller learns the symptoms from the nodes' next reports.
 *
 * Invariants:
 * 1. At most a third of the brokers are sidelined, or one, or one rack. If more show symptoms, none is added.
 * 2. A broker returns only when it has stayed well, and later after each relapse.
 * 3. A case ends with the broker's registration. It also ends with its process, unless a disk is the cause.
 * 4. No broker is sidelined for being slow.
 * 5. While no node sees a delay and no broker is sick, nothing is due.
 * 6. When a fault of too many brokers ends, the last one to recover is not blamed for it.
 * 7. A lock-out makes the probes of other nodes fail. Meanwhile they neither start nor end a symptom.
 * 8. A lost broker may only be cut off. So it is sidelined only if its node would then send its clients away.
 */

import {
  MAX_EXAMINATION_GAP_MS,
  MIN_EXAMINATION_GAP_MS,
  RECOVERY_SPREAD_MS,
  SETTLE_MS,
} from '../../../base/brokers/watch-times.ts';
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import type { Sickness } from '../../../schema/commands/commands.ts';
import { isIsolated } from '../../../schema/stalls.ts';
import type { BrokerReturns } from '../../brokers/broker-returns.ts';
import { maySidelineAll } from '../../brokers/common-faults.ts';
import type { GateDescription, SicknessView } from '../../operations-view.ts';
import type { Now } from '../../outcome.ts';
import {
  circumstancesOf,
  isFetchOverdue,
  isGone,
  type LifeContext,
  limitFactorOf,
  wouldServe,
} from './circumstances.ts';
import { diagnose } from './diagnosis.ts';
import { GateOutlook } from './gate/gate-outlook.ts';
import { hasDelay, NodeReports } from './node-reports.ts';
import { OutsideSigns } from './outside-signs.ts';
import { RecentPast } from './recent-past.ts';
import { Relapses } from './relapses.ts';
import { endAfterMs, type Restraint, SickCase, settingRestraintOf, type Treatment } from './sick-case.ts';
import { storyOf } from './story.ts';
import { type Finding, isHang, isOnLinks, isSlow, MANDATES } from './symptoms.ts';
import { reportIntervalMs, watchedBy } from './watch-plan.ts';
import type { WatchReport } from './watch-report.ts';

const NEVER = Number.POSITIVE_INFINITY;

type Context = LifeContext & { readonly returns: BrokerReturns };

export class SickBrokers implements SicknessView {
  readonly reports = new NodeReports();
  readonly outlook: GateOutlook;
  readonly #signs: OutsideSigns;
  readonly #context: Context;
  readonly #cases = new Map<number, SickCase>();
  readonly #relapses = new Relapses();
  readonly #past: RecentPast;
  /** Brokers that have become well since {@link takeRecoveries}. */
  readonly #recovered: number[] = [];
  /** Until then, a fault of too many brokers may not be over. */
  #commonFaultUntilMs = 0;
  #notBeforeMs: number;
  #hasExamined = false;
  #dueMs = NEVER;

  constructor(context: Context, nowMs: number) {
    this.#notBeforeMs = nowMs + SETTLE_MS;
    this.#past = new RecentPast(nowMs);
    this.#context = context;
    this.outlook = new GateOutlook(context, this.reports);
    this.#signs = new OutsideSigns(context);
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
    return this.caseOf(brokerId)?.isSidelined === true;
  }

  showsSymptom(brokerId: number): boolean {
    return this.caseOf(brokerId)?.hasSymptom === true && settingRestraintOf(this.#context.options) === null;
  }

  /** Whether a heartbeat must not unfence the broker. */
  isHeldFenced(brokerId: number): boolean {
    // An earlier controller has fenced it, and this one does not know yet whether it still hangs.
    if (!this.#hasExamined && this.reports.isLockedOut(brokerId)) return true;
    return this.caseOf(brokerId)?.mustStayFenced === true;
  }

  isLost(brokerId: number): boolean {
    const sick = this.caseOf(brokerId);
    return sick?.hasSymptom === true && sick.finding.symptom === 'LOST';
  }

  hangs(brokerId: number): boolean {
    const sick = this.caseOf(brokerId);
    return sick?.hasSymptom === true && isHang(sick.finding) && sick.finding.mandate !== 'NOTHING';
  }

  describeGate(brokerId: number, now: Now): GateDescription | null {
    const { state, options } = this.#context;
    const acts = options.sickBrokers.enabled && settingRestraintOf(options) === null;
    return acts && state.brokers.clusterKind() === 'kafka' ? this.outlook.describe(brokerId, now) : null;
  }

  /** Whether nodes must report often, because the replies may soon have orders for them. */
  expectsOrders(nowMs: number): boolean {
    if (settingRestraintOf(this.#context.options) !== null) return false;
    // A fault may have caused the fail-over.
    if (nowMs - this.#past.sinceMs < 2 * SETTLE_MS) return true;
    return this.#past.hasNewStall(nowMs) || [...this.#cases.values()].some(({ isAtRest }) => !isAtRest);
  }

  noteReport(report: WatchReport, now: Now): void {
    const nowMs = now.monotonicMs;
    this.reports.note(report, reportIntervalMs(this.#context.state.brokers), nowMs);
    if (report.hasBroker) for (const each of [...this.#cases.values(), this.outlook]) each.noteReport(report, nowMs);
    this.#past.noteReport(report, nowMs);
    const isDelayed = hasDelay(report) || report.lockOutId !== undefined;
    const sick = this.caseOf(report.nodeId);
    // The reply has the orders for the node. They must not be older than what the node has just seen.
    if ((sick?.isSidelined === true && isHang(sick.finding)) || (isDelayed && nowMs >= this.#notBeforeMs))
      this.examine(now);
    else if (isDelayed) this.#examineSoon(nowMs);
  }

  noteHeartbeat(broker: BrokerRegistration, nowMs: number): void {
    if (this.#context.options.sickBrokers.enabled && this.#signs.noteHeartbeat(broker, nowMs)) this.#examineSoon(nowMs);
  }

  /** Notes that a broker was unfenced. */
  noteArrival(brokerId: number, nowMs: number): void {
    this.#past.noteArrival(brokerId, nowMs);
  }

  /** The operator vouches for the broker: it is not kept fenced, and returns as soon as no node sees its symptom. */
  notePromotion(brokerId: number, nowMs: number): void {
    this.#relapses.forget(brokerId);
    this.#signs.forget(brokerId);
    const sick = this.#cases.get(brokerId);
    if (sick === undefined) return;
    sick.notePromotion();
    this.#examineSoon(nowMs);
  }

  takeRecoveries(): readonly number[] {
    return this.#recovered.splice(0);
  }

  /** Weighs all reports and signs, and updates the cases. */
  examine(now: Now): void {
    const nowMs = now.monotonicMs;
    this.#hasExamined = true;
    this.#dropEndedCases(nowMs);
    this.reports.dropExpired(nowMs);
    const reports = this.reports.current(nowMs);
    for (const { brokerId } of this.#context.state.brokers.all())
      if (isFetchOverdue(this.#context, brokerId, nowMs)) this.#past.noteOverdueFetch(brokerId, nowMs);
    const findings = this.#find(reports, nowMs);
    this.#past.noteFindings([...findings.values()], nowMs);
    for (const sick of this.#cases.values()) {
      sick.update(findings.get(sick.brokerId) ?? null, limitFactorOf(reports), now);
      if (sick.isOver(nowMs)) this.#release(sick, nowMs);
    }
    this.#sidelineWithinLimit([...findings.values()], now);
    this.#notBeforeMs = Math.max(this.#notBeforeMs, nowMs + MIN_EXAMINATION_GAP_MS);
    // Only a tick logs what was found, so frequent reports must not put it off again and again.
    const dueMs = Math.min(this.#dueMs > nowMs ? this.#dueMs : NEVER, nowMs + MAX_EXAMINATION_GAP_MS);
    this.#dueMs = this.#cases.size === 0 ? NEVER : dueMs; // invariant 5
  }

  #examineSoon(nowMs: number): void {
    this.#dueMs = Math.min(this.#dueMs, Math.max(nowMs, this.#notBeforeMs));
  }

  /** One finding for each broker: the one that permits most. Among equals, the probes say more than the signs. */
  #find(reports: readonly WatchReport[], nowMs: number): ReadonlyMap<number, Finding> {
    const memory = {
      isSick: (brokerId: number) => this.#cases.has(brokerId),
      isSidelined: (brokerId: number) => this.isSidelined(brokerId),
      past: this.#past,
    };
    const probed = diagnose(reports, circumstancesOf(this.#context, memory, limitFactorOf(reports), nowMs))
      .flatMap((finding) => this.#despiteLockOut(finding, nowMs) ?? [])
      .map((finding): Finding => (this.#hasLasted(finding) ? { ...finding, mandate: 'MOVES' } : finding));
    const weightOf = ({ isCertain, mandate }: Finding): number => (isCertain ? MANDATES.indexOf(mandate) : -1);
    const all = [...this.#signs.findings(reports, nowMs), ...this.#sparingLargeSide(probed)];
    all.sort((a, b) => weightOf(a) - weightOf(b));
    return new Map(all.map((finding) => [finding.brokerId, finding]));
  }

  /** Invariant 8. */
  #sparingLargeSide(findings: readonly Finding[]): readonly Finding[] {
    const lostIds = new Set(findings.flatMap(({ brokerId, symptom }) => (symptom === 'LOST' ? brokerId : [])));
    return findings.map((finding): Finding => {
      if (finding.symptom !== 'LOST') return finding;
      const others = watchedBy(this.#context.state.brokers, { nodeId: finding.brokerId, hasBroker: true }).filter(
        ({ brokerId, fenced }) => brokerId !== finding.brokerId && (!fenced || this.#cases.has(brokerId)),
      );
      const beyond = others.filter(({ brokerId }) => !lostIds.has(brokerId));
      return isIsolated(beyond.length, others.length) ? finding : { ...finding, mandate: 'NOTHING' };
    });
  }

  /** Invariant 7. */
  #despiteLockOut(finding: Finding, nowMs: number): Finding | null {
    if (!this.#past.wasLockedOut(finding.brokerId, nowMs)) return finding;
    const sick = this.caseOf(finding.brokerId);
    const earlier = sick?.stage === 'SIDELINED' && isOnLinks(sick.finding) ? sick.finding : null;
    if (isOnLinks(finding) || finding.symptom === 'LOST') return earlier;
    return finding.isCertain ? finding : (earlier ?? finding);
  }

  /** Whether a hang has outlasted the clients' timeouts. */
  #hasLasted(finding: Finding): boolean {
    return isHang(finding) && finding.hungMs >= endAfterMs(this.#context.options);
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

  #release(sick: SickCase, nowMs: number): void {
    const { brokerId } = sick;
    const { state, returns, options } = this.#context;
    this.#cases.delete(brokerId);
    const broker = state.brokers.get(brokerId);
    if (broker !== undefined && !isGone(this.#context, broker)) this.#recovered.push(brokerId);
    // Its symptom may have held up the return of other brokers' leaderships.
    returns.noteReplicaChange(nowMs);
    if (!sick.isSidelined || (sick.isLeftAlone && !sick.isPromoted)) return;
    if (!sick.isPromoted) this.#relapses.noteReturn(brokerId, nowMs);
    // Every return of a leadership makes clients wait, so Kafka's switch holds for this one too.
    if (!options.autoLeaderRebalance && !sick.isPromoted) return;
    returns.notePromotion(brokerId, nowMs);
    // The other end of a broken link may have lost leaderships too.
    if (sick.finding.symptom === 'LINK_BROKEN')
      for (const peerId of sick.finding.peers) returns.notePromotion(peerId, nowMs);
  }

  /** Invariant 1. Brokers that would not serve anyway do not count. */
  #sidelineWithinLimit(findings: readonly Finding[], now: Now): void {
    const nowMs = now.monotonicMs;
    const waiting = findings.filter(({ brokerId, isCertain }) => isCertain && !this.isSidelined(brokerId));
    // A sidelined broker that serves again can exceed the limit too.
    if (waiting.length === 0 && this.sidelinedIds.length < 2) return;
    const { state, sessions } = this.#context;
    // An earlier controller may have fenced a hung broker, whose next heartbeat is still to come.
    const isUnheard = (id: number): boolean =>
      sessions.get(id) === undefined && findings.some((one) => one.brokerId === id && isHang(one));
    const serving = state.brokers
      .all()
      .filter((broker) => wouldServe(this.#context, broker, nowMs) || isUnheard(broker.brokerId));
    const servingIds = new Set(serving.map(({ brokerId }) => brokerId));
    const exceedLimit = (ids: readonly number[]): boolean => {
      const affected = [...new Set(ids)].flatMap((id) => (servingIds.has(id) && state.brokers.get(id)) || []);
      return !maySidelineAll(affected, serving);
    };
    const unwell = [...this.#cases.values()].filter(({ isSidelined, hasSymptom }) => isSidelined && hasSymptom);
    const affectedIds = [...findings, ...unwell].map(({ brokerId }) => brokerId);
    const certainIds = findings.flatMap(({ brokerId, isCertain }) => (isCertain ? [brokerId] : []));
    if (exceedLimit(certainIds)) this.#commonFaultUntilMs = nowMs + RECOVERY_SPREAD_MS; // invariant 6
    const areTooMany = exceedLimit(affectedIds) || nowMs < this.#commonFaultUntilMs;
    for (const finding of waiting) {
      const isAlone = serving.length === 1 && servingIds.has(finding.brokerId);
      this.#treat(finding, this.#restraintOf(finding, { isAlone, areTooMany }), now);
    }
    for (const sick of this.#cases.values())
      if (sick.isSidelined && !sick.hasSymptom && exceedLimit(this.sidelinedIds)) this.#release(sick, nowMs);
  }

  #restraintOf(finding: Finding, others: { isAlone: boolean; areTooMany: boolean }): Restraint | null {
    const bySetting = settingRestraintOf(this.#context.options);
    if (bySetting !== null) return bySetting;
    if (isSlow(finding)) return 'ONLY_SLOW'; // invariant 4
    if (finding.mandate === 'NOTHING' && finding.symptom !== 'LOST')
      return finding.symptom === 'LINK_BROKEN' ? 'CUT_OFF' : 'SHOWS_LIFE';
    if (others.isAlone) return 'ONLY_BROKER';
    if (finding.mandate === 'NOTHING') return 'NOT_ISOLATED';
    return others.areTooMany ? 'TOO_MANY' : null;
  }

  #treat(finding: Finding, restraint: Restraint | null, now: Now): void {
    const { brokerId } = finding;
    const treatment: Treatment =
      restraint === null
        ? { stage: 'SIDELINED', stayWellMs: this.#relapses.stayWellMs(brokerId, now.monotonicMs) }
        : { stage: 'REPORTED', restraint };
    const sick = this.#cases.get(brokerId);
    const broker = this.#context.state.brokers.get(brokerId);
    if (sick !== undefined) sick.treat(treatment);
    else if (broker !== undefined)
      this.#cases.set(brokerId, new SickCase(this.#context, broker.brokerEpoch, finding, treatment, now));
  }
}
