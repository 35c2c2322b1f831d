/**
 * A value in the files of Kafka's brokers, and the requests for it. A broker reads its file only when
 * it starts, so one report for each registration is enough. This is soft state: it is not in the log.
 *
 * Invariants:
 * 1. A value counts only for the registration that it was requested for.
 * 2. A value is requested only while the broker is unfenced, the value is not known, and the log does not override it.
 * 3. A broker has at most one request in flight. After each failure, the next request waits twice as long.
 */
import { backoffMs } from '../../base/backoff.ts';
import { type BrokerRegistration, brokerKindOf } from '../../metadata/brokers.ts';
import type { ConfigsView } from '../../metadata/configs.ts';
import type { StateView } from '../../metadata/state-view.ts';
import { ByRegistration } from '../brokers/by-registration.ts';
import { RequestsInFlight } from '../brokers/requests-in-flight.ts';

const FIRST_BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 60_000;
const MAX_REQUESTS_IN_FLIGHT = 4;
const NOT_REPORTED = 'it has not reported the value in its file yet';

interface Entry<T> {
  /** The value, or why it is not known. */
  value: T | string;
  /** Infinity: a request is in flight, or the value is known. */
  dueMs: number;
  /** The number of requests in a row that have failed. */
  failures: number;
}

type IsOverridden = (configs: ConfigsView, brokerId: number) => boolean;

export class FileValues<T extends number | object> {
  readonly #isOverridden: IsOverridden;
  readonly #entries = new ByRegistration<Entry<T>>();
  readonly #inFlight = new RequestsInFlight<BrokerRegistration, Entry<T>>(MAX_REQUESTS_IN_FLIGHT);
  #changes = 0;

  constructor(isOverridden: IsOverridden = () => false) {
    this.#isOverridden = isOverridden;
  }

  /** Increases whenever a value becomes known. */
  get changes(): number {
    return this.#changes;
  }

  /** The value in the broker's file, or why it is not known. */
  get(broker: BrokerRegistration): T | string {
    return this.#entries.get(broker)?.value ?? NOT_REPORTED;
  }

  /** The brokers whose values to request now. Each request must end with a call of {@link complete}. */
  takeRequests(state: Pick<StateView, 'brokers' | 'configs'>, nowMs: number): readonly BrokerRegistration[] {
    const { brokers, configs } = state;
    this.#entries.forgetUnregistered(brokers);
    const requests: BrokerRegistration[] = [];
    for (const broker of brokers.all()) {
      if (this.#inFlight.isFull) break;
      const { brokerId, fenced } = broker;
      const entry = this.#entries.get(broker) ?? { value: NOT_REPORTED, dueMs: nowMs, failures: 0 };
      if (entry.dueMs > nowMs || fenced || brokerKindOf(broker) !== 'kafka') continue;
      if (this.#inFlight.has(brokerId) || this.#isOverridden(configs, brokerId)) continue;
      entry.dueMs = Number.POSITIVE_INFINITY;
      this.#entries.set(broker, entry);
      this.#inFlight.begin(brokerId, broker, entry);
      requests.push(broker);
    }
    return requests;
  }

  /** `result`: the value, or why the request has failed. Returns how many requests in a row have failed. */
  complete(broker: BrokerRegistration, result: T | string, nowMs: number): number {
    const entry = this.#inFlight.end(broker.brokerId, broker);
    if (entry === null || entry !== this.#entries.get(broker)) return 0;
    entry.value = result;
    if (typeof result !== 'string') {
      this.#changes++;
      return 0;
    }
    entry.dueMs = nowMs + backoffMs(++entry.failures, FIRST_BACKOFF_MS, MAX_BACKOFF_MS);
    return entry.failures;
  }

  /** Makes the requests that have failed due again, because they now go to another node. */
  resetBackoffs(nowMs: number): void {
    for (const entry of this.#entries.values()) {
      entry.failures = 0;
      if (Number.isFinite(entry.dueMs)) entry.dueMs = nowMs;
    }
  }
}
