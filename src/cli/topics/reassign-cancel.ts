/** `quorate partitions reassign cancel`: cancels reassignments, and the job that would start more of them. */

import { usageError } from '../../base/common-errors.ts';
import { nameOf, type TopicPartition } from '../../client/partitions/described-partitions.ts';
import { carryOutCancellation, type IsWanted, planCancellation } from '../../client/partitions/reassign-cancel.ts';
import type { MoveJobDescription } from '../../schema/commands/commands.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { cancellationLines } from '../moves/job-text.ts';
import { idNumber, option } from '../options.ts';
import { differenceTable, printedNotices } from './reassign-text.ts';
import { IGNORE_LOG_DIRS, readReassignment } from './reassignment-file.ts';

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

export async function cancelReassignments(context: CliContext, options: CancelOptions): Promise<void> {
  const { io, print } = context;
  const isWanted = wantedMoves(options);
  await withAdmin(io, options, async (admin) => {
    const sources = { admin, notices: printedNotices(io), pause: (ms: number) => io.pause(ms) };
    const cancellation = await planCancellation(sources, isWanted, options.all === true);
    const { moves, job, problems } = cancellation;
    if (moves.length === 0 && job === null) {
      print([], () => ['None of the specified partition reassignments are active.']);
      return;
    }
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
    const results = await carryOutCancellation(sources, cancellation, (cancelled) => noteJob(io, cancelled, 'was'));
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
    const names = new Set(readReassignment(file, { ...options, ignoreLogDirs: true }).partitions.map(nameOf));
    return (one) => names.has(nameOf(one));
  }
  return (one) => all === true || (one.topic === topic && (partition ?? one.partition) === one.partition);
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
