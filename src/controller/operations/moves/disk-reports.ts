/**
 * What Kafka's brokers have said about their disks, and the requests for it. A broker is asked only while a job or
 * healing needs its report. A request also carries the orders that move replicas between its directories.
 * This is soft state, so a new active controller asks again.
 *
 * Reading the replicas of all brokers again and again would overload the controller. Moves between brokers involve many
 * brokers, but need only the sizes of some partitions. So they get partial reports, with the partitions that are
 * followed on each broker. The directories of such a report have the right free space, but count no other replicas.
 *
 * Invariants:
 * 1. A report is dated by its request, because the broker may have measured at any time after that.
 * 2. A report counts only for the registration of the broker that was asked.
 * 3. A broker has at most one request in flight.
 * 4. A report is settled only if the broker has made it after all orders that this controller has given it.
 * 5. Orders are sent at once or not at all, and never with two requests in a row.
 * 6. A caller that needs all replicas never gets a partial report.
 */
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import type { LogEndFailure } from '../../../metadata/partitions/log-end.ts';
import type { DirectoryOrder, OrdersReport } from '../../../planner/broker-space.ts';
import { ByRegistration } from '../../brokers/by-registration.ts';
import { RequestsInFlight } from '../../brokers/requests-in-flight.ts';
import { MAX_REPORT_AGE_MS } from './copy-ledger.ts';
import { DiskWatch } from './disk-watch.ts';

/** The time from a response until the next request. Even at the longest, a report is renewed before it is too old. */
const REFRESH_MS = { shortest: 1000, longest: MAX_REPORT_AGE_MS / 2 };
/** Naming replicas in requests, and reading them in responses, leaves time for other work at this rate. */
const REPLICAS_PER_MS = 40;
const MAX_REQUESTS_IN_FLIGHT = 8;
/** A broker that has never answered for this long is taken to be out of this controller's reach. */
const UNREACHABLE_MS = 30_000;

export interface DiskRequest {
  readonly broker: BrokerRegistration;
  /** What the broker is asked to do before it reports. */
  readonly orders: readonly DirectoryOrder[];
  /** The partitions (`topic-partition`) whose replicas the report must have; null: all. */
  readonly names: ReadonlySet<string> | null;
}

export type DiskResult = OrdersReport | LogEndFailure;

/** `isPermanent`: the controller has no way to ask this broker. */
export type DiskStatus =
  | ({ readonly kind: 'known'; readonly report: OrdersReport; readonly requestedMs: number } & Pick<
      DiskRequest,
      'names'
    >)
  | { readonly kind: 'pending' }
  | { readonly kind: 'failed'; readonly reason: string; readonly isPermanent: boolean };

interface Entry {
  readonly broker: BrokerRegistration;
  readonly watch: DiskWatch;
  /** For the next request. */
  orders: DirectoryOrder[];
  needsAll: boolean;
  /** Whether the last request had orders. */
  hadOrders: boolean;
  /** Invariant 4. */
  isSettled: boolean;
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
  /** By broker. null: all its replicas. */
  readonly #followed = new Map<number, Set<string> | null>();

  /** The reports that are requested of this broker from now on have this partition (`topic-partition`). */
  follow(brokerId: number, name: string): void {
    this.#followed.getOrInsertComputed(brokerId, () => new Set())?.add(name);
  }

  /** The broker's reports are whole from now on, and the first of them is due at once. */
  followAll(brokerId: number): void {
    this.#followed.set(brokerId, null);
  }

  followNone(): void {
    this.#followed.clear();
  }

