/** Everything that a seed decides: separate controllers, brokers in zones, one incident, and maybe a hidden fault. */
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import type { ComparisonPlan } from '../comparison/plan.ts';
import { drawClients } from '../sickness/clients.ts';
import { type Fault, type FaultKind, FIRST_FAULT_MS, type Site } from '../sickness/plan.ts';
import { SHAPES, topicOf, withTransactions } from '../sickness/topics.ts';
import { between, chance, pick, shuffled } from '../world/random-streams.ts';

/** `anyCut` cuts each link between two zones by chance. `cutBroker` cuts one broker off from the active controller. */
const FAILURES = ['cutZones', 'isolatedZone', 'lostZone', 'anyCut', 'cutBroker'] as const;
/** After these, applications on Kafka go on as before. */
export const HARMLESS = [
  'shortCut',
  'shortPause',
  'stoppedControllers',
  'restartedControllers',
  'blockedProbes',
] as const;
/** `cutLargeRack` cuts most of the brokers off from the active controller, for less than a session. */
export const INCIDENTS = [...FAILURES, ...HARMLESS, 'flappingLink', 'cutLargeRack'] as const;
export type IncidentKind = (typeof INCIDENTS)[number];

/** On Kafka, these do no harm by themselves. They begin before the incident, and end long after it. */
export const HIDDEN_FAULTS = ['noNewConnections', 'closedStandby', 'maintenance'] as const;
export type HiddenFault = (typeof HIDDEN_FAULTS)[number];
/** `twoSites` has a further zone with only a voter, to break the tie. In `largeRack`, zone 0 has most brokers. */
type Layout = 'equal' | 'unequal' | 'twoSites' | 'largeRack';

const FIRST_BROKER_ID = 11;
/** A run with 200 brokers takes about a hundred times as long as one with six. */
const SIZES = { usual: [3, 4, 5, 6, 6, 6, 7, 8, 9, 12], large: 30, largeEvery: 20, huge: 200, hugeEvery: 250 };
const SHORT_CUT_MS = 2_000;
/** After a cut of some seconds, a connection that has missed one retry of TCP waits this long for the next. */
const RETRY_MS = 700;
const HIDDEN_MS = { before: 6_000, after: 40_000 };
const FLAPPING_MS = 600_000;

export interface ZonesPlan extends ComparisonPlan {
  readonly kind: IncidentKind;
  readonly separateVoters: readonly number[];
  readonly hidden: HiddenFault | null;
  readonly layout: Layout;
  /** True: the replicas of a partition are in different zones. False: they are placed at random. */
  readonly isSpread: boolean;
}

export function drawPlan(seed: number): ZonesPlan {
  const random = new SeededRandom(seed, 'zones');
  const isLarge = seed % SIZES.largeEvery === 0 || seed % SIZES.hugeEvery === 0;
  const size = isLarge ? (seed % SIZES.hugeEvery === 0 ? SIZES.huge : SIZES.large) : pick(random, SIZES.usual);
  const nodes = Array.from({ length: size }, (_, at) => FIRST_BROKER_ID + at);
  const separateVoters = chance(random, 0.3) ? [1, 2, 3, 4, 5] : [1, 2, 3];
  const racks = isLarge ? 'zones' : pick(random, ['zones', 'zones', 'zones', 'zones', 'none', 'own'] as const);
  const drawn = isLarge ? 'equal' : pick<Layout>(random, ['equal', 'equal', 'equal', 'unequal', 'twoSites']);
  const layout = seed % 25 === 12 ? 'largeRack' : drawn;
  const isSpread = isLarge || chance(random, 0.7);
  const zones = drawZones(layout, nodes, separateVoters, random);
  const candidates = separateVoters.filter((id) => layout !== 'largeRack' || zones[0]?.includes(id) !== true);
  const site = { ...drawSite(zones, isSpread, candidates, random), hasOwnRacks: racks === 'own' };
  const hidden = !isLarge && seed % 50 !== 7 && chance(random, 0.3) ? pick(random, HIDDEN_FAULTS) : null;
  const isFailure = isLarge || chance(random, hidden === null ? 0.8 : 0.5);
  const kinds: readonly IncidentKind[] = layout === 'largeRack' ? ['cutLargeRack'] : isFailure ? FAILURES : HARMLESS;
  const kind = seed % 50 === 7 ? 'flappingLink' : pick(random, kinds);
  const leadMs = hidden === null ? 0 : HIDDEN_MS.before;
  const faults = drawFaults(kind, site, separateVoters, random).map((one) => ({ ...one, atMs: one.atMs + leadMs }));
  const shareWithScript = isLarge ? 0 : pick(random, [0, 0, 0, 0, 0, 0, 0, 0, 0.5, 1]);
  const hasSingleReplicas = !isLarge && chance(random, 0.2);
  const hasElr = chance(random, 0.5);
  const silentNodes = nodes.filter(() => chance(random, shareWithScript));
  const incident = hidden === null ? faults : [drawHidden(hidden, faults, site, random), ...faults];
  const clients = drawClients(seed, nodes, layout === 'largeRack' || chance(random, 0.5));
  return {
    ...clients,
    seed,
    story: 'chaos',
    kind,
    hidden,
    layout,
    isSpread,
    nodes,
    separateVoters,
    site,
    endAfterMs: 0,
    firewalledNodes: [],
    busyTopics: [],
    racks: racks === 'none' ? 0 : zones.filter((zone) => brokersIn(zone).length > 0).length,
    hasElr,
    silentNodes,
    topics: withTransactions([
      ...(clients.topics.length > 0 ? clients.topics : [topicOf('idempotent', SHAPES[0])]),
      ...(hasSingleReplicas ? [topicOf(clients.topics[0]?.producers ?? 'idempotent', SHAPES[5])] : []),
    ]),
    incidents: [{ kind, faults: incident }],
  };
}

