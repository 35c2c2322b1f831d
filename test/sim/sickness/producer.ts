/**
 * The producer of one partition, and what its leader does with its requests. The producer has default timeouts, and
 * stays with a broker until that refuses it or resets the connection. So a leader that does not know that it has been
 * replaced goes on acknowledging messages with acks=1.
 */
import { LASTING_MS } from '../../../src/base/brokers/watch-times.ts';
import { CLIENTS } from './broker-connections.ts';
import type { PartitionView } from './committed.ts';
import type { KafkaBroker } from './kafka-broker.ts';
import type { Message, PartitionLogs } from './partition-logs.ts';
import type { SicknessWorld } from './sickness-world.ts';
import { type PlannedTopic, waitsForFollowers } from './topics.ts';

interface Connection {
  readonly broker: KafkaBroker;
  /** How many lock-outs the broker had had when it was opened. */
  readonly lockOuts: number;
  /** The requests that wait in the sockets, or for the disk. */
  queued: Message[];
  /** Those with acks=all that the broker has appended, and that wait for its followers. */
  appended: Message[];
  /** When the producer last had nothing to wait for. */
  idleMs: number;
}

export class Producer {
  /** What the application takes to be written. With acks=0, that is all that has gone into a socket. */
  readonly acknowledged: Message[] = [];
  readonly #world: SicknessWorld;
  readonly #topic: PlannedTopic;
  readonly #logs: PartitionLogs;
  #unsent: Message[] = [];
  #connection: Connection | null = null;
  /** The requests that wait for a hung disk, and whose connection is gone. The broker appends them all the same. */
  #abandoned: { readonly broker: KafkaBroker; readonly message: Message }[] = [];

  constructor(world: SicknessWorld, topic: PlannedTopic, logs: PartitionLogs) {
    this.#world = world;
    this.#topic = topic;
    this.#logs = logs;
  }

  /** Sends one more message. Call this ten times a second, and let the followers copy in between. */
  step(partition: PartitionView): void {
    const { nowMs } = this.#world.timeline;
    this.#unsent.push({ sentMs: nowMs, storedMs: [] });
    if (this.#abandoned.length > 0) this.#appendAbandoned(nowMs);
    if (this.#connection !== null) this.#maintain(this.#connection, partition, nowMs);
    this.#connection ??= this.#connect(partition, nowMs);
    const connection = this.#connection;
    if (connection === null) return;
    if (this.#topic.producers === 'acks0') this.acknowledged.push(...this.#unsent);
    connection.queued.push(...this.#unsent);
    this.#unsent = [];
    this.#appendQueued(connection, nowMs);
  }

  /** Takes the responses to earlier requests, and gives the connection up if it is of no more use. */
  #maintain(connection: Connection, partition: PartitionView, nowMs: number): void {
    const { broker, lockOuts } = connection;
    const hasTimedOut = this.#topic.producers !== 'acks0' && nowMs - connection.idleMs >= LASTING_MS;
    if (!this.#acceptsClients(broker) || broker.lockOuts !== lockOuts || hasTimedOut) {
      this.#disconnect(connection);
      return;
    }
    if (!broker.canAppend || !this.#reaches(broker)) return;
    const known = broker.view.partitions.get(partition.name);
    if (known?.leader === broker.id && this.#isReplicated(broker, known)) {
      this.acknowledged.push(...connection.appended);
      connection.appended = [];
    }
    // A broker that wakes up handles these before it learns what has changed.
    this.#appendQueued(connection, nowMs);
    if (known?.leader !== broker.id) this.#disconnect(connection);
    else if (connection.appended.length === 0) connection.idleMs = nowMs;
    else if (waitsForFollowers(this.#topic) && known.isr.length < known.topic.minIsr) this.#disconnect(connection);
  }

  /** The leader learns from a follower's next fetch that it has the messages. */
  #isReplicated(leader: KafkaBroker, known: PartitionView): boolean {
    const end = this.#logs.endAt(leader.id);
    const hasAll = (id: number): boolean => this.#logs.endAt(id) === end && leader.isCopiedBy(id, known);
    return known.isr.length >= known.topic.minIsr && known.isr.every((id) => id === leader.id || hasAll(id));
  }

  #appendQueued(connection: Connection, nowMs: number): void {
    const { broker, queued } = connection;
    if (queued.length === 0 || !broker.canAppend || !this.#reaches(broker)) return;
    for (const message of queued) this.#logs.append(broker.id, message, nowMs);
    if (this.#topic.producers === 'acks1') this.acknowledged.push(...queued);
    if (waitsForFollowers(this.#topic)) connection.appended.push(...queued);
    connection.queued = [];
  }

  #appendAbandoned(nowMs: number): void {
    for (const { broker, message } of this.#abandoned)
      if (broker.canAppend) this.#logs.append(broker.id, message, nowMs);
    this.#abandoned = this.#abandoned.filter(({ broker }) => broker.process.alive && !broker.canAppend);
  }

  /** What waits in the sockets is discarded. The producer sends again all for which it expects a response. */
  #disconnect({ broker, queued, appended }: Connection): void {
    const [message] = queued;
    if (message !== undefined && broker.responds && !broker.canAppend) this.#abandoned.push({ broker, message });
    if (this.#topic.producers !== 'acks0') this.#unsent = [...appended, ...queued, ...this.#unsent];
    this.#connection = null;
  }

  /** A new connection needs a response of the broker before it carries messages. */
  #connect({ name, leader }: PartitionView, nowMs: number): Connection | null {
    const broker = this.#world.brokers.get(leader);
    if (broker?.responds !== true || !this.#acceptsClients(broker) || !this.#reaches(broker)) return null;
    const known = broker.view.partitions.get(name);
    if (known?.leader !== leader || (waitsForFollowers(this.#topic) && known.isr.length < known.topic.minIsr))
      return null;
    return { broker, lockOuts: broker.lockOuts, queued: [], appended: [], idleMs: nowMs };
  }

  #acceptsClients({ id, process, isLockedOut }: KafkaBroker): boolean {
    const { connections, balancers, truth } = this.#world;
    if (!process.alive || isLockedOut || truth.has(id, 'resetNetwork')) return false;
    return connections.exists(CLIENTS, id) && balancers.forwards(id, 'clients');
  }

  #reaches({ id }: KafkaBroker): boolean {
    return !this.#world.truth.has(id, 'noNetwork', 'blockedClientPort');
  }
}
