/** Commands from and about brokers, with Kafka's names and semantics. */

import type { Failure } from '../../base/error.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { Demotion } from '../../metadata/demotions.ts';
import type { BrokerListener, FeatureRange, RegisteredBroker } from '../../metadata/records.ts';
import { demotion } from '../bytes/demotion-fields.ts';
import { describedOrFailed } from '../failures.ts';
import {
  absentAs,
  bool,
  enumOf,
  int32,
  localOnly,
  nodeId,
  optional,
  repeated,
  string,
  uint32,
  uint64,
  uuid,
  wrappedList,
} from '../fields.ts';
import { type LimitUse, limitUses } from '../machine-limits.ts';
import { message } from '../message.ts';
import { listener } from './broker-listener.ts';
import { type ConfigCheck, configCheck } from './configs.ts';
import { change, done, ofBroker, query } from './declared.ts';
import { type DiskSpace, diskSpace } from './disk-space.ts';
import { type UnusedFeatures, unusedFeatures } from './features.ts';
import { onCluster } from './needs.ts';
import { type FailedStart, failedStart, type OutdatedNode, outdatedNode } from './node-run.ts';
import { consistency, type Query, type QueryReply, readFrom } from './query.ts';
import { type ControllerRack, controllerRack, type RackRisk, rackRisk } from './rack-risk.ts';
import { type NodeSetup, nodeSetup } from './reports/node-setup.ts';
import { type StrayPartitions, strayPartitions } from './reports/stray-partitions.ts';
import { type UnreachableVoter, unreachableVoter } from './reports/voter-checks.ts';
import { type Sickness, sickness } from './sickness.ts';

export type { StrayPartitions } from './reports/stray-partitions.ts';
export type { Sickness, SicknessStage, Symptom } from './sickness.ts';

/** The protocol of a broker. The first registration decides for the cluster. */
export type BrokerKind = 'native' | 'kafka';

const feature = message<FeatureRange>({ name: [1, string], minVersion: [2, uint32], maxVersion: [3, uint32] });

/**
 * Makes a broker known, as fenced, and gives it its epoch. A repetition with the same incarnation id gives the same
 * epoch. DUPLICATE_BROKER_REGISTRATION means that the session of another incarnation still runs: try again until it has
 * ended. STALE_BROKER_EPOCH, from other commands, means that the registration is over: start again as a new
 * incarnation.
 */
export interface RegisterBrokerCommand {
  readonly kind: 'RegisterBroker';
  readonly brokerKind: BrokerKind;
  /** Must be the id of this cluster, which any controller gives in its response to DescribeCluster. */
  readonly clusterId: string;
  /** 0 or more. The operator chooses one for each broker. */
  readonly brokerId: number;
  /** New with every start of the broker's process. */
  readonly incarnationId: Uuid;
  /** They are passed on unchanged to all that follow the metadata. */
  readonly listeners: readonly BrokerListener[];
  /**
   * The features that the broker supports. Each range must contain the cluster's level. A native broker that follows
   * with single records may name none. It then gets a no-op in place of each record from number 100 on.
   */
  readonly features: readonly FeatureRange[];
  /** null: the broker has no rack. */
  readonly rack: string | null;
  /**
   * The ids of its online log directories, which it keeps with them. A native broker may name none: its replicas then
   * count as online whenever it is.
   */
  readonly logDirs: readonly Uuid[];
  /** The broker epoch of the last incarnation, if that shut down cleanly; null: unknown or unclean. */
  readonly previousBrokerEpoch: number | null;
}

/** The reply to {@link RegisterBrokerCommand}. */
export interface RegisterBrokerReply {
  readonly kind: 'RegisterBroker';
  /** Identifies the registration. The broker sends it with every later command. */
  readonly brokerEpoch: number;
  /** The interval at which the broker should send heartbeats. An older controller sends 0: use 2000 then. */
  readonly heartbeatIntervalMs: number;
}

export const registerBroker = ofBroker<RegisterBrokerCommand, RegisterBrokerReply>('RegisterBroker', {
  field: 2,
  request: {
    brokerKind: [1, enumOf<BrokerKind>({ native: 1, kafka: 2 }, { unset: 'native' })],
    clusterId: [2, string],
    brokerId: [3, nodeId],
    incarnationId: [4, uuid],
    listeners: [5, repeated(listener)],
    features: [6, repeated(feature)],
    rack: [7, optional(string)],
    logDirs: [8, repeated(uuid)],
    previousBrokerEpoch: [9, optional(uint64)],
  },
  reply: {
    brokerEpoch: [1, uint64],
    heartbeatIntervalMs: [2, uint32],
  },
  // A second registration could bring back a broker that was unregistered in between, or take the id from a newer one.
  isRepeatable: false,
});

