/** How far a move job has come. */
import type { JSX } from 'preact';
import type { Job } from '../../../src/server/console/api.ts';
import { count, counted, size } from '../words/amounts.ts';

export function isRunning({ state }: Job): boolean {
  return state === 'RUNNING' || state === 'CANCELLING';
}

/** `3 of 12 partitions, 1 GB of 4 GB` */
export function progressText({ completedMoves, plannedMoves, completedBytes, plannedBytes }: Job): string {
  const bytes = plannedBytes === 0 ? '' : `, ${size(completedBytes)} of ${size(plannedBytes)}`;
  return `${count(completedMoves)} of ${counted(plannedMoves, 'partition')}${bytes}`;
}

/** The text, with a bar while the job runs. */
export function JobProgress({ job }: { readonly job: Job }): JSX.Element {
  const [done, all] =
    job.plannedBytes === 0
      ? [job.completedMoves + job.skippedMoves, job.plannedMoves]
      : [job.completedBytes + job.skippedBytes, job.plannedBytes];
  return (
    <span class="progress">
      {progressText(job)}
      {isRunning(job) && <progress aria-label={`Progress of job ${job.jobId}`} value={done} max={Math.max(1, all)} />}
    </span>
  );
}
