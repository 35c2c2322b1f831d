/** Everything that a seed decides before a job between disks: the replicas, their writes, the job and the faults. */
import { SeededRandom } from '../../../src/base/random.ts';
import { between, chance, pick, uniform } from '../world/random-streams.ts';
import type { Habits } from './busy-broker.ts';

/** After these, the job must complete, and stop no copy. */
export const HARMLESS_FAULTS = ['failOver', 'restart', 'silence', 'truncation', 'burst'] as const;
export const FAULTS = [...HARMLESS_FAULTS, 'damage', 'slowDisk', 'deadSource', 'deadTarget', 'cancellation'] as const;

export interface Fault {
  readonly kind: (typeof FAULTS)[number];
  /** From the start of the job. */
  readonly atMs: number;
}

export interface Replica {
  readonly gib: number;
  readonly writtenMibPerSecond: number;
}

export interface Plan {
  readonly seed: number;
  readonly habits: Habits;
  /** All are on the source, and are to move. */
  readonly replicas: readonly Replica[];
  /** What is free on the source just before retention makes space. */
  readonly freePercent: number;
  readonly isHealing: boolean;
  /** 0: none. */
  readonly throttleMibPerSecond: number;
  readonly faults: readonly Fault[];
}

export function drawPlan(seed: number): Plan {
  const random = new SeededRandom(seed, 'disks');
  const count = pick(random, [2, 2, 3, 5, 7]);
  const replicas = Array.from({ length: count }, (): Replica => {
    if (chance(random, 0.1)) return { gib: 0, writtenMibPerSecond: 0 };
    return {
      gib: uniform(random, 2, 12) / count,
      writtenMibPerSecond: chance(random, 0.8) ? uniform(random, 0.1, 0.6) : 0,
    };
  });
  const faults = Array.from({ length: pick(random, [0, 1, 1, 2, 3]) }, (): Fault => {
    return { kind: pick(random, FAULTS), atMs: between(random, 0, pick(random, [30_000, 300_000])) };
  });
  return {
    seed,
    habits: {
      copyMibPerSecond: pick(random, [30, 100, 400]),
      retentionCheckMs: pick(random, [1_000, 300_000]),
      deleteDelayMs: 60_000,
      resumesRetention: chance(random, 0.5),
    },
    replicas,
    freePercent: pick(random, [4, 7, 7, 25]),
    isHealing: chance(random, 0.25),
    throttleMibPerSecond: pick(random, [0, 0.5, 1, 4, 20]),
    faults,
  };
}
