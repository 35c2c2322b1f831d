/** `quorate cluster remove-node`. Exit code 0: the node is removed, 4: it is not known, 10: steps are left. */
import { assertNever } from '../../base/assert.ts';
import type { Admin } from '../../client/admin.ts';
import {
  hasStopped,
  type NodeRemoval,
  planRemoval,
  type RemovalStep,
  removeVote,
  unregisterEmptied,
} from '../../client/moves/node-removal.ts';
import { confirmationOf, startJob, stillRuns } from '../../client/moves/prepare-job.ts';
import { type CliContext, errLines } from '../cli-context.ts';
import { command, type OptionsOf } from '../command.ts';
import { confirm } from '../confirm.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { followJob } from '../moves/follow-job.ts';
import { JOB_OPTIONS } from '../moves/job-options.ts';
import { endLines, planSummary, planTable } from '../moves/job-text.ts';
import { progressText } from '../moves/progress-text.ts';
import { jobSources } from '../moves/run-job.ts';
import { argument, idNumber, option, wholeNumber } from '../options.ts';
import { DEFAULT_WAIT_SECONDS, MAX_WAIT_SECONDS, repeatCheck } from './wait-option.ts';

const REMOVE_NODE = [
  ...JOB_OPTIONS,
  option(
    '--wait <seconds>',
    `how long to wait until you have stopped the node (default: ${DEFAULT_WAIT_SECONDS})`,
    wholeNumber(0, MAX_WAIT_SECONDS),
  ),
  option('--if-exists', 'do nothing if the cluster does not know the node'),
  argument('<id>', "the node's id").argParser(idNumber),
] as const;
type RemoveOptions = OptionsOf<typeof REMOVE_NODE>;

export const REMOVE_NODE_COMMAND = command(
  'remove-node',
  'remove a running or lost node: move its replicas away, remove it from the voters, and unregister it',
  REMOVE_NODE,
  (context, options, nodeId) => withAdmin(context.io, options, (admin) => removeNode(context, admin, options, nodeId)),
);

interface Run {
  readonly context: CliContext;
  readonly admin: Admin;
  readonly options: RemoveOptions;
  readonly removal: NodeRemoval;
}

/** Why a step is not done, and how to go on, as lines; null: it is done. */
type Unfinished = readonly string[] | null;

async function removeNode(context: CliContext, admin: Admin, options: RemoveOptions, nodeId: number): Promise<void> {
  const { io, print } = context;
  const dryRun = options.dryRun === true;
  const request = {
    nodeId,
    ignoresRacks: options.disableRackAware === true,
    throttle: options.throttle ?? 0,
    ifExists: options.ifExists === true,
  };
  const removal = await planRemoval(admin, jobSources(context, admin, options), request);
  const { steps, job, warning } = removal;
  const plan = typeof job === 'object' ? (job?.plan ?? null) : null;
  const report = (stepsLeft: readonly RemovalStep[], lines: readonly string[]): void =>
    print({ nodeId, dryRun, steps, stepsLeft, plan, warning }, () => lines);
  if (steps.length === 0) return report([], [`Node ${nodeId} has no replicas, no vote and no registration.`]);
  if (dryRun) return report(steps, planLines(removal, request.throttle));

  const isShown = context.format === 'text' || (io.ask !== null && options.yes !== true);
  if (isShown) errLines(io, planLines(removal, request.throttle));
  const { what } = confirmationOf(`Node ${nodeId} will be removed from the cluster`, plan);
  await confirm(io, options, what, !isShown);
  // From here on, Ctrl-C must not end the program before it has said how far it has got.
  const { interrupted } = io;
  for (const [at, step] of steps.entries()) {
    const unfinished = interrupted.aborted ? [AGAIN] : await take(step, { context, admin, options, removal });
    if (unfinished === null) continue;
    context.exitWith(EXIT_CODES.unhealthy);
    return report(steps.slice(at), [`Node ${nodeId} is not removed yet.`, ...unfinished]);
  }
  const stop = steps.includes('unregister') ? 'Do not start it again' : 'Stop it if it runs';
  report([], [`Node ${nodeId} is removed. ${stop}, and take its address out of the files of the other nodes.`]);
}

const AGAIN = 'To go on, run the command again.';

async function take(step: RemovalStep, run: Run): Promise<Unfinished> {
  const { context, admin, removal } = run;
  switch (step) {
    case 'move-replicas':
      return moveReplicas(run);
    case 'remove-vote':
      await removeVote(admin, removal);
      showProgress(context, `Node ${removal.nodeId} is no longer a voter.`);
      return null;
    case 'await-stop':
      return awaitStop(run);
    case 'unregister':
      await unregisterEmptied(admin, removal.nodeId);
      return null;
    default:
      return assertNever(step);
  }
}

async function moveReplicas({ context, admin, options, removal }: Run): Promise<Unfinished> {
  const { job: planned } = removal;
  const jobId =
    typeof planned === 'object' && planned?.command
      ? await startJob(admin, planned.command, planned.lastJobId)
      : planned;
  if (typeof jobId !== 'number') return null;
  // A job without moves ends at once.
  const isEmpty = typeof planned === 'object' && planned?.plan.moves.length === 0;
  if (!options.follow && !isEmpty) return [`The ${stillRuns(jobId)}.`, 'When it has ended, run the command again.'];
  const job = await followJob(context, admin, options, jobId, (progress) => {
    if (!isEmpty) showProgress(context, progressText(progress));
  });
  if (job?.state !== 'COMPLETED') return job === null ? [AGAIN] : endLines(job);
  showProgress(context, `Broker ${removal.nodeId} has no replicas.`);
  return null;
}

async function awaitStop({ context, admin, options, removal: { nodeId } }: Run): Promise<Unfinished> {
  const isStopped = await repeatCheck(
    context.io,
    options.wait ?? (options.follow ? DEFAULT_WAIT_SECONDS : 0),
    () => hasStopped(admin, nodeId),
    (stopped) => (stopped ? undefined : `stop node ${nodeId} now, so that its broker can be unregistered`),
  );
  return isStopped ? null : [`Stop node ${nodeId}, and run the command again.`];
}

function showProgress({ io, format }: CliContext, line: string): void {
  if (format === 'text') io.err(`${line}\n`);
}

function planLines({ nodeId, steps, job, warning }: NodeRemoval, throttle: number): readonly string[] {
  const plan = typeof job === 'object' ? job?.plan : undefined;
  const hasMoves = plan !== undefined && plan.moves.length > 0;
  const move = hasMoves ? `Move its replicas. ${planSummary(plan, throttle)}.` : 'Check that it has no replicas.';
  const texts: Readonly<Record<RemovalStep, string>> = {
    'move-replicas': typeof job === 'number' ? `Wait for job ${job}, which is moving its replicas.` : move,
    'remove-vote': 'Take its vote.',
    'await-stop': 'Wait until you have stopped it.',
    unregister: 'Unregister its broker.',
  };
  return [
    ...(hasMoves ? planTable(plan) : []),
    ...(plan?.notes ?? []).map((note) => `note: ${note}`),
    `Steps to remove node ${nodeId}:`,
    ...steps.map((step, at) => `  ${at + 1}. ${texts[step]}`),
    ...(warning === null ? [] : [`warning: ${warning}`]),
  ];
}
