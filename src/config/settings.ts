/**
 * All settings that are numbers or switches, each with its default, range, meaning and Kafka's name for it, if any.
 * Their types, their schema, their environment variables and the tables in docs/settings.md follow from these
 * declarations.
 */
import { DEFAULT_STALL_MS } from '../base/brokers/watch-times.ts';
import { MAX_INT32 } from '../base/ids.ts';

const KIB = 1024;
const MIB = 1024 * KIB;
const GIB = 1024 * MIB;
const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;
/** Maximum number of partitions that one request may create in a topic. */
const MAX_PARTITIONS = 10_000_000;
/** How much larger a message must be than a fetch, and a segment than a batch. */
export const HEADROOM_BYTES = 64 * KIB;

export type Setting = NumberSetting | SwitchSetting;

interface Described {
  /** Its meaning, in one sentence. */
  readonly what: string;
  readonly kafka?: KafkaKey;
  /** If the setting is not given, it is at most this fraction of another one in its section. */
  readonly follows?: { readonly name: string; readonly dividedBy: number };
}

export interface NumberSetting extends Described {
  readonly unit: 'milliseconds' | 'bytes' | 'count';
  readonly default: number;
  readonly min: number;
  readonly max: number;
}

interface SwitchSetting extends Described {
  readonly unit: 'switch';
  readonly default: boolean;
}

/** The corresponding key of a Kafka configuration. */
interface KafkaKey {
  readonly key: string;
  /** Multiply Kafka's value by this to get ours (default 1). */
  readonly factor?: number;
  /** The smallest value that Kafka accepts. */
  readonly min?: number;
  /** In Kafka, this value and smaller ones mean that there is no limit. */
  readonly unlimited?: number;
}

function numberIn(unit: NumberSetting['unit']) {
  return (byDefault: number, min: number, max: number, described: Described): NumberSetting => ({
    unit,
    default: byDefault,
    min,
    max,
    ...described,
  });
}
const milliseconds = numberIn('milliseconds');
const bytes = numberIn('bytes');
const count = numberIn('count');

function trueOrFalse(byDefault: boolean, described: Described): SwitchSetting {
  return { unit: 'switch', default: byDefault, ...described };
}

const defaults = {
  partitions: count(1, 1, 1_000_000, {
    what: 'Partitions of a new topic.',
    kafka: { key: 'num.partitions', min: 1 },
  }),
  replicationFactor: count(1, 1, 32, {
    what: 'Replicas of each partition of a new topic.',
    kafka: { key: 'default.replication.factor' },
  }),
  minInsyncReplicas: count(1, 1, 32, {
    what: "In-sync replicas that a partition needs to accept writes. Once the controller knows a Kafka broker's own value, it uses that instead.",
    kafka: { key: 'min.insync.replicas', min: 1 },
  }),
  uncleanLeaderElection: trueOrFalse(false, {
    what: 'Whether a partition without in-sync replicas may get a leader that is out of sync, which can lose messages.',
    kafka: { key: 'unclean.leader.election.enable' },
  }),
  deleteTopicEnable: trueOrFalse(true, {
    what: 'Whether topics can be deleted.',
    kafka: { key: 'delete.topic.enable' },
  }),
  remoteStorageEnable: trueOrFalse(false, {
    what: 'Topics may set remote.storage.enable. For Kafka brokers with tiered storage.',
    kafka: { key: 'remote.log.storage.system.enable' },
  }),
};

