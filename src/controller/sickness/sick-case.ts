/**
 * What the active controller keeps about one sick broker, and the orders for its node.
 *
 * Invariants:
 * 1. Leaderships move only while the last examination has confirmed the symptom.
 * 2. Clients are disconnected only after the broker has lost leaderships. Until then, they would come back to it.
 * 3. A node is told to end its broker only if that has hung for long, is fenced, and is in no ISR or ELR. The count
 *    that shows this began after the fencing.
 */
import type { DisconnectOrder, EndOrder, SicknessStage } from '../../schema/commands/commands.ts';
import { LASTING_MS } from '../../schema/stalls.ts';
import type { ControllerOptions } from '../options.ts';
import type { Now } from '../outcome.ts';
import type { LifeContext } from './circumstances.ts';
import { callsForFencing, type Finding, gravityOf, isHang, type Mandate, secondsText } from './symptoms.ts';

/** A symptom counts as gone when it has not shown for this long. */
const QUIET_MS = 1_000;
/** When a fault ends, its witnesses notice that one after the other. For this long, it may look like another fault. */
const CHANGE_MS = 2_000;

/** Why the controller does not act. */
export type Restraint = 'REPORT_ONLY' | 'NO_FAST_FENCING' | 'SHOWS_LIFE' | 'FOLLOWS_LOAD' | 'TOO_MANY' | 'ONLY_BROKER';

/** `stayWellMs`: how long it must stay well before it returns. */
export type Treatment =
  | { readonly stage: 'REPORTED'; readonly restraint: Restraint }
  | { readonly stage: 'SIDELINED'; readonly stayWellMs: number }
  | { readonly stage: 'RECOVERING'; readonly stayWellMs: number };

/** Partitions of one kind, with the name of the first. */
export interface Partitions {
  count: number;
  example: string;
}

/** What a pass over the partitions of a sidelined broker has found. */
export interface Dependents {
  /** They have fewer in-sync replicas on well brokers than their minimum. */
  readonly needing: Partitions;
  /** It is in their ISR or ELR, so it is known to have all their messages. */
  readonly complete: Partitions;
  /** Another replica could lead them, but might lose messages. */
  readonly staying: Partitions;
  /** Whether the broker was fenced when the pass began. From then on, it can join neither ISR nor ELR. */
  readonly wasFenced: boolean;
}

