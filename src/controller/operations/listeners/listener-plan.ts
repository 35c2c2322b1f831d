/**
 * Says which node checks which listener.
 *
 * Invariants:
 * 1. A broker is checked by its own node and by its two neighbours in the order of the ids, so its load does not grow
 *    with the cluster. Controllers without a broker check only those of their probed brokers that have no node.
 * 2. Each controller checks all controllers.
 * 3. A node forgets a listener only if it has left the cluster, or if an operator has excluded it. A broker's listener
 *    has not left while the broker binds it, or another broker advertises that name: clients need it on all brokers.
 */
import { itemsOf } from '../../../base/settings/config-values.ts';
import { matchesListener, UNCHECKED_LISTENERS } from '../../../base/unchecked-listeners.ts';
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../../metadata/configs.ts';
import type { BrokerListener } from '../../../metadata/records.ts';
import type {
  ListenerId,
  ListenerOrders,
  ListenerRole,
  ListenerTarget,
} from '../../../schema/commands/listener-checks.ts';
import { listenerText } from '../../../schema/listener-text.ts';
import type { ControllerContext } from '../context.ts';
import { watchedBy } from '../sickness/watch-plan.ts';
import { checkable, type NodeListeners } from './listener-reports.ts';

/** A broker or a controller. */
export interface Server {
  readonly nodeId: number;
  readonly role: ListenerRole;
  readonly incarnation: string;
  readonly listeners: readonly BrokerListener[];
  /** Why it is not expected to serve, as a clause; null: it is. */
  readonly whyUnchecked: string | null;
  /** The report of its own node. */
  readonly node: NodeListeners | null;
}

export class ListenerPlan {
  readonly #context: ControllerContext;
  readonly #nowMs: number;
  readonly #brokers: readonly BrokerRegistration[];
  readonly #controllers: readonly NodeListeners[];
  readonly #excluded: readonly string[];

  constructor(context: ControllerContext, nowMs: number) {
    const { brokers, configs } = context.state;
    this.#context = context;
    this.#nowMs = nowMs;
    // The checks use Kafka's protocol.
    this.#brokers = brokers.clusterKind() === 'kafka' ? brokers.all() : [];
    this.#controllers = context.listeners.ofControllers().filter(({ nodeId }) => context.isController(nodeId));
    this.#excluded = itemsOf(configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, UNCHECKED_LISTENERS) ?? '');
  }

