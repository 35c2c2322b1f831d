/** Everything that a seed decides before a rolling restart: the cluster, the job, its obstacle, and the faults. */
import { SeededRandom } from '../../../src/base/random.ts';
import { type Fault, type FaultKind, FIRST_FAULT_MS, type Plan } from '../sickness/plan.ts';
import type { PlannedTopic } from '../sickness/topics.ts';
import { between, chance, pick, shuffled } from '../world/random-streams.ts';

export const FAULTS: readonly FaultKind[] = [
  'crashedNode',
  'crashedBroker',
  'lostMachine',
  'noNetwork',
  'pausedMachine',
  'frozenBroker',
  'hungDisk',
  'cutLink',
  'slowLink',
  'handOver',
];
/** About the time of one turn without faults. */
const TURN_MS = 20_000;
const RACKS = 3;

/** These show only after a node has restarted. The operator corrects them when the job has failed, and goes on. */
export const MISTAKES = ['failedStart', 'wrongAddress', 'wrongPassword'] as const;
export type Mistake = (typeof MISTAKES)[number];

/** What ends the job early. A file breaks after the job has begun. */
export type Obstacle =
  | { readonly kind: 'none' }
  | { readonly kind: 'brokenFile' | Mistake; readonly node: number }
  | { readonly kind: 'cancellation'; readonly afterMs: number };

export interface RestartPlan extends Plan {
  /** The nodes that restart together. */
  readonly groups: readonly (readonly number[])[];
  readonly obstacle: Obstacle;
  /** The operator demotes these before the job. */
  readonly demotedNodes: readonly number[];
}

export function drawPlan(seed: number): RestartPlan {
  const random = new SeededRandom(seed, 'restart');
  const nodes = Array.from({ length: pick(random, [3, 3, 3, 4, 6]) }, (_, index) => index + 1);
  const racks = nodes.length === 2 * RACKS ? RACKS : 0;
  const count = racks || nodes.length;
  const groups = nodes.slice(0, count).map((first) => nodes.filter((id) => id % count === first % count));
  const faults = Array.from({ length: pick(random, [0, 1, 2, 4]) }, (): Fault => {
    const [node = 0, peer = 0] = shuffled(random, nodes);
    const atMs = FIRST_FAULT_MS + random.nextInt(count * TURN_MS);
    const durationMs = pick(random, [between(random, 500, 4_000), between(random, 4_000, 40_000)]);
    // An operator may stop a node, too.
    return { kind: chance(random, 0.2) ? 'stoppedNode' : pick(random, FAULTS), node, peer, atMs, durationMs };
  });
  const hasMany = chance(random, 0.3);
  const topics = [
    ...(hasMany ? ['a', 'b', 'c', 'd'] : ['a']).map((name) => topicOf(name, 3, 2)),
    ...(chance(random, 0.3) ? [topicOf('pair', 2, 1)] : []),
    ...(chance(random, 0.3) ? [topicOf('single', 1, 1)] : []),
  ];
  const obstacles: readonly Obstacle[] = [
    { kind: 'brokenFile', node: pick(random, nodes) },
    { kind: 'failedStart', node: pick(random, nodes) },
    { kind: 'cancellation', afterMs: random.nextInt(2 * TURN_MS) },
  ];
  const hasElr = chance(random, 0.5);
  const obstacle = chance(random, 0.3) ? pick(random, obstacles) : null;
  const demotedNodes = chance(random, 0.25) ? [pick(random, nodes)] : [];
  const typo: Obstacle = { kind: pick(random, MISTAKES.slice(1)), node: pick(random, nodes) };
  return {
    seed,
    story: 'chaos',
    nodes,
    racks,
    mode: 'on',
    endAfterMs: 0,
    hasElr,
    silentNodes: [],
    firewalledNodes: [],
    earlyTopics: [],
    readFault: null,
    topics,
    faults,
    busyTopics: hasMany ? ['c'] : [],
    groups,
    obstacle: obstacle ?? (chance(random, 0.25) ? typo : { kind: 'none' }),
    demotedNodes,
  };
}

function topicOf(name: string, replicationFactor: number, minIsr: number): PlannedTopic {
  return { name, replicationFactor, minIsr, producers: 'idempotent' };
}
