/** `quorate partitions reassign cancel`: cancels reassignments, and the job that would start more of them. */

import { usageError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import { knowsJobs } from '../../client/moves/marked-brokers.ts';
import { stillRuns } from '../../client/moves/prepare-job.ts';
import type { MoveJobDescription } from '../../schema/commands/commands.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { cancellationLines, hasEnded } from '../moves/job-text.ts';
import { idNumber, option } from '../options.ts';
import {
  type Difference,
  describedPartitions,
  differenceTable,
  movingPartitions,
  nameOf,
  reassign,
  type TopicPartition,
} from './described-partitions.ts';
import { checkCancellations } from './reassign-checks.ts';
import { IGNORE_LOG_DIRS, readReassignment } from './reassignment-file.ts';

const POLL_MS = 200;

export const CANCEL = [
  YES,
  option('--reassignment-json-file <file>', 'partitions in this plan'),
  IGNORE_LOG_DIRS,
  option('--topic <name>', 'partitions of this topic'),
  option('--partition <n>', 'with --topic: only this partition', idNumber),
  option('--all', 'all partitions that are being moved, and the running job'),
  option('--dry-run', 'show what would change, change nothing'),
] as const;
type CancelOptions = OptionsOf<typeof CANCEL>;
type IsWanted = (partition: TopicPartition) => boolean;
type Results = Awaited<ReturnType<typeof reassign>>;

export async function cancelReassignments(context: CliContext, options: CancelOptions): Promise<void> {
  const { io, print } = context;
  const isWanted = wantedMoves(options);
  await withAdmin(io, options, async (admin) => {
    const moving = await reversals(admin);
    const moves = moving.filter(isWanted);
    const running = await runningJob(admin);
    const job = running !== null && (options.all === true || coversJob(running, moving, isWanted)) ? running : null;
    if (running?.state === 'RUNNING' && job === null) io.err(`note: ${stillRuns(running.jobId)}\n`);
    if (moves.length === 0 && job === null) {
      print([], () => ['None of the specified partition reassignments are active.']);
      return;
    }
    const problems = await checkCancellations(io, admin, moves);
    if (options.dryRun === true) {
      if (job !== null) await admin.execute({ kind: 'CancelMoveJob', jobId: job.jobId, validateOnly: true });
      const possible = moves.filter((one) => !problems.has(nameOf(one)));
      const data = possible.map(({ topic, partition, to }) => ({ topic, partition, replicas: to, dryRun: true }));
      print(data, () => (possible.length === 0 ? [] : differenceTable(possible)));
      if (job !== null) noteJob(io, job, 'would be');
      for (const [name, { message }] of problems) io.err(`${name}: ${message}\n`);
      if (problems.size > 0) context.exitWith(EXIT_CODES.failed);
      return;
    }
    await confirm(io, options, effectText(moves, job));
    const results = job === null ? await cancel(admin, moves) : await cancelWithJob(io, admin, job, moves, isWanted);
    const done = results.filter(({ failure }) => failure === null);
    const line = `Successfully cancelled partition reassignment${done.length === 1 ? '' : 's'} for:`;
    print(results, () => (done.length === 0 ? [] : [`${line} ${done.map(nameOf).join(',')}`]));
    for (const response of results)
      if (response.failure !== null) io.err(`${nameOf(response)}: ${response.failure.message}\n`);
    if (done.length < results.length) context.exitWith(EXIT_CODES.failed);
  });
}

function wantedMoves(options: CancelOptions): IsWanted {
  const { reassignmentJsonFile: file, topic, partition, all } = options;
  if (Number(file !== undefined) + Number(topic !== undefined) + Number(all === true) !== 1) {
    throw usageError('give --reassignment-json-file, or --topic, or --all');
  }
  if (partition !== undefined && topic === undefined) throw usageError('--partition needs --topic');
  if (file !== undefined) {
    const names = new Set(readReassignment(file, options).map(nameOf));
    return (one) => names.has(nameOf(one));
  }
  return (one) => all === true || (one.topic === topic && (partition ?? one.partition) === one.partition);
}

/** What a cancellation would change, for each partition that is being moved. */
async function reversals(admin: Admin): Promise<readonly Difference[]> {
  return (await movingPartitions(admin)).map(({ topic, partition, replicas, addingReplicas }) => ({
    topic,
    partition,
    from: replicas,
    to: replicas.filter((id) => !addingReplicas.includes(id)),
    copiedTo: [],
    removedFrom: addingReplicas,
  }));
}

async function runningJob(admin: Admin): Promise<MoveJobDescription | null> {
  if (!(await knowsJobs(admin, {}))) return null;
  return (await admin.execute({ kind: 'DescribeMoveJobs' })).jobs.find((job) => !hasEnded(job)) ?? null;
}

/** Whether all of the job's reassignments are cancelled. The controller would then cancel the job too. */
function coversJob(job: MoveJobDescription, moving: readonly TopicPartition[], isWanted: IsWanted): boolean {
  const names = new Set(job.movesInProgress.map(nameOf));
  const started = moving.filter((move) => names.has(nameOf(move)));
  return started.length > 0 && started.every(isWanted);
}

function effectText(moves: readonly TopicPartition[], job: MoveJobDescription | null): string {
  return [
    ...(job === null ? [] : [`Job ${job.jobId} (${job.reason}) will be cancelled`]),
    ...(moves.length === 0
      ? []
      : [`${moves.length} partition(s) keep their old brokers: ${moves.map(nameOf).join(', ')}`]),
  ].join(', and ');
}

function noteJob(io: CliIo, job: MoveJobDescription, verb: string): void {
  for (const line of cancellationLines(job, verb)) io.err(`${line}\n`);
}

async function cancel(admin: Admin, moves: readonly TopicPartition[]): Promise<Results> {
  const cancelled = moves.map(({ topic, partition }) => ({ topic, partition, replicas: null }));
  return moves.length === 0 ? [] : reassign(admin, cancelled, true);
}

/** The job ends first, so that it starts nothing more. It undoes its own moves, with their order of replicas. */
async function cancelWithJob(
  io: CliIo,
  admin: Admin,
  job: MoveJobDescription,
  moves: readonly Difference[],
  isWanted: IsWanted,
): Promise<Results> {
  const { jobId } = job;
  try {
    await admin.execute({ kind: 'CancelMoveJob', jobId, validateOnly: false });
    while ((await runningJob(admin))?.jobId === jobId) await io.pause(POLL_MS);
    noteJob(io, job, 'was');
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || thrown.code !== 'NO_REASSIGNMENT_IN_PROGRESS') throw thrown;
    io.err(`note: job ${jobId} has ended meanwhile\n`);
  }
  const topics = moves.map(({ topic }) => topic);
  const now = await describedPartitions(admin, topics, true);
  const moving = (await reversals(admin)).filter(isWanted);
  const movingNames = new Set(moving.map(nameOf));
  const isUndone = (move: Difference): boolean =>
    now.get(nameOf(move))?.replicas.toSorted().join() === move.to.toSorted().join();
  const ended = moves.filter((move) => !movingNames.has(nameOf(move)));
  // For a move that has completed meanwhile, the controller says that nothing can be cancelled.
  const others = await cancel(admin, [...moving, ...ended.filter((move) => !isUndone(move))]);
  return [...ended.filter(isUndone).map(({ topic, partition }) => ({ topic, partition, failure: null })), ...others];
}
