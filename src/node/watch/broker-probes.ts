/** The probes of the brokers that the active controller has named, and the memory of which addresses have responded. */
import { addressText } from '../../config/address.ts';
import type { BrokerSighting, WatchedBroker } from '../../schema/commands/node-reports.ts';
import { BrokerProbe, type BrokerProbeContext } from './broker-probe.ts';
import { type ListenerChoice, replicaListeners } from './replica-listeners.ts';

export class BrokerProbes {
  readonly #choice: ListenerChoice;
  readonly #context: BrokerProbeContext;
  readonly #probes = new Map<number, BrokerProbe>();
  /** The address at which each broker responded to a probe that has ended. */
  readonly #known = new Map<number, string>();

  constructor(choice: ListenerChoice, context: BrokerProbeContext) {
    this.#choice = choice;
    this.#context = context;
  }

  /** Probes exactly these brokers from now on. */
  update(watched: readonly WatchedBroker[]): void {
    const listeners = replicaListeners(watched, this.#choice);
    const epochs = new Map(watched.map(({ brokerId, brokerEpoch }) => [brokerId, brokerEpoch]));
    for (const [brokerId, probe] of this.#probes) {
      if (listeners.has(brokerId) && epochs.get(brokerId) === probe.broker.brokerEpoch) continue;
      probe.close();
      this.#probes.delete(brokerId);
      if (probe.isKnown) this.#known.set(brokerId, probe.address);
      else this.#known.delete(brokerId);
    }
    for (const { brokerId, brokerEpoch } of watched) {
      const listener = listeners.get(brokerId);
      if (listener === undefined || this.#probes.has(brokerId)) continue;
      const isKnown = this.#known.get(brokerId) === addressText(listener);
      this.#probes.set(brokerId, new BrokerProbe({ brokerId, brokerEpoch, listener, isKnown }, this.#context));
    }
  }

  tick(nowMs: number): void {
    for (const probe of this.#probes.values()) probe.tick(nowMs);
  }

  sightings(nowMs: number): readonly BrokerSighting[] {
    return [...this.#probes.values()].flatMap((probe) => probe.sighting(nowMs) ?? []);
  }
}
