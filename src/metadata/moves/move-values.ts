/** The values of jobs and moves in a fixed order, for the hash of the state. The order of an object's keys may vary. */
import type { MoveJob, PlannedMove } from './move-records.ts';

export function valuesOfMove({ topicId, topic, partition, from, to, bytes }: PlannedMove): readonly unknown[] {
  return [topicId, topic, partition, from, to, bytes];
}

export function valuesOfJob(job: MoveJob): readonly unknown[] {
  return [
    [job.jobId, job.type, job.reason, job.brokerIds, job.throttleBytesPerSecond],
    [job.state, job.startTimestampMs, job.endTimestampMs, job.replicasLeft],
    [job.plannedMoves, job.completedMoves, job.skippedMoves, job.plannedBytes, job.completedBytes, job.skippedBytes],
    job.problems.map(({ topic, partition, reason }) => [topic, partition, reason]),
    job.activeMoves.map((move) => [valuesOfMove(move), move.isStarted, move.throttledLeaders, move.throttledFollowers]),
    job.earlierRates.map(({ brokerId, name, value }) => [brokerId, name, value]),
  ];
}
