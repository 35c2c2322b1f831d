/**
 * Plans which brokers get which partitions: an equal share for each broker, replicas in different racks, and as little
 * copying as possible.
 */
import { QuorateError } from '../base/error.ts';
import { Spread } from './spread.ts';

export interface PartitionReplicas {
  readonly topic: string;
  readonly partition: number;
  /** Broker ids; the first is the preferred leader. */
  readonly replicas: readonly number[];
}

export interface BrokerPlace {
  readonly brokerId: number;
  /** null: none. Racks count only if every broker has one. */
  readonly rack: string | null;
}

/**
 * The partitions with their new replicas, in the same order. Each keeps its number of replicas. Throws
 * INVALID_REPLICATION_FACTOR if a partition has more replicas than there are brokers.
 */
export function planReassignment(
  partitions: readonly PartitionReplicas[],
  brokers: readonly BrokerPlace[],
): readonly PartitionReplicas[] {
  const ids = brokers.map(({ brokerId }) => brokerId);
  const numberOf = new Map(ids.map((id, number) => [id, number]));
  const replicas = new Spread({
    items: partitions.length,
    brokers: ids.length,
    rackOf: rackNumbers(brokers),
    allows: () => true,
  });
  for (const [item, { replicas: now }] of partitions.entries()) {
    for (const id of now) {
      const broker = numberOf.get(id);
      if (broker !== undefined) replicas.keep(item, broker);
    }
  }
  for (const [item, { topic, partition, replicas: now }] of partitions.entries()) {
    if (now.length > ids.length) {
      const what = `partition ${topic}-${partition} has ${now.length} replicas, but there are only ${ids.length} brokers`;
      throw new QuorateError('INVALID_REPLICATION_FACTOR', `${what}; name more brokers`);
    }
    for (const id of now) if (!numberOf.has(id)) replicas.add(item);
  }
  replicas.even();
  const placed = partitions.map(({ replicas: now }, item) =>
    inOldOrder(
      now,
      ids.filter((_, broker) => replicas.has(item, broker)),
    ),
  );
  return withEvenLeaders(partitions, placed, ids);
}

function rackNumbers(brokers: readonly BrokerPlace[]): readonly number[] {
  const racks = [...new Set(brokers.map(({ rack }) => rack))];
  return brokers.map(({ rack }) => (racks.includes(null) ? 0 : racks.indexOf(rack)));
}

/** Replicas that stay keep their position; new ones fill the free positions. */
function inOldOrder(before: readonly number[], after: readonly number[]): readonly number[] {
  const fresh = after.filter((id) => !before.includes(id));
  return before.map((id) => (after.includes(id) ? id : (fresh.shift() as number)));
}

/** Changes preferred leaders so that each broker gets its share of them. */
function withEvenLeaders(
  partitions: readonly PartitionReplicas[],
  placed: readonly (readonly number[])[],
  ids: readonly number[],
): readonly PartitionReplicas[] {
  const leaders = new Spread({
    items: placed.length,
    brokers: ids.length,
    rackOf: ids.map(() => 0),
    allows: (item, broker) => placed[item]?.includes(ids[broker] as number) === true,
  });
  for (const [item, replicas] of placed.entries()) {
    if (replicas.length > 0) leaders.keep(item, ids.indexOf(replicas[0] as number));
  }
  leaders.even();
  return partitions.map(({ topic, partition }, item) => {
    const replicas = placed[item] ?? [];
    const first = ids.filter((_, broker) => leaders.has(item, broker));
    return { topic, partition, replicas: [...first, ...replicas.filter((id) => !first.includes(id))] };
  });
}
