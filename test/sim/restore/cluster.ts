/**
 * The production controller, model brokers and a producer.
 *
 * Invariant: the log of a partition's leader has every acknowledged message.
 */
import type { LogEndRequest, LogEndResult } from '../../../src/controller/log-end-reports.ts';
import { heartbeat, named, newIsr, registration } from '../../controller/requests.ts';
import { activeWorld, type World } from '../../controller/world.ts';
import { Broker } from './broker.ts';
import { OPTIONS, PARTITIONS, partitionsOf, TOPIC } from './controllers.ts';

const FEATURES = [
  { name: 'metadata.version', minVersion: 7, maxVersion: 30 },
  { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
];

export class Cluster {
  readonly brokers: readonly Broker[] = [1, 2, 3, 4].map((id) => new Broker(id));
  readonly acknowledged: readonly Set<number>[] = PARTITIONS.map(() => new Set());
  #world = activeWorld(OPTIONS);
  #responses: { readonly request: LogEndRequest; readonly results: readonly LogEndResult[] }[] = [];
  #messages = 0;
  #incarnations = 0;

  get world(): World {
    return this.#world;
  }

  replaceController(world: World): void {
    this.#world = world;
    this.#responses = [];
  }

  /** A running broker goes on if the controller knows its epoch. Otherwise it restarts, which may be refused. */
  connect(broker: Broker): void {
    const { id } = broker;
    const registeredEpoch = (): number | undefined => this.#world.state.brokers.get(id)?.brokerEpoch;
    const before = registeredEpoch();
    if (before !== broker.brokerEpoch) {
      broker.stop();
      const incarnationId = named(`incarnation ${this.#incarnations++}`);
      const logDirs = [named(`directory of ${id}`)];
      this.#world.run(registration(id, { brokerKind: 'kafka', features: FEATURES, incarnationId, logDirs }));
      if (registeredEpoch() === before) return;
      broker.brokerEpoch = registeredEpoch() ?? -1;
    }
    broker.isConnected = true;
    this.#world.run(heartbeat(this.#world, id));
  }

  /** Lets time pass: heartbeats, the controller's own work, metadata and log ends. A response takes one call. */
  advance(ms: number, mayReport: (broker: Broker) => boolean): void {
    const world = this.#world;
    world.nowMs += ms;
    const connected = this.brokers.filter(({ isConnected }) => isConnected);
    for (const { id } of connected) world.run(heartbeat(world, id));
    for (const { request, results } of this.#responses) world.controller.noteLogEnds(request, results, world.nowMs);
    while (world.controller.nextDeadlineMs() <= world.nowMs) world.tick();
    const partitions = partitionsOf(world);
    for (const broker of connected) broker.applyMetadata(partitions);
    this.#responses = world.controller.takeLogEndRequests().map((request) => {
      const broker = connected.find(({ id }) => id === request.broker.brokerId);
      const results = request.partitions.map(({ partition }) =>
        broker && mayReport(broker) ? broker.logEnd(partition) : { reason: 'timeout', isPermanent: false },
      );
      return { request, results };
    });
  }

  /** Every broker that believes that it leads takes a message. It is acknowledged when the whole ISR has it. */
  produce(partition: number, fetchSize: () => number): void {
    for (const leader of this.brokers) {
      const known = leader.leading(partition);
      if (known === null) continue;
      leader.append(partition, { epoch: known.leaderEpoch, message: this.#messages++ });
      const followers = this.brokers.filter((broker) => broker.follows(leader, partition));
      for (const follower of followers) follower.fetch(leader, partition, fetchSize());
      const ends = known.isr.map((id) => followers.find((each) => each.id === id)?.matchedOffset(leader, partition));
      const highWatermark = Math.min(...ends.map((end) => end ?? 0));
      for (const { message } of leader.log(partition).slice(0, highWatermark))
        this.acknowledged[partition]?.add(message);
    }
  }

  /** The leader asks for an ISR of the replicas that have caught up. */
  alterIsr(partition: number): void {
    for (const leader of this.brokers) {
      const known = leader.leading(partition);
      if (known === null || !leader.isConnected) continue;
      const isInSync = (broker: Broker): boolean =>
        broker.follows(leader, partition) && broker.matchedOffset(leader, partition) === leader.log(partition).length;
      const isr = this.brokers.filter(isInSync).map(({ id, brokerEpoch }) => ({ brokerId: id, brokerEpoch }));
      const { leaderEpoch, partitionEpoch } = known;
      this.#world.run(newIsr(this.#world, leader.id, TOPIC, partition, { isr, leaderEpoch, partitionEpoch }));
    }
  }

  /** Describes a violation of the invariant; null: there is none. */
  findLostMessage(): string | null {
    for (const { partition, leader } of partitionsOf(this.#world)) {
      const log = this.brokers.find(({ id }) => id === leader)?.log(partition);
      if (log === undefined) continue;
      const held = new Set(log.map(({ message }) => message));
      for (const message of this.acknowledged[partition] ?? [])
        if (!held.has(message)) return `broker ${leader} leads partition ${partition} without message ${message}`;
    }
    return null;
  }
}
