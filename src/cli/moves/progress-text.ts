/** The progress of a move job as text. */
import { bytesText, durationText } from '../../base/text/amount-text.ts';
import { counted } from '../../base/text/sentences.ts';
import type { Progress, StalledCopy } from '../../client/moves/job-progress.ts';
import { nameOf } from '../../client/partitions/described-partitions.ts';
import type { MoveJobDescription } from '../../schema/commands/commands.ts';

export function progressText(progress: Progress): string {
  const { jobId, completedMoves, plannedMoves, copiedBytes, totalBytes, bytesPerSecond, secondsLeft } = progress;
  const parts = [
    `${completedMoves} of ${counted(plannedMoves, 'move')}`,
    ...(totalBytes === 0 ? [] : [`${bytesText(copiedBytes)} of ${bytesText(totalBytes)}`]),
    ...(bytesPerSecond === null ? [] : [`${bytesText(bytesPerSecond)}/s`]),
    ...(secondsLeft === null ? [] : [`about ${durationText(1_000 * secondsLeft)} left`]),
  ];
  return `Job ${jobId}: ${parts.join(', ')}${stallText(progress.stalledCopies)}`;
}

function stallText([first, ...others]: readonly StalledCopy[]): string {
  if (first === undefined) return '';
  const more = others.length === 0 ? '' : `, like ${others.length} more`;
  const copy = `the copy of ${nameOf(first)} on broker ${first.brokerId}`;
  return `; ${copy} is ${bytesText(first.missingBytes)} behind and does not gain on its leader${more}`;
}

/** What the operator can do about a stalled copy. */
export function stallAdvice({ jobId, throttleBytesPerSecond }: MoveJobDescription, copy: StalledCopy): string {
  if (throttleBytesPerSecond === 0)
    return `the job cannot end while a copy does not gain. To look for a cause, run: quorate partitions explain ${nameOf(copy)}`;
  const rule =
    'the throttle must be above the rate at which producers write to the moving partitions, times their number of replicas';
  return `${rule}. Stop the job with 'quorate jobs cancel ${jobId}', and start it again with a higher --throttle`;
}
