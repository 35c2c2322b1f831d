/** What can happen in a twin run. */
import type { Controllers } from '../../../bench/options.ts';
import { NODE_IDS, type NodeId } from '../addresses.ts';
import type { FileSystem } from '../disk.ts';
import type { Failure } from '../failure.ts';
import type { KafkaNodes } from '../kafka-nodes.ts';
import { type Layout, LISTENER_PORTS } from '../node-properties.ts';
import type { Clients } from './clients.ts';
import { BULK, FULL, HEAVY, LARGE, LOSSLESS, type Load, WIDE } from './loads.ts';

export const ROLES = ['follower', 'active'] as const;
export type Role = (typeof ROLES)[number];

/** Where a case happens. */
export interface Target {
  readonly controllers: Controllers;
  readonly layout: Layout;
  /** The node of the broker that fails. */
  readonly node: NodeId;
  /** Another broker's node. Its controller, if it has one, is a follower. */
  readonly peer: NodeId;
  /** The node of the controller that fails. On combined nodes, it is the same as `node`. */
  readonly voter: NodeId;
}

/** What an operator works with. */
export interface Stage {
  readonly nodes: KafkaNodes;
  readonly clients: Clients;
  /** The brokers, with the active controller's last. */
  readonly order: readonly NodeId[];
  /** The path of `quorate` on the nodes. */
  readonly program: string;
  readonly untilWhole: () => Promise<void>;
}

export type Procedure = (stage: Stage) => Promise<void>;

/** What a case needs of its cluster. Cases with the same needs share one. */
export interface Setup {
  /** More lines for each server.properties. */
  readonly settings: readonly string[];
  /** Of Java's producers and consumers. The applications on librdkafka then run only if they have settings too. */
  readonly javaSettings: readonly string[];
  readonly librdkafkaSettings: readonly string[];
  /** All listeners use SASL over TLS. */
  readonly isSecured: boolean;
  /** Brokers log in to each other with SCRAM. */
  readonly hasReplicaLogin: boolean;
  /** The brokers 1 to 3 are the coordinators. Otherwise the controller chooses, so the twins may differ. */
  readonly hasFixedCoordinators: boolean;
  /** The nodes begin with an old release of this program. Each run then gets a new cluster. */
  readonly outdated: 'kafka' | 'quorate' | null;
  /** Each has a replica on each broker. */
  readonly idlePartitions: number;
  /** The size of each log of a coordinator. */
  readonly oldLogMiB: number;
  /** The steady loads send so many times as rarely. */
  readonly slower: number;
  /** They run all the time, like the steady loads. */
  readonly moreLoads: readonly Load[];
  /** The file system of disks whose devices can hang; null: they cannot. */
  readonly device: FileSystem | null;
  /** Between two nodes. */
  readonly roundTripMs: number;
  readonly hasLoadBalancers: boolean;
}

/** What Quorate must reach in a case. `goals.ts` says how each is measured. */
export interface Goals {
  /** The wait of the slowest application, without the return of the leaderships. */
  readonly waitMs?: number;
  /** The same with that return. */
  readonly wholeWaitMs?: number;
  /** By how much the first wait may be longer than on Kafka. */
  readonly overKafkaMs?: number;
  /** The first wait as a share of Kafka's. */
  readonly waitPercent?: number;
  /** The latency of the case's own load as a share of that on Kafka. */
  readonly loadMeanPercent?: number;
  readonly loadP99Percent?: number;
  /** From the mend until all replicas are in sync. */
  readonly inSyncMs?: number;
  readonly fencings?: number;
  /** Messages with any `acks`. */
  readonly lost?: number;
  /** The lost messages with acks=1 as a share of Kafka's. */
  readonly lostAcks1Percent?: number;
}