/** The partitions whose leaders were forced to change, and when the last one was. */
export type Risk = Readonly<Partitions> & { readonly untilTimestampMs: number };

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
  readonly #context: Context;
  #finding: Finding;
  #latest: Latest;
  #treatment: Treatment;
  #dependents: Dependents | null = null;
  #risk: Risk | null = null;
  /** How many partitions it leads, and when it last lost one; null: it has lost none. */
  #leads: { readonly count: number; readonly movedTimestampMs: number | null };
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
    const count = context.state.partitions.leadsOf(this.brokerId);
    // An earlier controller may have moved them.
    this.#leads = { count, movedTimestampMs: count === 0 ? Math.floor(now.wallMs) : null };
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

  /** null: no pass has ended yet. */
  get dependents(): Dependents | null {
    return this.#dependents;
  }

  get risk(): Risk | null {
    return this.#risk;
  }

  /** What the controller may do now (invariant 1). */
  get mandate(): Mandate {
    return this.isSidelined && this.#latest.kind === 'confirmed' ? this.#finding.mandate : 'NOTHING';
  }

  /**
   * Whether it is kept out of ISRs. That ends with the symptom: a Kafka leader waits for an unfenced follower that has
   * caught up anyway, and would repeat its request at each fetch.
   */
  get delaysLeaders(): boolean {
    return this.stage === 'SIDELINED' && !(isHang(this.#finding) && this.#latest.kind === 'nothing');
  }

  /** Whether the broker has taken no message for a session. By then, no partition that needs it works. */
  get isStuck(): boolean {
    return this.#finding.stuckMs >= this.#context.options.brokerSessionTimeoutMs;
  }

  /** Whether the broker should be fenced, as far as the last pass over its partitions knows. */
  get shouldBeFenced(): boolean {
    if (!this.isSidelined || !callsForFencing(this.#finding)) return false;
    return this.isStuck || (this.#dependents?.needing.count ?? 0) === 0;
  }

  /** Invariant 2. A broker that works sends its clients to the new leaders by itself. */
  get disconnectOrder(): DisconnectOrder | null {
    const { count, movedTimestampMs } = this.#leads;
    const hangs = isHang(this.#finding);
    if (this.mandate === 'NOTHING' || movedTimestampMs === null) return null;
    if (!hangs && this.#finding.blocked !== 'CLIENTS') return null;
    return { brokerEpoch: this.brokerEpoch, movedTimestampMs, isRepeated: hangs && count === 0 };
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
    const stayWellMs = this.#treatment.stage === 'REPORTED' ? 0 : this.#treatment.stayWellMs;
    return nowMs - this.#latest.seenMs >= Math.max(QUIET_MS, stayWellMs);
  }

  treat(treatment: Treatment): void {
    this.#treatment = treatment;
  }

  notePromotion(): void {
    if (this.#treatment.stage !== 'REPORTED') this.#treatment = { stage: this.#treatment.stage, stayWellMs: 0 };
  }

  notePass(dependents: Dependents): void {
    this.#dependents = dependents;
  }

  noteRisk({ count, example }: Partitions, { wallMs }: Now): void {
    if (count > 0) this.#risk = { count: count + (this.#risk?.count ?? 0), example, untilTimestampMs: wallMs };
  }

  /** Takes the result of an examination. `limitFactor`: how many times as long the limits are now. */
  update(finding: Finding | null, limitFactor: number, { monotonicMs: nowMs, wallMs }: Now): void {
    this.#latest = this.#compare(finding, nowMs);
    const isConfirmed = finding !== null && this.#latest.kind === 'confirmed';
    this.#finding = isConfirmed
      ? finding
      : { ...this.#finding, hungMs: finding?.hungMs ?? 0, stuckMs: finding?.stuckMs ?? 0 };
    const treatment = this.#treatment;
    if (treatment.stage === 'RECOVERING' && isConfirmed) this.#treatment = { ...treatment, stage: 'SIDELINED' };
    if (treatment.stage === 'SIDELINED' && nowMs - this.#latest.seenMs >= QUIET_MS)
      this.#treatment = { ...treatment, stage: 'RECOVERING' };
    const count = this.#context.state.partitions.leadsOf(this.brokerId);
    this.#leads = {
      count,
      movedTimestampMs: count < this.#leads.count ? Math.floor(wallMs) : this.#leads.movedTimestampMs,
    };
    if (this.#mustEnd(limitFactor)) this.#end = 'due';
    else if (this.#end === 'due') this.#end = 'ordered';
  }

  /** Another symptom counts at once only if it calls for more than the present one. */
  #compare(finding: Finding | null, nowMs: number): Latest {
    if (finding === null) return { kind: 'nothing', seenMs: this.#latest.seenMs };
    if (!finding.isCertain) return { kind: 'faint', seenMs: nowMs };
    const sinceMs = this.#latest.kind === 'other' ? this.#latest.sinceMs : nowMs;
    const counts =
      finding.symptom === this.#finding.symptom ||
      gravityOf(finding) > gravityOf(this.#finding) ||
      nowMs - sinceMs >= CHANGE_MS;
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

/** How long a broker may hang before it loses all leaderships, and its node ends it. */
export function endAfterMs({ sickBrokers, brokerSessionTimeoutMs }: ControllerOptions): number {
  return sickBrokers.endAfterMs > 0 ? sickBrokers.endAfterMs : Math.max(brokerSessionTimeoutMs, LASTING_MS);
}
