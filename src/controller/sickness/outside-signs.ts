/**
 * Symptoms that show in a Kafka broker's own requests, so that they need no probe and no `quorate server`.
 *
 * Invariants:
 * 1. Stalled fetches count only between two heartbeats, so a pause of this controller is no symptom.
 * 2. Only time or the operator ends the suspicion against a leader that has lost its followers: nothing shows a repair.
 */
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { type LifeContext, wouldServe } from './circumstances.ts';
import { type Finding, secondsText, seenFromOutside } from './symptoms.ts';

/** A broker that leads again too early costs its producers half a minute. */
const FOLLOWERS_LOST_MS = 600_000;
/** How long the fetches must still be missing after a heartbeat has shown that they are. */
const CONFIRM_MS = 1_000;
/** A short session says nothing about how long a healthy broker may take between two fetches. */
const MIN_STALL_MS = 5_000;

interface LostFollowers {
  readonly brokerEpoch: number;
  readonly atMs: number;
  readonly seen: string;
}

export class OutsideSigns {
  readonly #context: LifeContext;
  /** The first heartbeat of each broker that came long after its last fetch. */
  readonly #noticedMs = new Map<number, number>();
  readonly #lostFollowers = new Map<number, LostFollowers>();

  constructor(context: LifeContext) {
    this.#context = context;
  }

  /** Returns whether the broker has stopped fetching, as it does when the disk of its metadata hangs. */
  noteHeartbeat({ brokerId, fenced }: BrokerRegistration, nowMs: number): boolean {
    if (this.#stalledMs(brokerId, nowMs) === null) this.#noticedMs.delete(brokerId);
    else if (!fenced && !this.#noticedMs.has(brokerId)) this.#noticedMs.set(brokerId, nowMs);
    return this.#noticedMs.has(brokerId);
  }

  /** `partition`: the name of the one whose ISR the leader wanted to shrink to itself. */
  noteLostFollowers(leader: BrokerRegistration, partition: string, followers: readonly number[], nowMs: number): void {
    const seen = `Broker ${leader.brokerId} asked to drop all its followers (${followers.join(', ')}) from the ISR of ${partition}, although they are well.`;
    this.#lostFollowers.set(leader.brokerId, { brokerEpoch: leader.brokerEpoch, atMs: nowMs, seen });
  }

  forget(brokerId: number): void {
    this.#noticedMs.delete(brokerId);
    this.#lostFollowers.delete(brokerId);
  }

  clear(): void {
    this.#noticedMs.clear();
    this.#lostFollowers.clear();
  }

  findings(nowMs: number): readonly Finding[] {
    const { state, sessions } = this.#context;
    const findings: Finding[] = [];
    for (const [brokerId, noticedMs] of this.#noticedMs) {
      const broker = state.brokers.get(brokerId);
      const forMs = this.#stalledMs(brokerId, nowMs);
      if (broker === undefined || forMs === null || !wouldServe(this.#context, broker, nowMs)) {
        this.#noticedMs.delete(brokerId);
        continue;
      }
      const seen = `Broker ${brokerId} sends heartbeats, but has not fetched the metadata for ${secondsText(forMs)}.`;
      const isCertain = (sessions.get(brokerId)?.lastContactMs ?? 0) - noticedMs >= CONFIRM_MS; // invariant 1
      findings.push({ ...seenFromOutside(brokerId, 'METADATA_STALLED', forMs, [seen]), isCertain });
    }
    for (const [brokerId, { brokerEpoch, atMs, seen }] of this.#lostFollowers) {
      const isOver = state.brokers.get(brokerId)?.brokerEpoch !== brokerEpoch || nowMs - atMs >= FOLLOWERS_LOST_MS;
      if (isOver) this.#lostFollowers.delete(brokerId);
      else findings.push(seenFromOutside(brokerId, 'FOLLOWERS_LOST', nowMs - atMs, [seen]));
    }
    return findings;
  }

  /** The time since the broker's last fetch, if that is a session or more. */
  #stalledMs(brokerId: number, nowMs: number): number | null {
    const { sessions, options } = this.#context;
    const sinceMs = nowMs - (sessions.fetchedMs(brokerId) ?? nowMs);
    return sinceMs >= Math.max(options.brokerSessionTimeoutMs, MIN_STALL_MS) ? sinceMs : null;
  }
}
