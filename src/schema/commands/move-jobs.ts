/** Commands for move jobs, in which the active controller moves replicas, and for decommissioned brokers. */
import type { MoveJobSummary, MoveJobType, PartitionMove } from '../../metadata/moves/move-records.ts';
import { MOVE_JOB_SUMMARY, moveJobType, PARTITION_MOVE } from '../bytes/move-fields.ts';
import { absentAs, bool, int32, nodeId, optional, repeated, string, uint32, uint64, wrappedList } from '../fields.ts';
import { message } from '../message.ts';
import { change, done, query } from './declared.ts';
import { onCluster, onTopicsOf } from './needs.ts';
import { consistency, type Query, type QueryReply, readFrom } from './query.ts';

export type {
  MoveJobState,
  MoveJobSummary,
  MoveJobType,
  MoveProblem,
  PartitionMove,
} from '../../metadata/moves/move-records.ts';

/** The most moves in one job. */
export const MAX_MOVES_PER_JOB = 100_000;

/** Turns healing on or off, whatever the controllers' setting of this name says. Brokers ignore this config. */
export const HEALING_ENABLED = 'quorate.healing.enabled';
/** Pauses healing. It is stored as a config of all brokers, which they ignore. */
export const HEALING_PAUSED = 'quorate.healing.paused';

const partitionMove = message<PartitionMove>(PARTITION_MOVE);

/**
 * Starts a job that moves replicas, a few partitions at a time. It fails with `REASSIGNMENT_IN_PROGRESS` while another
 * job runs. The first job raises the feature quorate.version to 1, or fails with `UNSUPPORTED_VERSION`. The first one
 * with a move between directories raises it to 4.
 */
export interface StartMoveJobCommand {
  readonly kind: 'StartMoveJob';
  readonly type: MoveJobType;
  /** Why the job is started, for people. At most 1,000 characters. */
  readonly reason: string;
  /** Only for a decommission: the brokers to empty. They are marked as decommissioned when the job starts. */
  readonly brokerIds: readonly number[];
  /** The rate of the copies that each broker sends, and that it receives, on top of new messages; 0: no limit. */
  readonly throttleBytesPerSecond: number;
  /** At most 100,000. Those between directories come first. Otherwise they are made in any order. */
  readonly moves: readonly PartitionMove[];
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
}

/** The reply to {@link StartMoveJobCommand}. */
export interface StartMoveJobReply {
  readonly kind: 'StartMoveJob';
  readonly jobId: number;
  /** Whether the job raises quorate.version. Releases without that level cannot run the cluster after that. */
  readonly raisesQuorateVersion: boolean;
}

export const startMoveJob = change<StartMoveJobCommand, StartMoveJobReply>('StartMoveJob', {
  field: 33,
  request: {
    type: [1, moveJobType],
    reason: [2, string],
    brokerIds: [3, repeated(int32)],
    throttleBytesPerSecond: [4, uint64],
    moves: [5, repeated(partitionMove)],
    validateOnly: [6, bool],
  },
  reply: { jobId: [1, uint32], raisesQuorateVersion: [2, bool] },
  needs: ({ moves }) => [onCluster('ALTER'), ...onTopicsOf('ALTER', moves)],
  changes: ({ jobId }, { type, brokerIds, moves }) => ({
    items: [done(`job ${jobId}`), ...brokerIds.map((brokerId) => done(`broker ${brokerId}`))],
    more: { type, moves: moves.length },
  }),
});

/**
 * Cancels the running job. It is CANCELLING until its moves in progress are undone and its throttles are removed.
 * Completed moves stay, and brokers stay decommissioned.
 */
export interface CancelMoveJobCommand {
  readonly kind: 'CancelMoveJob';
  readonly jobId: number;
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
}

/** The reply to {@link CancelMoveJobCommand}. */
export interface CancelMoveJobReply {
  readonly kind: 'CancelMoveJob';
}

export const cancelMoveJob = change<CancelMoveJobCommand, CancelMoveJobReply>('CancelMoveJob', {
  field: 34,
  request: { jobId: [1, uint32], validateOnly: [2, bool] },
  reply: {},
  needs: () => [onCluster('ALTER')],
  changes: (_reply, { jobId }) => ({ items: [done(`job ${jobId}`)] }),
});

