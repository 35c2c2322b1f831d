/**
 * Whether Kafka's brokers use the configs that are stored for them, and the requests that find it out. A broker that
 * cannot apply one stored config only logs that, and goes on without the others. This is soft state: it is not in
 * the log.
 *
 * Invariants:
 * 1. A result counts only for the registration and the stored configs that it was requested for. So a broker that has
 *    just started, or whose configs have just changed, is pending.
 * 2. A broker needs a moment to apply a change. A difference or a failure counts only when it has lasted.
 * 3. A broker has at most one request in flight, and gets none while it is fenced or agrees.
 */

import { type ConfigInUse, differingConfigs } from '../../base/settings/differing-configs.ts';
import { type BrokerRegistration, brokerKindOf } from '../../metadata/brokers.ts';
import { type ConfigsView, DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import { NO_VALUES } from '../../metadata/entity-tables.ts';
import { FOLLOWER_RATE, LEADER_RATE } from '../../metadata/moves/throttles.ts';
import type { StateView } from '../../metadata/state-view.ts';
import type { ConfigCheck } from '../../schema/commands/configs.ts';
import { ByRegistration } from '../brokers/by-registration.ts';
import { isOwnConfig } from './own-configs.ts';

export const SETTLE_MS = 3_000;
const MIN_PAUSE_MS = 100;
const MAX_PAUSE_MS = 60_000;
const MAX_REQUESTS_IN_FLIGHT = 16;
const PENDING: ConfigCheck = { state: 'PENDING', names: [], problem: null };

type Values = ReadonlyMap<string, string>;

export interface ConfigRequest {
  readonly broker: BrokerRegistration;
  readonly stored: Values;
}

interface Entry extends ConfigRequest {
  /** null: it agrees. */
  check: ConfigCheck | null;
  dueMs: number;
  /** What the last responses have in common, and since when. */
  finding: { readonly state: ConfigCheck['state']; readonly sinceMs: number } | null;
}

export class ConfigChecks {
  readonly #entries = new ByRegistration<Entry>();
  readonly #inFlight = new Map<number, Entry>();

  /** null: the broker uses the stored configs, or there is nothing to compare. */
  of(configs: ConfigsView, broker: BrokerRegistration): ConfigCheck | null {
    const stored = storedFor(configs, broker);
    if (stored.size === 0) return null;
    const entry = this.#currentEntry(broker, stored);
    return entry === null ? PENDING : entry.check;
  }

  /** The brokers to ask now. Each request must end with a call of {@link complete}. */
  takeRequests({ brokers, configs }: Pick<StateView, 'brokers' | 'configs'>, nowMs: number): readonly ConfigRequest[] {
    this.#entries.forgetUnregistered(brokers);
    const requests: ConfigRequest[] = [];
    for (const broker of brokers.all()) {
      if (this.#inFlight.size >= MAX_REQUESTS_IN_FLIGHT) break;
      const stored = storedFor(configs, broker);
      if (stored.size === 0 || this.#inFlight.has(broker.brokerId)) continue;
      const entry =
        this.#currentEntry(broker, stored) ??
        this.#entries.set(broker, { broker, stored, check: PENDING, dueMs: nowMs, finding: null });
      if (entry.check === null || entry.dueMs > nowMs) continue;
      this.#inFlight.set(broker.brokerId, entry);
      requests.push(entry);
    }
    return requests;
  }

  /** `result`: the configs that the broker uses, or why the request has failed. */
  complete({ broker }: ConfigRequest, result: readonly ConfigInUse[] | string, nowMs: number): void {
    const entry = this.#inFlight.get(broker.brokerId);
    if (entry === undefined) return;
    this.#inFlight.delete(broker.brokerId);
    const found = checkOf(entry.stored, result);
    if (found === null) entry.check = null;
    else {
      if (entry.finding?.state !== found.state) entry.finding = { state: found.state, sinceMs: nowMs };
      const lastedMs = nowMs - entry.finding.sinceMs;
      entry.dueMs = nowMs + Math.min(Math.max(MIN_PAUSE_MS, lastedMs), MAX_PAUSE_MS);
      // A failed request does not disprove a difference.
      if (entry.check?.state === 'DIFFERS' && found.state === 'UNKNOWN') return;
      entry.check = lastedMs < SETTLE_MS && entry.check?.state !== 'DIFFERS' ? PENDING : found;
    }
  }

  /** Invariant 1. */
  #currentEntry(broker: BrokerRegistration, stored: Values): Entry | null {
    const entry = this.#entries.get(broker);
    if (entry?.stored === stored) return entry;
    if (entry?.stored.size !== stored.size) return null;
    return [...stored].every(([name, value]) => entry.stored.get(name) === value) ? entry : null;
  }
}

function storedFor(configs: ConfigsView, broker: BrokerRegistration): Values {
  if (broker.fenced || brokerKindOf(broker) !== 'kafka') return NO_VALUES;
  const defaults = comparedOf(configs.configsOf('BROKER', DEFAULT_BROKER_RESOURCE));
  const own = comparedOf(configs.configsOf('BROKER', String(broker.brokerId)));
  return own.size === 0 ? defaults : new Map([...defaults, ...own]);
}

/** Move jobs change the throttles all the time, and a broker applies those apart from its other configs. */
function comparedOf(values: Values): Values {
  const isCompared = (name: string): boolean => !isOwnConfig(name) && name !== LEADER_RATE && name !== FOLLOWER_RATE;
  return [...values.keys()].every(isCompared) ? values : new Map([...values].filter(([name]) => isCompared(name)));
}

function checkOf(stored: Values, result: readonly ConfigInUse[] | string): ConfigCheck | null {
  if (typeof result === 'string') return { state: 'UNKNOWN', names: [], problem: result };
  const names = differingConfigs(stored, result).map(({ name }) => name);
  return names.length === 0 ? null : { state: 'DIFFERS', names, problem: null };
}
