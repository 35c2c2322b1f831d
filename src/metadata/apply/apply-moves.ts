/** Applies move jobs, their waiting moves, and the marks of decommissioned brokers. */
import { moveKey, runningJob } from '../moves/move-tables.ts';
import type { RecordOf } from '../records.ts';
import type { StateParts } from '../state-parts.ts';
import { ReplayError } from './replay-error.ts';

export function applyMoveJob(state: StateParts, record: RecordOf<'MoveJob'>, offset: number): void {
  const { kind, ...job } = record;
  const running = runningJob(state);
  if (running !== null && running.jobId !== job.jobId)
    throw new ReplayError(kind, offset, `job ${running.jobId} has not ended`);
  const restore = state.moveJobs.restorer(job);
  state.onUndo(offset, () => {
    restore();
    if (running !== null) state.moveJobs.put(running);
  });
  if (running !== null) state.moveJobs.remove(running);
  state.moveJobs.put(job);
}

export function applyPlannedMove(state: StateParts, record: RecordOf<'PlannedMove'>, offset: number): void {
  const { topicId, topic, partition, from, to, bytes, toDirectory } = record;
  const move = { topicId, topic, partition, from, to, bytes, ...(toDirectory && { toDirectory }) };
  state.onUndo(offset, state.plannedMoves.restorer(move));
  state.plannedMoves.put(move);
}

export function applyRemovePlannedMove(state: StateParts, record: RecordOf<'RemovePlannedMove'>, offset: number): void {
  const previous = state.plannedMoves.get(moveKey(record));
  if (previous === undefined)
    throw new ReplayError(record.kind, offset, `partition ${record.partition} of ${record.topicId} has no move`);
  state.onUndo(offset, () => state.plannedMoves.put(previous));
  state.plannedMoves.remove(previous);
}

export function applyBrokerDecommission(
  state: StateParts,
  { brokerId, decommissioned }: RecordOf<'BrokerDecommission'>,
  offset: number,
): void {
  state.onUndo(offset, state.decommissionedBrokers.restorer({ brokerId }));
  if (decommissioned) state.decommissionedBrokers.put({ brokerId });
  else state.decommissionedBrokers.remove({ brokerId });
}
