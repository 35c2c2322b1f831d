/** The ports and options of a driver. */

import type { Clock } from '../../base/clock.ts';
import type { NodeId } from '../../base/ids.ts';
import type { Log } from '../../base/log.ts';
import type { Random } from '../../base/random.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { ConfigChecks } from '../../controller/configs/config-checks.ts';
import type { FileDefaults } from '../../controller/configs/file-defaults.ts';
import type { FileMinimums } from '../../controller/configs/file-minimums.ts';
import type { ControllerOptions, TokenOptions } from '../../controller/options.ts';
import type { Endpoint } from '../../raft/membership/voters.ts';
import type { Transport } from '../../raft/transport.ts';
import type { RoleChange } from '../../schema/descriptions.ts';
import type { Disk } from '../storage/disk.ts';
import type { ReplicaLogs, Scheduler } from './ports.ts';

/** Everything outside of one node, real or simulated. */
export interface DriverPorts {
  readonly disk: Disk;
  readonly transport: Transport;
  readonly scheduler: Scheduler;
  readonly clock: Clock;
  readonly random: Random;
  readonly observer: DriverObserver;
  /** If left out, brokers are not asked for their log ends and their disk space. */
  readonly replicaLogs?: ReplicaLogs | undefined;
  /** The min.insync.replicas in the brokers' files. If left out, they are taken to have the controller's setting. */
  readonly fileMinimums?: Pick<FileMinimums, 'get'> | undefined;
  /** The defaults for topics in the brokers' files. If left out, they are taken to be Kafka's. */
  readonly fileDefaults?: FileDefaults | undefined;
  /** Whether the brokers use their stored configs. If left out, they are taken to. */
  readonly configChecks?: Pick<ConfigChecks, 'of'> | undefined;
}

/**
 * `commit`: from writing a command's records to its committed answer. `queue`: the time that a command waited in the
 * queue. `processing`: one step of the active controller's work.
 */
export type Measured = 'commit' | 'queue' | 'processing';

/**
 * What the driver reports to its host: for logs, metrics and the simulator. These functions must not call the driver.
 */
export interface DriverObserver {
  readonly log: Log;
  /** The role, the epoch or the known leader changed. Repetitions within an epoch are left out. */
  roleChanged(change: RoleChange): void;
  /** How long something took, for metrics. Called for every command. */
  measured?(what: Measured, ms: number): void;
  /** A command has timed out in its queue. */
  timedOut?(lane: 'commands' | 'heartbeats'): void;
  /** The node cannot go on (a bug, a failed disk, corruption), and has stopped all work. */
  fatal(error: Error): void;
  /** A graceful shutdown has ended: leadership is handed over, the log is closed. */
  shutdownComplete(): void;
}

/** Reading this many offsets from the log takes about as long as taking a new snapshot and reading that. */
export const SNAPSHOT_LOG_OFFSETS = 50_000;

/** Large enough for one write to a socket, small enough to serve many followers in turn. */
export const FOLLOW_MESSAGE_BYTES: number = 256 * 1024;

/** Offsets between two points at which the controllers' states are compared: 1,048,576. */
export const STATE_HASH_INTERVAL: number = 2 ** 20;

/** Twice the longest pause of a living broker between two attempts to connect. */
export const MIN_DISCONNECT_TIMEOUT_MS = 2_000;