/** A fault that does no harm on Kafka's controllers while nothing else happens. */
export interface HiddenFault {
  readonly title: string;
  readonly failures?: (target: Target) => readonly Failure[];
  /** Begins or ends a fault that is stored in the cluster. */
  readonly store?: (clients: Clients, isFaulty: boolean) => Promise<unknown>;
}

export interface Case extends Partial<Setup> {
  readonly name: string;
  readonly title: string;
  /** The time until the mend. */
  readonly lengthMs: number;
  readonly failures?: (target: Target) => readonly Failure[];
  /** It begins before the failures, and is mended after them. */
  readonly hiddenFault?: HiddenFault;
  /** What an operator does. The case lasts until that is done. */
  readonly procedure?: Readonly<Record<Controllers, Procedure>>;
  /** The large cluster that it needs. */
  readonly size?: 'racks' | 'much-data';
  /** What happens to the stored data of the node until the mend. */
  readonly incident?: 'recovery' | 'replacement' | 'reading';
  /** It runs until the mend, beside the steady loads. */
  readonly load?: Load;
  /** That load begins this long before the failure. Default: 0. */
  readonly loadAheadMs?: number;
  /** The failure is mended before its time, once all applications are prompt again. */
  readonly endsEarly?: boolean;
  /** All runs hit the same node, so that the other JVMs stay warm. Default: the nodes take turns. */
  readonly keepsVictim?: boolean;
  /** Before the failure, the JVMs of the other brokers pause for this long, one after the other. */
  readonly earlierPausesMs?: number;
  /** The failure begins with a pause of the JVM. */
  readonly firstPauseMs?: number;
  /** The role of the controller that fails. Default: the seed decides. */
  readonly role?: Role;
  /** Each broker has the only replica of a partition. */
  readonly hasSingleReplicas?: boolean;
  /** Each disk writes its dirty pages at this interval, as Linux does by default. */
  readonly writebackMs?: number;
  /** The case is drawn. Each run is compared with one on Kafka, and an application may wait this much longer. */
  readonly drawnMarginMs?: number;
  /** Nothing fails, so no more leaderships may move than on Kafka. */
  readonly isOnlyLoad?: boolean;
  /** On combined nodes, Kafka has no such process, so nothing fails there. Quorate's producers may wait this long. */
  readonly unmatchedWaitMs?: number;
  /** They hold for all producers. */
  readonly goals?: Goals;
  /** They hold where all producers are idempotent, or all topics are in `quorate.early.failover.topics`. */
  readonly earlyGoals?: Goals;
  /** They hold everywhere else. There Quorate does not act before Kafka would. */
  readonly lateGoals?: Goals;
}

/** Longer than a session, so that Kafka's controllers act too. */
export const LASTING_MS = 12_000;
const LASTING = { lengthMs: LASTING_MS, endsEarly: true } as const;
const FATAL = { ...LASTING, keepsVictim: true } as const;
/** What the manual advises for a lost machine. */
export const SHORT_TIMEOUTS: Pick<Setup, 'javaSettings' | 'librdkafkaSettings'> = {
  javaSettings: ['request.timeout.ms=1500', 'socket.connection.setup.timeout.ms=2000'],
  librdkafkaSettings: ['socket.timeout.ms=1500', 'socket.connection.setup.timeout.ms=2000'],
};
const SIDELINING = { ...LASTING, earlyGoals: { waitMs: 5_000 } } as const;
export const AS_ON_KAFKA: Goals = { waitPercent: 110 };
/** As a share of Kafka's figure. */
export const LESS_PERCENT = 99;
const NO_GOALS = { earlyGoals: {}, lateGoals: {} } as const;
const ONE_THREAD = ['num.io.threads=1'];

export const frozenJvm = ({ node }: Target): readonly Failure[] => [{ kind: 'frozen-jvm', node }];

const hungDisk = ({ node }: Target): readonly Failure[] => [{ kind: 'hung-disk', node }];

