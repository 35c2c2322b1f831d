/**
 * Counts connections, and decides about a new one as Kafka does: it is refused at a limit of its address, and waits at
 * a limit that it shares with others.
 *
 * 1. A connection is counted only while its address, its listener and all listeners together are below their limits.
 * 2. A connection that is refused or waits uses up nothing.
 * 3. A shared rate only slows a listener down. It still takes one connection in each window.
 */
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import {
  ADDRESS_OVERRIDES,
  ADDRESS_RATE,
  keyOfListener,
  MAX_CONNECTIONS,
  MAX_CREATION_RATE,
  MAX_PER_ADDRESS,
} from '../../base/settings/connection-keys.ts';
import {
  type AddressLimit,
  type ConnectionLimits,
  NO_LIMIT,
  NO_LIMITS,
  type SharedLimits,
} from './connection-limits.ts';
import { type QuotaWindows, RateWindow } from './rate-window.ts';

/** Where a connection comes from, and where it arrives. */
export interface Route {
  readonly address: string;
  readonly listener: string;
}

export interface ReachedLimit {
  readonly key: string;
  readonly value: number;
}

/** What one listener uses, or all together. */
interface Use {
  connections: number;
  readonly rate: RateWindow;
  lastCountedMs: number;
}

/** The rates of more addresses are forgotten, the oldest first. */
const MAX_RATES = 10_000;

export class ConnectionCounts {
  /** Their hosts are addresses. A change closes no connection. */
  limits: ConnectionLimits = NO_LIMITS;
  readonly #windows: QuotaWindows;
  readonly #byAddress = new Map<string, number>();
  readonly #rates = new BoundedMap<string, RateWindow>(MAX_RATES);
  readonly #byListener = new Map<string, Use>();
  readonly #total: Use;

  constructor(windows: QuotaWindows) {
    this.#windows = windows;
    this.#total = this.#newUse();
  }

  /** Whether the address may have no connection at all. */
  isExcluded(address: string): boolean {
    return limitAt(this.limits.perAddress, address) <= 0 || limitAt(this.limits.ratePerAddress, address) <= 0;
  }

  /** The limit at which a new connection is closed; null: there is none. */
  reasonToRefuse(address: string, nowMs: number): ReachedLimit | null {
    const { perAddress, ratePerAddress } = this.limits;
    const max = limitAt(perAddress, address);
    if ((this.#byAddress.get(address) ?? 0) >= max)
      return { key: perAddress.byHost.has(address) ? ADDRESS_OVERRIDES : MAX_PER_ADDRESS, value: max };
    const rate = limitAt(ratePerAddress, address);
    if (rate === NO_LIMIT) return null;
    const window = this.#rates.get(address) ?? new RateWindow(this.#windows);
    return window.allows(rate, nowMs) ? null : { key: ADDRESS_RATE, value: rate };
  }

  /** The limit at which a new connection waits; null: there is none. */
  reasonToWait(listener: string, nowMs: number): ReachedLimit | null {
    const use = this.#useOf(listener);
    const isOverdue = nowMs - use.lastCountedMs >= this.#windows.sizeMs; // invariant 3
    const reached = ({ connections, rate }: SharedLimits, used: Use): ReachedLimit | null => {
      if (used.connections >= connections) return { key: MAX_CONNECTIONS, value: connections };
      if (rate === NO_LIMIT || isOverdue || used.rate.allows(rate, nowMs)) return null;
      return { key: MAX_CREATION_RATE, value: rate };
    };
    const own = reached(this.#limitsOf(listener), use);
    if (own === null) return reached(this.limits.total, this.#total);
    return { key: keyOfListener(listener, own.key), value: own.value };
  }

  /** Call this only if there is no reason to refuse it, or to let it wait. */
  add({ address, listener }: Route, nowMs: number): void {
    this.#byAddress.set(address, (this.#byAddress.get(address) ?? 0) + 1);
    if (limitAt(this.limits.ratePerAddress, address) < NO_LIMIT) {
      const window = this.#rates.get(address) ?? new RateWindow(this.#windows);
      window.record(nowMs);
      this.#rates.set(address, window);
    }
    addTo(this.#useOf(listener), this.#limitsOf(listener), nowMs);
    addTo(this.#total, this.limits.total, nowMs);
  }

  remove({ address, listener }: Route): void {
    const left = (this.#byAddress.get(address) ?? 0) - 1;
    if (left > 0) this.#byAddress.set(address, left);
    else this.#byAddress.delete(address);
    this.#useOf(listener).connections--;
    this.#total.connections--;
  }

  #limitsOf(listener: string): SharedLimits {
    return this.limits.byListener.get(listener) ?? NO_LIMITS.total;
  }

  #useOf(listener: string): Use {
    const use = this.#byListener.get(listener) ?? this.#newUse();
    this.#byListener.set(listener, use);
    return use;
  }

  #newUse(): Use {
    return { connections: 0, rate: new RateWindow(this.#windows), lastCountedMs: Number.NEGATIVE_INFINITY };
  }
}

function limitAt({ byDefault, byHost }: AddressLimit, address: string): number {
  return byHost.get(address) ?? byDefault;
}

function addTo(use: Use, { rate }: SharedLimits, nowMs: number): void {
  use.connections++;
  use.lastCountedMs = nowMs;
  if (rate < NO_LIMIT) use.rate.record(nowMs);
}