const timers = {
  fetchTimeoutMs: milliseconds(400, 20, HOUR_MS, {
    what: 'A follower whose fetches are not answered for this long looks for a new leader.',
    kafka: { key: 'controller.quorum.fetch.timeout.ms' },
  }),
  fetchMaxWaitMs: milliseconds(100, 1, HOUR_MS, {
    what: 'How long the leader holds a fetch while it has no new records. At most a quarter of fetchTimeoutMs.',
    follows: { name: 'fetchTimeoutMs', dividedBy: 4 },
  }),
  electionTimeoutMs: milliseconds(150, 10, HOUR_MS, {
    what: 'An election without a winner ends after this time plus the jitter.',
    kafka: { key: 'controller.quorum.election.timeout.ms' },
    follows: { name: 'fetchTimeoutMs', dividedBy: 1 },
  }),
  electionJitterMs: milliseconds(150, 1, HOUR_MS, {
    what: 'The longest random time added to each election timeout, so that candidates do not collide again and again.',
  }),
  kafkaResponseTimeoutMs: milliseconds(2000, 10, HOUR_MS, {
    what: "During a migration, how long a node waits for a response from Kafka's controllers. It waits at least 2 s, and at least fetchTimeoutMs. It allows five times as long for an election.",
    kafka: { key: 'controller.quorum.request.timeout.ms' },
  }),
  // Tolerate short stalls: the other voters continue to commit, and a change of leader costs more.
  flushBoundMs: milliseconds(2000, 10, HOUR_MS, {
    what: 'A leader hands over leadership when one flush takes longer than this, if the other voters are faster.',
  }),
  noOpIntervalMs: milliseconds(500, 0, HOUR_MS, {
    what: 'How often an idle leader writes a no-op record, to check disk and quorum. 0: never.',
    kafka: { key: 'metadata.max.idle.interval.ms', min: 0 },
  }),
  brokerSessionTimeoutMs: milliseconds(9000, 50, HOUR_MS, {
    what: 'A broker that sends no heartbeat for this long is fenced, and its partitions get other leaders.',
    kafka: { key: 'broker.session.timeout.ms' },
  }),
  brokerHeartbeatIntervalMs: milliseconds(2000, 10, HOUR_MS, {
    what: 'How often brokers send heartbeats.',
    kafka: { key: 'broker.heartbeat.interval.ms' },
    follows: { name: 'brokerSessionTimeoutMs', dividedBy: 3 },
  }),
  // A Kafka broker that reaches no controller waits for five minutes, and only then closes its logs.
  brokerStopTimeoutMs: milliseconds(600_000, 1000, 24 * HOUR_MS, {
    what: '`quorate server` kills its broker if that takes longer to stop. The broker then recovers its logs at the next start.',
  }),
  fastFencing: trueOrFalse(true, {
    what: 'A broker is fenced as soon as there is evidence that its process is gone. false: a broker is fenced only when its session expires, and sick brokers are only reported.',
  }),
  leaderImbalanceCheckIntervalMs: milliseconds(300_000, 0, 24 * HOUR_MS, {
    what: 'How often partitions get their preferred leaders back. 0: never.',
    kafka: { key: 'leader.imbalance.check.interval.seconds', factor: 1000, min: 1 },
  }),
  leaderReturnDelayMs: milliseconds(5000, 1, HOUR_MS, {
    what: 'How long a restarted broker must be up before it gets its leaderships back. Raise it if brokers return with new addresses.',
  }),
  moveWaitTimeoutMs: milliseconds(300_000, 100, 24 * HOUR_MS, {
    what: 'A job that moves replicas skips a partition that has waited this long for a broker or a leader.',
  }),
  quotaWindowMs: milliseconds(1000, 1000, HOUR_MS, {
    what: 'Length of one sample window for quotas and connection rates. See limits.quotaWindows.',
    kafka: { key: 'controller.quota.window.size.seconds', factor: 1000, min: 1 },
  }),
  commandTimeoutMs: milliseconds(30_000, 100, HOUR_MS, {
    what: 'A command that takes longer fails with REQUEST_TIMED_OUT or OUTCOME_UNKNOWN.',
  }),
  failedAuthenticationDelayMs: milliseconds(100, 0, 60_000, {
    what: 'How long a controller waits before it rejects a wrong password.',
    kafka: { key: 'connection.failed.authentication.delay.ms', min: 0 },
  }),
  maxReauthMs: milliseconds(0, 0, YEAR_MS, {
    what: 'How often clients, brokers and other controllers must authenticate again. 0: never.',
    kafka: { key: 'connections.max.reauth.ms' },
  }),
  tokenMaxLifetimeMs: milliseconds(7 * 24 * HOUR_MS, 1, 100 * YEAR_MS, {
    what: 'A delegation token expires after this long, however often it is renewed.',
    kafka: { key: 'delegation.token.max.lifetime.ms', min: 1 },
  }),
  tokenExpiryTimeMs: milliseconds(24 * HOUR_MS, 1, 100 * YEAR_MS, {
    what: 'A delegation token expires after this long, unless it is renewed.',
    kafka: { key: 'delegation.token.expiry.time.ms', min: 1 },
  }),
  tokenExpiryCheckIntervalMs: milliseconds(HOUR_MS, 1000, YEAR_MS, {
    what: 'How often expired delegation tokens are removed.',
    kafka: { key: 'delegation.token.expiry.check.interval.ms', min: 1 },
  }),
};

