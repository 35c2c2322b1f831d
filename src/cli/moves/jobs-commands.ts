/** `quorate jobs …`: lists, describes, follows, throttles and cancels the jobs that move replicas. */

import { QuorateError } from '../../base/error.ts';
import { MAX_INT32 } from '../../base/ids.ts';
import type { Admin } from '../../client/admin.ts';
import { runningThrottleNotes } from '../../client/moves/other-throttles.ts';
import { needsUpgrade } from '../../schema/command-frames.ts';
import { queryOptionsOf } from '../../schema/commands/query.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { askOn, CONSISTENCY, type ReadOptions } from '../connection/consistency.ts';
import { argument, DRY_RUN, wholeNumber } from '../options.ts';
import { followJob, jobWithId } from './follow-job.ts';
import { rate } from './job-options.ts';
import {
  cancellationLines,
  endLines,
  healingLines,
  jobLines,
  jobTable,
  newestProblemLines,
  throttleText,
} from './job-text.ts';
import { progressText } from './progress-text.ts';

const jobNumber = wholeNumber(1, MAX_INT32);
const ID = argument('[id]', "the job's id (default: the newest job)").argParser(jobNumber);
const FOLLOW = [BROKER_COMMAND_CONFIG, ID] as const;
const REQUIRED_ID = argument('<id>', "the job's id").argParser(jobNumber);
const RATE = argument('<rate>', 'bytes per second that each broker may copy, such as 50MiB; or none').argParser(rate);
const THROTTLE = [DRY_RUN, REQUIRED_ID, RATE] as const;
const CANCEL = [YES, DRY_RUN, REQUIRED_ID] as const;

export const JOBS_COMMANDS = group(
  command('list', 'list the running job and the last ones, newest first', [CONSISTENCY], list),
  command('describe', "show a job's moves in progress, and its problems", [CONSISTENCY, ID], describe),
  command('follow', "print a job's progress until it ends; exit code 10 unless it completes", FOLLOW, follow),
  command('throttle', 'change the throttle of a running job', THROTTLE, throttle),
  command('cancel', 'stop a job: moves in progress are undone, finished ones stay', CANCEL, cancel),
);

function list({ io, print }: CliContext, options: ReadOptions): Promise<void> {
  return withAdmin(io, options, async (admin) => {
    const { jobs, healing } = await askOn(io, admin, options, { kind: 'DescribeMoveJobs' });
    const restart = await runningRestartLines(admin, options);
    const none = restart.length === 0 ? ['There are no jobs.'] : [];
    print(jobs, () => [
      ...(jobs.length === 0 ? none : jobTable(jobs)),
      ...newestProblemLines(jobs),
      ...restart,
      ...healingLines(healing),
    ]);
  });
}

async function runningRestartLines(admin: Admin, options: ReadOptions): Promise<readonly string[]> {
  try {
    const { job } = await admin.execute({ kind: 'DescribeRestart', ...queryOptionsOf(options) });
    if (job?.state !== 'RUNNING') return [];
    return ['A rolling restart runs. Use quorate cluster restart with --status, --follow or --cancel.'];
  } catch (thrown) {
    // Releases up to 0.3.0 have no rolling restarts.
    if (thrown instanceof QuorateError && needsUpgrade(thrown)) return [];
    throw thrown;
  }
}

function describe({ io, print }: CliContext, options: ReadOptions, id: number | undefined): Promise<void> {
  return withAdmin(io, options, async (admin) => {
    const job = jobWithId((await askOn(io, admin, options, { kind: 'DescribeMoveJobs' })).jobs, id);
    const notes = await runningThrottleNotes(admin, job, queryOptionsOf(options));
    print({ ...job, notes }, () => jobLines(job, notes));
  });
}

function follow(context: CliContext, options: OptionsOf<typeof FOLLOW>, id: number | undefined): Promise<void> {
  return withAdmin(context.io, options, async (admin) => {
    const { jobId } = jobWithId((await admin.execute({ kind: 'DescribeMoveJobs' })).jobs, id);
    const job = await followJob(context, admin, options, jobId, (progress) =>
      context.printItem(progress, () => progressText(progress)),
    );
    if (job !== null) context.printItem(job, () => endLines(job));
  });
}

function throttle(
  { io, print }: CliContext,
  options: OptionsOf<typeof THROTTLE>,
  jobId: number,
  throttleBytesPerSecond: number,
): Promise<void> {
  const dryRun = options.dryRun === true;
  return withAdmin(io, options, async (admin) => {
    const { jobs, healing } = await admin.execute({ kind: 'DescribeMoveJobs' });
    const before = jobWithId(jobs, jobId).throttleBytesPerSecond;
    // The release that reports this setting is the first that knows the command.
    if (healing?.setting === null) {
      const wayOut = 'upgrade all controllers, or cancel the job and start it again';
      throw new QuorateError(
        'UNSUPPORTED_VERSION',
        `the active controller's release cannot change a throttle; ${wayOut}`,
      );
    }
    await admin.execute({ kind: 'ThrottleMoveJob', jobId, throttleBytesPerSecond, validateOnly: dryRun });
    const text = (bytes: number): string => (bytes === 0 ? 'none' : throttleText(bytes));
    print({ jobId, throttleBytesPerSecond, dryRun }, () => [
      `Throttle of job ${jobId}${dryRun ? ' would be' : ''}: ${text(throttleBytesPerSecond)} (before: ${text(before)}).`,
    ]);
  });
}

function cancel({ io, print }: CliContext, options: OptionsOf<typeof CANCEL>, jobId: number): Promise<void> {
  const dryRun = options.dryRun === true;
  return withAdmin(io, options, async (admin) => {
    const job = jobWithId((await admin.execute({ kind: 'DescribeMoveJobs' })).jobs, jobId);
    await admin.execute({ kind: 'CancelMoveJob', jobId, validateOnly: true });
    if (!dryRun) {
      await confirm(io, options, `Job ${jobId} (${job.reason}) will be cancelled`, true);
      await admin.execute({ kind: 'CancelMoveJob', jobId, validateOnly: false });
    }
    print({ jobId, dryRun }, () => cancellationLines(job, dryRun ? 'can be' : 'is being'));
  });
}
