/** The fields that the records and the commands of move jobs have in common. */
import type {
  BrokerDirectory,
  MoveJobState,
  MoveJobSummary,
  MoveJobType,
  MoveProblem,
  PartitionMove,
} from '../../metadata/moves/move-records.ts';
import { absentAs, enumOf, nodeId, nonNegativeInt32, repeated, string, uint32, uint64 } from '../fields.ts';
import { type Fields, message } from '../message.ts';

export const moveJobType = enumOf<MoveJobType>(
  { DECOMMISSION: 1, REBALANCE: 2, REPLICATION_FACTOR: 3, HEALING: 4, LOG_DIRS: 5 },
  { noun: 'type of move job' },
);

const moveJobState = enumOf<MoveJobState>(
  { RUNNING: 1, CANCELLING: 2, COMPLETED: 3, INCOMPLETE: 4, CANCELLED: 5 },
  { noun: 'state of a move job' },
);

const moveProblem = message<MoveProblem>({ topic: [1, string], partition: [2, nonNegativeInt32], reason: [3, string] });

export const toDirectory = absentAs(undefined, message<BrokerDirectory>({ brokerId: [1, nodeId], path: [2, string] }));

export const PARTITION_MOVE: Fields<PartitionMove> = {
  topic: [1, string],
  partition: [2, nonNegativeInt32],
  from: [3, repeated(nodeId)],
  to: [4, repeated(nodeId)],
  bytes: [5, uint64],
  toDirectory: [10, toDirectory],
};

export const MOVE_JOB_SUMMARY: Fields<MoveJobSummary> = {
  jobId: [1, uint32],
  type: [2, moveJobType],
  reason: [3, string],
  brokerIds: [4, repeated(nodeId)],
  throttleBytesPerSecond: [5, uint64],
  state: [6, moveJobState],
  startTimestampMs: [7, uint64],
  endTimestampMs: [8, uint64],
  plannedMoves: [9, uint32],
  completedMoves: [10, uint32],
  skippedMoves: [11, uint32],
  plannedBytes: [12, uint64],
  completedBytes: [13, uint64],
  skippedBytes: [14, uint64],
  replicasLeft: [15, uint32],
  problems: [16, repeated(moveProblem)],
};