const limits = {
  maxBatchBytes: bytes(8 * MIB, 64 * KIB, 8 * MIB, {
    what: 'Largest batch of records. A larger change becomes a transaction of several batches.',
  }),
  maxFetchBytes: bytes(8 * MIB, 64 * KIB, 256 * MIB, {
    what: 'Largest response to a fetch. At least maxBatchBytes.',
  }),
  maxUncommittedBytes: bytes(64 * MIB, 64 * KIB, 4 * GIB, {
    what: 'Uncommitted records in the log, in bytes. Above that, commands are rejected. At least maxBatchBytes.',
  }),
  maxRequestBytes: bytes(16 * MIB, 128 * KIB, 512 * MIB, {
    what: 'Largest message in either direction. At least 64 KiB more than maxFetchBytes.',
    kafka: { key: 'socket.request.max.bytes', min: 1 },
  }),
  maxWaitingCommands: count(10_000, 1, 10_000_000, {
    what: 'Commands that may wait to be processed or committed.',
  }),
  maxFollowStreams: count(1000, 1, 100_000, {
    what: 'Brokers and other clients that may follow the metadata at one controller.',
  }),
  quotaWindows: count(11, 1, 100_000, {
    what: 'After a pause, a client may use up the quota of this many windows (timers.quotaWindowMs) at once.',
    kafka: { key: 'controller.quota.window.num', min: 1 },
  }),
  maxMovesPerBroker: count(5, 1, 200, {
    what: 'Partitions that a broker sends or receives at a time in a move job.',
  }),
  maxPartitionsPerRequest: count(10_000, 1, MAX_PARTITIONS, {
    what: 'New partitions that one request may create in a cluster of Kafka brokers.',
  }),
  maxTokensPerOwner: count(10_000, 1, MAX_INT32, {
    what: 'Delegation tokens that one user may own. A token with many renewers counts as several.',
  }),
};

const policies = {
  minReplicationFactor: count(1, 1, 32, {
    what: 'Smallest number of replicas for the partitions of a new topic.',
  }),
  maxPartitionsPerTopic: count(MAX_PARTITIONS, 1, MAX_PARTITIONS, {
    what: 'Largest number of partitions of a topic.',
  }),
};

const healing = {
  enabled: trueOrFalse(false, {
    what: 'The controller replaces the replicas of lost brokers and log directories, and gives new brokers their share. `quorate healing on` and `off` override this.',
  }),
  delayMs: milliseconds(30 * 60_000, 100, YEAR_MS, {
    what: 'How long a broker or log directory must be gone before its replicas are copied elsewhere.',
  }),
  throttleBytesPerSecond: bytes(0, 0, 1024 * GIB, {
    what: 'The replication throttle for healing: bytes per second that each broker may send and receive, on top of new messages. 0: no limit.',
  }),
};

