/**
 * The probes of the brokers that the active controller has named, and the memory of which addresses have responded.
 *
 * Invariants:
 * 1. A slow link carries one probe for each broker. While another node's broker stays slow at its port for replicas,
 *    the probes of its ports for clients rest. They keep their connections, because a new one may not be possible.
 * 2. A probe that rests has no sighting, so it does not speak for a port that has failed since. One that waits does
 *    not rest.
 */

import { CLIENT_PROBE_GAP_MS, PROBE_GAP_MS } from '../../base/brokers/watch-times.ts';
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { addressText } from '../../config/address.ts';
import type { BrokerSighting, WatchedBroker } from '../../schema/commands/node-reports.ts';
import { BrokerProbe, type BrokerProbeContext, type ProbedBroker } from './broker-probe.ts';
import { clientListeners, type ListenerChoice, replicaListeners } from './replica-listeners.ts';

/** A node does not learn that a broker is gone for good. It probes only a few brokers at a time. */
const MAX_KNOWN = 1_000;

export class BrokerProbes {
  readonly #choice: ListenerChoice;
  readonly #context: BrokerProbeContext;
  readonly #ofReplicas: BrokerProbes | null;
  /** By the id of the broker and the name of the listener. */
  readonly #probes = new Map<string, BrokerProbe>();
  /** The address at which each of these responded to a probe that has ended. */
  readonly #known = new BoundedMap<string, string>(MAX_KNOWN);

  /** Probes the ports for replicas. If `ofReplicas` does that, this one probes the ports for clients. */
  constructor(choice: ListenerChoice, context: BrokerProbeContext, ofReplicas: BrokerProbes | null = null) {
    this.#choice = choice;
    this.#context = context;
    this.#ofReplicas = ofReplicas;
  }

  /** Probes exactly these brokers from now on. */
  update(watched: readonly WatchedBroker[]): void {
    const forReplicas = replicaListeners(watched, this.#choice);
    const wanted = new Map<string, Pick<ProbedBroker, 'brokerId' | 'brokerEpoch' | 'listener'>>();
    for (const { brokerId, brokerEpoch, listeners } of watched) {
      const first = forReplicas.get(brokerId);
      if (first === undefined) continue;
      for (const listener of this.#ofReplicas === null ? [first] : clientListeners(listeners, first))
        wanted.set(`${brokerId} ${listener.name}`, { brokerId, brokerEpoch, listener });
    }
    for (const [key, probe] of this.#probes) {
      if (wanted.get(key)?.brokerEpoch === probe.broker.brokerEpoch) continue;
      probe.close();
      this.#probes.delete(key);
      if (probe.isKnown) this.#known.set(key, probe.address);
      else this.#known.delete(key);
    }
    const gapMs = this.#ofReplicas === null ? PROBE_GAP_MS : CLIENT_PROBE_GAP_MS;
    for (const [key, broker] of wanted) {
      if (this.#probes.has(key)) continue;
      const isKnown = this.#known.get(key) === addressText(broker.listener);
      this.#probes.set(key, new BrokerProbe({ ...broker, isKnown, gapMs }, this.#context));
    }
  }

  tick(nowMs: number): void {
    for (const probe of this.#awake()) probe.tick(nowMs);
  }

  sightings(nowMs: number): readonly BrokerSighting[] {
    return this.#awake().flatMap((probe) => probe.sighting(nowMs) ?? []);
  }

  /** The probes that do not rest (invariants 1 and 2). */
  #awake(): readonly BrokerProbe[] {
    const ofReplicas = this.#ofReplicas === null ? [] : [...this.#ofReplicas.#probes.values()];
    const slowIds = ofReplicas.flatMap(({ staysSlow, broker: { brokerId } }) =>
      staysSlow && brokerId !== this.#choice.ownBrokerId ? brokerId : [],
    );
    return [...this.#probes.values()].filter((probe) => probe.isWaiting || !slowIds.includes(probe.broker.brokerId));
  }
}
