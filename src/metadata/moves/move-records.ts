/** The types of move jobs and their records, which Kafka does not have. They are part of the public API. */
import type { Uuid } from '../../base/uuid.ts';

/** The purpose of a move job. LOG_DIRS: it puts replicas into log directories that an operator has chosen. */
export type MoveJobType = 'DECOMMISSION' | 'REBALANCE' | 'REPLICATION_FACTOR' | 'HEALING' | 'LOG_DIRS';

/**
 * A job that is RUNNING or CANCELLING has not ended. INCOMPLETE: a decommissioned broker still has replicas, or a job
 * of another type has skipped a partition that still exists.
 */
export type MoveJobState = 'RUNNING' | 'CANCELLING' | 'COMPLETED' | 'INCOMPLETE' | 'CANCELLED';

/** A partition that a job could not move. */
export interface MoveProblem {
  readonly topic: string;
  readonly partition: number;
  readonly reason: string;
}

/** The purpose and progress of a job in which the active controller moves replicas, a few partitions at a time. */
export interface MoveJobSummary {
  /** Jobs are numbered from 1. */
  readonly jobId: number;
  readonly type: MoveJobType;
  /** Why the job was started, for people. */
  readonly reason: string;
  /** The brokers that a decommission empties. */
  readonly brokerIds: readonly number[];
  /** The rate of the copies that each broker sends, and that it receives, on top of new messages; 0: no limit. */
  readonly throttleBytesPerSecond: number;
  readonly state: MoveJobState;
  /** Milliseconds since 1970. */
  readonly startTimestampMs: number;
  /** 0 until the job ends. */
  readonly endTimestampMs: number;
  readonly plannedMoves: number;
  readonly completedMoves: number;
  readonly skippedMoves: number;
  /** The plan's estimate of the bytes to copy. */
  readonly plannedBytes: number;
  /** The same for the completed moves. */
  readonly completedBytes: number;
  /** The same for the skipped moves. */
  readonly skippedBytes: number;
  /** The number of replicas that were still on `brokerIds` when the job ended. */
  readonly replicasLeft: number;
  /** At most 20 of the partitions that were skipped or left. */
  readonly problems: readonly MoveProblem[];
}

/** A log directory of a Kafka broker. */
export interface BrokerDirectory {
  readonly brokerId: number;
  /** As the broker reports it. */
  readonly path: string;
}

/** New replicas for one partition, or another log directory for one of its replicas. */
export interface PartitionMove {
  readonly topic: string;
  readonly partition: number;
  /** The replicas that the plan is based on, in order. If the partition has others, the move is skipped. */
  readonly from: readonly number[];
  /** The new replicas, with the preferred leader first. */
  readonly to: readonly number[];
  /** An estimate of the bytes to copy; 0: not known. */
  readonly bytes: number;
  /** If present, this broker's replica moves into this directory, and `from` and `to` are empty. */
  readonly toDirectory?: BrokerDirectory;
}

/** A move of the running job. */
export interface PlannedMove extends PartitionMove {
  readonly topicId: Uuid;
}

/** A move that the controller is working on. */
export interface ActiveMove extends PlannedMove {
  /** Whether its reassignment has begun, or its broker has reported its copy. Its throttle is set before that. */
  readonly isStarted: boolean;
  /** The brokers that the job has added for this partition to the topic's leader.replication.throttled.replicas. */
  readonly throttledLeaders: readonly number[];
  /** The same for follower.replication.throttled.replicas. */
  readonly throttledFollowers: readonly number[];
  /** Only for a move between directories: why the broker is being asked to stop the copy. */
  readonly stopReason?: string;
}

/** A broker's throttled rate, or its list of cordoned directories, from before a job replaced it. */
export interface EarlierRate {
  readonly brokerId: number;
  /**
   * The name of the setting. With the prefix `raised:`, the value is the one to which the job has raised it.
   * `paused:retention` is no setting: the value is the incarnation id of a broker that needs a restart.
   */
  readonly name: string;
  /** null: it was not set. */
  readonly value: string | null;
}

/** What the cluster stores about a move job, besides the moves that are still waiting. */
export interface MoveJob extends MoveJobSummary {
  readonly activeMoves: readonly ActiveMove[];
  /** The rates to restore when the job ends. After that, only the brokers that it has left in need of a restart. */
  readonly earlierRates: readonly EarlierRate[];
  /** How many of the waiting moves are between directories. They come first. Absent: none. */
  readonly waitingDiskMoves?: number;
}

/** Starts a move job, or replaces what is stored about it. */
export interface MoveJobRecord extends MoveJob {
  readonly kind: 'MoveJob';
}

/** Adds a waiting move to the running job. */
export interface PlannedMoveRecord extends PlannedMove {
  readonly kind: 'PlannedMove';
}

/** Removes a waiting move, because it has become active or will not be made. */
export interface RemovePlannedMoveRecord {
  readonly kind: 'RemovePlannedMove';
  readonly topicId: Uuid;
  readonly partition: number;
  /** That of the move. */
  readonly toDirectory?: BrokerDirectory;
}

/** Marks a broker as decommissioned, so that it gets no new replicas, or removes the mark. */
export interface BrokerDecommissionRecord {
  readonly kind: 'BrokerDecommission';
  readonly brokerId: number;
  readonly decommissioned: boolean;
}