const sickBrokers = {
  enabled: trueOrFalse(true, {
    what: 'Nodes probe their disks and the brokers, and the controller takes a sick broker (one that runs but does not work) out of leaderships and ISRs.',
  }),
  reportOnly: trueOrFalse(false, {
    what: 'The controller reports a sick broker, but does not act.',
  }),
  // A network that is gone for half a second delays a response by up to 0.7 s, because TCP doubles its pauses.
  // A client with a timeout of 1.5 s must find the new leaders in its first attempt, or it returns to the sick broker.
  stallMs: milliseconds(DEFAULT_STALL_MS, 500, HOUR_MS, {
    what: 'A broker is sick when it has been unreachable for longer than this. A process or a disk that hangs gets 1.5 times as long.',
  }),
  endAfterMs: milliseconds(0, 0, YEAR_MS, {
    what: 'When a broker has hung for this long, its node kills it, and its leaderships move even if the node cannot disconnect its clients. 0: the session timeout, but at least 30 s.',
  }),
};

const backup = {
  intervalMs: milliseconds(HOUR_MS, 1000, 7 * 24 * HOUR_MS, {
    what: 'A controller saves a backup when its newest one is this old.',
  }),
  keep: count(48, 1, 100_000, {
    what: 'How many backups each controller keeps. It deletes its older ones.',
  }),
  timeoutMs: milliseconds(600_000, 1000, 24 * HOUR_MS, {
    what: 'A backup that takes longer is aborted, and tried again.',
  }),
};

const SESSION = 'session timeout that a group may have.';
const HEARTBEAT = 'time between heartbeats that a group may have.';
const SHARE = 'The same for share groups.';
const STREAMS = 'The same for groups of Streams.';
const USUAL = 'of a group without its own.';
const ASSIGNMENT = 'time between assignments that a group may have.';
const LOCK = 'lock on a record that a share group may have.';
const DELIVERIES = 'limit of deliveries that a share group may have.';
const LOCKS = 'limit of locked records that a share group may have.';
const TASK_OFFSETS = "The shortest time between the reports of tasks' offsets that a group of Streams may have.";
const OF_STREAMS = 'replicas that a group of Streams may have.';

