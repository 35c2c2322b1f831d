import type { BrokerRegistration } from '../../metadata/brokers.ts';

type Registration = Pick<BrokerRegistration, 'brokerId' | 'brokerEpoch'>;

/** One value for each broker. It counts only for the registration that it was set for. */
export class ByRegistration<T> {
  readonly #byBroker = new Map<number, { readonly brokerEpoch: number; readonly value: T }>();

  get size(): number {
    return this.#byBroker.size;
  }

  get({ brokerId, brokerEpoch }: Registration): T | undefined {
    const entry = this.#byBroker.get(brokerId);
    return entry?.brokerEpoch === brokerEpoch ? entry.value : undefined;
  }

  /** The value of the broker, also if it is that of an earlier registration. */
  latest(brokerId: number): T | undefined {
    return this.#byBroker.get(brokerId)?.value;
  }

  /** Replaces the value of any other registration of the broker. Returns `value`. */
  set({ brokerId, brokerEpoch }: Registration, value: T): T {
    this.#byBroker.set(brokerId, { brokerEpoch, value });
    return value;
  }

  values(): readonly T[] {
    return Array.from(this.#byBroker.values(), ({ value }) => value);
  }

  forgetUnregistered(brokers: { get(brokerId: number): Registration | undefined }): void {
    for (const brokerId of this.#byBroker.keys())
      if (brokers.get(brokerId) === undefined) this.#byBroker.delete(brokerId);
  }
}