export function describePlan(plan: ZonesPlan): string {
  const { kind, hidden, layout, nodes, separateVoters, site, racks, silentNodes } = plan;
  const facts = [kind, `${nodes.length} brokers`, `${site.zones.length} zones`, `${separateVoters.length} voters`];
  if (hidden !== null) facts.push(`beside ${hidden}`);
  if (layout !== 'equal') facts.push(layout);
  if (!plan.isSpread) facts.push('any placement');
  if (racks === 0 || site.hasOwnRacks === true) facts.push(racks === 0 ? 'no racks' : 'a rack for each broker');
  if (silentNodes.length > 0) facts.push(`${silentNodes.length} with Kafka's script`);
  return facts.join(', ');
}

export function brokersIn(zone: readonly number[]): readonly number[] {
  return zone.filter((id) => id >= FIRST_BROKER_ID);
}

function drawZones(
  layout: Layout,
  brokers: readonly number[],
  voters: readonly number[],
  random: Random,
): Site['zones'] {
  const count = layout === 'twoSites' ? 2 : Math.min(brokers.length, pick(random, [2, 3, 3, 3, 3, 3, 4, 5]));
  // Some operators number the brokers zone by zone.
  const areInBlocks = chance(random, 0.5);
  const zoneAt = (at: number): number => {
    if (layout === 'largeRack') return 2 * at <= brokers.length ? 0 : 1 + ((brokers.length - 1 - at) % (count - 1));
    if (layout === 'unequal') return at < count ? at : pick(random, [0, 0, 1]);
    return areInBlocks ? Math.floor((at * count) / brokers.length) : at % count;
  };
  const zoneIndexes = brokers.map((_id, at) => zoneAt(at));
  const withVoters = layout === 'twoSites' ? count + 1 : count;
  return Array.from({ length: withVoters }, (_, zone) => [
    ...voters.filter((_id, at) => at % withVoters === zone),
    ...brokers.filter((_id, at) => zoneIndexes[at] === zone),
  ]);
}

/** Each broker leads one partition of a topic. `isSpread`: its followers are in other zones, if there are any. */
function drawSite(zones: Site['zones'], isSpread: boolean, voters: readonly number[], random: Random): Site {
  const racks = zones.map(brokersIn).filter((rack) => rack.length > 0);
  const replicas = racks.flatMap((rack) =>
    rack.map((leader) => {
      const afar = isSpread ? racks.filter((other) => other !== rack).map((other) => pick(random, other)) : [];
      return [...new Set([leader, ...shuffled(random, afar), ...shuffled(random, racks.flat())])].slice(0, 3);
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
  const broker = pick(random, brokersIn(zones.flat()));
  const cutOne = cut([broker], [site.firstActive]);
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
    case 'cutLargeRack': {
      const [rack = [], ...others] = site.zones;
      const cutMs = between(random, 4_000, 6_000);
      const late = (of: FaultKind, node: number): Fault => ({ ...fault(of, node), durationMs: cutMs + RETRY_MS });
      const reports = brokersIn(rack).map((node) => late('lateReports', node));
      return [
        { ...cut(rack, others.flat()), durationMs: cutMs },
        late('lateFetch', pick(random, brokersIn(rack))),
        ...reports,
      ];
    }
    case 'shortCut':
      return [{ ...pick(random, [cutOne, isolation, cut(zone, second)]), durationMs: SHORT_CUT_MS }];
    case 'shortPause':
      return [{ ...fault('frozenBroker', broker), durationMs: SHORT_CUT_MS }];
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

function drawHidden(kind: HiddenFault, incident: readonly Fault[], site: Site, random: Random): Fault {
  const atMs = FIRST_FAULT_MS;
  const endMs = Math.max(...incident.map((fault) => fault.atMs + fault.durationMs)) + HIDDEN_MS.after;
  const hosts = site.zones.flat();
  const paused = incident.find((fault) => fault.kind === 'frozenBroker')?.node;
  const node = (kind === 'noNewConnections' ? paused : undefined) ?? pick(random, brokersIn(hosts));
  const common = { node, peer: 0, atMs, durationMs: endMs - atMs };
  if (kind !== 'closedStandby') return { ...common, kind: kind === 'maintenance' ? 'stoppedNode' : kind };
  const standbys = hosts.filter((id) => id < FIRST_BROKER_ID && id !== site.firstActive);
  return { ...common, kind: 'cutSides', sides: [[node], [pick(random, standbys)]] };
}

function flapping(fault: Fault, random: Random): readonly Fault[] {
  const faults: Fault[] = [];
  for (let { atMs } = fault; atMs < fault.atMs + FLAPPING_MS;) {
    const durationMs = between(random, 500, 8_000);
    faults.push({ ...fault, atMs, durationMs });
    atMs += durationMs + between(random, 500, 15_000);
  }
  return faults;
}