const groups = {
  consumerMinSessionTimeoutMs: groupLimit(45_000, `The shortest ${SESSION}`, 'consumer.min.session.timeout.ms'),
  consumerMaxSessionTimeoutMs: groupLimit(60_000, `The longest ${SESSION}`, 'consumer.max.session.timeout.ms'),
  consumerMinHeartbeatIntervalMs: groupLimit(5000, `The shortest ${HEARTBEAT}`, 'consumer.min.heartbeat.interval.ms'),
  consumerMaxHeartbeatIntervalMs: groupLimit(15_000, `The longest ${HEARTBEAT}`, 'consumer.max.heartbeat.interval.ms'),
  shareMinSessionTimeoutMs: groupLimit(45_000, SHARE, 'share.min.session.timeout.ms'),
  shareMaxSessionTimeoutMs: groupLimit(60_000, SHARE, 'share.max.session.timeout.ms'),
  shareMinHeartbeatIntervalMs: groupLimit(5000, SHARE, 'share.min.heartbeat.interval.ms'),
  shareMaxHeartbeatIntervalMs: groupLimit(15_000, SHARE, 'share.max.heartbeat.interval.ms'),
  streamsMinSessionTimeoutMs: groupLimit(45_000, STREAMS, 'streams.min.session.timeout.ms'),
  streamsMaxSessionTimeoutMs: groupLimit(60_000, STREAMS, 'streams.max.session.timeout.ms'),
  streamsMinHeartbeatIntervalMs: groupLimit(5000, STREAMS, 'streams.min.heartbeat.interval.ms'),
  streamsMaxHeartbeatIntervalMs: groupLimit(15_000, STREAMS, 'streams.max.heartbeat.interval.ms'),
  consumerSessionTimeoutMs: groupLimit(45_000, `The session timeout ${USUAL}`, 'consumer.session.timeout.ms'),
  consumerHeartbeatIntervalMs: groupLimit(
    5000,
    `The time between heartbeats ${USUAL}`,
    'consumer.heartbeat.interval.ms',
  ),
  shareSessionTimeoutMs: groupLimit(45_000, SHARE, 'share.session.timeout.ms'),
  shareHeartbeatIntervalMs: groupLimit(5000, SHARE, 'share.heartbeat.interval.ms'),
  streamsSessionTimeoutMs: groupLimit(45_000, STREAMS, 'streams.session.timeout.ms'),
  streamsHeartbeatIntervalMs: groupLimit(5000, STREAMS, 'streams.heartbeat.interval.ms'),
  consumerMinAssignmentIntervalMs: groupTime(0, `The shortest ${ASSIGNMENT}`, 'consumer.min.assignment.interval.ms'),
  consumerMaxAssignmentIntervalMs: groupTime(
    15_000,
    `The longest ${ASSIGNMENT}`,
    'consumer.max.assignment.interval.ms',
  ),
  shareMinAssignmentIntervalMs: groupTime(0, SHARE, 'share.min.assignment.interval.ms'),
  shareMaxAssignmentIntervalMs: groupTime(15_000, SHARE, 'share.max.assignment.interval.ms'),
  streamsMinAssignmentIntervalMs: groupTime(0, STREAMS, 'streams.min.assignment.interval.ms'),
  streamsMaxAssignmentIntervalMs: groupTime(15_000, STREAMS, 'streams.max.assignment.interval.ms'),
  shareMinRecordLockDurationMs: groupTime(15_000, `The shortest ${LOCK}`, 'share.min.record.lock.duration.ms'),
  shareMaxRecordLockDurationMs: groupTime(60_000, `The longest ${LOCK}`, 'share.max.record.lock.duration.ms'),
  shareMinDeliveryCountLimit: groupCount(2, `The lowest ${DELIVERIES}`, 'share.min.delivery.count.limit'),
  shareMaxDeliveryCountLimit: groupCount(10, `The highest ${DELIVERIES}`, 'share.max.delivery.count.limit'),
  shareMinPartitionMaxRecordLocks: groupCount(100, `The lowest ${LOCKS}`, 'share.min.partition.max.record.locks'),
  shareMaxPartitionMaxRecordLocks: groupCount(4000, `The highest ${LOCKS}`, 'share.max.partition.max.record.locks'),
  streamsMinTaskOffsetIntervalMs: groupTime(15_000, TASK_OFFSETS, 'streams.min.task.offset.interval.ms'),
  streamsMaxStandbyReplicas: groupCount(2, `The most standby ${OF_STREAMS}`, 'streams.max.standby.replicas'),
  streamsMaxWarmupReplicas: groupCount(20, `The most warm-up ${OF_STREAMS}`, 'streams.max.warmup.replicas'),
};

function groupLimit(ms: number, what: string, key: string): NumberSetting {
  return milliseconds(ms, 1, 24 * HOUR_MS, { what, kafka: { key: `group.${key}`, min: 1 } });
}

function groupTime(ms: number, what: string, key: string): NumberSetting {
  return milliseconds(ms, 0, MAX_INT32, { what, kafka: { key: `group.${key}` } });
}

function groupCount(byDefault: number, what: string, key: string): NumberSetting {
  return count(byDefault, 0, MAX_INT32, { what, kafka: { key: `group.${key}` } });
}