/** Settings of one node; see cluster.yaml for what each means. Times in milliseconds, sizes in bytes. */
export interface DriverOptions {
  readonly nodeId: NodeId;
  /**
   * A new id at each start of the process: distinguishes it from another process that runs on a copy of the directory.
   */
  readonly incarnationId: Uuid;
  /** Where this node's listeners can be reached. */
  readonly endpoints: readonly Endpoint[];
  /** Where to reach the voters until the log says so: the controllers of cluster.yaml. */
  readonly bootstrapVoters: readonly { readonly id: NodeId; readonly endpoints: readonly Endpoint[] }[];
  /** While it is not a voter, this node asks to become one as soon as it has caught up. */
  readonly autoJoin: boolean;
  readonly timers: {
    readonly fetchTimeoutMs: number;
    readonly fetchMaxWaitMs: number;
    readonly electionTimeoutMs: number;
    readonly electionJitterMs: number;
    /** See RaftOptions. */
    readonly firstLeaderWaitMs?: number;
    /** A leader whose log has not become durable for this long hands over leadership. */
    readonly flushBoundMs: number;
    readonly brokerSessionTimeoutMs: number;
    readonly brokerHeartbeatIntervalMs: number;
    /** Default true. */
    readonly fastFencing?: boolean;
    /** See ControllerOptions. Default: a third of the session, and at least {@link MIN_DISCONNECT_TIMEOUT_MS}. */
    readonly brokerDisconnectTimeoutMs?: number;
    /** 0: never. */
    readonly noOpIntervalMs: number;
    /** 0: never. */
    readonly leaderImbalanceCheckIntervalMs: number;
    /** Default 5,000. */
    readonly leaderReturnDelayMs?: number;
    /** Default 300,000. */
    readonly moveWaitTimeoutMs?: number;
    /** Default 1000. */
    readonly quotaWindowMs?: number;
    /**
     * A command without a response by then fails: with OUTCOME_UNKNOWN if it was accepted, with REQUEST_TIMED_OUT if it
     * was waiting.
     */
    readonly commandTimeoutMs: number;
  };
  /** If left out, there are no delegation tokens. */
  readonly tokens?: TokenOptions;
  readonly limits: {
    readonly maxBatchBytes: number;
    readonly maxFetchBytes: number;
    readonly maxUncommittedBytes: number;
    readonly maxWaitingCommands: number;
    readonly maxFollowStreams: number;
    /** Default 11. */
    readonly quotaWindows?: number;
    /** Default 5. */
    readonly maxMovesPerBroker?: number;
    readonly maxChangesPerBroker?: number;
    /** Default 10,000. */
    readonly maxPartitionsPerRequest?: number;
    /**
     * Size of one message to a follower of metadata: batches, or a chunk of a snapshot. Default
     * {@link FOLLOW_MESSAGE_BYTES}.
     */
    readonly followMessageBytes?: number;
    /**
     * A new follower reads this many offsets of log instead of waiting for a snapshot. Default
     * {@link SNAPSHOT_LOG_OFFSETS}.
     */
    readonly snapshotLogOffsets?: number;
  };
  /** The limits and defaults for groups, by Kafka's keys. Default: Kafka's own. */
  readonly groupSettings?: ControllerOptions['groupSettings'];
  /** If left out, topics have Kafka's defaults. */
  readonly topicDefaults?: ControllerOptions['topicDefaults'];
  readonly log: {
    readonly segmentBytes: number;
    readonly preallocateBytes: number;
    readonly tailCacheBytes: number;
    /**
     * A snapshot is taken when the log has grown by this many bytes or records since the last one, or when the last one
     * is this old.
     */
    readonly snapshotIntervalBytes: number;
    readonly snapshotIntervalRecords: number;
    readonly snapshotIntervalMs: number;
    /** How much log is kept although a snapshot contains it: a follower that is behind by less needs no snapshot. */
    readonly retentionBytes: number;
    /**
     * Offsets between two state hashes: a power of two, so that all nodes have points in common. Default
     * {@link STATE_HASH_INTERVAL}.
     */
    readonly stateHashIntervalRecords?: number;
  };
  readonly defaults: {
    readonly partitions: number;
    readonly replicationFactor: number;
    readonly minInsyncReplicas: number;
    /** Default false. */
    readonly uncleanLeaderElection?: boolean;
    /** Default true. */
    readonly deleteTopicEnable?: boolean;
    /** Default false. */
    readonly remoteStorageEnable?: boolean;
  };
  /** If left out, healing is off. */
  readonly healing?: ControllerOptions['healing'];
  /** If left out, the controller acts on sick brokers with the default times. */
  readonly sickBrokers?: ControllerOptions['sickBrokers'];
  /** If left out, there are no policies. */
  readonly policies?: ControllerOptions['policies'];
}
