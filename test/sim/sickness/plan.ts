/** Everything that a seed decides before a run: the cluster, its topics, and what happens to it when. */
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import { between, chance, pick, shuffled } from '../world/random-streams.ts';
import { drawClients, type GatePlan, isPair } from './clients.ts';
import { type PlannedTopic, SHAPES, topicOf, withTransactions } from './topics.ts';

export const VOTERS: readonly number[] = [1, 2, 3];
export const SESSION_MS = 9_000;
/** By then the cluster is whole, and the nodes have probed each other. */
export const FIRST_FAULT_MS = 10_000;

/**
 * Failures after which a broker runs, or seems to, but does not work. `hungDisk` spares the disk with the metadata, and
 * `hungDisks` does not.
 */
export const SICKNESSES = [
  'hungDisk',
  'hungDisks',
  'slowDisk',
  'blockedPort',
  'cutLink',
  'slowLink',
  'frozenBroker',
  'lostMachine',
] as const;
/** In a hiccup, these end just too soon to count, even if TCP retries late. In a pause, they last up to 5 s. */
const STALLS = ['hungDisk', 'hungDisks', 'frozenBroker', 'pausedMachine', 'noNetwork'] as const;
/**
 * Nothing fails. `longQueue` and `longCollections` hit whichever broker leads the first partition: its requests wait
 * for seconds, or its JVM pauses again and again. `slowFollowers` copy less than a producer with acks=1 writes. On a
 * `busyDisk`, flushes and some writes wait for seconds.
 */
export const LOADS = ['longQueue', 'longCollections', 'slowFollowers', 'busyDisk'] as const;
/**
 * The device of all directories hangs. Reads of logs and the broker's requests hang too, while its heartbeats go on. On
 * XFS, the node's appends still succeed, so only its flushes show the hang.
 */
export const HUNG_DEVICES = ['hungExt4', 'hungXfs'] as const;
/** With `resetNetwork`, a firewall resets and refuses all connections of a node, so its living broker looks crashed. */
const CRASHES = ['crashedBroker', 'crashedNode', 'resetNetwork'] as const;
/** What an operator does. A demotion ends with a promotion. */
const OPERATIONS = ['handOver', 'demotion', 'promotion', 'moveJob'] as const;

export type FaultKind =
  | (typeof SICKNESSES | typeof STALLS | typeof LOADS | typeof CRASHES | typeof OPERATIONS)[number]
  | (typeof HUNG_DEVICES)[number]
  | 'blockedClientPort'
  /** The device writes a large cache back. Appends work, but no flush of the controller or the broker ends. */
  | 'writeback'
  /** The queue of the active controller's link grows, until the other brokers' requests time out while they connect. */
  | 'congestion'
  /** No packet passes between the two `sides`. */
  | 'cutSides'
  /** After a cut, the broker's connection for metadata still waits for TCP's next retry. */
  | 'lateFetch'
  /** The same for its heartbeats, and for its node's reports. */
  | 'lateReports'
  /** A firewall keeps the controllers without a broker from the ports of all brokers. */
  | 'blockedProbes'
  /** A firewall drops new connections to the broker's ports, and the old ones work. */
  | 'noNewConnections'
  /** In order, as by SIGTERM. */
  | 'stoppedNode'
  /** Of all nodes. */
  | 'overload';

export interface Fault {
  readonly kind: FaultKind;
  readonly node: number;
  /** Another node: the other end of a cut link. */
  readonly peer: number;
  /** Only for `cutSides`. */
  readonly sides?: readonly [readonly number[], readonly number[]];
  readonly atMs: number;
  readonly durationMs: number;
}

/** What happens in a run. Each story has invariants of its own (`invariants.ts`). */
export type Story = 'hiccups' | 'overload' | 'load' | 'pause' | 'oneSick' | 'chaos' | 'slowControllers';

/** Where a cluster runs. It also fixes what would otherwise be left to chance, so that two runs can be compared. */
export interface Site {
  /** The nodes of each zone. A zone is a rack to the brokers. */
  readonly zones: readonly (readonly number[])[];
  /** True: each broker has a rack of its own instead. */
  readonly hasOwnRacks?: boolean;
  /** A message between two zones takes so many times as long as one within a zone. */
  readonly distanceFactor: number;
  /** Which ports of each broker the others reach only through a load balancer. */
  readonly balancedPorts: 'none' | 'clients' | 'all';
  /** A load balancer follows the readiness of its broker after this time. */
  readonly balancerDelayMs: number;
  /** The active controller at the first fault. */
  readonly firstActive: number;
  /** The replicas of each partition of a topic. A topic with fewer replicas takes the first ones. */
  readonly replicas: readonly (readonly number[])[];
  /** From the end of a broker's process to the start of the next, and then to its recovered logs. */
  readonly restartMs: number;
  readonly recoveryMs: number;
}