/**
 * Keeps a broker's session alive, and asks for unfencing, fencing or a controlled shutdown. A broker that was fenced
 * for its silence is unfenced by its next heartbeat.
 */
export interface BrokerHeartbeatCommand {
  readonly kind: 'BrokerHeartbeat';
  readonly brokerId: number;
  readonly brokerEpoch: number;
  /**
   * The end offset of what the broker has applied: it has seen every record below. A broker in a controlled shutdown
   * waits until the others report here that they know of it.
   */
  readonly metadataEndOffset: number;
  /** The broker cannot serve yet, and asks to be fenced or to stay so. False: it is unfenced when it has caught up. */
  readonly wantFence: boolean;
  /**
   * The broker asks for a controlled shutdown. It repeats this until `shouldShutDown`, and cannot take it back.
   * Together with `wantFence`, it is fenced at once, without waiting for the others.
   */
  readonly wantShutDown: boolean;
  /** Those of its registered log directories that have failed. */
  readonly offlineLogDirs: readonly Uuid[];
  /**
   * The directories that take no new replicas; null or left out: the broker does not report them. Only for requests in
   * the Kafka protocol.
   */
  readonly cordonedLogDirs?: readonly Uuid[] | null;
}

/** The reply to {@link BrokerHeartbeatCommand}. */
export interface BrokerHeartbeatReply {
  readonly kind: 'BrokerHeartbeat';
  /** The broker has seen its own registration. */
  readonly isCaughtUp: boolean;
  readonly isFenced: boolean;
  /** The broker leads nothing any more, and may stop. */
  readonly shouldShutDown: boolean;
}

export const brokerHeartbeat = ofBroker<BrokerHeartbeatCommand, BrokerHeartbeatReply>('BrokerHeartbeat', {
  field: 3,
  request: {
    brokerId: [1, nodeId],
    brokerEpoch: [2, uint64],
    metadataEndOffset: [3, uint64],
    wantFence: [4, bool],
    wantShutDown: [5, bool],
    offlineLogDirs: [6, repeated(uuid)],
    cordonedLogDirs: localOnly,
  },
  reply: {
    isCaughtUp: [1, bool],
    isFenced: [2, bool],
    shouldShutDown: [3, bool],
  },
  // A heartbeat reports the broker's present state, and its epoch identifies the incarnation.
  isRepeatable: true,
});

/**
 * Gets a block of producer ids that no other request ever gets. So a request whose response was lost may be repeated.
 */
export interface AllocateProducerIdsCommand {
  readonly kind: 'AllocateProducerIds';
  readonly brokerId: number;
  readonly brokerEpoch: number;
}

/** The reply to {@link AllocateProducerIdsCommand}. */
export interface AllocateProducerIdsReply {
  readonly kind: 'AllocateProducerIds';
  /** The first id of the block. */
  readonly producerIdStart: number;
  /** The number of ids in the block. */
  readonly producerIdLen: number;
}

export const allocateProducerIds = ofBroker<AllocateProducerIdsCommand, AllocateProducerIdsReply>(
  'AllocateProducerIds',
  {
    field: 5,
    request: { brokerId: [1, nodeId], brokerEpoch: [2, uint64] },
    reply: { producerIdStart: [1, uint64], producerIdLen: [2, uint32] },
    // A second block is as good as the first, which then stays unused.
    isRepeatable: true,
  },
);

/** Removes a broker's registration. */
export interface UnregisterBrokerCommand {
  readonly kind: 'UnregisterBroker';
  readonly brokerId: number;
}

/** The reply to {@link UnregisterBrokerCommand}. */
export interface UnregisterBrokerReply {
  readonly kind: 'UnregisterBroker';
}

export const unregisterBroker = change<UnregisterBrokerCommand, UnregisterBrokerReply>('UnregisterBroker', {
  field: 6,
  request: { brokerId: [1, nodeId] },
  reply: {},
  needs: () => [onCluster('ALTER')],
  changes: (_reply, { brokerId }) => ({ items: [done(`broker ${brokerId}`)] }),
});

/** A broker with a failed log directory. */
export interface FailedDirectory {
  readonly brokerId: number;
  /** How many of its replicas are in log directories that have failed. */
  readonly replicas: number;
}

