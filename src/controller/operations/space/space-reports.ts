/**
 * The free space of Kafka's brokers, and the regular requests for it. These ask for no partitions, so they are cheap.
 * This is soft state: a new active controller asks again, and its trends begin again.
 *
 * Invariants:
 * 1. Figures count only for the unfenced registration that was asked, until a request fails or two are overdue.
 * 2. The number of requests in a second does not grow with the cluster. A large cluster is asked less often.
 * 3. A broker has at most one request in flight. After each failure, the next request waits twice as long.
 */

import { backoffMs } from '../../../base/backoff.ts';
import { DELETION_MS } from '../../../base/disk-reserve.ts';
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { DiskTotals } from '../../../planner/broker-space.ts';
import { ByRegistration } from '../../brokers/by-registration.ts';
import { RequestsInFlight } from '../../brokers/requests-in-flight.ts';
import type { MeasuredDirectory, SpaceStatus, SpaceView } from '../../operations-view.ts';
import { SpaceTrend } from './space-trend.ts';

const INTERVAL_MS = 15_000;
/** The time between two requests to any brokers. Each takes a millisecond or two of processor time. */
const SPACING_MS = 500;
const MAX_REQUESTS_IN_FLIGHT = 4;
/** A broker logs an error for each request while one of its directories has failed. */
const FAILED_DIRECTORY_INTERVAL_MS = 120_000;
/** The first requests may fail because the broker has not opened its listeners yet. */
const FIRST_BACKOFF_MS = 1_000;
const MAX_BACKOFF_MS = 300_000;

/** The response of a broker, or why there is none. */
export type SpaceResult = DiskTotals | { readonly reason: string };

interface Entry {
  status: SpaceStatus;
  expiresMs: number;
  dueMs: number;
  /** The number of requests in a row that have failed. */
  failures: number;
  /** Until when a move of replicas may change the free space; null: none has since the last sample. */
  movingUntilMs: number | null;
  /** By path. They outlast a restart of the broker. */
  trends: ReadonlyMap<string, SpaceTrend>;
}

const NOT_ASKED: SpaceStatus = { kind: 'unknown', reason: 'it has not reported yet' };
const TOO_OLD: SpaceStatus = { kind: 'unknown', reason: 'its last report is too old' };
const FENCED: SpaceStatus = { kind: 'unknown', reason: 'it is fenced' };

export class SpaceReports implements SpaceView {
  readonly #state: ReadonlyState;
  readonly #entries = new ByRegistration<Entry>();
  /** With the time at which each was sent. */
  readonly #inFlight = new RequestsInFlight<BrokerRegistration, number>(MAX_REQUESTS_IN_FLIGHT);
  #nextRequestMs = Number.NEGATIVE_INFINITY;
  #nextScanMs = Number.NEGATIVE_INFINITY;

  constructor(state: ReadonlyState) {
    this.#state = state;
  }

  statusOf(broker: BrokerRegistration, nowMs: number): SpaceStatus {
    if (broker.fenced) return FENCED;
    const entry = this.#entries.get(broker);
    if (entry === undefined) return NOT_ASKED;
    return nowMs < entry.expiresMs ? entry.status : TOO_OLD;
  }

  /** The broker to ask now, or null. Call this often. Each request must end with a call of {@link complete}. */
  takeRequest(nowMs: number): BrokerRegistration | null {
    if (nowMs < this.#nextRequestMs || this.#state.brokers.clusterKind() !== 'kafka') return null;
    this.#nextRequestMs = nowMs + SPACING_MS;
    if (nowMs >= this.#nextScanMs) this.#scan(nowMs);
    const broker = this.#inFlight.isFull ? null : this.#longestDue(nowMs);
    if (broker !== null) this.#inFlight.begin(broker.brokerId, broker, nowMs);
    return broker;
  }

  /** Ignores a result that is not awaited. */
  complete(broker: BrokerRegistration, result: SpaceResult, nowMs: number): void {
    const sentMs = this.#inFlight.end(broker.brokerId, broker);
    const entry = this.#entries.get(broker);
    if (sentMs === null || entry === undefined) return;
    if ('reason' in result) {
      entry.status = { kind: 'failed', reason: result.reason };
      entry.expiresMs = Number.POSITIVE_INFINITY;
      entry.dueMs = nowMs + backoffMs(++entry.failures, FIRST_BACKOFF_MS, MAX_BACKOFF_MS);
      return;
    }
    const minMs = result.hasFailedDirectory ? FAILED_DIRECTORY_INTERVAL_MS : INTERVAL_MS;
    const intervalMs = Math.max(minMs, SPACING_MS * this.#entries.size);
    entry.status = { kind: 'known', directories: addSamples(entry, result, sentMs) };
    entry.failures = 0;
    entry.dueMs = sentMs + intervalMs;
    entry.expiresMs = sentMs + 3 * intervalMs;
  }

  #longestDue(nowMs: number): BrokerRegistration | null {
    let [found, dueMs] = [null as BrokerRegistration | null, Number.POSITIVE_INFINITY];
    for (const broker of this.#state.brokers.active()) {
      const entry = this.#entryOf(broker, nowMs);
      if (!this.#inFlight.has(broker.brokerId) && entry.dueMs < dueMs) [found, dueMs] = [broker, entry.dueMs];
    }
    return dueMs <= nowMs ? found : null;
  }

  #entryOf(broker: BrokerRegistration, nowMs: number): Entry {
    const known = this.#entries.get(broker);
    if (known !== undefined) return known;
    return this.#entries.set(broker, {
      status: NOT_ASKED,
      expiresMs: Number.POSITIVE_INFINITY,
      dueMs: nowMs,
      failures: 0,
      // A broker that has started copies what it has missed.
      movingUntilMs: nowMs,
      trends: this.#entries.latest(broker.brokerId)?.trends ?? new Map(),
    });
  }

  /** Forgets unregistered brokers, and notes those that gain or lose replicas. */
  #scan(nowMs: number): void {
    const { brokers, partitions } = this.#state;
    this.#nextScanMs = nowMs + INTERVAL_MS;
    this.#entries.forgetUnregistered(brokers);
    for (const row of partitions.rowsWithExtras()) {
      if (!partitions.isLive(row)) continue;
      for (const brokerId of [...partitions.addingOf(row), ...partitions.removingOf(row)]) {
        const entry = this.#entries.latest(brokerId);
        if (entry !== undefined) entry.movingUntilMs = nowMs + DELETION_MS;
      }
    }
  }
}

function addSamples(entry: Entry, { directories }: DiskTotals, atMs: number): readonly MeasuredDirectory[] {
  const { movingUntilMs } = entry;
  const trends = new Map<string, SpaceTrend>();
  const measured = directories.map((directory): MeasuredDirectory => {
    const trend = entry.trends.get(directory.path) ?? new SpaceTrend();
    trend.add(directory.freeBytes, atMs, movingUntilMs !== null);
    trends.set(directory.path, trend);
    return { ...directory, msUntilFull: trend.msUntilFull() };
  });
  entry.trends = trends;
  if (movingUntilMs !== null && movingUntilMs <= atMs) entry.movingUntilMs = null;
  return measured;
}