export interface Plan extends GatePlan {
  readonly seed: number;
  readonly story: Story;
  /** Each has a broker. Without `separateVoters`, the first three also have a controller. */
  readonly nodes: readonly number[];
  /** More nodes, which have only a controller. Their ids begin with 1. */
  readonly separateVoters?: readonly number[];
  /** The nodes are spread over this many racks; 0: they have none. */
  readonly racks: number;
  readonly mode: 'on' | 'reportOnly' | 'off';
  /** The setting; 0: the default. */
  readonly endAfterMs: number;
  readonly hasElr: boolean;
  /** Nodes that send no reports, as those that run with Kafka's script. */
  readonly silentNodes: readonly number[];
  /** Nodes whose probes of other brokers a firewall has always refused. */
  readonly firewalledNodes: readonly number[];
  readonly topics: readonly PlannedTopic[];
  readonly faults: readonly Fault[];
  /** If there are any, ten partitions count as many: these topics go first, and the others in steps. */
  readonly busyTopics: readonly string[];
  /** Only the plans of `../comparison` have one. */
  readonly site?: Site;
}

const UNCLEAN_TOPIC: PlannedTopic = { ...topicOf('idempotent', SHAPES[3]), name: 'unclean-r2m1', isUnclean: true };

export function drawPlan(seed: number): Plan {
  const random = new SeededRandom(seed, 'sickness');
  const drawn = pick<Story>(random, [
    'hiccups',
    'overload',
    'load',
    'load',
    'pause',
    'oneSick',
    'oneSick',
    'oneSick',
    'chaos',
    'chaos',
  ]);
  const story = seed % 25 === 14 ? 'slowControllers' : drawn;
  const nodes = Array.from({ length: pick(random, [3, 3, 3, 4, 6, 12]) }, (_, index) => index + 1);
  const isOdd = chance(random, 0.5);
  const shapes = SHAPES.filter((_, index) => index === 0 || (isOdd && chance(random, 0.4)));
  const some = (): readonly number[] => (story !== 'oneSick' && chance(random, 0.2) ? [pick(random, nodes)] : []);
  const clients = drawClients(seed, nodes, story === 'load' || story === 'pause' || chance(random, 0.5));
  const plan: Plan = {
    ...clients,
    seed,
    story,
    nodes,
    racks: 0,
    mode: story === 'chaos' && chance(random, 0.25) ? pick(random, ['reportOnly', 'off'] as const) : 'on',
    endAfterMs: (story === 'oneSick' || story === 'chaos') && chance(random, 0.3) ? 6_000 : 0,
    hasElr: chance(random, 0.5),
    silentNodes: story === 'load' && chance(random, 0.3) ? nodes : some(),
    firewalledNodes: some(),
    topics: withTransactions([
      ...shapes.map((shape) => topicOf('idempotent', shape)),
      ...clients.topics,
      ...(story === 'chaos' && seed % 2 === 1 ? [UNCLEAN_TOPIC] : []),
    ]),
    faults: drawFaults(story, nodes, random),
    busyTopics: [],
  };
  if (story === 'slowControllers') return { ...plan, mode: pick(random, ['on', 'off'] as const), silentNodes: [] };
  // A pair would close the gate, and then no short fault takes a broker out.
  if (story === 'chaos' && seed % 20 === 13)
    return { ...plan, topics: plan.topics.filter((topic) => !isPair(topic)), faults: drawRelapses(nodes, random) };
  // The other stories have time limits that leave no room for a head start.
  if (story !== 'chaos' || !chance(random, 0.3)) return plan;
  const more = [1, 2, 3].map((number) => ({ ...topicOf('idempotent', SHAPES[0]), name: `more-${number}` }));
  const topics = [...plan.topics, ...more];
  return { ...plan, topics, busyTopics: shuffled(random, topics).map(({ name }) => name) };
}