  servers(): readonly Server[] {
    return [...this.#brokers.map((broker) => this.#brokerServer(broker)), ...this.controllerServers()];
  }

  controllerServers(): readonly Server[] {
    return this.#controllers.map((node) => {
      const { nodeId, runId: incarnation, controllerListeners: listeners } = node;
      const whyUnchecked = node.isStopping || node.expiresMs < this.#nowMs ? 'the node is stopping or silent' : null;
      return { nodeId, role: 'CONTROLLER', incarnation, listeners, whyUnchecked, node };
    });
  }

  ordersFor(node: NodeListeners): ListenerOrders {
    const { state, options, listeners } = this.#context;
    const brokers = node.hasBroker
      ? this.#around(node.nodeId)
      : watchedBy(state.brokers, node).filter(({ brokerId }) => listeners.ofBroker(brokerId) === null);
    const servers = [
      ...brokers.map((broker) => this.#brokerServer(broker)),
      ...(this.#controllers.includes(node) ? this.controllerServers() : []),
    ];
    return {
      clusterId: options.clusterId,
      check: servers
        .flatMap((server) =>
          server.whyUnchecked === null ? server.listeners.map((one) => this.#target(server, one)) : [],
        )
        .filter((target) => this.exclusionOf(target) === null),
      forget: [...node.sightings.values()]
        .filter((sighting) => sighting.hasWorked && !this.isRemembered(sighting))
        .map(({ nodeId, role, name }) => ({ nodeId, role, name })),
    };
  }

  /** The reports of the nodes that check the server. They may have expired. */
  checkersOf({ nodeId, role, node }: Server): readonly NodeListeners[] {
    if (role === 'CONTROLLER') return this.#controllers;
    const { state, listeners } = this.#context;
    const controllers = node === null ? this.#controllers.filter(({ hasBroker }) => !hasBroker) : [];
    return [
      ...this.#around(nodeId).flatMap(({ brokerId }) => listeners.ofBroker(brokerId) ?? []),
      ...controllers.filter((controller) =>
        watchedBy(state.brokers, controller).some(({ brokerId }) => brokerId === nodeId),
      ),
    ];
  }

  /** Whether a node that may remember the server has yet to find this controller. */
  awaitsChecker({ nodeId, role }: Server): boolean {
    const { listeners, otherControllers } = this.#context;
    const ids =
      role === 'BROKER' ? this.#around(nodeId).map(({ brokerId }) => brokerId) : otherControllers().map(({ id }) => id);
    return ids.some((id) => listeners.isAwaited(id, this.#nowMs));
  }

  /** Why the listener must not be checked, as a clause; null: it may be. */
  exclusionOf({ nodeId, name }: ListenerId): string | null {
    if (!this.#context.options.sickBrokers.enabled) return 'quorate.sickBrokers.enabled=false turns all probes off';
    const isExcluded = this.#excluded.some((pattern) => matchesListener(pattern, nodeId, name));
    return isExcluded ? `it is in ${UNCHECKED_LISTENERS}` : null;
  }

  /** Invariant 3. */
  isRemembered(id: ListenerId): boolean {
    if (this.exclusionOf(id) !== null) return false;
    const { state, isController } = this.#context;
    const hasName = ({ name }: BrokerListener): boolean => name === id.name;
    if (id.role === 'BROKER') {
      if (state.brokers.get(id.nodeId) === undefined) return false;
      const isBound = this.#context.listeners.ofBroker(id.nodeId)?.boundNames.includes(id.name) === true;
      return isBound || this.#brokers.some(({ listeners }) => listeners.some(hasName));
    }
    const reported = this.#controllers.find(({ nodeId }) => nodeId === id.nodeId);
    return reported?.controllerListeners.some(hasName) ?? isController(id.nodeId);
  }

  /** The broker and its neighbours (invariant 1). */
  #around(id: number): readonly BrokerRegistration[] {
    const all = this.#brokers;
    const own = all.findIndex(({ brokerId }) => brokerId === id);
    return own < 0 ? [] : [...new Set([-1, 0, 1].flatMap((step) => all.at((own + step) % all.length) ?? []))];
  }

  #brokerServer(broker: BrokerRegistration): Server {
    const { brokerId: nodeId, brokerEpoch } = broker;
    const node = this.#context.listeners.ofBroker(nodeId);
    const [listeners, whyUnchecked] = [checkable(broker.listeners), this.#whyUnchecked(broker)];
    return { nodeId, role: 'BROKER', incarnation: String(brokerEpoch), listeners, whyUnchecked, node };
  }

  #whyUnchecked({ brokerId, fenced, inControlledShutdown }: BrokerRegistration): string | null {
    if (fenced) return 'the broker is fenced';
    if (inControlledShutdown) return 'the broker is shutting down';
    return this.#context.sickness.reports.isLockedOut(brokerId) ? "the sick broker's clients are locked out" : null;
  }

  #target({ nodeId, role, incarnation }: Server, listener: BrokerListener): ListenerTarget {
    const { name, host, port, securityProtocol } = listener;
    return { nodeId, role, name, host, port, securityProtocol, incarnation, sharedWith: this.#otherAt(listener) };
  }

  /** A node that is down may have left its address to another one. */
  #otherAt(own: BrokerListener): string | null {
    const isTwin = (one: BrokerListener): boolean => one !== own && one.port === own.port && one.host === own.host;
    for (const { brokerId, fenced, listeners } of this.#brokers) {
      const twin = fenced ? undefined : listeners.find(isTwin);
      if (twin !== undefined) return listenerText({ nodeId: brokerId, role: 'BROKER', name: twin.name });
    }
    for (const { nodeId, role, listeners, whyUnchecked } of this.controllerServers()) {
      const twin = whyUnchecked === null ? listeners.find(isTwin) : undefined;
      if (twin !== undefined) return listenerText({ nodeId, role, name: twin.name });
    }
    return null;
  }
}
