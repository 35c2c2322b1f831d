/**
 * A simulated cluster: controllers on simulated disks, clocks and network, with brokers, a client, and oracles that
 * watch. It is built from a scenario. Faults and the end of the run are decided elsewhere (fault-injector, run).
 */

import type { NodeId } from '../../../src/base/ids.ts';
import { randomUuid, type Uuid } from '../../../src/base/uuid.ts';
import { AdminClient } from '../admin-client.ts';
import { Counters } from '../counters.ts';
import { FaultTolerance } from '../fault-tolerance.ts';
import { LeaderRemovals } from '../oracles/leader-removals.ts';
import { Violation } from '../oracles/oracle.ts';
import { OracleSet } from '../oracles/oracle-set.ts';
import {
  brokerIds,
  CLIENT_ID,
  type ClientOp,
  controllerIds,
  KAFKA_OBSERVER_ID,
  OBSERVER_ID,
  type Scenario,
  SECOND_BROKER_ID,
  TWIN_ID,
  UNKNOWN_NODE_ID,
} from '../scenario.ts';
import { type LateHeartbeat, lateHeartbeat } from '../wrong-requests.ts';
import { Addresses } from './addresses.ts';
import { BrokerFleet } from './broker-fleet.ts';
import { SimClock } from './clock.ts';
import { RAFT_CODEC } from './connection.ts';
import { CopiedDirectories } from './copied-directories.ts';
import { driverOptions } from './driver-options.ts';
import type { SimEvent } from './event-heap.ts';
import { formatDisks } from './format-disks.ts';
import { KafkaObserver } from './kafka-observer.ts';
import { Links } from './links.ts';
import { SimNetwork } from './network.ts';
import { SimNode } from './node.ts';
import { Observer } from './observer.ts';
import { type LogLine, Operator } from './operator.ts';
import { OutsideReaders } from './outside-readers.ts';
import { Twin, UnknownNode } from './outsiders.ts';
import { SimProcess } from './process.ts';
import { RandomStreams } from './random-streams.ts';
import { RpcLinks } from './rpc.ts';
import { SecondBroker } from './second-broker.ts';
import { SimDisk } from './sim-disk.ts';
import { Timeline } from './timeline.ts';

/** A moment in a leader's term. */
export type LeaderMoment = 'elected' | 'active';

export class World {
  readonly scenario: Scenario;
  readonly timeline: Timeline = new Timeline();
  readonly counters: Counters = new Counters();
  readonly seed: number;
  readonly clusterId: string;
  readonly controllers: readonly NodeId[];
  /** The directory id of each controller. */
  readonly directories: ReadonlyMap<NodeId, Uuid>;
  readonly links: Links;
  readonly nodes: ReadonlyMap<NodeId, SimNode>;
  readonly brokers: BrokerFleet;
  readonly admin: AdminClient;
  readonly oracles: OracleSet;
  readonly removals: LeaderRemovals = new LeaderRemovals(this.timeline, this.counters, (violation) =>
    this.oracles.report(violation),
  );
  readonly outsiders: OutsideReaders;
  readonly tolerance: FaultTolerance = new FaultTolerance();
  readonly copies: CopiedDirectories = new CopiedDirectories(this);
  readonly addresses: Addresses;
  /** Called for each line that a node logs. */
  onLog: (line: LogLine) => void = () => {};
  readonly streams: RandomStreams;
  readonly network: SimNetwork;
  readonly rpc: RpcLinks;
  readonly #unknownNode: UnknownNode;
  readonly #twin: Twin;
  readonly #secondBroker: SecondBroker;
  readonly observer: Observer;
  /** null: this scenario has none. */
  readonly kafkaObserver: KafkaObserver | null;
  readonly #operator: Operator = new Operator(this);
  /** For the next broker that registers again. */
  readonly #lateHeartbeats: LateHeartbeat[] = [];
  readonly #waiting: Readonly<Record<LeaderMoment, (() => void)[]>> = { elected: [], active: [] };

