/** What the partitions of a sidelined broker need from it. `survey.ts` counts them. */
import type { LogTail } from '../../../schema/commands/commands.ts';
import type { Leadership } from './log-comparison.ts';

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
  /** Without it, they would acknowledge acks=all on one replica. */
  readonly lastButOne: Partitions;
  /** Another replica could lead them, but their topics are lossless. */
  readonly lossless: Partitions;
  /** It leads them, and no replica in sync is on a well broker. */
  readonly withoutSuccessor: Partitions;
  /** They wait because of its broken link, and a change would end that. */
  readonly curable: Partitions;
  /** The leaderships that may move, up to a limit. */
  readonly leaderships: Leadership[];
  /** What those moves would truncate. */
  readonly tails: LogTail[];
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
    lastButOne: noPartitions(),
    lossless: noPartitions(),
    withoutSuccessor: noPartitions(),
    curable: noPartitions(),
    leaderships: [],
    tails: [],
    wasFenced,
    leads,
  };
}

export function addPartition(partitions: Partitions, name: string): void {
  if (partitions.count++ === 0) partitions.example = name;
}
