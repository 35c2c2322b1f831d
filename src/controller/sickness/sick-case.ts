/** What the active controller keeps about one sick broker, and what follows from that alone. */
import type { SicknessStage } from '../../schema/commands/commands.ts';
import type { ControllerOptions } from '../options.ts';
import { callsForFencing, type Finding, gravityOf } from './symptoms.ts';

/** A symptom counts as gone when it has not shown for this long. */
export const QUIET_MS = 1_000;
/** When a fault ends, its witnesses notice that one after the other. For this long, it may look like another fault. */
const CHANGE_MS = 2_000;
/** By default, no broker is ended sooner, however short the session is. It may only have paused. */
const MIN_END_AFTER_MS = 7_000;

/** Why the controller does not act. */
export type Restraint = 'REPORT_ONLY' | 'NO_FAST_FENCING' | 'TOO_MANY' | 'ONLY_BROKER';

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
  /** Whether the broker was fenced when the pass began. From then on, it can join neither. */
  readonly wasFenced: boolean;
}

export interface SickCase {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  /** The last one that was certain. */
  finding: Finding;
  /** Since when the findings have named another symptom; null: the last one did not. */
  differsSinceMs: number | null;
  /** When the first symptom began, on both clocks. */
  readonly sinceMs: number;
  readonly sinceTimestampMs: number;
  /** When the symptom last showed. */
  seenMs: number;
  stage: SicknessStage;
  /** Set exactly in the stage REPORTED. */
  restraint: Restraint | null;
  /** How long it must stay well before it returns. */
  stayWellMs: number;
  /** Whether it has yet to leave the ISRs under all leaders, because its symptom is new. */
  mustLeave: boolean;
  /** null: no pass has ended yet. */
  dependents: Dependents | null;
  /** Whether its node was told to end it. */
  isEnded: boolean;
}

/** Takes the newest finding. Another symptom counts at once only if it calls for more than the present one. */
export function updateCase(sick: SickCase, finding: Finding, nowMs: number): void {
  const { hungMs, stuckMs } = finding;
  const differs = finding.symptom !== sick.finding.symptom;
  sick.seenMs = nowMs;
  sick.differsSinceMs = differs && finding.isCertain ? (sick.differsSinceMs ?? nowMs) : null;
  const isSettled = nowMs - (sick.differsSinceMs ?? Number.NEGATIVE_INFINITY) >= CHANGE_MS;
  if (!finding.isCertain || !(isSettled || gravityOf(finding) > gravityOf(sick.finding))) {
    sick.finding = { ...sick.finding, hungMs, stuckMs };
    return;
  }
  sick.finding = finding;
  sick.differsSinceMs = null;
  sick.mustLeave ||= differs;
  if (sick.stage === 'RECOVERING') sick.stage = 'SIDELINED';
}

export function isSidelined({ stage }: SickCase): boolean {
  return stage !== 'REPORTED';
}

/** Whether the broker has taken no message for a session. By then, no partition that needs it works. */
export function isStuck({ finding }: SickCase, { brokerSessionTimeoutMs }: ControllerOptions): boolean {
  return finding.stuckMs >= brokerSessionTimeoutMs;
}

/** Whether the broker should be fenced, as far as the last pass over its partitions knows. */
export function shouldBeFenced(sick: SickCase, options: ControllerOptions): boolean {
  if (!isSidelined(sick) || !callsForFencing(sick.finding)) return false;
  return isStuck(sick, options) || (sick.dependents?.needing.count ?? 0) === 0;
}

/** How long a broker may hang before its node ends it. */
export function endAfterMs({ sickBrokers, brokerSessionTimeoutMs }: ControllerOptions): number {
  return sickBrokers.endAfterMs > 0 ? sickBrokers.endAfterMs : Math.max(brokerSessionTimeoutMs, MIN_END_AFTER_MS);
}
