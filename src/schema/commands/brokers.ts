/** Commands from and about brokers, with Kafka's names and semantics. */
import type { Uuid } from '../../base/uuid.ts';
import type { BrokerListener, FeatureRange } from '../../metadata/records.ts';
import {
  bool,
  describedOrFailed,
  enumOf,
  int32,
  localOnly,
  nodeId,
  optional,
  port,
  repeated,
  string,
  uint32,
  uint64,
  uuid,
  wrappedList,
} from '../fields.ts';
import { message } from '../message.ts';
import type { ValueOf } from '../shape.ts';
import { type CommandOf, change, done, ofBroker, query, type ReplyOf } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, readFrom } from './query.ts';

/** The protocol of a broker. The first registration decides for the cluster (decision D14). */
export type BrokerKind = 'native' | 'kafka';

const listener = message<BrokerListener>({
  name: [1, string],
  host: [2, string],
  port: [3, port],
  securityProtocol: [4, enumOf({ PLAINTEXT: 1, SSL: 2, SASL_PLAINTEXT: 3, SASL_SSL: 4 }, { unset: 'PLAINTEXT' })],
});

const feature = message<FeatureRange>({ name: [1, string], minVersion: [2, uint32], maxVersion: [3, uint32] });

export const registerBroker = ofBroker('RegisterBroker', {
  field: 2,
  request: {
    brokerKind: [1, enumOf<BrokerKind>({ native: 1, kafka: 2 }, { unset: 'native' })],
    clusterId: [2, string],
    brokerId: [3, nodeId],
    /** New with every start of the broker's process. */
    incarnationId: [4, uuid],
    listeners: [5, repeated(listener)],
    features: [6, repeated(feature)],
    rack: [7, optional(string)],
    logDirs: [8, repeated(uuid)],
    /** The broker epoch of the last incarnation, if that shut down cleanly; null: unknown or unclean. */
    previousBrokerEpoch: [9, optional(uint64)],
  },
  reply: {
    brokerEpoch: [1, uint64],
    /** The interval at which the broker should send heartbeats, milliseconds; 0: not given. */
    heartbeatIntervalMs: [2, uint32],
  },
  // A second registration could bring back a broker that was unregistered in between, or take the id from a newer one.
  isRepeatable: false,
});
export type RegisterBrokerCommand = CommandOf<typeof registerBroker>;
export type RegisterBrokerReply = ReplyOf<typeof registerBroker>;

export const brokerHeartbeat = ofBroker('BrokerHeartbeat', {
  field: 3,
  request: {
    brokerId: [1, nodeId],
    brokerEpoch: [2, uint64],
    /** The end offset of what the broker has applied: it has seen every record below. */
    metadataEndOffset: [3, uint64],
    wantFence: [4, bool],
    wantShutDown: [5, bool],
    offlineLogDirs: [6, repeated(uuid)],
    /** Directories that get no new replicas; null or left out: the broker does not report them. */
    cordonedLogDirs: localOnly<readonly Uuid[] | null>(),
  },
  reply: {
    /** The broker has seen its own registration. */
    isCaughtUp: [1, bool],
    isFenced: [2, bool],
    shouldShutDown: [3, bool],
  },
  // A heartbeat reports the broker's present state, and its epoch identifies the incarnation.
  isRepeatable: true,
});
export type BrokerHeartbeatCommand = CommandOf<typeof brokerHeartbeat>;
export type BrokerHeartbeatReply = ReplyOf<typeof brokerHeartbeat>;

/** Allocates a block of ids that the broker can give to its producers. No other request ever gets the same ids. */
export const allocateProducerIds = ofBroker('AllocateProducerIds', {
  field: 5,
  request: { brokerId: [1, nodeId], brokerEpoch: [2, uint64] },
  /** The ids from `producerIdStart` to `producerIdStart + producerIdLen − 1`. */
  reply: { producerIdStart: [1, uint64], producerIdLen: [2, uint32] },
  // A second block is as good as the first, which then stays unused.
  isRepeatable: true,
});
export type AllocateProducerIdsCommand = CommandOf<typeof allocateProducerIds>;
export type AllocateProducerIdsReply = ReplyOf<typeof allocateProducerIds>;

export const unregisterBroker = change('UnregisterBroker', {
  field: 6,
  request: { brokerId: [1, nodeId] },
  reply: {},
  needs: () => [onCluster('ALTER')],
  changes: (_reply, { brokerId }) => ({ items: [done(`broker ${brokerId}`)] }),
});
export type UnregisterBrokerCommand = CommandOf<typeof unregisterBroker>;
export type UnregisterBrokerReply = ReplyOf<typeof unregisterBroker>;

const failedDirectory = message({
  brokerId: [1, int32],
  /** How many of its replicas are in log directories that have failed. */
  replicas: [2, uint64],
});
export interface FailedDirectory extends ValueOf<typeof failedDirectory> {}

/** Commits a no-op record, so that the answer proves that a majority can write. */
export const checkHealth = change('CheckHealth', {
  field: 10,
  request: {},
  reply: {
    partitions: [1, uint64],
    /** Partitions without a leader. */
    offlinePartitions: [2, uint64],
    /** Partitions with a replica that is not in sync. */
    underReplicatedPartitions: [3, uint64],
    /** Partitions with fewer in-sync replicas than their topic's min.insync.replicas. */
    underMinIsrPartitions: [4, uint64],
    /** Brokers that serve, but have a failed log directory with replicas. */
    failedDirectories: [6, repeated(failedDirectory)],
  },
  needs: () => [onCluster('ALTER')],
  // Another no-op record does no harm.
  isRepeatable: true,
  changes: null,
});
export type CheckHealthCommand = CommandOf<typeof checkHealth>;
export interface CheckHealthReply extends ReplyOf<typeof checkHealth> {}

const brokerDescription = message({
  brokerId: [1, nodeId],
  brokerEpoch: [2, uint64],
  incarnationId: [3, uuid],
  listeners: [4, repeated(listener)],
  features: [5, repeated(feature)],
  rack: [6, optional(string)],
  fenced: [7, bool],
  inControlledShutdown: [8, bool],
  logDirs: [9, repeated(uuid)],
  /** The log directories that get no new replicas. */
  cordonedLogDirs: [14, repeated(uuid)],
  leaderCount: [10, uint32],
  isrCount: [11, uint32],
  /** Whole milliseconds since its last heartbeat to the active controller; null: it has received none. */
  msSinceLastContact: [12, optional(uint64)],
  /** An explanation why the broker is fenced; null: it is not. */
  fencedReason: [13, optional(string)],
});
export interface BrokerDescription extends ValueOf<typeof brokerDescription> {}

export const describeBrokers = query('DescribeBrokers', {
  field: 9,
  request: {
    /** null: all. */
    brokerIds: [1, optional(wrappedList(int32))],
    consistency: [2, consistency],
  },
  reply: {
    brokers: [1, repeated(describedOrFailed(brokerDescription, { brokerId: [1, int32] }))],
    readFrom: [2, readFrom],
  },
  needs: () => [onCluster('DESCRIBE')],
});
export type DescribeBrokersCommand = CommandOf<typeof describeBrokers>;
export type DescribeBrokersReply = ReplyOf<typeof describeBrokers>;