/** They end before a broker is sick. */
const SHORT_STOPS = [1, 2, 2.5].flatMap((seconds): readonly Case[] => {
  const stop = { lengthMs: seconds * 1000, goals: { overKafkaMs: 300, fencings: 0, lost: 0 } };
  return [
    { ...stop, name: `pause-${seconds}`, title: `a JVM pauses for ${seconds} s`, failures: frozenJvm },
    { ...stop, name: `disk-pause-${seconds}`, title: `a disk stops for ${seconds} s`, failures: hungDisk },
  ];
});

const HANGS: readonly Case[] = [
  {
    name: 'frozen-jvm',
    title: 'a JVM is frozen',
    ...LASTING,
    lengthMs: 14_000,
    role: 'follower',
    failures: frozenJvm,
    earlyGoals: { waitMs: 6_000 },
    lateGoals: { waitPercent: LESS_PERCENT, lostAcks1Percent: 10 },
  },
  { name: 'hung-disk', title: 'a file system is frozen', ...SIDELINING, role: 'follower', failures: hungDisk },
];

const NETWORK_FAILURES: readonly Case[] = [
  blockedPort('replica-port', 'replicas', LISTENER_PORTS.REPLICAS),
  { ...blockedPort('client-port', 'clients', LISTENER_PORTS.CLIENTS), earlyGoals: {} },
  {
    name: 'cut-link',
    title: 'the link between two brokers is cut',
    ...SIDELINING,
    // `zone-link-active` cuts a link of the active controller.
    role: 'follower',
    failures: ({ node, peer }) => [{ kind: 'cut-link', node, peer }],
  },
];

const SERVER_FAILURES: readonly Case[] = [
  {
    name: 'paused-server',
    title: "a controller's process is paused",
    lengthMs: LASTING_MS,
    failures: ({ controllers, layout, voter }) =>
      controllers === 'kafka' && layout === 'combined' ? [] : [{ kind: 'frozen-program', node: voter }],
    unmatchedWaitMs: 3000,
  },
  {
    name: 'killed-server',
    title: "a controller's process is killed",
    lengthMs: LASTING_MS,
    failures: ({ voter }) => [{ kind: 'killed-program', node: voter }],
  },
];

const LOST_MACHINE: Case = {
  name: 'lost-machine',
  title: 'a machine is lost',
  ...FATAL,
  failures: ({ node }) => [{ kind: 'lost-machine', node }],
};

