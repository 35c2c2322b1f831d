/**
 * Controllers, model brokers and a producer.
 *
 * Invariants:
 * 1. The log of a partition's leader has every acknowledged message that is not deleted.
 * 2. No broker deletes a log of a topic that was created after the saved metadata.
 */
import { heartbeat, named, newIsr, registration } from '../../controller/requests.ts';
import { Broker } from './broker.ts';
import { type Controllers, PARTITIONS, partitionsOf, TOPIC } from './controllers.ts';

const FEATURES = [
  { name: 'metadata.version', minVersion: 7, maxVersion: 30 },
  { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
  { name: 'eligible.leader.replicas.version', minVersion: 0, maxVersion: 1 },
];

export class Cluster {
  readonly brokers: readonly Broker[] = [1, 2, 3, 4].map((id) => new Broker(id));
  readonly acknowledged: readonly Set<number>[] = PARTITIONS.map(() => new Set());
  /** The messages that any replica has deleted. */
  readonly deleted = new Set<number>();
  /** Replace them to move the cluster to other controllers. */
  controllers: Controllers;
  /** With a smaller ISR, nothing is acknowledged. */
  minIsr = 1;
  #messages = 0;
  #incarnations = 0;

  constructor(controllers: Controllers) {
    this.controllers = controllers;
  }

  countAcknowledged(): number {
    return this.acknowledged.reduce((sum, { size }) => sum + size, 0);
  }

  /** A running broker goes on if the controller knows its epoch. Otherwise it restarts, which may be refused. */
  connect(broker: Broker): void {
    const { id } = broker;
    const registeredEpoch = (): number | undefined => this.controllers.state.brokers.get(id)?.brokerEpoch;
    const before = registeredEpoch();
    if (before !== broker.brokerEpoch) {
      broker.stop();
      const incarnationId = named(`incarnation ${this.#incarnations++}`);
      const logDirs = [named(`directory of ${id}`)];
      this.controllers.run(registration(id, { brokerKind: 'kafka', features: FEATURES, incarnationId, logDirs }));
      if (registeredEpoch() === before) return;
      broker.brokerEpoch = registeredEpoch() ?? -1;
    }
    broker.isConnected = true;
    this.controllers.run(heartbeat(this.controllers, id, { wantFence: broker.isRecovering }));
  }

  /** Lets time pass: heartbeats, the controller's own work, metadata and log ends. */
  advance(ms: number, mayReport: (broker: Broker) => boolean): void {
    const { controllers } = this;
    controllers.passTime(ms);
    const connected = this.brokers.filter(({ isConnected }) => isConnected);
    for (const { id, isRecovering } of connected)
      controllers.run(heartbeat(controllers, id, { wantFence: isRecovering }));
    controllers.serve(connected, mayReport);
  }

  /** Every broker that believes that it leads takes a message. It is acknowledged when the whole ISR has it. */
  produce(partition: number, fetchSize: () => number): void {
    for (const leader of this.brokers) {
      const known = leader.leading(partition);
      if (known === null) continue;
      leader.append(partition, { epoch: known.leaderEpoch, message: this.#messages++ });
      const followers = this.brokers.filter((broker) => broker.follows(leader, partition));
      for (const follower of followers) follower.fetch(leader, partition, fetchSize());
      if (known.isr.length < Math.min(this.minIsr, known.replicas.length)) continue;
      const ends = known.isr.map((id) => followers.find((each) => each.id === id)?.matchedOffset(leader, partition));
      const highWatermark = Math.min(...ends.map((end) => end ?? 0));
      for (const { message } of leader.log(partition).slice(0, highWatermark))
        this.acknowledged[partition]?.add(message);
    }
  }

  /** Deletes this share of the broker's committed messages. Its followers learn the new start at once. */
  deleteMessages(broker: Broker, partition: number, share: number): void {
    const log = broker.log(partition);
    const highWatermark = log.findLastIndex(({ message }) => this.acknowledged[partition]?.has(message)) + 1;
    const start = Math.max(broker.startOf(partition), Math.ceil(share * highWatermark));
    broker.moveStart(partition, start);
    for (const { message } of log.slice(0, start)) this.deleted.add(message);
    for (const follower of this.brokers) if (follower.follows(broker, partition)) follower.fetch(broker, partition, 0);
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
      this.controllers.run(newIsr(this.controllers, leader.id, TOPIC, partition, { isr, leaderEpoch, partitionEpoch }));
    }
  }

  /** Describes a violation of an invariant; null: there is none. */
  findLostMessage(): string | null {
    for (const {
      id,
      deletedReplicas: [deleted],
    } of this.brokers)
      if (deleted !== undefined) return `broker ${id} has deleted its log of ${deleted.topic}`;
    const partitions = partitionsOf(this.controllers);
    if (partitions.length === 0) return 'the topic is gone';
    for (const { partition, leader } of partitions) {
      const log = this.brokers.find(({ id }) => id === leader)?.log(partition);
      if (log === undefined) continue;
      const held = new Set(log.map(({ message }) => message));
      for (const message of this.acknowledged[partition] ?? [])
        if (!held.has(message) && !this.deleted.has(message))
          return `broker ${leader} leads partition ${partition} without message ${message}`;
    }
    return null;
  }
}
