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
  /** Another replica could lead them, but might lose messages. */
  readonly staying: Partitions;
  /** They may get another leader now. */
  readonly movable: Partitions;
  /** Their leaders stay, and may drop a follower at the other end of a broken link. */
  readonly dropping: Partitions;
  /** It must go on leading them, so it cannot be fenced. */
  readonly pinning: Partitions;
  /** A fencing would leave them without a leader, and that could break their transactions. */
  readonly transactional: Partitions;
  /** The leaderships that could move, up to a limit. */
  readonly leaderships: Leadership[];
  /** What the forced moves would cut off. */
  readonly tails: LogTail[];
  /** Whether the broker was fenced when the count began. From then on, it can join neither ISR nor ELR. */
  readonly wasFenced: boolean;
}

export function noPartitions(): Partitions {
  return { count: 0, example: '' };
}

export function noDependents(wasFenced: boolean): Dependents {
  return {
    needing: noPartitions(),
    complete: noPartitions(),
    staying: noPartitions(),
    movable: noPartitions(),
    dropping: noPartitions(),
    pinning: noPartitions(),
    transactional: noPartitions(),
    leaderships: [],
    tails: [],
    wasFenced,
  };
}

export function addPartition(partitions: Partitions, name: string): void {
  if (partitions.count++ === 0) partitions.example = name;
}
