/** Everything that a seed decides before its two runs: the site, the topics, and the incidents. */
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import { drawClients } from '../sickness/clients.ts';
import {
  type Fault,
  type FaultKind,
  FIRST_FAULT_MS,
  HUNG_DEVICES,
  type Plan,
  SICKNESSES,
  type Site,
  VOTERS,
} from '../sickness/plan.ts';
import { SHAPES, topicOf, withTransactions } from '../sickness/topics.ts';
import { between, chance, pick, shuffled } from '../world/random-streams.ts';

export const NODE_INCIDENTS = [
  ...SICKNESSES,
  ...HUNG_DEVICES,
  'blockedClientPort',
  'pausedMachine',
  'crashedBroker',
  'resetNetwork',
] as const;
/** `cutZones` cuts the links between two zones, and `isolatedZone` those between one zone and both others. */
export const ZONE_INCIDENTS = ['lostZone', 'slowZone', 'cutZones', 'isolatedZone'] as const;
/** Each zone has one of the three controllers. */
const ZONE_SIZES = [
  [1, 1, 1],
  [1, 1, 1],
  [2, 1, 1],
  [2, 2, 1],
  [2, 2, 2],
  [2, 2, 2],
  [3, 2, 1],
  [3, 3, 1],
] as const;
/** A round trip between distant zones takes about 60 ms. */
const DISTANT_FACTOR = 100;
/** When incidents begin. The first range is an interval of heartbeats. */
const FIRST_WITHIN_MS = 2_000;
const OTHERS_WITHIN_MS = 25_000;
/** One seed in so many has a topic with two replicas, and `drawPauseAndDeath`. */
const PAIR_EVERY = 10;

/** One cause, and the faults that it consists of. They begin and end together. */
export interface Incident {
  readonly kind: string;
  readonly faults: readonly Fault[];
}

export interface ComparisonPlan extends Omit<Plan, 'faults' | 'mode'> {
  readonly site: Site;
  readonly incidents: readonly Incident[];
}

export function drawPlan(seed: number): ComparisonPlan {
  const random = new SeededRandom(seed, 'comparison');
  const site = drawSite(random);
  const nodes = site.zones.flat().sort((a, b) => a - b);
  const clients = drawClients(seed, nodes, chance(random, 0.6));
  const hasPair = seed % PAIR_EVERY === 3;
  const plan: ComparisonPlan = {
    ...clients,
    seed,
    story: 'chaos',
    nodes,
    racks: site.zones.length,
    endAfterMs: 0,
    hasElr: chance(random, 0.5),
    silentNodes: [],
    firewalledNodes: [],
    topics: withTransactions([
      ...SHAPES.filter((_, at) => at === 0 || chance(random, 0.1)).map((shape) => topicOf('idempotent', shape)),
      ...clients.topics,
      ...(hasPair ? [topicOf('idempotent', SHAPES[3])] : []),
    ]),
    busyTopics: [],
    site,
    incidents: Array.from({ length: pick(random, [1, 1, 2, 3]) }, (_, at) =>
      drawIncident(site, at === 0 ? FIRST_WITHIN_MS : OTHERS_WITHIN_MS, random),
    ),
  };
  return hasPair ? { ...plan, incidents: drawPauseAndDeath(site, seed % (2 * PAIR_EVERY) !== 3, random) } : plan;
}

/**
 * A follower pauses for less than a session, and its leader's node dies just before it wakes up. `isLong`: it is away
 * for more than a session, and the node dies when the follower could be in sync again.
 */
function drawPauseAndDeath({ replicas }: Site, isLong: boolean, random: Random): readonly Incident[] {
  const [leader = 0, follower = 0] = pick(random, replicas);
  const atMs = FIRST_FAULT_MS + random.nextInt(FIRST_WITHIN_MS);
  const pauseMs = isLong ? between(random, 10_000, 14_000) : between(random, 4_000, 6_500);
  const kind = isLong ? pick(random, ['frozenBroker', 'hungDisks', 'noNetwork'] as const) : 'frozenBroker';
  const deathMs = atMs + pauseMs + (isLong ? 6_000 : -800);
  const faults: readonly Fault[] = [
    { kind, node: follower, peer: 0, atMs, durationMs: pauseMs },
    { kind: 'lostMachine', node: leader, peer: 0, atMs: deathMs, durationMs: between(random, 9_000, 20_000) },
  ];
  return faults.map((fault) => ({ kind: fault.kind, faults: [fault] }));
}

function drawSite(random: Random): Site {
  let lastId = VOTERS.length;
  const zones = pick(random, ZONE_SIZES).map((size, at) => [
    at + 1,
    ...Array.from({ length: size - 1 }, () => ++lastId),
  ]);
  // Each broker leads one partition of a topic, and its followers are in the two other zones.
  const replicas = zones.flatMap((zone) =>
    zone.map((leader) => {
      const followers = zones.filter((other) => other !== zone).map((other) => pick(random, other));
      return [leader, ...shuffled(random, followers)];
    }),
  );
  return {
    zones,
    distanceFactor: chance(random, 0.3) ? DISTANT_FACTOR : 1,
    balancedPorts: pick(random, ['none', 'none', 'clients', 'clients', 'all'] as const),
    balancerDelayMs: between(random, 1_000, 10_000),
    firstActive: pick(random, VOTERS),
    replicas,
    restartMs: between(random, 1_000, 4_000),
    recoveryMs: between(random, 500, 6_000),
  };
}

function drawIncident({ zones }: Site, withinMs: number, random: Random): Incident {
  const kind = chance(random, 0.3) ? pick(random, ZONE_INCIDENTS) : pick(random, NODE_INCIDENTS);
  const atMs = FIRST_FAULT_MS + random.nextInt(withinMs);
  const durationMs = chance(random, 0.3) ? between(random, 500, 9_000) : between(random, 9_000, 45_000);
  const fault = (of: FaultKind, node: number, peer = 0): Fault => ({ kind: of, node, peer, atMs, durationMs });
  const [zone = [], second = [], third = []] = shuffled(random, zones);
  const cutsTo = (peers: readonly number[]): Fault[] =>
    zone.flatMap((node) => peers.map((peer) => fault('cutLink', node, peer)));
  switch (kind) {
    case 'lostZone':
      return { kind, faults: zone.map((node) => fault('lostMachine', node)) };
    case 'slowZone':
      return { kind, faults: zone.map((node) => fault('slowLink', node)) };
    case 'cutZones':
      return { kind, faults: cutsTo(second) };
    case 'isolatedZone':
      return { kind, faults: cutsTo([...second, ...third]) };
    default:
      return { kind, faults: [fault(kind, pick(random, zone), pick(random, second))] };
  }
}
