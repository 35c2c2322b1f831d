/**
 * A scenario: everything that is decided before a run begins. It is plain data. Without one fault or operation, all
 * others stay the same, so a failing scenario can be shrunk, saved as JSON and repeated.
 *
 * The schemas define the types. Each setting has a default. Fields that are added later also need a default, with the
 * previous behaviour, so that saved scenarios do not change.
 */
import { z } from 'zod';
import { ASKED, adminOpSchemas } from './admin-op-schema.ts';
import { faultSchema } from './fault-schema.ts';
import { ms, node, place, timed, whole } from './schema-parts.ts';

/** Node ids of the simulated world. */
export const FIRST_BROKER_ID = 101;
export const CLIENT_ID = 201;
export const UNKNOWN_NODE_ID = 211;
export const TWIN_ID = 212;
export const SECOND_BROKER_ID = 213;
export const OBSERVER_ID = 221;
/** The id of an outside client that is valid except that it is not a voter. */
export const OUTSIDER_ID = 99;
export const KAFKA_OBSERVER_ID = 222;
/** Hosts of processes on copied directories, one per copy. */
export const FIRST_COPY_ID = 301;
/**
 * Prefix of topics that several operations create and delete. Other topics are created once and deleted at most once.
 */
export const SHARED_NAME = 'shared-';
/** In faults, this stands for the leader at that time. */
export const LEADER = 0;

const configSchema = z.strictObject({
  /** The number of voters. Their ids are 1, 2, …. */
  voters: whole.min(1).max(99).default(3),
  /** The number of observers that may become voters. Their ids follow those of the voters. */
  joiners: whole.max(9).default(0),
  /** Observers ask to become voters by themselves. */
  autoJoin: z.boolean().default(false),
  /** The number of brokers. Their ids are 101, 102, …. */
  brokers: whole.max(99).default(2),
  /** The first broker has id 0 instead. Faults with this id still affect the leader of the quorum. */
  zeroBroker: z.boolean().default(false),
  /** Whether voters are formatted with each other's directory ids. */
  knownDirectories: z.boolean().default(true),
  /** The cluster is formatted with eligible leader replicas. */
  elr: z.boolean().default(false),
  /** The metadata.version at which the cluster is formatted. */
  metadataVersion: whole.default(21),
  /** Controllers that run the former release, from their start number `first` to `last`. */
  formerStarts: z.array(z.strictObject({ node, first: whole, last: whole })).default([]),
  /** Controllers that start later. */
  lateStarts: z.array(z.strictObject({ node, afterMs: ms })).default([]),
  /**
   * Brokers have a second log directory from their second start on; older replicas are in the first. With two from the
   * beginning, no replica's directory would be known: that needs a broker with a single one when the replica is placed.
   */
  secondDirectories: z.boolean().default(false),
  /** Brokers request producer ids, and report the directories of their replicas. */
  errands: z.boolean().default(false),
  /** Outsiders send any position to the controllers at any time. */
  outsiders: z.boolean().default(false),
  /** A Kafka broker follows the log. */
  kafkaObserver: z.boolean().default(false),
  /** That broker often restarts with a log that ends at a boundary of the leader's log. */
  kafkaAtBoundaries: z.boolean().default(false),
  /** Operations go through the logic of AdminClient. */
  throughAdminClient: z.boolean().default(false),
  /** Reads are confirmed by a round of the quorum, so that oracle C4 can require it. */
  readsAreProven: z.boolean().default(false),
  /** Operations and faults happen before this time. Then faults stop. */
  activeMs: ms.default(20_000),
  /** Controllers that are healed in the second phase. The others stay as they are. */
  core: z.array(node).default([1, 2, 3]),
  timers: z
    .strictObject({
      fetchTimeoutMs: ms.default(400),
      electionTimeoutMs: ms.default(150),
      noOpIntervalMs: ms.default(0),
      commandTimeoutMs: ms.default(2000),
      brokerSessionTimeoutMs: ms.default(3000),
      /** How often partitions get their preferred leaders back; 0: never. */
      leaderImbalanceMs: ms.default(0),
    })
    .prefault({}),
  limits: z
    .strictObject({
      maxBatchBytes: whole.default(1024 * 1024),
      maxFetchBytes: whole.default(1024 * 1024),
      segmentBytes: whole.default(1024 * 1024),
      preallocateBytes: whole.default(16 * 1024),
      tailCacheBytes: whole.default(256 * 1024),
      /** The number of maximum-size batches that may be uncommitted. */
      maxUncommittedBatches: whole.min(1).default(16),
      /** The limit of waiting commands, and of waiting heartbeats, at the active controller. */
      maxWaitingCommands: whole.min(1).default(10_000),
      /** New followers that would need more log than this get a snapshot. */
      snapshotLogOffsets: whole.default(50_000),
      /** A snapshot is taken after this many records, or after this time. */
      snapshotRecords: whole.min(1).default(1_000_000_000),
      snapshotMs: ms.min(1).default(3_600_000),
      /** How much log is kept below a snapshot. */
      retentionBytes: whole.default(1024 * 1024 * 1024),
      /** Offsets between two hashes of the state. With the default, no run has any. */
      stateHashRecords: whole.min(1).default(2 ** 20),
      /** Maximum size of a message to followers of the metadata: batches, or a piece of a snapshot. */
      followMessageBytes: whole.min(1).default(256 * 1024),
    })
    .prefault({}),
  moveJobs: z
    .strictObject({
      /** A move is given up when it has waited this long for a broker or a leader. */
      waitTimeoutMs: whole.min(1).default(300_000),
      maxMovesPerBroker: whole.min(1).default(5),
      /** null: the controllers' healing is off. */
      healingDelayMs: whole.min(1).nullable().default(null),
      healingBytesPerSecond: whole.default(0),
    })
    .prefault({}),
  network: z
    .strictObject({
      delayMs: ms.default(0.2),
      longestDelayMs: ms.default(2),
      keepAliveMs: ms.default(1000),
      connectTimeoutMs: ms.default(300),
    })
    .prefault({}),
  disk: z.strictObject({ writeMs: ms.default(0.02), flushMs: ms.default(0.1), readMs: ms.default(0.05) }).prefault({}),
  /** Maximum duration of a driver's turn. */
  turnMs: ms.default(0),
  /** One controller's random numbers, such as election timeouts, are always low or always high; null: no controller. */
  luck: z.strictObject({ node, isGood: z.boolean() }).nullable().default(null),
  /** One entry per controller, in order of id. Missing entries mean exact clocks. */
  clocks: z
    .array(z.strictObject({ rate: z.number().positive().default(1), wallOffsetMs: z.number().default(0) }))
    .default([]),
});

