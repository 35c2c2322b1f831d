/**
 * A stopping broker with many partitions leaves the busy topics before its controlled shutdown begins. Kafka's
 * brokers need seconds for one batch with all its partitions. Meanwhile producers wait, and the old leader acknowledges
 * messages with acks=1 that the new one no longer fetches. This is soft state.
 *
 * Invariants:
 * 1. The broker may not shut down during its head start, even if it leads nothing any more.
 * 2. The controlled shutdown follows after one head start, unless that registration is no longer active by then.
 */
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { HEAD_START_MS } from '../partitions/busy-topics.ts';

type Registration = Pick<BrokerRegistration, 'brokerId' | 'brokerEpoch'>;

export class ShutdownHeadStarts {
  /** The next one to end is first. */
  #running: (Registration & { readonly dueMs: number })[] = [];

  get dueMs(): number {
    return this.#running[0]?.dueMs ?? Number.POSITIVE_INFINITY;
  }

  clear(): void {
    this.#running = [];
  }

  begin({ brokerId, brokerEpoch }: Registration, nowMs: number): void {
    this.#running.push({ brokerId, brokerEpoch, dueMs: nowMs + HEAD_START_MS });
  }

  has({ brokerId, brokerEpoch }: Registration): boolean {
    return this.#running.some((one) => one.brokerId === brokerId && one.brokerEpoch === brokerEpoch);
  }

  /** Returns a broker whose controlled shutdown must begin now. After null, `dueMs` is in the future. */
  takeDue({ brokers }: ReadonlyState, nowMs: number): BrokerRegistration | null {
    for (let [next] = this.#running; next !== undefined && next.dueMs <= nowMs; [next] = this.#running) {
      this.#running.shift();
      const broker = brokers.get(next.brokerId);
      if (broker?.brokerEpoch === next.brokerEpoch && brokers.isActive(next.brokerId)) return broker; // invariant 2
    }
    return null;
  }
}
