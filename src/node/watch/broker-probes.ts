/** The probes of the brokers that the active controller has named, and the memory of which addresses have responded. */

import { CLIENT_PROBE_GAP_MS, PROBE_GAP_MS } from '../../base/brokers/watch-times.ts';
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { addressText } from '../../config/address.ts';
import type { BrokerSighting, WatchedBroker } from '../../schema/commands/node-reports.ts';
import { BrokerProbe, type BrokerProbeContext, type ProbedBroker } from './broker-probe.ts';
import { clientListeners, type ListenerChoice, replicaListeners } from './replica-listeners.ts';

const GAPS_MS = { replicas: PROBE_GAP_MS, clients: CLIENT_PROBE_GAP_MS };
/** A node does not learn that a broker is gone for good. It probes only a few brokers at a time. */
const MAX_KNOWN = 1_000;

type Users = keyof typeof GAPS_MS;

export class BrokerProbes {
  readonly #choice: ListenerChoice;
  readonly #context: BrokerProbeContext;
  readonly #users: Users;
  /** By the id of the broker and the name of the listener. */
  readonly #probes = new Map<string, BrokerProbe>();
  /** The address at which each of these responded to a probe that has ended. */
  readonly #known = new BoundedMap<string, string>(MAX_KNOWN);

  /** `users`: of the listeners to probe. */
  constructor(choice: ListenerChoice, context: BrokerProbeContext, users: Users = 'replicas') {
    this.#choice = choice;
    this.#context = context;
    this.#users = users;
  }

  /** Probes exactly these brokers from now on. */
  update(watched: readonly WatchedBroker[]): void {
    const forReplicas = replicaListeners(watched, this.#choice);
    const wanted = new Map<string, Pick<ProbedBroker, 'brokerId' | 'brokerEpoch' | 'listener'>>();
    for (const { brokerId, brokerEpoch, listeners } of watched) {
      const first = forReplicas.get(brokerId);
      if (first === undefined) continue;
      for (const listener of this.#users === 'replicas' ? [first] : clientListeners(listeners, first))
        wanted.set(`${brokerId} ${listener.name}`, { brokerId, brokerEpoch, listener });
    }
    for (const [key, probe] of this.#probes) {
      if (wanted.get(key)?.brokerEpoch === probe.broker.brokerEpoch) continue;
      probe.close();
      this.#probes.delete(key);
      if (probe.isKnown) this.#known.set(key, probe.address);
      else this.#known.delete(key);
    }
    for (const [key, broker] of wanted) {
      if (this.#probes.has(key)) continue;
      const isKnown = this.#known.get(key) === addressText(broker.listener);
      this.#probes.set(key, new BrokerProbe({ ...broker, isKnown, gapMs: GAPS_MS[this.#users] }, this.#context));
    }
  }

  tick(nowMs: number): void {
    for (const probe of this.#probes.values()) probe.tick(nowMs);
  }

  sightings(nowMs: number): readonly BrokerSighting[] {
    return [...this.#probes.values()].flatMap((probe) => probe.sighting(nowMs) ?? []);
  }
}
