/** ThrottleMoveJob: changes the throttle of the running job, and the brokers' rates in the same unit. */
import { runningJob } from '../../../metadata/moves/move-tables.ts';
import { Throttles } from '../../../metadata/moves/throttles.ts';
import type { ThrottleMoveJobCommand } from '../../../schema/commands/commands.ts';
import { failed, inBatches, type Outcome, replyOnly, unit } from '../../outcome.ts';
import type { Decision } from '../context.ts';
import { notRunning } from './cancel-move-job.ts';

/** If the job had no throttle, its next round throttles the moves in progress. */
export function throttleMoveJob({ state, options }: Decision, command: ThrottleMoveJobCommand): Outcome {
  const { jobId, throttleBytesPerSecond } = command;
  const job = runningJob(state);
  if (job?.jobId !== jobId) return failed(notRunning(state, jobId, 'nothing can be throttled'));
  const reply = { kind: 'ThrottleMoveJob' } as const;
  if (command.validateOnly) return replyOnly(reply);
  const throttles = new Throttles(state.configs, job);
  let { activeMoves } = job;
  if (throttleBytesPerSecond > 0) throttles.changeRate(throttleBytesPerSecond);
  else {
    throttles.removeAll(activeMoves, state.topics);
    activeMoves = activeMoves.map((move) => ({ ...move, throttledLeaders: [], throttledFollowers: [] }));
  }
  const changed = { ...job, throttleBytesPerSecond, activeMoves, earlierRates: throttles.earlierRates };
  const records = [...throttles.records(), { kind: 'MoveJob', ...changed } as const];
  return unit(`throttle of move job ${jobId}`, inBatches(options, records), () => reply);
}
