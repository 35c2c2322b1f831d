/** The values of jobs and moves in a fixed order, for the hash of the state. The order of an object's keys may vary. */
import type { MoveJob, PlannedMove } from './move-records.ts';

export function valuesOfMove(move: PlannedMove): readonly unknown[] {
  const { topicId, topic, partition, from, to, bytes, toDirectory } = move;
  return [topicId, topic, partition, from, to, bytes, ...ifPresent(toDirectory?.brokerId, toDirectory?.path)];
}

export function valuesOfJob(job: MoveJob): readonly unknown[] {
  return [
    [job.jobId, job.type, job.reason, job.brokerIds, job.throttleBytesPerSecond],
    [job.state, job.startTimestampMs, job.endTimestampMs, job.replicasLeft],
    [job.plannedMoves, job.completedMoves, job.skippedMoves, job.plannedBytes, job.completedBytes, job.skippedBytes],
    job.problems.map(({ topic, partition, reason }) => [topic, partition, reason]),
    job.activeMoves.map((move) => [
      valuesOfMove(move),
      move.isStarted,
      move.throttledLeaders,
      move.throttledFollowers,
      ...ifPresent(move.stopReason),
    ]),
    job.earlierRates.map(({ brokerId, name, value }) => [brokerId, name, value]),
    ...ifPresent(job.waitingDiskMoves),
  ];
}

/** An absent field adds nothing, because a release that does not know it must get the same hash. */
function ifPresent(...values: readonly unknown[]): readonly unknown[] {
  return values.filter((value) => value !== undefined);
}
