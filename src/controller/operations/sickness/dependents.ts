/** What the partitions of a sidelined broker need from it. `survey.ts` counts them. */
import { ClosedTopics } from './gate/closed-topics.ts';

/** Partitions of one kind, with the name of the first. */
export interface Partitions {
  count: number;
  example: string;
}

export interface Dependents {
  /** They have fewer in-sync replicas on well brokers than their minimum. */
  readonly needing: Partitions;
  /** It is in their ISR or ELR, so it is known to have all their messages. */
  readonly complete: Partitions;
  /** It leads them, and no replica in sync is on a well broker. */
  readonly withoutSuccessor: Partitions;
  /** The gate is closed for a partition of each. */
  readonly closed: ClosedTopics;
  /** By node: the topics whose logs could open it, and that this node has not been asked for. */
  readonly toRead: ReadonlyMap<number, ReadonlySet<string>>;
  /** How many of its leaderships may move. */
  movable: number;
  /** How many partitions wait because of its broken link, and may get a change that ends that. */
  curable: number;
  /** Whether the broker was fenced when the count began. From then on, it can join neither ISR nor ELR. */
  readonly wasFenced: boolean;
  /** How many partitions it led then. */
  readonly leads: number;
}

export function noPartitions(): Partitions {
  return { count: 0, example: '' };
}

export function noDependents(wasFenced: boolean, leads: number): Dependents {
  return {
    needing: noPartitions(),
    complete: noPartitions(),
    withoutSuccessor: noPartitions(),
    closed: new ClosedTopics(),
    toRead: new Map(),
    movable: 0,
    curable: 0,
    wasFenced,
    leads,
  };
}

export function addPartition(partitions: Partitions, name: string): void {
  if (partitions.count++ === 0) partitions.example = name;
}
