/** Commands from and about brokers, with Kafka's names and semantics. */
import type { Uuid } from '../../base/uuid.ts';
import type { BrokerListener, FeatureRange } from '../../metadata/records.ts';
import {
  describedOrFailed,
  flag,
  int32,
  list,
  nodeId,
  oneOf,
  optional,
  optionalList,
  port,
  safe,
  text,
  uint32,
  unsent,
  uuid,
} from '../fields.ts';
import { message } from '../message.ts';
import type { ValueOf } from '../shape.ts';
import { type CommandOf, change, done, ofBroker, question, type ReplyOf } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, readFrom } from './question.ts';

/** The protocol of a broker. The first registration decides for the cluster (decision D14). */
export type BrokerKind = 'native' | 'kafka';

const listener = message<BrokerListener>({
  name: [1, text],
  host: [2, text],
  port: [3, port],
  securityProtocol: [4, oneOf({ PLAINTEXT: 1, SSL: 2, SASL_PLAINTEXT: 3, SASL_SSL: 4 }, { unset: 'PLAINTEXT' })],
});

const feature = message<FeatureRange>({ name: [1, text], minVersion: [2, uint32], maxVersion: [3, uint32] });

export const registerBroker = ofBroker('RegisterBroker', {
  field: 2,
  request: {
    brokerKind: [1, oneOf<BrokerKind>({ native: 1, kafka: 2 }, { unset: 'native' })],
    clusterId: [2, text],
    brokerId: [3, nodeId],
    /** New with every start of the broker's process. */
    incarnationId: [4, uuid],
    listeners: [5, list(listener)],
    features: [6, list(feature)],
    rack: [7, optional(text)],
    logDirs: [8, list(uuid)],
    /** The broker epoch of the last incarnation, if that shut down cleanly; null: unknown or unclean. */
    previousBrokerEpoch: [9, optional(safe)],
  },
  reply: {
    brokerEpoch: [1, safe],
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
    brokerEpoch: [2, safe],
    /** The end offset of what the broker has applied: it has seen every record below. */
    metadataEndOffset: [3, safe],
    wantFence: [4, flag],
    wantShutDown: [5, flag],
    offlineLogDirs: [6, list(uuid)],
    /** Directories that get no new replicas; null or left out: the broker does not report them. */
    cordonedLogDirs: unsent<readonly Uuid[] | null>(),
  },
  reply: {
    /** The broker has seen its own registration. */
    isCaughtUp: [1, flag],
    isFenced: [2, flag],
    shouldShutDown: [3, flag],
  },
  // A heartbeat reports the broker's present state, and its epoch identifies the incarnation.
  isRepeatable: true,
});
export type BrokerHeartbeatCommand = CommandOf<typeof brokerHeartbeat>;
export type BrokerHeartbeatReply = ReplyOf<typeof brokerHeartbeat>;

/** Allocates a block of ids that the broker can give to its producers. No other request ever gets the same ids. */
export const allocateProducerIds = ofBroker('AllocateProducerIds', {
  field: 5,
  request: { brokerId: [1, nodeId], brokerEpoch: [2, safe] },
  /** The ids from `producerIdStart` to `producerIdStart + producerIdLen − 1`. */
  reply: { producerIdStart: [1, safe], producerIdLen: [2, uint32] },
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
  replicas: [2, safe],
});
export interface FailedDirectory extends ValueOf<typeof failedDirectory> {}

/** Commits a no-op record, so that the answer proves that a majority can write. */
export const checkHealth = change('CheckHealth', {
  field: 10,
  request: {},
  reply: {
    partitions: [1, safe],
    /** Partitions without a leader. */
    offlinePartitions: [2, safe],
    /** Partitions with a replica that is not in sync. */
    underReplicatedPartitions: [3, safe],
    /** Partitions with fewer in-sync replicas than their topic's min.insync.replicas. */
    underMinIsrPartitions: [4, safe],
    /** Brokers that serve, but have a failed log directory with replicas. */
    failedDirectories: [6, list(failedDirectory)],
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
  brokerEpoch: [2, safe],
  incarnationId: [3, uuid],
  listeners: [4, list(listener)],
  features: [5, list(feature)],
  rack: [6, optional(text)],
  fenced: [7, flag],
  inControlledShutdown: [8, flag],
  logDirs: [9, list(uuid)],
  /** The log directories that get no new replicas. */
  cordonedLogDirs: [14, list(uuid)],
  leaderCount: [10, uint32],
  isrCount: [11, uint32],
  /** Whole milliseconds since its last heartbeat to the active controller; null: it has received none. */
  msSinceLastContact: [12, optional(safe)],
  /** An explanation why the broker is fenced; null: it is not. */
  fencedReason: [13, optional(text)],
});
export interface BrokerDescription extends ValueOf<typeof brokerDescription> {}

export const describeBrokers = question('DescribeBrokers', {
  field: 9,
  request: {
    /** null: all. */
    brokerIds: [1, optionalList(int32)],
    consistency: [2, consistency],
  },
  reply: {
    brokers: [1, list(describedOrFailed(brokerDescription, { brokerId: [1, int32] }))],
    readFrom: [2, readFrom],
  },
  needs: () => [onCluster('DESCRIBE')],
});
export type DescribeBrokersCommand = CommandOf<typeof describeBrokers>;
export type DescribeBrokersReply = ReplyOf<typeof describeBrokers>;