const topicShape = {
  partitions: whole,
  replicationFactor: whole,
  /** 0: not set. */
  minInsyncReplicas: whole.default(0),
  /** Allow leaders from outside the ISR. */
  unclean: z.boolean().default(false),
};

/** The operations of the operator's client, with their times. */
const opSchema = z.discriminatedUnion('kind', [
  timed('createTopic', {
    name: z.string(),
    ...topicShape,
    anywhere: z.boolean().default(false),
    /** More topics in the same request. */
    also: z.array(z.strictObject({ name: z.string(), ...topicShape })).default([]),
  }),
  /** Only a dry run. */
  timed('tryTopic', { name: z.string(), ...topicShape }),
  timed('tryPartitions', { name: z.string(), count: whole }),
  timed('deleteTopic', {
    name: z.string(),
    anywhere: z.boolean().default(false),
    also: z.array(z.string()).default([]),
  }),
  timed('createPartitions', {
    name: z.string(),
    count: whole,
    anywhere: z.boolean().default(false),
    also: z.array(z.strictObject({ name: z.string(), count: whole })).default([]),
  }),
  /**
   * `anywhere`: ask any controller; it may believe that it still leads. `local`: accept the state that the controller
   * has applied.
   */
  timed('listTopics', { anywhere: z.boolean(), local: z.boolean().default(false) }),
  /** Asks every controller once for the topics. A former leader must not answer from its old state. */
  timed('listEverywhere', {}),
  /** Sends every controller the read `about`, dry runs and requests about the quorum. None of them writes a record. */
  timed('askEverywhere', { about: z.enum(ASKED) }),
  timed('describeTopic', { name: z.string(), anywhere: z.boolean(), also: z.array(z.string()).default([]) }),
  /** `place`: elect leaders only for a few partitions, starting there among all; null: for all partitions. */
  timed('electLeaders', { unclean: z.boolean(), place: place.nullable().default(null) }),
  timed('describeQuorum', {}),
  /** Adds or removes a voter. */
  timed('changeVoters', {
    change: z.enum(['add', 'remove']),
    node,
    /** No controller has heard from it, so its directory id is unknown. */
    isUnheardOf: z.boolean().default(false),
  }),
  /** Transfers leadership to a voter; null: to the most up-to-date one. */
  timed('transferLeader', { node: node.nullable() }),
  timed('describeBrokers', { anywhere: z.boolean() }),
  timed('unregisterBroker', { brokerId: node }),
  ...adminOpSchemas,
  /** An invalid ISR change for the partition at `place` among all. It must be rejected. */
  timed('wrongIsr', {
    place,
    flaw: z.enum([
      'oldLeaderEpoch',
      'oldPartitionEpoch',
      'oldSender',
      'notLeader',
      'withoutLeader',
      'oldMember',
      'inactiveMember',
      'noReplica',
      'recovering',
    ]),
  }),
  /** A client that does not belong to the cluster sends a message to a controller. */
  timed('stranger', {
    node,
    guise: z.enum(['otherCluster', 'otherVoter', 'broker', 'withoutVote']),
    message: z.enum(['Vote', 'PreVote', 'BeginQuorumEpoch', 'EndQuorumEpoch', 'Fetch']),
    epochsAhead: whole,
  }),
  /**
   * A process with the id of a voter, but on another disk, asks for the vote that this voter already has. It asks the
   * first controller, from `node` on, that has granted a vote.
   */
  timed('twin', { node }),
  /**
   * A second process registers with the id of this broker. `hasCleanMark`: it claims that the registered process has
   * stopped cleanly.
   */
  timed('secondBroker', { brokerId: node, hasCleanMark: z.boolean() }),
  /**
   * A heartbeat from the previous incarnation of a broker: the first broker, from `brokerId` on, that has registered
   * again. If there is none, the next one that does.
   */
  timed('lateHeartbeat', { brokerId: node, wantFence: z.boolean(), wantShutDown: z.boolean() }),
  /**
   * Creates two topics, the second with a setting of `settingBytes`. If that exceeds the limit of a batch, and the
   * first topic has enough partitions, the error occurs only within the transaction, and the leader must abort it.
   */
  timed('largeTopics', { partitions: whole, settingBytes: whole }),
  /**
   * The observer connects to a controller with a false position: its own offset, or the start of that controller's log,
   * with another epoch.
   */
  timed('strayFollow', { node, epochsOff: z.number().int(), fromLogStart: z.boolean().default(false) }),
]);

