/** How far a move job has come. */
import type { JSX } from 'preact';
import { durationText } from '../../../src/base/text/amount-text.ts';
import type { Job, JobPace } from '../../../src/server/console/api.ts';
import { useResponse } from '../live/responses.ts';
import { count, counted, size } from '../words/amounts.ts';

export function isRunning({ state }: Job): boolean {
  return state === 'RUNNING' || state === 'CANCELLING';
}

/** `3 of 12 partitions, 1.0 GiB of 4.0 GiB` */
export function progressText({ completedMoves, plannedMoves, completedBytes, plannedBytes }: Job): string {
  const bytes = plannedBytes === 0 ? '' : `, ${size(completedBytes)} of ${size(plannedBytes)}`;
  return `${count(completedMoves)} of ${counted(plannedMoves, 'partition')}${bytes}`;
}

/** The text, with the time left and a bar while the job runs. */
export function JobProgress({ job }: { readonly job: Job }): JSX.Element {
  const { data: pace, failure } = useResponse<JobPace>(job.state === 'RUNNING' ? '/api/job-pace' : null);
  const secondsLeft = failure === null && pace?.jobId === job.jobId ? pace.secondsLeft : null;
  const [done, all] =
    job.plannedBytes === 0
      ? [job.completedMoves + job.skippedMoves, job.plannedMoves]
      : [job.completedBytes + job.skippedBytes, job.plannedBytes];
  return (
    <span class="progress">
      {progressText(job)}
      {secondsLeft !== null && `, about ${durationText(1_000 * secondsLeft)} left`}
      {isRunning(job) && <progress aria-label={`Progress of job ${job.jobId}`} value={done} max={Math.max(1, all)} />}
    </span>
  );
}