  constructor(scenario: Scenario) {
    this.scenario = scenario;
    const { config, seed } = scenario;
    const ids = controllerIds(config);
    this.seed = seed;
    this.controllers = ids;
    this.addresses = new Addresses(ids);
    this.streams = new RandomStreams(seed);
    this.outsiders = new OutsideReaders(this, config.outsiders, (violation) => this.oracles.report(violation));
    this.clusterId = randomUuid(this.streams.stream('cluster'));
    this.links = new Links(config.network, this.streams, this.counters);
    const disks = new Map(ids.map((id) => [id, this.newDisk(id)]));
    this.oracles = new OracleSet(this, disks);
    const tap = this.copies.watch(this.oracles);
    this.network = new SimNetwork(this.timeline, this.links, RAFT_CODEC, tap, (id) => this.addresses.of(id));
    this.rpc = new RpcLinks(this.timeline, this.links, (id) => this.#served(id), this.oracles);
    const { timeline, clusterId } = this;
    this.directories = formatDisks({ timeline, disks, clusterId, config, streams: this.streams });
    this.nodes = new Map(ids.map((id) => [id, this.#newNode(id, disks.get(id) as SimDisk)]));
    for (const [id, disk] of disks) {
      disk.beforeOp = (op) => {
        this.oracles.diskOp(id, op);
        this.nodes.get(id)?.noteDiskOp(op);
        this.copies.originalHasWritten(id);
      };
    }
    this.#unknownNode = new UnknownNode(this, UNKNOWN_NODE_ID, 'stranger');
    this.#twin = new Twin(this, TWIN_ID, 'twin');
    this.#secondBroker = new SecondBroker(this, SECOND_BROKER_ID, 'second broker');
    this.observer = new Observer(this, OBSERVER_ID, 'observer');
    this.kafkaObserver = config.kafkaObserver ? new KafkaObserver(this, KAFKA_OBSERVER_ID, 'kafka observer') : null;
    this.admin = new AdminClient(this, CLIENT_ID, 'client');
    this.brokers = new BrokerFleet(this);
  }

  log(node: NodeId, level: string, event: string, detail: LogLine['detail']): void {
    this.onLog({ timeMs: this.timeline.nowMs, node, level, event, detail });
  }

  /** Called when a broker checks a partition that it leads, and that is recovering. */
  recovering(): void {
    if (this.admin.waitsForRecovering) this.timeline.after(0, 'op', CLIENT_ID, () => this.admin.noteRecovery());
  }

  /** Starts everything that runs from the beginning, at slightly different times. */
  start(): void {
    const random = this.streams.stream('start');
    const { lateStarts } = this.scenario.config;
    for (const node of this.nodes.values()) {
      const lateMs = lateStarts.find((late) => late.node === node.id)?.afterMs ?? 0;
      this.timeline.after(lateMs + random.nextInt(100), 'start', node.id, () => node.start());
    }
    for (const id of brokerIds(this.scenario.config)) {
      this.timeline.after(random.nextInt(500), 'start', id, () => this.brokers.start(id));
    }
    this.timeline.after(random.nextInt(1000), 'start', OBSERVER_ID, () => this.observer.start());
    const { kafkaObserver } = this;
    if (kafkaObserver !== null) this.timeline.after(0, 'start', KAFKA_OBSERVER_ID, () => kafkaObserver.start());
    for (const op of this.scenario.ops) {
      this.timeline.at(
        op.atMs,
        'op',
        CLIENT_ID,
        () => this.#begin(op),
        () => JSON.stringify(op),
      );
    }
  }

  /** Runs the next event, and checks its effect. Returns false if no event is left. */
  step(): boolean {
    let event: SimEvent | null = null;
    this.oracles.guard(() => {
      event = this.timeline.step();
    });
    if (event === null) return false;
    this.#look((event as SimEvent).node);
    return true;
  }

  /** Shows a node to the oracles. If none of its code ran, its state is unchanged. */
  #look(id: NodeId): void {
    const node = this.nodes.get(id);
    if (node?.process?.takeActed() === true) {
      const view = node.view();
      if (view !== null) this.oracles.afterEvent(view);
      return;
    }
    const broker = this.brokers.get(id);
    if (broker?.process.takeActed() !== true) return;
    const { metadata } = broker.core;
    if (metadata !== null) this.oracles.notify('brokerSaw', id, metadata);
  }

  #begin(op: ClientOp): void {
    switch (op.kind) {
      case 'stranger':
        this.counters.add(`op.${op.kind}`);
        this.#unknownNode.speak(op, this.#newestEpoch());
        break;
      case 'twin':
        this.#askAgain(op.node);
        break;
      case 'secondBroker':
        this.#secondBroker.register(op);
        break;
      case 'strayFollow':
        this.#followFromWrongPosition(op);
        break;
      case 'lateHeartbeat':
        this.#beatLate(op);
        break;
      default:
        this.admin.start(op);
    }
  }

  #followFromWrongPosition({ node, epochsOff, fromLogStart }: Extract<ClientOp, { kind: 'strayFollow' }>): void {
    const logStart = this.nodes.get(node)?.view()?.raft.logStartOffset ?? null;
    const isSomewhere = this.observer.stray(node, epochsOff, fromLogStart ? logStart : null);
    this.counters.add(isSomewhere ? 'op.strayFollow' : 'op.strayFollow.nowhere');
  }

  #beatLate(op: LateHeartbeat): void {
    const { state } = this.oracles.replay;
    const command = lateHeartbeat(op, state, (id) => this.brokers.formerEpochOf(id));
    this.counters.add(command === null ? 'op.lateHeartbeat.waits' : 'op.lateHeartbeat');
    if (command === null) this.#lateHeartbeats.push(op);
    else this.admin.sendOnce(op.kind, command);
  }

