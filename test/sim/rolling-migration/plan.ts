/** Generates a run in advance: the cluster, what the operator does, and the faults. */
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import { between, chance, pick, shuffled, uniform } from '../world/random-streams.ts';
import { CRASH_MODES, type CrashMode } from '../world/sim-file.ts';
import type { KafkaSettings } from './kafka/node.ts';

/** In a step, this stands for the leader at that time. */
export const LEADER = 0;
/** The id of a broker without a controller. */
export const BROKER = 101;

/** A process ends. */
export interface Crash {
  /** What happens to unflushed data; null: the machine keeps running. */
  readonly power: CrashMode | null;
  readonly downMs: number;
}

/** The next promise of this kind arrives late, and until then the voter hears nothing from its receiver. */
export interface Lateness {
  readonly kind: 'vote' | 'acknowledgement';
  readonly lateMs: number;
}

/** When a crash strikes: after a number of disk operations from now or in the next such work, or after a promise. */
export type Trigger = { readonly kind: 'diskOps' | 'conversion' | 'snapshot'; readonly count: number } | Lateness;

export type Action =
  /** Stops the node, runs the command, and starts the node. The command may be killed at a disk operation. */
  | {
      readonly kind: 'adopt --rolling' | 'adopt' | 'adopt --back';
      readonly stop: Crash & { readonly isOrderly: boolean };
      readonly interrupted: (Crash & { readonly count: number }) | null;
    }
  /** A stand-in seals, whatever its rule says. */
  | { readonly kind: 'seal' }
  /** It seals right after it has sent its next promise. */
  | { readonly kind: 'seal after'; readonly promise: Lateness }
  | ({ readonly kind: 'crash'; readonly trigger: Trigger | null } & Crash)
  | { readonly kind: 'pause'; readonly forMs: number }
  /** `peer` null: all others. Messages wait, and arrive late. */
  | {
      readonly kind: 'cut';
      readonly peer: number | null;
      readonly ways: 'both' | 'out' | 'in';
      readonly forMs: number;
    };

export type Step = Action & {
  readonly node: number;
  /** The time since the last step. */
  readonly afterMs: number;
  /** A topic is created this long before the step; null: none. */
  readonly writeMs: number | null;
};

export interface Plan {
  readonly seed: number;
  readonly voters: number;
  /** The voters are in the log, not in the configuration. */
  readonly isDynamic: boolean;
  /** Each controller has a broker on its node. */
  readonly isCombined: boolean;
  /** A rolling hand-back follows. It needs brokers that ask only their own node who leads. */
  readonly handsBack?: boolean;
  readonly kafka: KafkaSettings;
  /** The mean time between two new topics. */
  readonly writeMs: number;
  /** A node that is cut off from the start, so that it is adopted with an empty log; null: none is. */
  readonly absent: { readonly node: number; readonly forMs: number } | null;
  readonly steps: readonly Step[];
  /** The order in which the remaining nodes are adopted after the healing; null: none is. */
  readonly order: readonly number[] | null;
}

export function drawPlan(seed: number): Plan {
  const random = new SeededRandom(seed, 'join');
  const voters = pick(random, [1, 3, 3, 3, 3, 3, 3, 5, 5]);
  const ids = Array.from({ length: voters }, (_, index) => index + 1);
  return {
    seed,
    voters,
    isDynamic: chance(random, 0.5),
    isCombined: chance(random, 0.6),
    kafka: {
      release: pick(random, ['3.9.2', '4.4.0'] as const),
      segmentBytes: pick(random, [400, 1_500, 100_000]),
      maxBytes: pick(random, [400, 2_000, 100_000]),
      flushMs: pick(random, [0.2, 1, 5]),
      snapshotChance: pick(random, [0, 0.03, 0.15]),
    },
    writeMs: pick(random, [300, 800]),
    steps: drawSteps(random, ids),
    order: shuffled(random, ids),
    absent:
      voters > 1 && chance(random, 0.15) ? { node: pick(random, ids), forMs: uniform(random, 5_000, 30_000) } : null,
  };
}

/** The same faults in a quorum that stays Kafka's. This checks the model itself. */
export function withoutMigration(plan: Plan): Plan {
  return { ...plan, steps: plan.steps.filter((step) => !('stop' in step)), order: null };
}

/** Most earlier steps are over after this time. */
const CALM_MS = 4_000;

type Add = (node: number, action: Action, afterMs?: number) => void;

/** Where the operator has got to. */
interface Progress {
  readonly ids: readonly number[];
  /** The nodes that were adopted so far. */
  readonly adopted: readonly number[];
  /** One of them. */
  readonly one: number;
}

/** A node goes back, perhaps after it has sealed alone, and perhaps comes again. */
function goBack(add: Add, random: Random, { one }: Progress): void {
  if (chance(random, 0.3)) add(one, { kind: 'seal' }, 3_000);
  add(one, drawCommand(random, 'adopt --back'), uniform(random, 2_000, 5_000));
  if (chance(random, 0.4)) add(LEADER, drawCrash(random, null), uniform(random, 0, 1_000));
  if (chance(random, 0.6)) add(one, drawCommand(random, 'adopt --rolling'), uniform(random, 1_000, 5_000));
}

/** The stand-ins seal while their acknowledgements or votes are on the way to Kafka. */
function sealLate(add: Add, random: Random, { adopted }: Progress): void {
  const kind = chance(random, 0.3) ? 'vote' : 'acknowledgement';
  for (const [index, each] of adopted.entries())
    add(
      each,
      { kind: 'seal after', promise: { kind, lateMs: uniform(random, 200, 1_800) } },
      index === 0 ? CALM_MS : 0,
    );
  if (kind === 'vote') add(LEADER, { kind: 'crash', trigger: null, power: null, downMs: 100 }, 0);
}

