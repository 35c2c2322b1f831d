/**
 * The min.insync.replicas in the files of Kafka's brokers, and the requests for it. A broker reads its file only when
 * it starts, so one report for each registration is enough. This is soft state: it is not in the log.
 *
 * Invariants:
 * 1. A value counts only for the registration that it was requested for.
 * 2. A value is requested only while the broker is unfenced, the value is not known, and the log does not override it.
 * 3. A registration has at most one request in flight. After each failure, the next request waits twice as long.
 */
import { type BrokerRegistration, brokerKindOf } from '../../metadata/brokers.ts';
import { type ConfigsView, DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import { MIN_INSYNC_REPLICAS } from '../../metadata/min-isr.ts';
import type { StateView } from '../../metadata/state-view.ts';

const FIRST_BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 60_000;
const MAX_REQUESTS_IN_FLIGHT = 4;
const NOT_REPORTED = 'it has not reported the value in its file yet';

interface Entry {
  readonly brokerEpoch: number;
  /** The value, or why it is not known. */
  value: number | string;
  /** Infinity: a request is in flight, or the value is known. */
  dueMs: number;
  /** The number of requests in a row that have failed. */
  failures: number;
}

/** The value that the log has for a Kafka broker: its own, or that of all brokers. It overrides the broker's file. */
export function minimumInLog(configs: Pick<ConfigsView, 'valueOf'>, brokerId: number): number | null {
  const value =
    configs.valueOf('BROKER', String(brokerId), MIN_INSYNC_REPLICAS) ??
    configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, MIN_INSYNC_REPLICAS);
  return value === null ? null : Number(value);
}

export class FileMinimums {
  readonly #entries = new Map<number, Entry>();
  #inFlight = 0;
  #changes = 0;

  /** Increases whenever a value becomes known. */
  get changes(): number {
    return this.#changes;
  }

  /** The value in the broker's file, or why it is not known. */
  get(broker: BrokerRegistration): number | string {
    return this.#entryOf(broker)?.value ?? NOT_REPORTED;
  }

  /** The brokers whose values to request now. Each request must end with a call of {@link complete}. */
  takeRequests(state: Pick<StateView, 'brokers' | 'configs'>, nowMs: number): readonly BrokerRegistration[] {
    const { brokers, configs } = state;
    for (const brokerId of this.#entries.keys())
      if (brokers.get(brokerId) === undefined) this.#entries.delete(brokerId);
    const requests: BrokerRegistration[] = [];
    for (const broker of brokers.all()) {
      if (this.#inFlight === MAX_REQUESTS_IN_FLIGHT) break;
      const { brokerId, brokerEpoch, fenced } = broker;
      const entry = this.#entryOf(broker) ?? { brokerEpoch, value: NOT_REPORTED, dueMs: nowMs, failures: 0 };
      if (entry.dueMs > nowMs || fenced || brokerKindOf(broker) !== 'kafka') continue;
      if (minimumInLog(configs, brokerId) !== null) continue;
      entry.dueMs = Number.POSITIVE_INFINITY;
      this.#entries.set(brokerId, entry);
      this.#inFlight++;
      requests.push(broker);
    }
    return requests;
  }

  /** `result`: the value, or why the request has failed. Returns how many requests in a row have failed. */
  complete(broker: BrokerRegistration, result: number | string, nowMs: number): number {
    this.#inFlight--;
    const entry = this.#entryOf(broker);
    if (entry === undefined) return 0;
    entry.value = result;
    if (typeof result === 'number') {
      this.#changes++;
      return 0;
    }
    entry.dueMs = nowMs + Math.min(FIRST_BACKOFF_MS * 2 ** entry.failures, MAX_BACKOFF_MS);
    return ++entry.failures;
  }

  /** Makes the requests that have failed due again, because they now go to another node. */
  resetBackoffs(nowMs: number): void {
    for (const entry of this.#entries.values()) {
      entry.failures = 0;
      if (Number.isFinite(entry.dueMs)) entry.dueMs = nowMs;
    }
  }

  #entryOf({ brokerId, brokerEpoch }: BrokerRegistration): Entry | undefined {
    const entry = this.#entries.get(brokerId);
    return entry?.brokerEpoch === brokerEpoch ? entry : undefined;
  }
}
