/** The controller's options for operators, with their defaults. Names in brackets are Kafka's. */
import { assert } from '../base/assert.ts';
import { DEFAULT_STALL_MS } from '../base/brokers/watch-times.ts';
import { type MetadataRecord, offsetSpan } from '../metadata/records.ts';
import type { SignToken } from './security/token-hmacs.ts';
import { NO_POLICIES } from './topics/policies.ts';

/** Kafka's limit for records in an atomic batch. */
const MAX_BATCH_OFFSETS = 10_000;
export const MAX_CHANGES_PER_BROKER = 100;
const HOUR_MS = 3_600_000;

const TOKEN_DEFAULTS = {
  /**
   * Computes the secret of a delegation token [an HMAC with delegation.token.secret.key]. null: there are no tokens.
   */
  signToken: null as SignToken | null,
  /** The maximum lifetime of a token, even if it is renewed, in milliseconds [delegation.token.max.lifetime.ms]. */
  tokenMaxLifetimeMs: 7 * 24 * HOUR_MS,
  /** The lifetime of a token that is not renewed, in milliseconds [delegation.token.expiry.time.ms]. */
  tokenExpiryTimeMs: 24 * HOUR_MS,
  /** Milliseconds between checks for expired tokens [delegation.token.expiry.check.interval.ms]. */
  tokenExpiryCheckIntervalMs: HOUR_MS,
  /** The tokens that one principal may own. Kafka has no limit. */
  maxTokensPerOwner: 10_000,
};

const DEFAULTS = {
  /** The first records of an empty cluster, beginning with the FeatureLevel of metadata.version. */
  bootstrapRecords: [{ kind: 'FeatureLevel', name: 'metadata.version', level: 21 }] as readonly MetadataRecord[],
  /** The finalised kraft.version. It is in the raft log, and is one of the features that a broker must support. */
  kraftVersion: 1,
  /** A broker is fenced after this many milliseconds without a heartbeat [broker.session.timeout.ms]. */
  brokerSessionTimeoutMs: 9000,
  /** Milliseconds between a broker's heartbeats [broker.heartbeat.interval.ms]. */
  brokerHeartbeatIntervalMs: 2000,
  /** Whether a broker is fenced as soon as there is evidence that its process is gone. */
  fastFencing: true,
  /** Milliseconds after which a broker that closed its connections and has not reconnected counts as gone. */
  brokerDisconnectTimeoutMs: 3000,
  /** The number of partitions of a topic that requests −1 [num.partitions]. */
  defaultPartitions: 1,
  /** The replication factor of a topic that requests −1 [default.replication.factor]. */
  defaultReplicationFactor: 1,
  /** The ELR has members while fewer replicas are in sync. For topics without a value [min.insync.replicas]. */
  minInsyncReplicas: 1,
  /** Whether topics without a value may elect a leader that lacks records [unclean.leader.election.enable]. */
  uncleanLeaderElection: false,
  /** The other defaults for topics in this controller's file, by the name of the broker's config. */
  topicDefaults: new Map() as ReadonlyMap<string, string>,
  /** Whether topics can be deleted [delete.topic.enable]. */
  deleteTopicEnable: true,
  /** Whether topics of Kafka's brokers may use tiered storage [remote.log.storage.system.enable]. */
  remoteStorageEnable: false,
  /** Rules for topics and settings. */
  policies: NO_POLICIES,
  /** The most offsets in a batch, so that a unit is also atomic for Kafka. The default is also the maximum. */
  maxBatchOffsets: MAX_BATCH_OFFSETS,
  /** The estimated size of a batch in Kafka's encoding, in bytes. The hard limit is 8 MiB. */
  maxBatchBytes: 6 * 1024 * 1024,
  /** How many rows of the partition table one step may scan. A million take 2 to 5 ms. */
  maxScanRowsPerStep: 1_000_000,
  /** How many partitions one request may create, as a guard against typing errors. */
  maxPartitionsPerRequest: 10_000_000,
  /** The same with Kafka's brokers, which create partitions slowly. The default is as in Kafka's controllers. */
  maxKafkaPartitionsPerRequest: 10_000,
  /**
   * After a pause, a client may use this many seconds' worth of its quota at once [controller.quota.window.num ×
   * controller.quota.window.size.seconds].
   */
  quotaBurstSeconds: 11,
  /** The limits and defaults for the configs of groups, by Kafka's keys. Other configs have those of GROUP_CONFIGS. */
  groupSettings: new Map() as ReadonlyMap<string, number>,
  /** The names of the controller's listeners, in capital letters [controller.listener.names]. */
  listenerNames: [] as readonly string[],
  /** The maximum size of a response on the wire, in bytes. A response that cannot fit is not collected. */
  maxResponseBytes: 16 * 1024 * 1024,
  /** Milliseconds without an append after which a no-op record is due; 0: never [metadata.max.idle.interval.ms]. */
  noOpIntervalMs: 500,
  /** Whether leadership returns to preferred leaders automatically [auto.leader.rebalance.enable]. */
  autoLeaderRebalance: true,
  /** Milliseconds between those checks [leader.imbalance.check.interval.seconds]. */
  leaderImbalanceCheckIntervalMs: 300_000,
  /** How long a broker must be up after a stop or a single crash, before it gets its leaderships back. */
  leaderReturnDelayMs: 5_000,
  /** Milliseconds between checks for leaderless partitions that may elect uncleanly; 0: never. */
  uncleanElectionIntervalMs: 300_000,
  /** Whether the state is that of Kafka's controllers, so that this core only answers queries. */
  followsKafka: false,
  /** Whether the host can ask Kafka's brokers where their logs end. */
  requestsLogEnds: false,
  /** Whether the host can ask Kafka's brokers how full their disks are. */
  requestsDisks: false,
  /** The most elections in one periodic unit, so that commands can run in between. */
  maxElectionsPerTick: 1000,
  /** How many partitions one step of periodic work changes for a Kafka broker. */
  maxChangesPerBroker: MAX_CHANGES_PER_BROKER,
  /** How many partitions a broker sends or receives at a time in a move job. */
  maxMovesPerBroker: 5,
  /** Milliseconds for which a move waits for a broker or a leader, before it is given up. */
  moveWaitTimeoutMs: 300_000,
  /**
   * Whether the controller starts move jobs by itself, how long replicas must be missing first, and the throttle (0:
   * none).
   */
  healing: { enabled: false, delayMs: 1_800_000, throttleBytesPerSecond: 0 },
  /**
   * Whether the controller looks for sick brokers, and whether it only reports them. `stallMs`: how long a broker or
   * disk may fail to respond. `endAfterMs`: how long a broker may hang before its node ends it; 0: 30 s or a session.
   */
  sickBrokers: { enabled: true, reportOnly: false, stallMs: DEFAULT_STALL_MS, endAfterMs: 0 },
  ...TOKEN_DEFAULTS,
};

