/**
 * A symptom that shows in a Kafka broker's own requests, so that it needs no probe and no `quorate server`.
 *
 * Invariants:
 * 1. Stalled fetches count only between two heartbeats, so a pause of this controller is no symptom.
 * 2. Such a broker cannot learn of a new leader, and would go on acknowledging messages. So the controller acts only
 *    if it has responded to no node for so long that its clients have given up.
 */
import { LASTING_MS, QUIET_MS } from '../../../base/brokers/watch-times.ts';
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import { type LifeContext, wouldServe } from './circumstances.ts';
import { type Finding, observation, secondsText } from './symptoms.ts';
import type { WatchReport } from './watch-report.ts';

/** A short session says nothing about how long a healthy broker may take between two fetches. */
const MIN_FETCH_GAP_MS = 5_000;

export class OutsideSigns {
  readonly #context: LifeContext;
  /** The first heartbeat of each broker that came long after its last fetch. */
  readonly #noticedMs = new Map<number, number>();

  constructor(context: LifeContext) {
    this.#context = context;
  }

  /** Returns whether the broker has stopped fetching, as it does when the disk of its metadata hangs. */
  noteHeartbeat({ brokerId, fenced }: BrokerRegistration, nowMs: number): boolean {
    if (this.#stalledMs(brokerId, nowMs) === null) this.#noticedMs.delete(brokerId);
    else if (!fenced && !this.#noticedMs.has(brokerId)) this.#noticedMs.set(brokerId, nowMs);
    return this.#noticedMs.has(brokerId);
  }

  forget(brokerId: number): void {
    this.#noticedMs.delete(brokerId);
  }

  findings(reports: readonly WatchReport[], nowMs: number): readonly Finding[] {
    const { state, sessions } = this.#context;
    return [...this.#noticedMs].flatMap(([brokerId, noticedMs]): Finding[] => {
      const broker = state.brokers.get(brokerId);
      const forMs = this.#stalledMs(brokerId, nowMs);
      if (broker === undefined || forMs === null || !wouldServe(this.#context, broker, nowMs)) return [];
      const seen = `Broker ${brokerId} sends heartbeats, but has not fetched the metadata for ${secondsText(forMs)}.`;
      const isCertain = (sessions.get(brokerId)?.lastContactMs ?? 0) - noticedMs >= QUIET_MS; // invariant 1
      const sightings = reports.flatMap(({ brokers }) => brokers.filter((one) => one.brokerId === brokerId));
      const isStuck = sightings.length > 0 && sightings.every(({ waitingMs }) => waitingMs >= LASTING_MS);
      const mandate = isStuck ? 'MOVES' : 'NOTHING'; // invariant 2
      return [{ ...observation(brokerId, 'METADATA_STALLED', forMs, [seen]), isCertain, mandate }];
    });
  }

  /** The time since the broker's last fetch, if that is a session or more. */
  #stalledMs(brokerId: number, nowMs: number): number | null {
    const { sessions, options } = this.#context;
    const sinceMs = nowMs - (sessions.fetchedMs(brokerId) ?? nowMs);
    return sinceMs >= Math.max(options.brokerSessionTimeoutMs, MIN_FETCH_GAP_MS) ? sinceMs : null;
  }
}
