/** The progress of a move job as text. */
import { bytesText, durationText } from '../../base/text/amount-text.ts';
import { counted } from '../../base/text/sentences.ts';
import type { Progress, StalledCopy } from '../../client/moves/job-progress.ts';
import { nameOf } from '../../client/partitions/described-partitions.ts';
import type { MoveJobDescription } from '../../schema/commands/commands.ts';

export function progressText(progress: Progress): string {
  const { jobId, completedMoves, plannedMoves, copiedBytes, totalBytes, bytesPerSecond, secondsLeft } = progress;
  const gained = progress.gainedBytesPerSecond ?? 0;
  const parts = [
    `${completedMoves} of ${counted(plannedMoves, 'move')}`,
    ...(totalBytes === 0 ? [] : [`${bytesText(copiedBytes)} of ${bytesText(totalBytes)}`]),
    ...(bytesPerSecond === null ? [] : [`${bytesText(bytesPerSecond)}/s`]),
    ...(gained < (bytesPerSecond ?? 0) ? [`gaining ${bytesText(gained)}/s`] : []),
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
  const advice = `the job cannot end while a copy does not gain. To look for a cause, run: quorate partitions explain ${nameOf(copy)}`;
  if (throttleBytesPerSecond === 0) return advice;
  const rule = "A throttle leaves room for producers only if the controller can ask the brokers for their logs' sizes";
  return `${advice}. ${rule}. To raise it, run: quorate jobs throttle ${jobId} RATE`;
}
