/** What all commands that move replicas do: plan, check, confirm, start the job, and follow it. */
import { QuorateError } from '../../base/error.ts';
import { type JobPlan, type JobRequest, planJob } from '../../client/moves/plan-job.ts';
import type { MoveJobDescription, StartMoveJobCommand } from '../../schema/commands/commands.ts';
import type { CliContext } from '../cli-context.ts';
import { confirm } from '../confirm.ts';
import type { Admin } from '../connection/admin.ts';
import { sizeRequests } from '../connection/broker-queries.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { followJob, stillRuns } from './follow-job.ts';
import type { JobOptions } from './job-options.ts';
import { progressText } from './job-progress.ts';
import { endLines, hasEnded, planSummary, planTable } from './job-text.ts';
import { refusedWritesNotes } from './refused-writes.ts';

const RAISES_VERSION =
  'the first job raises quorate.version, so earlier releases of Quorate can no longer run this cluster';
const MAX_REASON_LENGTH = 200;

export interface JobOrder {
  readonly request: JobRequest;
  /** For the list of jobs. */
  readonly reason: string;
  /** The result if no partition has to change; null: the job starts all the same. */
  readonly ifNoMoves: string | null;
}

export async function runJob(context: CliContext, admin: Admin, options: JobOptions, order: JobOrder): Promise<void> {
  const { io, print } = context;
  const dryRun = options.dryRun === true;
  const lastJobId = await rejectIfJobRuns(admin);
  const planned = await planJob(admin, order.request, sizeRequests(io, admin, options));
  if (planned.moves.length === 0 && order.ifNoMoves !== null) {
    if (context.format === 'text') io.err(asLines(noteLines(planned)));
    print({ dryRun, plan: planned, jobId: null, job: null }, () => [`${order.ifNoMoves}`]);
    return;
  }

  const command = startCommand(order, planned, options);
  const { raisesQuorateVersion } = await admin.execute({ ...command, validateOnly: true });
  const notes = [...planned.notes, ...(await refusedWritesNotes(io, admin, options, planned.moves))];
  const plan = { ...planned, notes: raisesQuorateVersion ? [...notes, RAISES_VERSION] : notes };
  const summary = planSummary(plan, command.throttleBytesPerSecond);
  if (dryRun) {
    print({ dryRun, plan, jobId: null, job: null }, () => [...planTable(plan), ...noteLines(plan), `${summary}.`]);
    return;
  }
  const isShown = context.format === 'text' || (io.ask !== null && options.yes !== true);
  if (isShown) io.err(asLines([...planTable(plan), ...noteLines(plan), ...(options.yes === true ? [summary] : [])]));
  // With JSON output and no terminal, the plan is only in the result.
  await confirm(io, options, summary, !isShown);

  // From here on, Ctrl-C must not end the program before it has said that the job runs.
  void io.interrupted;
  const jobId = await start(admin, command, lastJobId);
  if (!options.follow) {
    print({ dryRun, plan, jobId, job: null }, () => [`Started: ${stillRuns(jobId)}.`]);
    return;
  }
  const job = await followJob(context, admin, options, jobId, (progress) => {
    if (context.format === 'text') io.err(`${progressText(progress)}\n`);
  });
  print({ dryRun, plan, jobId, job }, () => (job === null ? [] : resultLines(job, plan)));
  if (plan.movesLeftOut > 0) context.exitWith(EXIT_CODES.unhealthy);
}

/** A plan made beside a running job would be wrong. Returns the id of the last job; 0: there was none. */
async function rejectIfJobRuns(admin: Admin): Promise<number> {
  const [job] = (await admin.execute({ kind: 'DescribeMoveJobs' })).jobs;
  if (job === undefined || hasEnded(job)) return job?.jobId ?? 0;
  const message = `only one job runs at a time (now: ${job.reason}), and ${stillRuns(job.jobId)}`;
  throw new QuorateError('REASSIGNMENT_IN_PROGRESS', message);
}

function startCommand({ request, reason }: JobOrder, { moves }: JobPlan, options: JobOptions): StartMoveJobCommand {
  return {
    kind: 'StartMoveJob',
    type: request.type,
    reason: reason.slice(0, MAX_REASON_LENGTH),
    brokerIds: request.type === 'DECOMMISSION' ? request.brokerIds : [],
    throttleBytesPerSecond: options.throttle ?? 0,
    moves,
    validateOnly: false,
  };
}

/** If a fail-over swallows the reply, the list of jobs shows whether the job has started. */
async function start(admin: Admin, command: StartMoveJobCommand, lastJobId: number): Promise<number> {
  try {
    return (await admin.execute(command)).jobId;
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || thrown.code !== 'OUTCOME_UNKNOWN') throw thrown;
    const { jobs } = await admin.execute({ kind: 'DescribeMoveJobs' });
    const started = jobs.find(({ jobId, reason }) => jobId > lastJobId && reason === command.reason);
    if (started === undefined) throw thrown;
    return started.jobId;
  }
}

function resultLines(job: MoveJobDescription, { movesLeftOut }: JobPlan): readonly string[] {
  const again = `Run the command again for the ${movesLeftOut} moves that did not fit into this job.`;
  return [...endLines(job), ...(movesLeftOut === 0 ? [] : [again])];
}

function noteLines({ notes }: JobPlan): readonly string[] {
  return notes.map((note) => `note: ${note}`);
}

function asLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}