  /** Called when a broker has registered. Now a heartbeat of the previous incarnation may arrive. */
  registered(broker: NodeId): void {
    const late = this.brokers.formerEpochOf(broker) === null ? undefined : this.#lateHeartbeats.shift();
    if (late !== undefined) this.timeline.after(0, 'op', CLIENT_ID, () => this.#beatLate(late));
  }

  #askAgain(first: NodeId): void {
    const ids = controllerIds(this.scenario.config);
    const inOrder = [...ids.slice(first - 1), ...ids.slice(0, first - 1)];
    const asked = this.#twin.askAgain(inOrder);
    this.counters.add(asked ? 'op.twin' : 'op.twin.nowhere');
  }

  #newestEpoch(): number {
    return Math.max(0, ...[...this.nodes.values()].map((node) => node.view()?.raft.epoch ?? 0));
  }

  /**
   * Calls `call` once, when a node has been elected or has become the active controller, before any other node can
   * answer it.
   */
  onceLed(moment: LeaderMoment, call: () => void): void {
    this.#waiting[moment].push(call);
  }

  /** Called when a node reaches this moment. */
  leads(moment: LeaderMoment): void {
    const waiting = this.#waiting[moment].splice(0);
    if (waiting.length === 0) return;
    // Not during the present step of the node.
    this.timeline.after(0, moment, CLIENT_ID, () => {
      for (const call of waiting) call();
    });
  }

  resetConnections(a: NodeId, b: NodeId): void {
    this.network.reset(a, b);
    this.rpc.reset(a, b);
  }

  #served(id: NodeId): { process: SimProcess; service: NonNullable<SimNode['driver']> } | null {
    const node = this.nodes.get(id);
    const driver = node?.driver ?? null;
    const process = node?.process ?? null;
    return driver === null || process === null ? null : { process, service: driver };
  }

  newProcess(id: NodeId, incarnation: number): SimProcess {
    return new SimProcess(this.timeline, id, incarnation, (error) => {
      if (error instanceof Violation) this.oracles.report(error);
      else this.oracles.crashed(`${id} threw ${error instanceof Error ? error.stack : String(error)}`);
    });
  }

  newDisk(id: NodeId): SimDisk {
    const latency = this.streams.stream(`disk ${id}`);
    return new SimDisk(
      this.timeline,
      this.scenario.config.disk,
      latency,
      this.streams.stream(`platter ${id}`),
      this.counters,
    );
  }

  #newNode(id: NodeId, disk: SimDisk): SimNode {
    const { config, seed } = this.scenario;
    const own = config.clocks[id - 1] ?? { rate: 1, wallOffsetMs: 0 };
    return new SimNode({
      id,
      timeline: this.timeline,
      disk,
      mirror: this.oracles.disk(id).mirror,
      clock: new SimClock(this.timeline, own.rate, 1000 * id, own.wallOffsetMs),
      network: this.network,
      rpc: this.rpc,
      counters: this.counters,
      removals: this.removals,
      outsiders: this.outsiders,
      seed,
      options: () => ({ ...driverOptions(this.scenario, id), ...this.addresses.optionsOf(id) }),
      turnMs: config.turnMs,
      formerStarts: config.formerStarts.filter(({ node }) => node === id),
      isLucky: config.luck?.node === id ? config.luck.isGood : null,
      host: this.#operator,
    });
  }
}
