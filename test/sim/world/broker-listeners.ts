/**
 * The idle connections from controllers to brokers' listeners, as the evidence that they give. It is true when a
 * process dies, and false when a connection is reset, or a firewall begins to reject a controller.
 */

import { DROPS_AS_REFUSAL, type ListenerEvidence } from '../../../src/base/brokers/broker-evidence.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { Actor } from './actor.ts';
import type { SimBroker } from './broker.ts';
import type { SimNode } from './node.ts';
import type { SimProcess } from './process.ts';
import { chance } from './random-streams.ts';

/** How often controllers look for new listeners. */
const LOOK_MS = 200;
/** Probability that a controller can never reach a broker's address. */
const UNREACHABLE = 0.15;
/** Probability that a proxy accepts connections for the dead process. */
const PROXIED = 0.3;
/** One in this many brokers has a second listener, behind a proxy that never closes an idle connection. */
const SECOND_LISTENER_ONE_IN = 3;
/** Probabilities at each look. */
const RESET = 0.03;
const FIREWALL = 0.01;

type Kinds = readonly ListenerEvidence['kind'][];
const REFUSED: Kinds = ['listenerClosed', 'listenerRefused'];
const RECONNECTED: Kinds = ['listenerClosed', 'listenerAccepted'];
const DROPPED: Kinds = [...Array.from({ length: DROPS_AS_REFUSAL }, () => RECONNECTED).flat(), 'listenerClosed'];

export class BrokerListeners extends Actor {
  readonly #random = new SeededRandom(this.world.seed, 'broker listeners');
  /** Whether each controller's process has a connection to the broker; false: it is refused. */
  readonly #held = new Map<SimBroker, Map<SimProcess, boolean>>();

  /** Lets the controllers watch this broker until it dies. */
  watch(broker: SimBroker): void {
    const held = new Map<SimProcess, boolean>();
    this.#held.set(broker, held);
    const fetches = (this.world.seed + broker.process.nodeId) % 2 === 0;
    const look = (): void => {
      if (!broker.process.alive) return;
      for (const node of this.world.nodes.values()) this.#look(node, broker, held);
      if (fetches) this.#fetch(broker);
      this.world.timeline.after(LOOK_MS, 'listener.look', broker.process.nodeId, look);
    };
    look();
  }

  /** `silently`: the whole machine has failed, so no connection is closed. */
  died(broker: SimBroker, silently: boolean): void {
    const held = this.#held.get(broker);
    this.#held.delete(broker);
    if (held === undefined || silently) return;
    const kinds = chance(this.#random, PROXIED) ? DROPPED : REFUSED;
    for (const node of this.world.nodes.values()) {
      const isHeld = node.process !== null && held.get(node.process) === true;
      if (isHeld && !this.world.links.isCut(broker.process.nodeId, node.id)) this.#report(node, broker, kinds);
    }
  }

  /** Refuses the controllers for a while, as a proxy that restarts. Returns whether one of them had a connection. */
  block(broker: SimBroker, durationMs: number): boolean {
    const held = this.#held.get(broker);
    let wasHeld = false;
    for (const node of this.world.nodes.values()) {
      const { process } = node;
      if (process === null || held?.get(process) !== true) continue;
      wasHeld = true;
      held.set(process, false);
      this.#report(node, broker, REFUSED);
      this.world.timeline.after(durationMs, 'heal', node.id, () => held.delete(process));
    }
    return wasHeld;
  }

  #look(node: SimNode, broker: SimBroker, held: Map<SimProcess, boolean>): void {
    const { process } = node;
    const { counters, scenario, timeline } = this.world;
    if (process === null || node.driver === null || held.get(process) === false) return;
    if (!held.has(process)) {
      const isReachable = !chance(this.#random, UNREACHABLE);
      held.set(process, isReachable);
      this.#report(node, broker, [isReachable ? 'listenerAccepted' : 'listenerRefused']);
      if ((this.world.seed + broker.process.nodeId) % SECOND_LISTENER_ONE_IN === 0)
        this.#report(node, broker, ['listenerAccepted'], 443);
    } else if (timeline.nowMs > scenario.config.activeMs) return;
    else if (chance(this.#random, RESET)) {
      counters.add('listener.reset');
      this.#report(node, broker, RECONNECTED);
    } else if (chance(this.#random, FIREWALL)) {
      counters.add('listener.firewall');
      held.set(process, false);
      this.#report(node, broker, REFUSED);
    }
  }

  /** Some brokers show signs of life as Kafka's do, also while their heartbeats do not arrive. */
  #fetch(broker: SimBroker): void {
    const evidence = { kind: 'fetched', brokerId: broker.process.nodeId } as const;
    for (const { id, driver, process } of this.world.nodes.values()) {
      if (driver === null || process === null || driver.status().role !== 'leader') continue;
      process.run(() => {
        this.world.oracles.evidenceSeen(id, evidence);
        driver.noteEvidence(evidence);
      });
    }
  }

  #report(node: SimNode, broker: SimBroker, kinds: Kinds, port = 9092): void {
    const { driver, process } = node;
    const { brokerEpoch } = broker.core;
    if (driver === null || process === null || brokerEpoch === null) return;
    const brokerId = broker.process.nodeId;
    this.world.timeline.after(0, 'listener.evidence', node.id, () =>
      process.run(() => {
        for (const kind of kinds) {
          const evidence = { kind, brokerId, brokerEpoch, address: `broker-${brokerId}:${port}` };
          this.world.oracles.evidenceSeen(node.id, evidence);
          driver.noteEvidence(evidence);
        }
      }),
    );
  }
}
