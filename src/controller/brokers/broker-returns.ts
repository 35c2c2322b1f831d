/**
 * Decides when a broker that was away may lead its partitions again. It must have stayed up for a while, and for longer
 * after each further crash. This is soft state, which each active controller starts again.
 */
import { probationMs, recentCount, type Setbacks, withSetback } from '../../base/backoff.ts';
import type { ControllerOptions } from '../options.ts';

/** Replicas that catch up within this time share one search for their partitions. */
const GATHER_MS = 1_000;
/** Without the regular balancing, a promoted broker gets the partitions in which it catches up within this time. */
const CATCH_UP_MS = 300_000;
const NEVER = Number.POSITIVE_INFINITY;

export class BrokerReturns {
  readonly #options: Pick<
    ControllerOptions,
    'autoLeaderRebalance' | 'leaderImbalanceCheckIntervalMs' | 'leaderReturnDelayMs'
  >;
  readonly #crashes = new Map<number, Setbacks>();
  /** Brokers that have never led anything. */
  readonly #newBrokers = new Set<number>();
  /** When each broker that has returned may lead again. */
  readonly #readyMs = new Map<number, number>();
  readonly #promoted = new Set<number>();
  #dueMs = NEVER;

  constructor(options: ControllerOptions) {
    this.#options = options;
  }

  /** When to call {@link beginSearch}. */
  get dueMs(): number {
    return this.#dueMs;
  }

  noteNewBroker(brokerId: number): void {
    this.#newBrokers.add(brokerId);
    this.#crashes.delete(brokerId);
  }

  /** Notes that an unfenced broker has gone without a controlled shutdown. */
  noteCrash(brokerId: number, nowMs: number): void {
    this.#crashes.set(brokerId, withSetback(this.#crashes.get(brokerId), nowMs));
    this.#readyMs.delete(brokerId);
  }

  /** Notes that a broker was unfenced. */
  noteArrival(brokerId: number, nowMs: number): void {
    if (this.#newBrokers.delete(brokerId) || !this.#options.autoLeaderRebalance) return;
    this.#promoted.delete(brokerId);
    const crashes = this.#crashCount(brokerId, nowMs);
    const { leaderReturnDelayMs, leaderImbalanceCheckIntervalMs } = this.#options;
    const readyMs = nowMs + probationMs(crashes, leaderReturnDelayMs, leaderImbalanceCheckIntervalMs);
    this.#readyMs.set(brokerId, readyMs);
    this.#dueMs = Math.min(this.#dueMs, readyMs);
  }

  /** Notes that an operator wants the broker to lead again. One that has just returned must still stay up first. */
  notePromotion(brokerId: number, nowMs: number): void {
    this.#promoted.add(brokerId);
    const readyMs = Math.max(nowMs, this.#readyMs.get(brokerId) ?? nowMs);
    this.#readyMs.set(brokerId, readyMs);
    this.#dueMs = Math.min(this.#dueMs, readyMs);
  }

  /** Notes that replicas may have caught up, or have become well. */
  noteReplicaChange(nowMs: number): void {
    if (this.#readyMs.size > 0) this.#dueMs = Math.min(this.#dueMs, nowMs + GATHER_MS);
  }

  /**
   * Notes that a search for the partitions of ready brokers begins. Later returns are left to the regular balancing.
   */
  beginSearch(nowMs: number): void {
    const { autoLeaderRebalance, leaderImbalanceCheckIntervalMs } = this.#options;
    const keepMs = autoLeaderRebalance ? leaderImbalanceCheckIntervalMs : CATCH_UP_MS;
    this.#dueMs = NEVER;
    for (const [brokerId, readyMs] of this.#readyMs) {
      if (readyMs > nowMs) this.#dueMs = Math.min(this.#dueMs, readyMs);
      else if (nowMs - readyMs > keepMs) this.#readyMs.delete(brokerId);
    }
  }

  /** Whether the broker has returned lately, and has stayed up for long enough. */
  isReady(brokerId: number, nowMs: number): boolean {
    return (this.#readyMs.get(brokerId) ?? NEVER) <= nowMs;
  }

  /** Whether a promotion has followed its last start. */
  isPromoted(brokerId: number): boolean {
    return this.#promoted.has(brokerId);
  }

  /** Whether the broker has crashed repeatedly, and has not stayed up long enough since. */
  isUnstable(brokerId: number, nowMs: number): boolean {
    return (this.#readyMs.get(brokerId) ?? nowMs) > nowMs && this.#crashCount(brokerId, nowMs) > 1;
  }

  #crashCount(brokerId: number, nowMs: number): number {
    return recentCount(this.#crashes.get(brokerId), nowMs);
  }
}
