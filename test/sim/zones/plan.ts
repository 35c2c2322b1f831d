/** Everything that a seed decides: separate controllers, brokers in zones, and one incident. */
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import type { ComparisonPlan } from '../comparison/plan.ts';
import {
  type Fault,
  type FaultKind,
  FIRST_FAULT_MS,
  SHAPES,
  type Site,
  topicOf,
  withTransactions,
} from '../sickness/plan.ts';
import { between, chance, pick, shuffled } from '../world/random-streams.ts';

/** `anyCut` cuts each link between two zones by chance. `cutBroker` cuts one broker off from the active controller. */
const FAILURES = ['cutZones', 'isolatedZone', 'lostZone', 'anyCut', 'cutBroker'] as const;
/** After these, applications on Kafka go on as before. */
export const HARMLESS = ['shortCut', 'stoppedControllers', 'restartedControllers', 'blockedProbes'] as const;
export const INCIDENTS = [...FAILURES, ...HARMLESS, 'flappingLink'] as const;
export type IncidentKind = (typeof INCIDENTS)[number];

const FIRST_BROKER_ID = 11;
/** A run with 200 brokers takes about a hundred times as long as one with six. */
const SIZES = { usual: [3, 4, 5, 6, 6, 6, 7, 8, 9, 12], large: 30, largeEvery: 20, huge: 200, hugeEvery: 250 };
const SHORT_CUT_MS = 2_000;
const FLAPPING_MS = 600_000;

export interface ZonesPlan extends ComparisonPlan {
  readonly kind: IncidentKind;
  readonly separateVoters: readonly number[];
}

export function drawPlan(seed: number): ZonesPlan {
  const random = new SeededRandom(seed, 'zones');
  const isLarge = seed % SIZES.largeEvery === 0 || seed % SIZES.hugeEvery === 0;
  const size = isLarge ? (seed % SIZES.hugeEvery === 0 ? SIZES.huge : SIZES.large) : pick(random, SIZES.usual);
  const nodes = Array.from({ length: size }, (_, at) => FIRST_BROKER_ID + at);
  const separateVoters = chance(random, 0.3) ? [1, 2, 3, 4, 5] : [1, 2, 3];
  const racks = isLarge ? 'zones' : pick(random, ['zones', 'zones', 'zones', 'zones', 'none', 'own'] as const);
  const site = { ...drawSite(nodes, separateVoters, random), hasOwnRacks: racks === 'own' };
  const kind = seed % 50 === 7 ? 'flappingLink' : pick(random, isLarge || chance(random, 0.8) ? FAILURES : HARMLESS);
  const hasKafkasScript = !isLarge && chance(random, 0.15);
  return {
    ...{ seed, story: 'chaos', kind, nodes, separateVoters, site, endAfterMs: 0, firewalledNodes: [], busyTopics: [] },
    racks: racks === 'none' ? 0 : site.zones.length,
    hasElr: chance(random, 0.5),
    silentNodes: hasKafkasScript ? nodes : [],
    topics: withTransactions([topicOf('acks1', SHAPES[0])]),
    incidents: [{ kind, faults: drawFaults(kind, site, separateVoters, random) }],
  };
}

export function describePlan({ kind, nodes, separateVoters, site, racks, silentNodes }: ZonesPlan): string {
  const facts = [kind, `${nodes.length} brokers`, `${site.zones.length} zones`, `${separateVoters.length} voters`];
  if (racks === 0 || site.hasOwnRacks === true) facts.push(racks === 0 ? 'no racks' : 'a rack for each broker');
  return [...facts, ...(silentNodes.length > 0 ? ["Kafka's script"] : [])].join(', ');
}

export function brokersIn(zone: readonly number[]): readonly number[] {
  return zone.filter((id) => id >= FIRST_BROKER_ID);
}

function drawSite(brokers: readonly number[], voters: readonly number[], random: Random): Site {
  const count = Math.min(brokers.length, pick(random, [2, 3, 3, 3, 3, 3, 4, 5]));
  // Some operators number the brokers zone by zone.
  const areInBlocks = chance(random, 0.5);
  const zoneAt = (at: number): number => (areInBlocks ? Math.floor((at * count) / brokers.length) : at % count);
  const zones = Array.from({ length: count }, (_, zone) => [
    ...voters.filter((_id, at) => at % count === zone),
    ...brokers.filter((_id, at) => zoneAt(at) === zone),
  ]);
  // Each broker leads one partition of a topic. Its followers are in other zones, as far as there are any.
  const replicas = zones.flatMap((zone) =>
    brokersIn(zone).map((leader) => {
      const afar = zones.filter((other) => other !== zone).map((other) => pick(random, brokersIn(other)));
      return [...new Set([leader, ...shuffled(random, afar), ...shuffled(random, brokers)])].slice(0, 3);
    }),
  );
  return {
    ...{ zones, replicas, balancedPorts: 'none', balancerDelayMs: 0, restartMs: 1_000, recoveryMs: 2_000 },
    distanceFactor: chance(random, 0.3) ? 10 : 1,
    firstActive: pick(random, voters),
  };
}

function drawFaults(kind: IncidentKind, site: Site, voters: readonly number[], random: Random): readonly Fault[] {
  const atMs = FIRST_FAULT_MS + random.nextInt(2_000);
  const durationMs = chance(random, 0.2) ? between(random, 2_000, 12_000) : between(random, 12_000, 40_000);
  const fault = (of: FaultKind, node: number): Fault => ({ kind: of, node, peer: 0, atMs, durationMs });
  const cut = (near: readonly number[], far: readonly number[]): Fault => {
    return { ...fault('cutSides', 0), sides: [near, far] };
  };
  const zones = shuffled(random, site.zones);
  const [zone = [], second = []] = zones;
  const cutOne = cut([pick(random, brokersIn(zone))], [site.firstActive]);
  const isolation = cut(zone, zones.slice(1).flat());
  switch (kind) {
    case 'cutZones':
      return [cut(zone, second)];
    case 'isolatedZone':
      return [isolation];
    case 'lostZone':
      return zone.map((node) => fault('lostMachine', node));
    case 'anyCut':
      return zones.flatMap((near, at) =>
        zones.slice(at + 1).flatMap((far) => (far === second || chance(random, 0.4) ? cut(near, far) : [])),
      );
    case 'cutBroker':
      return [cutOne];
    case 'shortCut':
      return [{ ...pick(random, [cutOne, isolation, cut(zone, second)]), durationMs: SHORT_CUT_MS }];
    case 'stoppedControllers':
      return voters.map((node) => fault(pick(random, ['crashedNode', 'lostMachine'] as const), node));
    case 'restartedControllers':
      return voters.map((node, at) => ({ ...fault('stoppedNode', node), atMs: atMs + 5_000 * at, durationMs: 2_000 }));
    case 'blockedProbes':
      return [fault('blockedProbes', 0)];
    case 'flappingLink': {
      const home = site.zones.find((one) => one.includes(site.firstActive)) ?? [];
      return flapping(chance(random, 0.5) ? cutOne : cut(home, zone === home ? second : zone), random);
    }
  }
}

function flapping(fault: Fault, random: Random): readonly Fault[] {
  const faults: Fault[] = [];
  for (let { atMs } = fault; atMs < fault.atMs + FLAPPING_MS; ) {
    const durationMs = between(random, 500, 8_000);
    faults.push({ ...fault, atMs, durationMs });
    atMs += durationMs + between(random, 500, 15_000);
  }
  return faults;
}
