/** Explains a throttle that limits the replicas of a partition while they catch up. */
import { findThrottles, limitsText, unthrottleCommand } from '../../metadata/moves/found-throttles.ts';
import { isDiskMove, runningJob } from '../../metadata/moves/move-tables.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { PartitionRecord } from '../../metadata/records.ts';
import type { Explanation } from '../../schema/commands/explanations.ts';

/** Returns `explained` with the throttle, if there is one. `receivers`: the replicas that serve and are not in sync. */
export function withThrottle<E extends Explanation<string>>(
  explained: E,
  state: ReadonlyState,
  topic: string,
  { partition, leader }: PartitionRecord,
  receivers: readonly number[],
): E {
  if (leader < 0 || receivers.length === 0) return explained;
  const found = findThrottles(state.configs, [{ topic, partition, senders: [leader], receivers }]);
  if (found.length === 0) return explained;
  const job = runningJob(state);
  const isOfJob =
    job !== null &&
    job.throttleBytesPerSecond > 0 &&
    job.activeMoves.some((move) => move.topic === topic && move.partition === partition && !isDiskMove(move));
  const remedy = isOfJob
    ? `Job ${job.jobId} throttles this move. If it is too slow, run: quorate jobs throttle ${job.jobId} RATE`
    : `If the throttle was left behind, run: ${unthrottleCommand(topic)}`;
  return {
    ...explained,
    reason: `${explained.reason} A throttle limits the copy: ${limitsText(found)}.`,
    remedy: `${explained.remedy} ${remedy}`,
  };
}
