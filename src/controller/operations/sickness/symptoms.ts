/** What each symptom means for the treatment of a broker. */
import type { Symptom as AnySymptom } from '../../../schema/commands/commands.ts';

/** The symptoms that this release finds. */
export type Symptom = Exclude<AnySymptom, 'FOLLOWERS_LOST'>;

/**
 * What the evidence lets the controller do. NOTHING: the broker shows life, and is only slow or busy. AFTER_LOCK_OUT:
 * it may wake up and acknowledge what waits in its sockets, so it loses leaderships only while its clients are locked
 * out. MOVES: it loses them with or without a lock-out.
 */
export const MANDATES = ['NOTHING', 'AFTER_LOCK_OUT', 'MOVES'] as const;
export type Mandate = (typeof MANDATES)[number];

/** The verdict about one broker at one moment. */
export interface Finding {
  readonly brokerId: number;
  readonly symptom: Symptom;
  /** False: the delay is too short to act on. It only shows that this broker has a problem too. */
  readonly isCertain: boolean;
  readonly mandate: Mandate;
  /** At which of its ports connections fail; null: at none, so the load could be the cause. */
  readonly blocked: 'REPLICAS' | 'CLIENTS' | null;
  /** For how long the symptom has lasted. */
  readonly forMs: number;
  /** Who saw what, in complete sentences. */
  readonly seen: readonly string[];
  /** The other ends of its broken or slow links. */
  readonly peers: readonly number[];
  /** For how long its own node has seen its process wait for a disk, or not respond. */
  readonly hungMs: number;
  /** Whether it takes no message at all. A fencing then takes nothing from the partitions that need it. */
  readonly isDown: boolean;
  /** Whether only nodes without a broker miss it, while it reaches the controller. A firewall may block only them. */
  readonly mayServeBrokers: boolean;
}

/** A certain finding that permits nothing. The others are made from it. */
export function observation(brokerId: number, symptom: Symptom, forMs: number, seen: readonly string[]): Finding {
  return {
    brokerId,
    symptom,
    isCertain: true,
    mandate: 'NOTHING',
    blocked: null,
    forMs,
    seen,
    peers: [],
    hungMs: 0,
    isDown: false,
    mayServeBrokers: false,
  };
}

/** Whether the broker's process holds its clients, so that its node may have to end it. */
export function isHang({ symptom }: Finding): boolean {
  return symptom === 'DISK_HUNG' || symptom === 'FROZEN';
}

/** Whether the broker stands still. Such a symptom ends at once when it wakes up. */
export function isPause(finding: Finding): boolean {
  return isHang(finding) || finding.symptom === 'LOST';
}

/** Such a symptom is only reported. The load may be its cause, and would follow the leaderships. */
export function isSlow({ symptom }: Pick<Finding, 'symptom'>): boolean {
  return symptom === 'DISK_SLOW' || symptom === 'LINK_SLOW';
}

/** Whether only the probes of other nodes show the symptom. */
export function isOnLinks({ symptom }: Finding): boolean {
  return symptom === 'UNREACHABLE' || symptom === 'LINK_BROKEN' || symptom === 'LINK_SLOW';
}

/** A fenced broker is not ready, and a load balancer that follows readiness then refuses all connections to it. */
export function mayComeFromFencing({ symptom }: Finding): boolean {
  return symptom === 'UNREACHABLE';
}

/** Orders symptoms by how much they explain. A hung disk stops the broker, and any pause delays all its links. */
export function rankOf(finding: Finding): number {
  if (finding.mandate === 'NOTHING') return -1;
  return Number(isPause(finding)) + Number(isHang(finding)) + Number(finding.symptom === 'DISK_HUNG');
}

/** For example "1.4 s". */
export function secondsText(ms: number): string {
  return ms < 10_000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 1000)} s`;
}
