/** Draws a cluster and its faults: disks that forget, and ordinary events that must not be taken for those. */
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import { between, chance, pick, shuffled, uniform } from '../world/random-streams.ts';

export const FAULTS_END_MS = 9_000;

/** Which files a job removes. */
export const VANISHING = {
  segments: /\.log$/,
  snapshots: /\.checkpoint$/,
  small: /quorum-state$|committed-offset$/,
  log: /^(?!meta\.properties$)/,
  all: /./,
} as const;

export type Fault = { readonly atMs: number; readonly forMs: number; readonly nodes: readonly number[] } & (
  | { readonly kind: 'setBack'; readonly toMs: number }
  | { readonly kind: 'vanish'; readonly files: keyof typeof VANISHING }
  | { readonly kind: 'powerLoss' | 'crash' | 'pause' | 'cutOff' | 'brokersAway' }
);

export interface Plan {
  readonly seed: number;
  readonly voters: number;
  readonly brokers: readonly ('kafka' | 'native')[];
  readonly limits: Readonly<Record<'segmentBytes' | 'snapshotRecords' | 'retentionBytes' | 'tailCacheBytes', number>>;
  readonly faults: readonly Fault[];
}

const ORDINARY = ['powerLoss', 'crash', 'crash', 'pause', 'cutOff', 'brokersAway'] as const;

export function drawPlan(seed: number): Plan {
  const random = new SeededRandom(seed, 'forgetting');
  const voters = pick(random, [1, 3, 3, 3, 5]);
  const kind = pick(random, ['kafka', 'kafka', 'native'] as const);
  const forgetting = pick<readonly Fault['kind'][]>(random, [
    [],
    ['setBack'],
    ['setBack'],
    ['setBack', 'setBack'],
    ['vanish'],
    ['vanish', 'vanish'],
    ['setBack', 'vanish'],
  ]);
  const ordinary = Array.from({ length: between(random, 0, 4) }, () => pick(random, ORDINARY));
  return {
    seed,
    voters,
    brokers: Array.from({ length: between(random, 0, 2) }, () => kind),
    limits: {
      segmentBytes: pick(random, [2_048, 1 << 20]),
      snapshotRecords: pick(random, [15, 1_000_000]),
      retentionBytes: pick(random, [0, 1 << 30, 1 << 30]),
      tailCacheBytes: pick(random, [1_024, 1 << 18, 1 << 18]),
    },
    faults: [...forgetting, ...ordinary].flatMap((each) =>
      withOutages(random, drawFault(random, each, voters), voters),
    ),
  };
}

function drawFault(random: Random, kind: Fault['kind'], voters: number): Fault {
  const all = Array.from({ length: voters }, (_, index) => index + 1);
  const nodes = kind === 'powerLoss' ? all : shuffled(random, all).slice(0, between(random, 1, voters));
  const atMs = uniform(random, 1_500, FAULTS_END_MS);
  const forMs = Math.min(FAULTS_END_MS - atMs, uniform(random, 0, chance(random, 0.5) ? 300 : 4_000));
  const common = { atMs, forMs, nodes };
  if (kind === 'setBack') return { ...common, kind, toMs: uniform(random, 1_000, atMs) };
  if (kind !== 'vanish') return { ...common, kind };
  return { ...common, kind, files: pick(random, ['segments', 'all', 'snapshots', 'small', 'log'] as const) };
}

/**
 * A disk that is set back does the most harm if no other voter corrects it. So the others may have been down since the
 * snapshot, or go down now and return late. Restarts after the snapshot make it forget epochs too.
 */
function withOutages(random: Random, fault: Fault, voters: number): Fault[] {
  if (fault.kind !== 'setBack') return [fault];
  const restarts = Array.from({ length: pick(random, [0, 0, 1, 3]) }, (): Fault => {
    return { kind: 'crash', nodes: fault.nodes, atMs: uniform(random, fault.toMs, fault.atMs), forMs: 0 };
  });
  if (chance(random, 0.4)) return [fault, ...restarts];
  const others = Array.from({ length: voters }, (_, index) => index + 1).filter((id) => !fault.nodes.includes(id));
  const backMs = fault.atMs + fault.forMs;
  const outages = others.map((id, at): Fault => {
    if (at % 2 === 1) return { kind: 'crash', nodes: [id], atMs: fault.toMs, forMs: backMs - fault.toMs };
    const forMs = uniform(random, backMs, FAULTS_END_MS) - fault.atMs;
    return { kind: pick(random, ['crash', 'crash', 'cutOff'] as const), nodes: [id], atMs: fault.atMs, forMs };
  });
  return [fault, ...restarts, ...outages];
}