  /** What the broker has answered to a request since `sinceMs`. Also has it asked again, if that is due. */
  request(broker: BrokerRegistration, sinceMs: number, nowMs: number, needs: 'all' | 'followed' = 'all'): DiskStatus {
    const isAsked = this.#inFlight.has(broker.brokerId);
    let entry = this.#entries.get(broker);
    if (entry === undefined && isAsked) return { kind: 'pending' };
    entry ??= this.#entries.set(broker, {
      broker,
      watch: new DiskWatch(),
      orders: [],
      needsAll: false,
      hadOrders: false,
      isSettled: true,
      dueMs: nowMs,
      known: null,
      failure: null,
    });
    const { known, failure } = entry;
    const awaitsAll = this.#followed.get(broker.brokerId) === null && known?.names !== null && failure === null;
    if (!isAsked && (entry.dueMs <= nowMs || awaitsAll)) this.#wanted.add(entry);
    if (needs === 'all') entry.needsAll = true;
    const isEnough = needs === 'followed' || known?.names === null;
    if (known !== null && known.requestedMs >= sinceMs && entry.isSettled && isEnough) return known;
    if (failure === null || failure.atMs < sinceMs) return { kind: 'pending' };
    const isOutOfReach = known === null && failure.atMs - failure.sinceMs >= UNREACHABLE_MS;
    return { kind: 'failed', reason: failure.reason, isPermanent: failure.isPermanent || isOutOfReach };
  }

  /** undefined: the broker has not been asked yet. */
  watchOf(broker: BrokerRegistration): DiskWatch | undefined {
    return this.#entries.get(broker)?.watch;
  }

  /** Does nothing if the broker cannot be asked now (invariant 5). So call it until a report shows the effect. */
  order(broker: BrokerRegistration, order: DirectoryOrder): void {
    const entry = this.#entries.get(broker);
    if (entry === undefined || entry.hadOrders || this.#inFlight.has(broker.brokerId)) return;
    entry.orders.push(order);
    this.#wanted.add(entry);
  }

  /** The requests to send now. Each must end with a call of {@link complete}. */
  takeRequests(nowMs: number): readonly DiskRequest[] {
    const requests: DiskRequest[] = [];
    for (const entry of this.#wanted) {
      const { broker } = entry;
      const orders = entry.orders.splice(0);
      if (this.#inFlight.isFull) continue;
      this.#wanted.delete(entry);
      if (this.#entries.get(broker) !== entry) continue;
      const followed = entry.needsAll || orders.length > 0 ? null : this.#followed.get(broker.brokerId);
      // It is a copy, so that names that are added later do not count as reported.
      const request = { broker, orders, names: followed === null ? null : new Set(followed) };
      entry.needsAll = false;
      entry.hadOrders = orders.length > 0;
      if (entry.hadOrders) entry.isSettled = false;
      this.#inFlight.begin(broker.brokerId, request, nowMs);
      requests.push(request);
    }
    return requests;
  }

  /** Ignores the result of a request from an earlier term. */
  complete(request: DiskRequest, result: DiskResult, nowMs: number): void {
    const sentMs = this.#inFlight.end(request.broker.brokerId, request);
    const entry = this.#entries.get(request.broker);
    if (sentMs === null || entry === undefined) return;
    entry.dueMs = nowMs + this.#refreshMs(nowMs);
    entry.failure = 'reason' in result ? { ...result, sinceMs: entry.failure?.sinceMs ?? sentMs, atMs: nowMs } : null;
    if ('reason' in result) return;
    entry.known = { kind: 'known', report: result, requestedMs: sentMs, names: request.names };
    entry.isSettled = true;
    if (request.names === null) entry.watch.note(result, sentMs);
  }

  /** The more replicas the recent requests and reports had, the less often each broker is asked. */
  #refreshMs(nowMs: number): number {
    let replicas = 0;
    for (const { known } of this.#entries.values()) {
      if (known === null || known.requestedMs < nowMs - MAX_REPORT_AGE_MS) continue;
      replicas += known.names?.size ?? 0;
      for (const directory of known.report.directories) replicas += directory.replicas;
    }
    return Math.min(Math.max(replicas / REPLICAS_PER_MS, REFRESH_MS.shortest), REFRESH_MS.longest);
  }
}