/** In some runs, Linux lets a few writes through to a hung device with XFS. */
export function throttlesWrites({ seed }: Plan): boolean {
  return seed % 8 === 5;
}

export function votersOf({ separateVoters }: Pick<Plan, 'separateVoters'>): readonly number[] {
  return separateVoters ?? VOTERS;
}

/** All nodes, with or without a broker. */
export function hostsOf({ separateVoters = [], nodes }: Plan): readonly number[] {
  return [...separateVoters, ...nodes];
}

export function rackOf({ site, racks }: Plan, id: number): string | null {
  if (racks === 0) return null;
  if (site === undefined) return `rack-${id % racks}`;
  return site.hasOwnRacks === true ? `rack-${id}` : `zone-${zoneOf(site, id)}`;
}

/** The index of the node's zone. */
export function zoneOf({ zones }: Site, node: number): number {
  return zones.findIndex((zone) => zone.includes(node));
}

/** The same fault hits one broker three times, each time soon after its return. */
function drawRelapses(nodes: readonly number[], random: Random): readonly Fault[] {
  const kind = pick(random, ['blockedPort', 'cutLink', 'frozenBroker', 'hungDisk'] as const);
  const [node = 0, peer = 0] = shuffled(random, nodes);
  return [0, 25_000, 75_000].map((afterMs) => {
    return { kind, node, peer, atMs: FIRST_FAULT_MS + afterMs, durationMs: between(random, 5_000, 8_000) };
  });
}

function drawFaults(story: Story, nodes: readonly number[], random: Random): readonly Fault[] {
  const fault = (kind: FaultKind, afterMs: number, durationMs: number): Fault => {
    // Half of the faults hit a voter's node, also in a large cluster.
    const [node = 0, peer = 0] = shuffled(random, chance(random, 0.5) ? VOTERS : nodes);
    return { kind, node, peer, atMs: FIRST_FAULT_MS + afterMs, durationMs };
  };
  const series = (count: number, draw: (index: number) => Fault): Fault[] =>
    Array.from({ length: count }, (_, index) => draw(index));
  switch (story) {
    case 'hiccups':
      return series(6, (index) => {
        const kind = pick(random, STALLS);
        const isUnreachable = kind === 'pausedMachine' || kind === 'noNetwork';
        return fault(kind, 4_500 * index + random.nextInt(500), isUnreachable ? 1_300 : 2_500);
      });
    case 'overload': {
      const kinds = ['hungDisk', 'frozenBroker', 'pausedMachine'] as const;
      const stalls = nodes.flatMap((node) =>
        series(3, (index) => {
          const afterMs = 1_000 + 9_000 * index + random.nextInt(3_000);
          return { ...fault(pick(random, kinds), afterMs, between(random, 300, 4_500)), node };
        }),
      );
      return [fault('overload', 0, 27_000), ...stalls];
    }
    case 'load':
      return [fault(pick(random, LOADS), random.nextInt(2_000), 45_000)];
    case 'pause':
      return series(3, (index) =>
        fault(
          pick(random, STALLS),
          12_000 * index + random.nextInt(2_000),
          pick(random, [5_000, between(random, 2_000, 4_000)]),
        ),
      );
    case 'oneSick': {
      const one = fault(pick(random, SICKNESSES), random.nextInt(2_000), between(random, 20_000, 50_000));
      return [one.kind === 'hungDisks' ? { ...one, kind: pick(random, [one.kind, ...HUNG_DEVICES]) } : one];
    }
    case 'slowControllers':
      if (chance(random, 0.3)) return [fault('congestion', 0, between(random, 15_000, 25_000))];
      return [0, 30_000].flatMap((roundMs) => [
        ...VOTERS.filter(() => chance(random, 0.7)).map((node) => ({
          ...fault('writeback', roundMs + random.nextInt(8_000), between(random, 3_000, 15_000)),
          node,
        })),
        fault('handOver', roundMs + random.nextInt(8_000), 0),
      ]);
    case 'chaos':
      return series(between(random, 2, 10), () => {
        const kinds = pick<readonly FaultKind[]>(random, [SICKNESSES, SICKNESSES, STALLS, CRASHES, OPERATIONS]);
        const durationMs = pick(random, [between(random, 500, 4_000), between(random, 4_000, 40_000)]);
        return fault(pick(random, kinds), random.nextInt(30_000), durationMs);
      });
  }
}
