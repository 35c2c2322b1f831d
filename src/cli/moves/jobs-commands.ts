/** `quorate jobs …`: lists, describes, follows and cancels the jobs that move replicas. */

import { MAX_INT32 } from '../../base/ids.ts';
import { runningThrottleNotes } from '../../client/moves/other-throttles.ts';
import { queryOptionsOf } from '../../schema/commands/query.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { ask, askOn, CONSISTENCY, type ReadOptions } from '../connection/consistency.ts';
import { argument, DRY_RUN, wholeNumber } from '../options.ts';
import { followJob, jobWithId } from './follow-job.ts';
import { cancellationLines, endLines, healingLines, jobLines, jobTable, newestProblemLines } from './job-text.ts';
import { progressText } from './progress-text.ts';

const jobNumber = wholeNumber(1, MAX_INT32);
const ID = argument('[id]', "the job's id (default: the newest job)").argParser(jobNumber);
const FOLLOW = [BROKER_COMMAND_CONFIG, ID] as const;
const CANCEL = [YES, DRY_RUN, argument('<id>', "the job's id").argParser(jobNumber)] as const;

export const JOBS_COMMANDS = group(
  command('list', 'list the running job and the last ones, newest first', [CONSISTENCY], list),
  command('describe', "show a job's moves in progress, and its problems", [CONSISTENCY, ID], describe),
  command('follow', "print a job's progress until it ends; exit code 10 unless it completes", FOLLOW, follow),
  command('cancel', 'stop a job: moves in progress are undone, finished ones stay', CANCEL, cancel),
);

async function list({ io, print }: CliContext, options: ReadOptions): Promise<void> {
  const { jobs, healing } = await ask(io, options, { kind: 'DescribeMoveJobs' });
  print(jobs, () => [
    ...(jobs.length === 0 ? ['There are no jobs.'] : jobTable(jobs)),
    ...newestProblemLines(jobs),
    ...healingLines(healing),
  ]);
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
    if (job !== null) context.printItem(job, () => endLines(job).join('\n'));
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