const failedDirectory = message<FailedDirectory>({
  brokerId: [1, int32],
  replicas: [2, uint64],
});

/**
 * Counts unhealthy partitions. It commits a no-op record, so a reply proves that a majority of the voters can write.
 */
export interface CheckHealthCommand {
  readonly kind: 'CheckHealth';
}

/** The reply to {@link CheckHealthCommand}. */
export interface CheckHealthReply {
  readonly kind: 'CheckHealth';
  /** The number of all partitions. */
  readonly partitions: number;
  /** Partitions without a leader, or with a fenced one. */
  readonly offlinePartitions: number;
  /** Partitions with a replica that is not in sync. */
  readonly underReplicatedPartitions: number;
  /** Partitions with fewer in-sync replicas than min.insync.replicas. */
  readonly underMinIsrPartitions: number;
  /** Brokers that serve, but have a failed log directory with replicas. */
  readonly failedDirectories: readonly FailedDirectory[];
  /** Left out unless every broker has a rack, and there are at least two. */
  readonly rackRisks?: readonly RackRisk[];
  /** Nodes whose file or installation has changed since their start. Left out: none is known. */
  readonly outdatedNodes?: readonly OutdatedNode[];
  /** The number of restored topics that have not passed their check. Left out: none is known. */
  readonly uncheckedRestores?: number;
  /** The number of deleted topics whose files the nodes keep. Left out: none is known. */
  readonly keptTopics?: number;
  /** The size of those files. */
  readonly keptBytes?: number;
  /** Left out: no node reports that its broker fails to start. */
  readonly failedStarts?: readonly FailedStart[];
  /** Features that all brokers support at a higher level. Left out: there are none, or the brokers are not Kafka's. */
  readonly unusedFeatures?: UnusedFeatures;
  /** The unfenced Kafka brokers for which no `quorate server` has reported for some seconds. Left out: none. */
  readonly unsupervisedBrokerIds?: readonly number[];
  /** Of the controllers without a broker that have reported one. Left out: none has. */
  readonly controllerRacks?: readonly ControllerRack[];
  /** The running voters to which nodes cannot open a new connection. Left out: no node reports one. */
  readonly unreachableVoters?: readonly UnreachableVoter[];
  /** The brokers that need a restart, because a stopped copy between disks has left retention off. Left out: none. */
  readonly pausedRetentionBrokerIds?: readonly number[];
}

export const checkHealth = change<CheckHealthCommand, CheckHealthReply>('CheckHealth', {
  field: 10,
  request: {},
  reply: {
    partitions: [1, uint64],
    offlinePartitions: [2, uint64],
    underReplicatedPartitions: [3, uint64],
    underMinIsrPartitions: [4, uint64],
    failedDirectories: [6, repeated(failedDirectory)],
    rackRisks: [7, absentAs(undefined, wrappedList(rackRisk))],
    outdatedNodes: [8, absentAs(undefined, wrappedList(outdatedNode))],
    uncheckedRestores: [9, absentAs(undefined, uint32)],
    failedStarts: [12, absentAs(undefined, wrappedList(failedStart))],
    unusedFeatures: [13, absentAs(undefined, unusedFeatures)],
    unsupervisedBrokerIds: [14, absentAs(undefined, wrappedList(nodeId))],
    controllerRacks: [15, absentAs(undefined, wrappedList(controllerRack))],
    unreachableVoters: [16, absentAs(undefined, wrappedList(unreachableVoter))],
    keptTopics: [17, absentAs(undefined, uint32)],
    keptBytes: [18, absentAs(undefined, uint64)],
    pausedRetentionBrokerIds: [19, absentAs(undefined, wrappedList(nodeId))],
  },
  needs: () => [onCluster('ALTER')],
  // Another no-op record does no harm.
  isRepeatable: true,
  changes: null,
});

/** The min.insync.replicas that a Kafka broker applies to topics without a value of their own. */
export interface BrokerMinInsyncReplicas {
  /** null: it is not known. */
  readonly value: number | null;
  /** False: a value is set for this broker or for all brokers, and overrides the broker's file. */
  readonly isFromFile: boolean;
  /** Why the value is not known; null: it is. */
  readonly problem: string | null;
}

const brokerMinInsyncReplicas = message<BrokerMinInsyncReplicas>({
  value: [1, optional(uint32)],
  isFromFile: [2, bool],
  problem: [3, optional(string)],
});

/** Something that the author of a native broker has left out. Both texts are parts of a sentence. */
export interface BrokerLack {
  /** What is missing, and what follows from that. */
  readonly problem: string;
  /** How to add it. */
  readonly remedy: string;
}