/** All other numbers must be at least 1. */
const MAY_BE_ZERO: readonly string[] = ['kraftVersion', 'noOpIntervalMs', 'uncleanElectionIntervalMs'];

/** The options for delegation tokens. */
export type TokenOptions = Readonly<typeof TOKEN_DEFAULTS>;

/** The complete options of the controller. */
export interface ControllerOptions extends Readonly<typeof DEFAULTS> {
  /** The cluster of this controller. Brokers of other clusters are rejected. */
  readonly clusterId: string;
}

/** Fills in the defaults, rejects invalid values, and freezes the options. */
export function resolveControllerOptions(
  given: Partial<ControllerOptions> & Pick<ControllerOptions, 'clusterId'>,
): ControllerOptions {
  const options: ControllerOptions = { ...DEFAULTS, ...given };
  assert(options.clusterId.length > 0, 'clusterId must not be empty');
  assert(options.maxBatchOffsets <= MAX_BATCH_OFFSETS, `maxBatchOffsets must be at most ${MAX_BATCH_OFFSETS}`);
  for (const name of Object.keys(DEFAULTS) as (keyof typeof DEFAULTS)[]) {
    if (typeof DEFAULTS[name] !== 'number') continue;
    const [value, min] = [options[name], MAY_BE_ZERO.includes(name) ? 0 : 1];
    assert(Number.isSafeInteger(value) && Number(value) >= min, `${name} must be a whole number of at least ${min}`);
  }
  assert(
    options.bootstrapRecords.every((record) => offsetSpan(record) === 1) &&
      options.bootstrapRecords.length + 2 <= options.maxBatchOffsets,
    'bootstrapRecords must be single records that fit one batch',
  );
  return Object.freeze(options);
}
