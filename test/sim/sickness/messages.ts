/** The messages of all partitions. Producers send them, followers copy them, and in the end they are counted. */
import { chance } from '../world/random-streams.ts';
import type { PartitionView } from './committed.ts';
import { type Message, PartitionLogs } from './partition-logs.ts';
import { Producer } from './producer.ts';
import type { SicknessWorld } from './sickness-world.ts';
import { type PlannedTopic, TRANSACTION_STATE, waitsForFollowers } from './topics.ts';

/** How often a follower has caught up when the next message comes. Each follower lags by itself. */
const CAUGHT_UP_SHARE = 0.35;

/** `stranded`: it was acknowledged with acks=all, and only a node that has died had it. */
export type Harm = 'lost' | 'stranded' | 'storedTwice';

/** What has become of one partition's messages. */
export interface Outcome extends Readonly<Record<Harm, readonly Message[]>> {
  readonly topic: PlannedTopic;
  /** When a leader that worked has handed the partition back to its preferred replica. */
  readonly returnsMs: readonly number[];
}

interface Traffic {
  readonly topic: PlannedTopic;
  readonly logs: PartitionLogs;
  readonly producer: Producer;
  readonly stranded: Set<Message>;
  readonly returnsMs: number[];
  /** Also while the partition has none. */
  lastLeader: number;
}

export class Messages {
  readonly #world: SicknessWorld;
  /** By partition. */
  readonly #traffic = new Map<string, Traffic>();

  constructor(world: SicknessWorld) {
    this.#world = world;
  }

  /** Sends one message to each partition. Call this ten times a second. */
  produce(): void {
    const { committed, brokers, streams } = this.#world;
    for (const partition of committed.view.partitions.values()) {
      const { name, topic, replicas } = partition;
      if (topic.name === TRANSACTION_STATE) continue;
      const { logs, producer } = this.#trafficOf(partition);
      const leaders = replicas.flatMap((id) => {
        const broker = brokers.get(id);
        const known = broker?.view.partitions.get(name);
        return broker !== undefined && known?.leader === id ? { broker, known, before: logs.endAt(id) } : [];
      });
      producer.step(partition);
      for (const id of replicas) {
        // This is drawn for every message, so that the same ones lag in both runs of a comparison.
        const isCaughtUp = waitsForFollowers(topic) || chance(streams.stream(`lags of ${name}`), CAUGHT_UP_SHARE);
        for (const { broker, known, before } of leaders)
          if (id !== broker.id && broker.isCopiedBy(id, known))
            logs.copy(id, isCaughtUp ? logs.endAt(broker.id) : before);
      }
    }
  }

  endOf(brokerId: number, partitionName: string): number {
    return this.#traffic.get(partitionName)?.logs.endAt(brokerId)?.endOffset ?? 0;
  }

  /** The topics of which the broker has a batch without a producer id. */
  plainTopicsAt(brokerId: number): readonly string[] {
    const plain = this.#traffic
      .values()
      .filter(({ topic, logs }) => topic.producers !== 'idempotent' && logs.endAt(brokerId) !== null);
    return [...new Set(plain.map(({ topic }) => topic.name))];
  }

  noteChange(old: PartitionView, next: PartitionView): void {
    const traffic = this.#traffic.get(next.name);
    if (traffic === undefined || next.leader < 0 || next.leader === old.leader) return;
    traffic.lastLeader = next.leader;
    if (next.leader === next.replicas[0] && next.isr.includes(old.leader))
      traffic.returnsMs.push(this.#world.timeline.nowMs);
  }

  /** The node has died, and may never return. */
  noteDeath(nodeId: number): void {
    for (const { name, topic, replicas } of this.#world.committed.view.partitions.values()) {
      const traffic = this.#traffic.get(name);
      if (traffic === undefined || !waitsForFollowers(topic) || replicas.length === 1 || !replicas.includes(nodeId))
        continue;
      const { logs, producer, stranded } = traffic;
      const own = logs.countsAt(nodeId);
      const others = replicas.filter((id) => id !== nodeId).map((id) => logs.countsAt(id));
      for (const message of producer.acknowledged)
        if (own.has(message) && !others.some((log) => log.has(message))) stranded.add(message);
    }
  }

  /** By partition. A broker recognises the retry of an idempotent producer, so that is never stored twice. */
  outcomes(): ReadonlyMap<string, Outcome> {
    const entries = this.#traffic
      .entries()
      .map(([name, { topic, logs, producer, stranded, returnsMs, lastLeader }]) => {
        const counts = logs.countsAt(lastLeader);
        const lost = producer.acknowledged.filter((message) => !counts.has(message));
        const repeated = [...counts].flatMap(([message, count]) => (count > 1 ? message : []));
        const storedTwice = topic.producers === 'idempotent' ? [] : repeated;
        return [name, { topic, lost, stranded: [...stranded], storedTwice, returnsMs }] as const;
      });
    return new Map(entries);
  }

  #trafficOf({ name, topic, leader }: PartitionView): Traffic {
    return this.#traffic.getOrInsertComputed(name, () => {
      const logs = new PartitionLogs();
      const producer = new Producer(this.#world, topic, logs);
      return { topic, logs, producer, stranded: new Set(), returnsMs: [], lastLeader: leader };
    });
  }
}
