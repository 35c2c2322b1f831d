/** Follows a move job to its end, also through a fail-over of the controller. The job does not depend on this. */
import { QuorateError } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import { type BrokerQueryOptions, sizeRequests } from '../../client/broker-requests.ts';
import { measureCopies } from '../../client/moves/copy-sizes.ts';
import { type Progress, ProgressMeter } from '../../client/moves/job-progress.ts';
import { stillRuns } from '../../client/moves/prepare-job.ts';
import { hasEnded } from '../../metadata/moves/move-tables.ts';
import type { MoveJobDescription } from '../../schema/commands/commands.ts';
import type { CliContext } from '../cli-context.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { isTransient } from '../quorum/wait-option.ts';
import { stallAdvice } from './progress-text.ts';

const POLL_MS = 1_000;
const REPORT_MS = 5_000;

/** Without an id: the newest job. */
export function jobWithId(jobs: readonly MoveJobDescription[], jobId: number | undefined): MoveJobDescription {
  const job = jobs.find((one) => one.jobId === (jobId ?? one.jobId));
  if (job !== undefined) return job;
  const message = jobId === undefined ? 'there are no jobs' : `there is no job ${jobId}; quorate jobs list shows them`;
  throw new QuorateError('RESOURCE_NOT_FOUND', message);
}

/** Returns the job after its end; null: the user has interrupted. Sets the exit code unless the job is complete. */
export async function followJob(
  context: CliContext,
  admin: Admin,
  options: BrokerQueryOptions,
  jobId: number,
  report: (progress: Progress) => void,
): Promise<MoveJobDescription | null> {
  const { io } = context;
  const meter = new ProgressMeter();
  let reportedMs = Number.NEGATIVE_INFINITY;
  let problem: string | null = null;
  let hasAdvised = false;

  const show = (job: MoveJobDescription, progress: Progress): void => {
    report(progress);
    const [stalled] = progress.stalledCopies;
    if (stalled === undefined || hasAdvised) return;
    hasAdvised = true;
    io.err(`warning: ${stallAdvice(job, stalled)}\n`);
  };

  const poll = async (): Promise<MoveJobDescription | null> => {
    try {
      const job = jobWithId((await admin.execute({ kind: 'DescribeMoveJobs' })).jobs, jobId);
      problem = null;
      if (hasEnded(job)) return job;
      if (io.monotonicMs() - reportedMs >= REPORT_MS) {
        const copies = await measureCopies(admin, job, sizeRequests(io, admin, options));
        reportedMs = io.monotonicMs();
        if (!io.interrupted.aborted) show(job, meter.measure(job, copies, reportedMs));
      }
    } catch (thrown) {
      if (!isTransient(thrown)) throw thrown;
      if (thrown.message !== problem && !io.interrupted.aborted) io.err(`waiting: ${thrown.message}\n`);
      problem = thrown.message;
    }
    await io.pause(POLL_MS);
    return null;
  };

  let job: MoveJobDescription | null = null;
  while (job === null && !io.interrupted.aborted) job = await unlessAborted(poll(), io.interrupted);
  if (job === null) io.err(`note: ${stillRuns(jobId)}\n`);
  if (job?.state !== 'COMPLETED') context.exitWith(EXIT_CODES.unhealthy);
  return job;
}

/** A request may wait long for a leader, and the user should not. */
export function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T | null> {
  return new Promise((resolve, reject) => {
    const onAbort = (): void => resolve(null);
    signal.addEventListener('abort', onAbort);
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort));
  });
}
