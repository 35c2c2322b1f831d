/** What each symptom means for the treatment of a broker. */
import type { Symptom as AnySymptom } from '../../schema/commands/commands.ts';

/** The symptoms that this release finds. */
export type Symptom = Exclude<AnySymptom, 'FOLLOWERS_LOST'>;

/**
 * What the evidence lets the controller do. NOTHING: the broker shows life, and is probably only busy. SAFE_MOVES: the
 * fault may pass by itself, so no message may be put at risk. FORCED_MOVES: it does not pass, and producers are stuck.
 */
export const MANDATES = ['NOTHING', 'SAFE_MOVES', 'FORCED_MOVES'] as const;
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
  /** The brokers from which its node gets prompt responses. */
  readonly reached: readonly number[];
  /** For how long its own node has seen its process wait for a disk, or not respond. */
  readonly hungMs: number;
  /** For how long it has been unable to take any message, on any disk. */
  readonly stuckMs: number;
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
    reached: [],
    hungMs: 0,
    stuckMs: 0,
  };
}

/** A broker with one of these still copies from the leaders that it reaches, and still tells clients who leads. */
const ONLY_CANNOT_LEAD: ReadonlySet<Symptom> = new Set<Symptom>(['UNREACHABLE', 'LINK_BROKEN']);

/** Whether clients should not contact the broker at all. Fencing removes it from their metadata. */
export function callsForFencing({ symptom }: Finding): boolean {
  return !ONLY_CANNOT_LEAD.has(symptom);
}

/** Whether the broker's process holds its clients, so that its node may have to end it. */
export function isHang({ symptom }: Finding): boolean {
  return symptom === 'DISK_HUNG' || symptom === 'FROZEN';
}

/** Orders symptoms by how much the controller does about them. */
export function gravityOf(finding: Finding): number {
  return finding.mandate === 'NOTHING' ? -1 : Number(callsForFencing(finding)) + Number(isHang(finding));
}

/** Whether the broker can be in an ISR under this leader without delaying writes. */
export function mayFollow(finding: Finding, leaderId: number): boolean {
  return !callsForFencing(finding) && !(finding.symptom === 'LINK_BROKEN' && finding.peers.includes(leaderId));
}

/** For example "1.4 s". */
export function secondsText(ms: number): string {
  return ms < 10_000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 1000)} s`;
}