export const CASES: readonly Case[] = [
  ...SHORT_STOPS,
  { name: 'pause-5', title: 'a JVM pauses for 5 s', lengthMs: 5_000, failures: frozenJvm },
  ...HANGS,
  ...variants(HANGS, 'active', "on the active controller's node", { role: 'active', ...NO_GOALS }),
  ...variants(HANGS, 'single', 'beside a topic with one replica', { hasSingleReplicas: true }),
  ...variants(HANGS, 'after-pauses', 'after pauses of the two other brokers', { earlierPausesMs: 4000 }),
  ...variants(HANGS, 'wide', 'at 5,000 messages a second on 300 partitions', {
    moreLoads: [WIDE],
    slower: 3,
    ...NO_GOALS,
  }),
  ...NETWORK_FAILURES,
  ...variants([...HANGS, ...NETWORK_FAILURES], 'lossless', 'beside a lossless topic', { load: LOSSLESS }),
  LOST_MACHINE,
  ...variants([LOST_MACHINE], 'tuned', 'and the clients have short timeouts', {
    ...SHORT_TIMEOUTS,
    earlyGoals: { waitMs: 5_000 },
  }),
  {
    name: 'lost-packets',
    title: "a tenth of a node's packets is lost",
    lengthMs: LASTING_MS,
    failures: ({ node }) => [{ kind: 'lost-packets', node, percent: 10 }],
    goals: AS_ON_KAFKA,
  },
  {
    name: 'slow-link',
    title: "a node's link carries 200 kbit a second",
    lengthMs: LASTING_MS,
    failures: ({ node }) => [{ kind: 'slow-link', node, kilobitsPerSecond: 200 }],
    goals: { waitPercent: 105 },
  },
  {
    name: 'slow-tls',
    title: 'with TLS, a JVM gets a tenth of a processor, and first pauses for 10 s',
    lengthMs: 25_000,
    failures: ({ node }) => [{ kind: 'slow-jvm', node, processors: 0.1 }],
    firstPauseMs: 10_000,
    isSecured: true,
  },
  {
    name: 'full-disk',
    title: 'a disk is full',
    lengthMs: LASTING_MS,
    failures: ({ node }) => [{ kind: 'full-disk', node }],
  },
  {
    name: 'crash',
    title: 'a JVM is killed',
    ...FATAL,
    failures: ({ node }) => [{ kind: 'killed-jvm', node }],
    goals: { waitMs: 3_000 },
  },
  {
    name: 'killed-node',
    title: 'all processes of a node are killed',
    ...FATAL,
    failures: ({ node }) => [{ kind: 'killed-node', node }],
  },
  {
    name: 'restart',
    title: 'a node is stopped in order, and started again',
    lengthMs: 1000,
    failures: ({ node }) => [{ kind: 'stopped-node', node }],
  },
  {
    name: 'cpu-limit',
    title: 'a node gets a twentieth of a processor',
    lengthMs: LASTING_MS,
    failures: ({ node }) => [{ kind: 'cpu-limit', node, processors: 0.05 }],
  },
  ...SERVER_FAILURES.flatMap((one): readonly Case[] => [
    { ...one, role: 'follower' },
    { ...one, name: `${one.name}-active`, title: one.title.replace(/^a /, 'the active '), role: 'active' },
  ]),
  {
    name: 'busy-broker',
    title: 'one broker is overloaded',
    isOnlyLoad: true,
    lengthMs: LASTING_MS,
    load: HEAVY,
    settings: ONE_THREAD,
    goals: AS_ON_KAFKA,
  },
  {
    name: 'overload',
    title: 'all brokers are overloaded',
    isOnlyLoad: true,
    lengthMs: LASTING_MS,
    load: { ...HEAVY, leaders: 'all' },
    settings: ONE_THREAD,
  },
  {
    name: 'full-load',
    title: 'producers write as fast as they can',
    isOnlyLoad: true,
    lengthMs: LASTING_MS,
    load: FULL,
  },
  {
    name: 'slow-followers',
    title: 'followers fetch less than their leader takes',
    isOnlyLoad: true,
    // A leader drops a follower from the ISR after 30 to 45 s.
    lengthMs: 52_000,
    load: BULK,
    // Every fetch waits, so followers get at most 40 kB a second. The default wait would make all applications late.
    settings: ['replica.fetch.max.bytes=2048', 'replica.fetch.min.bytes=100000', 'replica.fetch.wait.max.ms=50'],
  },
  {
    name: 'busy-disks',
    title: 'all disks are capped at 20 MiB a second, and a third busy',
    isOnlyLoad: true,
    lengthMs: 65_000,
    failures: () => NODE_IDS.map((node) => ({ kind: 'capped-disk', node, bytesPerSecond: 20 * 2 ** 20 })),
    load: LARGE,
    writebackMs: 30_000,
    goals: { loadMeanPercent: 120, loadP99Percent: 120, fencings: 0 },
  },
];

export function variants(
  cases: readonly Case[],
  suffix: string,
  remark: string,
  changes: Partial<Case>,
): readonly Case[] {
  return cases.map((one) => ({ ...one, ...changes, name: `${one.name}-${suffix}`, title: `${one.title}, ${remark}` }));
}

function blockedPort(name: string, users: string, port: number): Case {
  return {
    name,
    title: `the port for ${users} is blocked`,
    ...SIDELINING,
    failures: ({ node }) => [{ kind: 'blocked-port', node, port }],
  };
}
