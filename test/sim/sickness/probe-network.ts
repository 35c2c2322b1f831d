/** The connections of a node's probes. The truth decides what each packet meets, and TCP retries as on Linux. */
import type { PingEnding, PingEvents } from '../../../src/brokers/probe/ping-connection.ts';
import type { BrokerListener } from '../../../src/metadata/records.ts';
import type { ProbeConnection, ProbeNetwork } from '../../../src/node/watch/probe-network.ts';
import type { SimProcess } from '../world/process.ts';
import { uniform } from '../world/random-streams.ts';
import type { KafkaBroker } from './kafka-broker.ts';
import type { Port } from './load-balancers.ts';
import { throttlesWrites } from './plan.ts';
import type { SicknessWorld } from './sickness-world.ts';

/** Only at a site do brokers have a port for clients of its own. */
export const CLIENT_PORT = 443;
/** The range of a probe's time on a slow disk or link. */
export const SLOWED_PROBE_MS = [300, 1_000] as const;
/** The same behind the work of a busy broker or disk. */
export const QUEUED_PROBE_MS = [0, 9_000] as const;
const ROUND_TRIP_MS = 1;
/** The first retry of a lost packet. Each further one comes twice as late. */
const RETRY_MS = { connect: 1_000, request: 200 };
/** A broker that wakes up responds within this time. */
const WAKE_UP_MS = 100;

/** What a packet to the port meets. `refused`: a reset comes back. */
type Path = 'open' | 'refused' | 'dropped';

export function simulatedNetwork(world: SicknessWorld, process: SimProcess): ProbeNetwork {
  return {
    lookUp: (host, done) => world.timeline.after(0, 'look-up', process.nodeId, () => process.run(() => done([host]))),
    connect: (listener, _ip, events) => new SimulatedConnection(world, process, listener, events),
  };
}

class SimulatedConnection implements ProbeConnection {
  isUsed = false;
  readonly #world: SicknessWorld;
  readonly #process: SimProcess;
  readonly #brokerId: number;
  readonly #port: Port;
  readonly #events: PingEvents;
  /** The process that has accepted it, and how many lock-outs that had had by then. */
  #accepted: { readonly broker: KafkaBroker; readonly lockOuts: number } | null = null;
  #isClosed = false;

  constructor(world: SicknessWorld, process: SimProcess, { host, port }: BrokerListener, events: PingEvents) {
    this.#world = world;
    this.#process = process;
    this.#brokerId = Number(host.replace('node-', ''));
    this.#port = port === CLIENT_PORT ? 'clients' : 'replicas';
    this.#events = events;
    this.#dial(RETRY_MS.connect);
  }

  get isConnected(): boolean {
    return this.#accepted !== null;
  }

  ping(): void {
    this.isUsed = true;
    this.#request(RETRY_MS.request);
  }

  close(): void {
    this.#isClosed = true;
  }

  #dial(retryMs: number): void {
    const path = this.#path();
    const broker = this.#world.brokers.get(this.#brokerId);
    const isOwn = this.#brokerId === this.#process.nodeId;
    if (path === 'dropped' || (!isOwn && this.#world.truth.has(this.#brokerId, 'noNewConnections')))
      this.#after(retryMs, () => this.#dial(2 * retryMs));
    else if (path === 'refused' || broker?.hasOpened !== true) this.#end('refused');
    else
      this.#after(this.#roundTripMs(), () => {
        this.#accepted = { broker, lockOuts: broker.lockOuts };
        this.#events.accepted();
      });
  }

  #request(retryMs: number): void {
    const path = this.#path();
    if (path === 'dropped') this.#after(retryMs, () => this.#request(2 * retryMs));
    else if (path === 'refused' || this.#isReset()) this.#end('closed');
    else if (!this.#isHandled()) this.#after(WAKE_UP_MS, () => this.#request(retryMs));
    else this.#after(this.#roundTripMs() + this.#queuedMs(), () => this.#events.responded(0));
  }

  #path(): Path {
    const { truth, plan, balancers } = this.#world;
    const [nodeId, brokerId, port] = [this.#process.nodeId, this.#brokerId, this.#port];
    // A node cannot reach the load balancer of its own broker's port for clients. It needs none for the other port.
    if (brokerId === nodeId) return port === 'clients' && balancers.isInFrontOf(port) ? 'dropped' : 'open';
    if (plan.firewalledNodes.includes(nodeId)) return 'refused';
    if (!plan.nodes.includes(nodeId) && truth.isPresent('blockedProbes')) return 'dropped';
    if (truth.has(nodeId, 'resetNetwork') || truth.has(brokerId, 'resetNetwork')) return 'refused';
    if (!truth.areLinked(nodeId, brokerId) || truth.has(brokerId, 'pausedMachine')) return 'dropped';
    if (truth.has(brokerId, port === 'clients' ? 'blockedClientPort' : 'blockedPort')) return 'dropped';
    return balancers.forwards(brokerId, port) ? 'open' : 'refused';
  }

  #isReset(): boolean {
    if (this.#accepted === null) return true;
    const { broker, lockOuts } = this.#accepted;
    return !broker.process.alive || broker.isLockedOut || broker.lockOuts !== lockOuts;
  }

  /** Whether the broker has a thread for the request. */
  #isHandled(): boolean {
    const { truth, plan } = this.#world;
    const brokerId = this.#brokerId;
    if (this.#accepted?.broker.responds !== true) return false;
    // Some of the broker's threads stay free while Linux lets a few writes through.
    if (throttlesWrites(plan) && truth.has(brokerId, 'hungXfs')) return true;
    // A hung device blocks all of them. In half of the runs, so does a hung disk.
    return !truth.isDeviceHung(brokerId) && !(plan.seed % 2 === 0 && truth.isDiskHung(brokerId));
  }

  #roundTripMs(): number {
    const isSlow = this.#world.truth.isLinkSlow(this.#process.nodeId, this.#brokerId);
    return isSlow ? this.#drawMs(SLOWED_PROBE_MS) : ROUND_TRIP_MS;
  }

  #queuedMs(): number {
    const isLoaded = this.#world.truth.isPresent('longQueue') && this.#brokerId === this.#world.loadedBroker;
    return isLoaded ? this.#drawMs(QUEUED_PROBE_MS) : 0;
  }

  #drawMs([fromMs, toMs]: readonly [number, number]): number {
    return uniform(this.#world.streams.stream('probes'), fromMs, toMs);
  }

  #end(how: PingEnding): void {
    this.#after(this.#roundTripMs(), () => {
      this.close();
      this.#events.ended(how);
    });
  }

  #after(delayMs: number, run: () => void): void {
    const unlessClosed = (): void => (this.#isClosed ? undefined : run());
    this.#world.timeline.after(delayMs, 'probe', this.#process.nodeId, () => this.#process.run(unlessClosed));
  }
}