const log = {
  segmentBytes: bytes(128 * MIB, MIB, 2 * GIB - 1, {
    what: 'The log starts a new segment file at this size. More than maxBatchBytes.',
    kafka: { key: 'metadata.log.segment.bytes' },
  }),
  preallocateBytes: bytes(4 * MIB, 64 * KIB, 2 * GIB - 1, {
    what: 'Disk space reserved ahead of the log end, so that a full disk is noticed early. At most segmentBytes.',
  }),
  tailCacheBytes: bytes(32 * MIB, 0, 16 * GIB, {
    what: 'How much of the newest log stays in memory for followers and brokers.',
  }),
  snapshotIntervalBytes: bytes(20 * MIB, 64 * KIB, 16 * GIB, {
    what: 'Take a snapshot when the log has grown by this much since the last one.',
    kafka: { key: 'metadata.log.max.record.bytes.between.snapshots', min: 1 },
  }),
  snapshotIntervalRecords: count(1_000_000, 1000, 1_000_000_000, {
    what: 'Take a snapshot after this many new records.',
  }),
  snapshotIntervalMs: milliseconds(HOUR_MS, 1000, YEAR_MS, {
    what: 'Take a snapshot when the last one is this old, if there are new records.',
    kafka: { key: 'metadata.log.max.snapshot.interval.ms', min: 0, unlimited: 0 },
  }),
  retentionBytes: bytes(100 * MIB, 0, 1024 * GIB, {
    what: 'How much log to keep below the newest snapshot. A controller that is behind by less needs no snapshot.',
    kafka: { key: 'metadata.max.retention.bytes', unlimited: -1 },
  }),
  stateHashIntervalRecords: count(2 ** 20, 1024, 2 ** 40, {
    what: 'Controllers compare their states each time the log has grown by this many records. A power of two.',
  }),
};

const webConsole = {
  allowAnonymous: trueOrFalse(false, {
    what: 'Other machines may use the console without a login. Otherwise they get only metrics and probes.',
  }),
};

/** By section of cluster.yaml, and by name. */
export const SETTINGS = {
  defaults,
  timers,
  limits,
  policies,
  healing,
  sickBrokers,
  backup,
  groups,
  log,
  console: webConsole,
};
export type SectionName = keyof typeof SETTINGS;

/** The values of the settings in a section. */
export type Values<S extends SectionName> = {
  readonly [Name in keyof (typeof SETTINGS)[S]]: (typeof SETTINGS)[S][Name] extends NumberSetting ? number : boolean;
};

/** The section and name of a setting, such as `['timers', 'fetchTimeoutMs']`. */
export type SettingPath = { [S in SectionName]: readonly [S, keyof Values<S>] }[SectionName];

export interface PlacedSetting {
  readonly section: SectionName;
  readonly name: string;
  readonly setting: Setting;
}

export const ALL_SETTINGS: readonly PlacedSetting[] = (Object.keys(SETTINGS) as SectionName[]).flatMap((section) =>
  Object.entries<Setting>(SETTINGS[section]).map(([name, setting]) => ({ section, name, setting })),
);

/** Our settings by Kafka's key. */
export const KAFKA_SYNONYMS: ReadonlyMap<string, PlacedSetting> = new Map(
  ALL_SETTINGS.flatMap((placed) => (placed.setting.kafka === undefined ? [] : [[placed.setting.kafka.key, placed]])),
);

const SIZE = /^(\d+)\s*(B|KiB|MiB|GiB)$/;
const SIZE_UNITS: Readonly<Record<string, number>> = { B: 1, KiB: KIB, MiB: MIB, GiB: GIB };

/** Converts a string of digits, such as the value of an environment variable. Returns other values unchanged. */
export function readNumber(value: unknown): unknown {
  return typeof value === 'string' && /^\d{1,15}$/.test(value) ? Number(value) : value;
}

/** Converts a size such as `8 MiB` to bytes. Returns other values unchanged. */
export function readSize(value: unknown): unknown {
  if (typeof value !== 'string') return value;
  const match = SIZE.exec(value.trim());
  return match === null ? value : Number(match[1]) * (SIZE_UNITS[match[2] ?? ''] ?? Number.NaN);
}