/** `lite` and `swarm` mix all kinds of faults. Each of the others has one subject. */
export const PROFILES = ['lite', 'swarm', 'evidence', 'kafka', 'narrow', 'moves'] as const;

export const scenarioSchema = z.strictObject({
  profile: z.enum(PROFILES),
  /** The seed for the run itself (delays, torn writes, election jitter). */
  seed: whole,
  config: configSchema.prefault({}),
  ops: z.array(opSchema).default([]),
  faults: z.array(faultSchema).default([]),
});

type DeepReadonly<T> = T extends object ? { readonly [K in keyof T]: DeepReadonly<T[K]> } : T;

export type Scenario = DeepReadonly<z.output<typeof scenarioSchema>>;
export type Profile = Scenario['profile'];
export type MixedProfile = Extract<Profile, 'lite' | 'swarm'>;
export type ScenarioConfig = Scenario['config'];
export type ClientOp = Scenario['ops'][number];
export type Fault = Scenario['faults'][number];
export type FaultKind = Fault['kind'];
export type CrashTrigger = Extract<Fault, { kind: 'crash' }>['trigger'];

/** The default settings of a scenario. */
export const DEFAULT_CONFIG: ScenarioConfig = configSchema.parse({});

export function isProfile(name: string): name is Profile {
  return PROFILES.some((profile) => profile === name);
}

/** A record with one value for each profile. */
export function byProfile<T>(valueFor: (profile: Profile) => T): Record<Profile, T> {
  return Object.fromEntries(PROFILES.map((profile) => [profile, valueFor(profile)])) as Record<Profile, T>;
}

export function isController(nodeId: number): boolean {
  return nodeId < FIRST_BROKER_ID;
}

export function controllerIds(config: ScenarioConfig): number[] {
  return Array.from({ length: config.voters + config.joiners }, (_, i) => i + 1);
}

/** The initial voters. */
export function firstVoters(config: ScenarioConfig): number[] {
  return controllerIds(config).slice(0, config.voters);
}

export function brokerIds(config: ScenarioConfig): number[] {
  return Array.from({ length: config.brokers }, (_, i) => (i === 0 && config.zeroBroker ? 0 : i + FIRST_BROKER_ID));
}

/** Throws an error with the reason if a well-formed scenario cannot be simulated. */
export function checkScenario(scenario: Scenario): void {
  const { core } = scenario.config;
  const ids = controllerIds(scenario.config);
  const unknownNode = core.find((id) => !ids.includes(id));
  if (unknownNode !== undefined) throw new RangeError(`the core names controller ${unknownNode}, which is not there`);
  if (core.length * 2 <= ids.length) throw new RangeError('the core is no majority: nothing could be demanded');
}

export function allPairs(ids: readonly number[]): [number, number][] {
  return ids.flatMap((from) => ids.filter((to) => to !== from).map((to): [number, number] => [from, to]));
}
