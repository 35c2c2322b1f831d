/**
 * `quorate partitions reassign execute`: shows the changes, saves a plan that undoes them, then starts the
 * reassignment.
 */
import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import { QuorateError } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import { writeNewFile } from '../../directories/new-file.ts';
import type { PartitionReplicas } from '../../planner/plan-reassignment.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { option } from '../options.ts';
import {
  type Difference,
  describedPartitions,
  differenceOf,
  differenceTable,
  movingPartitions,
  nameOf,
  reassign,
} from './described-partitions.ts';
import { checkMoves } from './reassign-checks.ts';
import { checkSpace } from './reassign-space.ts';
import { IGNORE_LOG_DIRS, PLAN_FILE, readReassignment, reassignmentJson } from './reassignment-file.ts';

export const EXECUTE = [
  YES,
  PLAN_FILE,
  IGNORE_LOG_DIRS,
  option('--additional', 'allow it while other partitions are being moved'),
  option('--disallow-replication-factor-change', 'reject plans that change the number of replicas'),
  option('--rollback-file <file>', 'new file for a plan that undoes the change (default: beside the plan)'),
  BROKER_COMMAND_CONFIG,
  option('--dry-run', 'show what would change, change nothing'),
] as const;
type ExecuteOptions = OptionsOf<typeof EXECUTE>;

export async function executeReassignment({ io, print }: CliContext, options: ExecuteOptions): Promise<void> {
  const file = options.reassignmentJsonFile;
  const wanted = readReassignment(file, options);
  const dryRun = options.dryRun === true;
  await withAdmin(io, options, async (admin) => {
    const differences = await checkDifferences(io, admin, wanted, options);
    const lines = differenceTable(differences);
    const data = differences.map(({ topic, partition, from, to }) => ({ topic, partition, from, to }));
    if (differences.length === 0 || dryRun) {
      print({ changes: data, rollbackFile: null, dryRun }, () =>
        differences.length === 0 ? ['Every partition has these replicas already.'] : lines,
      );
      return;
    }
    io.err(`${lines.join('\n')}\n`);
    const copies = differences.reduce((sum, { copiedTo }) => sum + copiedTo.length, 0);
    await confirm(io, options, `${differences.length} partition(s) change, ${copies} replica(s) are copied`);

    const before = differences.map(({ from, ...one }) => ({ ...one, replicas: from }));
    const rollbackFile = options.rollbackFile ?? unusedFile(file);
    writeNewFile(rollbackFile, `${reassignmentJson(before)}\n`);
    io.err(`note: to undo this: quorate partitions reassign execute --reassignment-json-file ${rollbackFile}\n`);
    await begin(admin, differences, options);
    print({ changes: data, rollbackFile, dryRun }, () => [
      'Current partition replica assignment',
      '',
      reassignmentJson(before),
      '',
      'Save this to use as the --reassignment-json-file option during rollback',
      `Successfully started partition reassignment${data.length === 1 ? '' : 's'} for ${data.map(nameOf).join(',')}`,
    ]);
  });
}

/** Throws if the plan cannot be carried out. */
async function checkDifferences(
  io: CliIo,
  admin: Admin,
  wanted: readonly PartitionReplicas[],
  options: ExecuteOptions,
): Promise<readonly Difference[]> {
  const [moving] = await movingPartitions(admin);
  if (moving !== undefined && options.additional !== true) {
    const message = `partitions are already being moved, such as ${nameOf(moving)}: wait until 'partitions reassign list' is empty, or give --additional`;
    throw new QuorateError('INVALID_REQUEST', message);
  }
  const topics = wanted.map(({ topic }) => topic);
  const now = await describedPartitions(admin, topics);
  const changes = wanted.flatMap(({ topic, partition, replicas }) => {
    const its = now.get(nameOf({ topic, partition }));
    if (its === undefined) {
      throw new QuorateError('UNKNOWN_TOPIC_OR_PARTITION', `topic '${topic}' has no partition ${partition}`);
    }
    const difference = differenceOf(its, replicas);
    return difference === null ? [] : [{ now: its, to: replicas, difference }];
  });
  await checkMoves(io, admin, options, changes, options.disallowReplicationFactorChange !== true);
  const differences = changes.map(({ difference }) => difference);
  await checkSpace(io, admin, options, differences);
  return differences;
}

async function begin(admin: Admin, differences: readonly Difference[], options: ExecuteOptions): Promise<void> {
  const moves = differences.map(({ to, ...partition }) => ({ ...partition, replicas: to }));
  const results = await reassign(admin, moves, options.disallowReplicationFactorChange !== true);
  const refused = results.flatMap(({ failure, ...one }) => (failure === null ? [] : [{ ...one, failure }]));
  const [first] = refused;
  if (first === undefined) return;
  const lines = refused.map((one) => `${nameOf(one)}: ${one.failure.message}`);
  const others = differences.length - refused.length;
  const rest = others === 0 ? 'nothing was changed' : `the other ${others} partition(s) are being moved`;
  throw new QuorateError(first.failure.code, [`Error reassigning partition(s); ${rest}:`, ...lines].join('\n'));
}

/**
 * `plan.json` → `plan.rollback.json`. Adds a number if that exists, so that the files of earlier changes are never
 * overwritten.
 */
function unusedFile(file: string): string {
  const extension = extname(file);
  const stem = file.slice(0, file.length - extension.length);
  for (let number = 1; ; number++) {
    const name = `${stem}.rollback${number === 1 ? '' : `-${number}`}${extension}`;
    if (!existsSync(name)) return name;
  }
}
