/** What all commands that move replicas do: plan, check, confirm, start the job, and follow it. */

import type { Admin } from '../../client/admin.ts';
import { configRequests, defaultsRequests, diskRequests, sizeRequests } from '../../client/broker-requests.ts';
import type { JobPlan, JobRequest } from '../../client/moves/plan-job.ts';
import {
  confirmationOf,
  type JobSources,
  nothingToDoText,
  type PreparedJob,
  prepareJob,
  startJob,
  stillRuns,
} from '../../client/moves/prepare-job.ts';
import { DEFAULT_MEASURE_SECONDS, type WriteMeter } from '../../client/moves/write-rates.ts';
import type { MoveJobDescription, StartMoveJobCommand } from '../../schema/commands/commands.ts';
import { type CliContext, errLines } from '../cli-context.ts';
import { confirm } from '../confirm.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { followJob } from './follow-job.ts';
import type { JobOptions } from './job-options.ts';
import { endLines, planSummary, planTable } from './job-text.ts';
import { progressText } from './progress-text.ts';

export async function runJob(
  context: CliContext,
  admin: Admin,
  options: JobOptions,
  request: JobRequest,
): Promise<void> {
  const { io, print } = context;
  const dryRun = options.dryRun === true;
  const sources = jobSources(context, admin, options);
  const { plan, command, lastJobId } = await prepareJob(sources, request, options.throttle ?? 0);
  if (command === null) {
    if (context.format === 'text') errLines(io, noteLines(plan));
    print({ dryRun, plan, jobId: null, job: null }, () => [nothingToDoText(request)]);
    return;
  }
  await runPreparedJob(context, admin, options, { plan, command, lastJobId });
}

/** What a command does besides its job. */
interface JobHooks {
  /** Runs when the operator has agreed. */
  beforeStart(): Promise<void>;
  /** Runs if the job was followed and has completed. Returns more lines for the result. */
  afterCompletion(): Promise<readonly string[]>;
}

export async function runPreparedJob(
  context: CliContext,
  admin: Admin,
  options: Omit<JobOptions, 'measure' | 'disableRackAware'>,
  { plan, command, lastJobId }: PreparedJob & { readonly command: StartMoveJobCommand },
  hooks: JobHooks | null = null,
): Promise<void> {
  const { io, print } = context;
  const dryRun = options.dryRun === true;
  const summary = planSummary(plan, command.throttleBytesPerSecond);
  if (dryRun) {
    print({ dryRun, plan, jobId: null, job: null }, () => [...planTable(plan), ...noteLines(plan), `${summary}.`]);
    return;
  }
  const isShown = context.format === 'text' || (io.ask !== null && options.yes !== true);
  const { what, notes } = confirmationOf(summary, plan);
  if (isShown)
    errLines(io, [...planTable(plan), ...noteLines({ ...plan, notes }), ...(options.yes === true ? [what] : [])]);
  // With JSON output and no terminal, the plan is only in the result.
  await confirm(io, options, what, !isShown);

  // From here on, Ctrl-C must not end the program before it has said that the job runs.
  void io.interrupted;
  await hooks?.beforeStart();
  const jobId = await startJob(admin, command, lastJobId);
  if (!options.follow) {
    print({ dryRun, plan, jobId, job: null }, () => [`Started: ${stillRuns(jobId)}.`]);
    return;
  }
  const job = await followJob(context, admin, options, jobId, (progress) => {
    if (context.format === 'text') io.err(`${progressText(progress)}\n`);
  });
  const more = hooks !== null && job?.state === 'COMPLETED' ? await hooks.afterCompletion() : [];
  print({ dryRun, plan, jobId, job }, () => (job === null ? [] : [...resultLines(job, plan), ...more]));
  if (plan.movesLeftOut > 0) context.exitWith(EXIT_CODES.unhealthy);
}

export function jobSources(context: CliContext, admin: Admin, options: JobOptions): JobSources {
  const { io } = context;
  return {
    admin,
    sizesOf: sizeRequests(io, admin, options),
    disksOf: diskRequests(io, admin, options),
    configsOf: configRequests(io, options),
    meter: meterOf(context, options),
    findDefaults: defaultsRequests(io, admin, options),
  };
}

export function meterOf({ io, format }: CliContext, { measure = DEFAULT_MEASURE_SECONDS }: JobOptions): WriteMeter {
  return {
    windowMs: 1_000 * measure,
    monotonicMs: () => io.monotonicMs(),
    pause: (ms) => io.pause(ms),
    onStart: () => {
      if (format === 'text') io.err(`Measuring the writes for ${measure} s.\n`);
    },
  };
}

function resultLines(job: MoveJobDescription, { movesLeftOut }: JobPlan): readonly string[] {
  const again = `Run the command again for the ${movesLeftOut} moves that did not fit into this job.`;
  return [...endLines(job), ...(movesLeftOut === 0 ? [] : [again])];
}

function noteLines({ notes }: JobPlan): readonly string[] {
  return notes.map((note) => `note: ${note}`);
}
