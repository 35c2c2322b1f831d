/**
 * What Kafka's brokers have said about their disks, and the requests for it. A broker is asked only while a job or
 * healing needs its report. This is soft state, so a new active controller asks again.
 *
 * Invariants:
 * 1. A report is dated by its request, because the broker may have measured at any time after that.
 * 2. A report counts only for the registration of the broker that was asked.
 * 3. A broker has at most one request in flight.
 */
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import type { LogEndFailure } from '../../../metadata/partitions/log-end.ts';
import type { DiskReport } from '../../../planner/broker-space.ts';
import { ByRegistration } from '../../brokers/by-registration.ts';
import { RequestsInFlight } from '../../brokers/requests-in-flight.ts';

const REFRESH_MS = 1000;
const MAX_REQUESTS_IN_FLIGHT = 8;
/** A broker that has never answered for this long is taken to be out of this controller's reach. */
const UNREACHABLE_MS = 30_000;

export interface DiskRequest {
  readonly broker: BrokerRegistration;
}

export type DiskResult = DiskReport | LogEndFailure;

/** `isPermanent`: the controller has no way to ask this broker. */
export type DiskStatus =
  | { readonly kind: 'known'; readonly report: DiskReport; readonly requestedMs: number }
  | { readonly kind: 'pending' }
  | { readonly kind: 'failed'; readonly reason: string; readonly isPermanent: boolean };

interface Entry {
  readonly request: DiskRequest;
  dueMs: number;
  known: Extract<DiskStatus, { kind: 'known' }> | null;
  /** Of the last request. `sinceMs`: when the first of the failed requests in a row was sent. */
  failure: (LogEndFailure & { readonly sinceMs: number; readonly atMs: number }) | null;
}

export class DiskReports {
  readonly #entries = new ByRegistration<Entry>();
  readonly #wanted = new Set<Entry>();
  /** With the time at which each was sent. */
  readonly #inFlight = new RequestsInFlight<DiskRequest, number>(MAX_REQUESTS_IN_FLIGHT);

  /** What the broker has answered to a request since `sinceMs`. Also has it asked again, if that is due. */
  request(broker: BrokerRegistration, sinceMs: number, nowMs: number): DiskStatus {
    const isAsked = this.#inFlight.has(broker.brokerId);
    let entry = this.#entries.get(broker);
    if (entry === undefined && isAsked) return { kind: 'pending' };
    entry ??= this.#entries.set(broker, { request: { broker }, dueMs: nowMs, known: null, failure: null });
    if (!isAsked && entry.dueMs <= nowMs) this.#wanted.add(entry);
    const { known, failure } = entry;
    if (known !== null && known.requestedMs >= sinceMs) return known;
    if (failure === null || failure.atMs < sinceMs) return { kind: 'pending' };
    const isOutOfReach = known === null && failure.atMs - failure.sinceMs >= UNREACHABLE_MS;
    return { kind: 'failed', reason: failure.reason, isPermanent: failure.isPermanent || isOutOfReach };
  }

  /** The requests to send now. Each must end with a call of {@link complete}. */
  takeRequests(nowMs: number): readonly DiskRequest[] {
    const requests: DiskRequest[] = [];
    for (const entry of this.#wanted) {
      if (this.#inFlight.isFull) break;
      this.#wanted.delete(entry);
      const { broker } = entry.request;
      if (this.#entries.get(broker) !== entry) continue;
      this.#inFlight.begin(broker.brokerId, entry.request, nowMs);
      requests.push(entry.request);
    }
    return requests;
  }

  /** Ignores the result of a request from an earlier term. */
  complete(request: DiskRequest, result: DiskResult, nowMs: number): void {
    const sentMs = this.#inFlight.end(request.broker.brokerId, request);
    const entry = this.#entries.get(request.broker);
    if (sentMs === null || entry === undefined) return;
    entry.dueMs = nowMs + REFRESH_MS;
    entry.failure = 'reason' in result ? { ...result, sinceMs: entry.failure?.sinceMs ?? sentMs, atMs: nowMs } : null;
    if (!('reason' in result)) entry.known = { kind: 'known', report: result, requestedMs: sentMs };
  }
}