/** Kafka's voters campaign apart from each other, and the stand-ins restart between their requests. */
function splitVotes(add: Add, random: Random, { ids, adopted }: Progress): void {
  const [first = LEADER, ...others] = ids.filter((id) => !adopted.includes(id));
  for (const [index, each] of adopted.entries())
    add(each, drawCrash(random, { kind: 'vote', lateMs: 3_000 }), index === 0 ? CALM_MS : 0);
  for (const peer of others) add(first, { kind: 'cut', peer, ways: 'both', forMs: 6_000 }, 0);
  add(LEADER, { kind: 'crash', trigger: null, power: null, downMs: uniform(random, 100, 1_000) }, 0);
}

/** Faults that must come together to reach a rare state. */
const SEQUENCES: readonly ((add: Add, random: Random, progress: Progress) => void)[] = [
  goBack,
  // A conversion is interrupted.
  (add, random, { one }) => {
    add(one, drawCrash(random, { kind: 'conversion', count: between(random, 1, 90) }), 1_000);
    if (chance(random, 0.5)) add(one, { kind: 'seal' });
  },
  // A leader that is cut off writes records, and becomes a stand-in with them.
  (add, random) => {
    add(LEADER, { kind: 'cut', peer: null, ways: 'both', forMs: uniform(random, 3_000, 6_000) });
    add(LEADER, drawCommand(random, 'adopt --rolling'), uniform(random, 0, 1_500));
  },
  // A stand-in falls behind the leader's snapshot, and may crash while it installs it.
  (add, random, { one }) => {
    add(one, { kind: 'cut', peer: null, ways: 'both', forMs: uniform(random, 4_000, 8_000) });
    add(one, drawCrash(random, { kind: 'snapshot', count: between(random, 1, 15) }), 4_000);
  },
];

/** The operator does not wait for the quorum to be healthy, so adoptions and faults overlap. */
function drawSteps(random: Random, ids: readonly number[]): Step[] {
  const order = shuffled(random, ids).slice(0, between(random, Math.max(1, ids.length >> 1), ids.length));
  const steps: Step[] = [];
  const add: Add = (node, action, afterMs = pick(random, [5, 300, 2_000, 4_000]) * uniform(random, 0, 1)) =>
    steps.push({ ...action, node, afterMs, writeMs: chance(random, 0.6) ? uniform(random, 0, 3) : null });
  for (const [index, node] of order.entries()) {
    const adopted = order.slice(0, index + 1);
    if (chance(random, 0.3)) add(pick(random, [LEADER, node]), drawFault(random, ids));
    add(node, drawCommand(random, chance(random, 0.08) ? 'adopt' : 'adopt --rolling'));
    if (adopted.length < ids.length && chance(random, 0.3))
      (2 * adopted.length > ids.length ? sealLate : splitVotes)(add, random, { ids, adopted, one: node });
    for (let more = between(random, 0, 3); more > 0; more--) {
      const [kind, one] = [random.nextInt(20), pick(random, adopted)];
      if (kind < 1) add(one, { kind: 'seal' });
      else if (kind < 4) add(one, drawCrash(random, drawTrigger(random)));
      else if (kind < 6) goBack(add, random, { ids, adopted, one });
      else if (kind < 14) pick(random, SEQUENCES)(add, random, { ids, adopted, one });
      else add(pick(random, [LEADER, LEADER, LEADER, one, pick(random, [...ids, BROKER])]), drawFault(random, ids));
    }
  }
  return steps;
}

function drawEnd(random: Random, downMs: readonly number[]): Crash {
  const power = chance(random, 0.6) ? pick(random, CRASH_MODES) : null;
  return { power, downMs: pick(random, downMs) * uniform(random, 0.2, 1) };
}

function drawCommand(random: Random, kind: 'adopt --rolling' | 'adopt' | 'adopt --back'): Action {
  const count = between(random, 1, kind === 'adopt' ? 120 : 45);
  return {
    kind,
    stop: { ...drawEnd(random, [50, 1_000, 3_000]), isOrderly: chance(random, 0.6) },
    interrupted: chance(random, 0.25) ? { ...drawEnd(random, [50, 1_000]), count } : null,
  };
}

function drawTrigger(random: Random): Trigger {
  const kind = pick(random, ['diskOps', 'diskOps', 'diskOps', 'conversion', 'vote', 'acknowledgement'] as const);
  if (kind === 'diskOps' || kind === 'conversion')
    return { kind, count: between(random, 1, kind === 'diskOps' ? 30 : 90) };
  return { kind, lateMs: pick(random, [0, 500]) };
}

export function drawCrash(random: Random, trigger: Trigger | null): Action {
  const downMs = trigger === null ? [100, 3_000, 8_000, 20_000] : trigger.kind === 'vote' ? [20] : [100, 3_000];
  return { kind: 'crash', trigger, ...drawEnd(random, downMs) };
}

export function drawFault(random: Random, ids: readonly number[]): Action {
  const forMs = pick(random, [1_000, 4_000, 15_000]) * uniform(random, 0.3, 1);
  const kind = random.nextInt(10);
  if (kind < 4) return drawCrash(random, null);
  if (kind < 5) return { kind: 'pause', forMs };
  const peer = chance(random, 0.3) ? pick(random, ids) : null;
  return { kind: 'cut', peer, ways: pick(random, ['both', 'both', 'out', 'in'] as const), forMs };
}