/** Changes the throttle of the running job, also for its moves in progress. */
export interface ThrottleMoveJobCommand {
  readonly kind: 'ThrottleMoveJob';
  readonly jobId: number;
  /** As in {@link StartMoveJobCommand}; 0 removes the throttle. */
  readonly throttleBytesPerSecond: number;
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
}

/** The reply to {@link ThrottleMoveJobCommand}. */
export interface ThrottleMoveJobReply {
  readonly kind: 'ThrottleMoveJob';
}

export const throttleMoveJob = change<ThrottleMoveJobCommand, ThrottleMoveJobReply>('ThrottleMoveJob', {
  field: 41,
  request: { jobId: [1, uint32], throttleBytesPerSecond: [2, uint64], validateOnly: [3, bool] },
  reply: {},
  needs: () => [onCluster('ALTER')],
  changes: (_reply, { jobId, throttleBytesPerSecond }) => ({
    items: [done(`job ${jobId}`)],
    more: { throttleBytesPerSecond },
  }),
});

/** Lets a decommissioned broker get replicas again, and cancels the job that is emptying it. */
export interface RecommissionBrokerCommand {
  readonly kind: 'RecommissionBroker';
  readonly brokerId: number;
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
}

/** The reply to {@link RecommissionBrokerCommand}. */
export interface RecommissionBrokerReply {
  readonly kind: 'RecommissionBroker';
  /** 0: no job was emptying the broker. */
  readonly cancelledJobId: number;
}

export const recommissionBroker = change<RecommissionBrokerCommand, RecommissionBrokerReply>('RecommissionBroker', {
  field: 35,
  request: { brokerId: [1, int32], validateOnly: [2, bool] },
  reply: { cancelledJobId: [1, uint32] },
  needs: () => [onCluster('ALTER')],
  changes: (_reply, { brokerId }) => ({ items: [done(`broker ${brokerId}`)] }),
});

/** Lists the move jobs and the decommissioned brokers. */
export interface DescribeMoveJobsCommand extends Query {
  readonly kind: 'DescribeMoveJobs';
}

/** A move job. Topics that the client may not describe are left out of its lists. */
export interface MoveJobDescription extends MoveJobSummary {
  readonly movesInProgress: readonly PartitionMove[];
  /** The brokers that still need a restart, because a stopped copy has left retention off. Left out: none. */
  readonly pausedRetentionBrokerIds?: readonly number[];
}

/** The state of healing on the active controller. What it is doing shows as a job of the type HEALING. */
export interface HealingStatus {
  /** Whether healing is on: by the override if there is one, and otherwise by the setting. */
  readonly enabled: boolean;
  /** The config quorate.healing.paused. */
  readonly paused: boolean;
  /** Why healing does not do what it has found to do, for people; null: it does, or has found nothing. */
  readonly waitReason: string | null;
  /** The active controller's setting healing.enabled; null: its release knows no override. */
  readonly setting: boolean | null;
  /** The cluster's config quorate.healing.enabled, which `quorate healing on` and `off` set; null: it is not set. */
  readonly override: boolean | null;
}

/** The reply to {@link DescribeMoveJobsCommand}. */
export interface DescribeMoveJobsReply extends QueryReply {
  readonly kind: 'DescribeMoveJobs';
  /** The running job, if there is one, and the last 20 that have ended. Newest first. */
  readonly jobs: readonly MoveJobDescription[];
  /** In ascending order. */
  readonly decommissionedBrokerIds: readonly number[];
  /** null: the controller that answers is not the active one. */
  readonly healing: HealingStatus | null;
}

const moveJobDescription = message<MoveJobDescription>({
  ...MOVE_JOB_SUMMARY,
  movesInProgress: [17, repeated(partitionMove)],
  pausedRetentionBrokerIds: [18, absentAs(undefined, wrappedList(nodeId))],
});

const healingStatus = message<HealingStatus>({
  enabled: [1, bool],
  paused: [2, bool],
  waitReason: [3, optional(string)],
  setting: [10, optional(bool)],
  override: [11, optional(bool)],
});

export const describeMoveJobs = query<DescribeMoveJobsCommand, DescribeMoveJobsReply>('DescribeMoveJobs', {
  field: 36,
  servedBy: 'active controller',
  request: { consistency: [1, consistency] },
  reply: {
    jobs: [1, repeated(moveJobDescription)],
    decommissionedBrokerIds: [2, repeated(int32)],
    readFrom: [3, readFrom],
    healing: [4, optional(healingStatus)],
  },
  needs: () => [onCluster('DESCRIBE')],
});