const brokerLack = message<BrokerLack>({ problem: [1, string], remedy: [2, string] });

/** A broker's registration, with what the controller knows about its partitions and heartbeats. */
export interface BrokerDescription extends RegisteredBroker {
  /** The number of partitions that it leads. */
  readonly leaderCount: number;
  /** The number of partitions in whose ISR it is. */
  readonly isrCount: number;
  /** Whole milliseconds since its last heartbeat to the active controller; null: there was none. */
  readonly msSinceLastContact: number | null;
  /** Why the broker is fenced; null: it is not. */
  readonly fencedReason: string | null;
  /** Left out for a native broker, and by controllers of release 0.2.0 and earlier. */
  readonly minInsyncReplicas?: BrokerMinInsyncReplicas;
  /** Left out: the broker is not demoted. */
  readonly demotion?: Demotion;
  /** Left out: the broker is not sick, or the controller is not the active one. */
  readonly sickness?: Sickness;
  /** Left out for a native broker, and by controllers of release 0.3.0 and earlier. */
  readonly diskSpace?: DiskSpace;
  /** Left out: its node has reported none, or the controller is not the active one. */
  readonly strayPartitions?: StrayPartitions;
  /** The limits of its machine that the node is near. Left out: none is known. */
  readonly nearLimits?: readonly LimitUse[];
  /** Left out: its node has a controller, or has reported none. */
  readonly setup?: NodeSetup;
  /**
   * Whether the process of a fenced broker has lately sent a heartbeat or fetched the metadata. Left out for a broker
   * that is not fenced, by a controller that is not the active one, and by release 0.3.0 and earlier.
   */
  readonly runsWhileFenced?: boolean;
  /**
   * Left out: the broker uses the configs that are stored for it. Also left out for a fenced or native broker, by a
   * controller that is not the active one, and by release 0.5.0 and earlier.
   */
  readonly configCheck?: ConfigCheck;
  /** Left out: it lacks nothing, or it is a Kafka broker. Also left out by release 0.5.0 and earlier. */
  readonly lacks?: readonly BrokerLack[];
}

const brokerDescription = message<BrokerDescription>({
  brokerId: [1, nodeId],
  brokerEpoch: [2, uint64],
  incarnationId: [3, uuid],
  listeners: [4, repeated(listener)],
  features: [5, repeated(feature)],
  rack: [6, optional(string)],
  fenced: [7, bool],
  inControlledShutdown: [8, bool],
  logDirs: [9, repeated(uuid)],
  cordonedLogDirs: [14, repeated(uuid)],
  leaderCount: [10, uint32],
  isrCount: [11, uint32],
  msSinceLastContact: [12, optional(uint64)],
  fencedReason: [13, optional(string)],
  minInsyncReplicas: [15, absentAs(undefined, brokerMinInsyncReplicas)],
  demotion: [16, absentAs(undefined, demotion)],
  sickness: [17, absentAs(undefined, sickness)],
  diskSpace: [18, absentAs(undefined, diskSpace)],
  strayPartitions: [21, absentAs(undefined, strayPartitions)],
  nearLimits: [22, limitUses],
  setup: [55, absentAs(undefined, nodeSetup)],
  runsWhileFenced: [19, absentAs(undefined, bool)],
  configCheck: [24, absentAs(undefined, configCheck)],
  lacks: [25, absentAs(undefined, wrappedList(brokerLack))],
});

/** Describes registered brokers. */
export interface DescribeBrokersCommand extends Query {
  readonly kind: 'DescribeBrokers';
  /** null: all brokers. */
  readonly brokerIds: readonly number[] | null;
}

/** The reply to {@link DescribeBrokersCommand}. */
export interface DescribeBrokersReply extends QueryReply {
  readonly kind: 'DescribeBrokers';
  /** A broker that is not registered has a failure instead of a description. */
  readonly brokers: readonly (BrokerDescription | (Failure & { readonly brokerId: number }))[];
}

export const describeBrokers = query<DescribeBrokersCommand, DescribeBrokersReply>('DescribeBrokers', {
  field: 9,
  servedBy: 'active controller',
  request: {
    brokerIds: [1, optional(wrappedList(int32))],
    consistency: [2, consistency],
  },
  reply: {
    brokers: [1, repeated(describedOrFailed(brokerDescription, { brokerId: [1, int32] }))],
    readFrom: [2, readFrom],
  },
  needs: () => [onCluster('DESCRIBE')],
});
