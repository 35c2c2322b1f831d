/**
 * `quorate partitions reassign execute`: shows the changes, saves a plan that undoes them, then starts the
 * reassignment.
 */
import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import { succeeded } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import { defaultsRequests, diskRequests, sendDirectoryOrders } from '../../client/broker-requests.ts';
import type { DisksOf } from '../../client/moves/cluster-space.ts';
import {
  confirmationOf,
  type PreparedJob,
  prepareDiskJob,
  startJob,
  stillRuns,
} from '../../client/moves/prepare-job.ts';
import { type Difference, nameOf, type PartitionReplicas } from '../../client/partitions/described-partitions.ts';
import { type CheckSources, checkReassignment } from '../../client/partitions/reassign-checks.ts';
import { checkPlacements, type Misplaced, type Placement } from '../../client/partitions/reassign-directories.ts';
import { startReassignment } from '../../client/partitions/reassign-start.ts';
import { diskMove } from '../../metadata/moves/move-tables.ts';
import { type CliContext, errLines } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { rate } from '../moves/job-options.ts';
import { option } from '../options.ts';
import { differenceTable, directoryTable, printedNotices } from './reassign-text.ts';
import {
  byName,
  CURRENT_HEADING,
  IGNORE_LOG_DIRS,
  PLAN_FILE,
  type Reassignment,
  readReassignment,
  reassignmentJson,
  saveReassignment,
} from './reassignment-file.ts';

export const EXECUTE = [
  YES,
  PLAN_FILE,
  IGNORE_LOG_DIRS,
  option('--additional', 'allow it while other partitions are being moved'),
  option('--disallow-replication-factor-change', 'reject plans that change the number of replicas'),
  option(
    '--replica-alter-log-dirs-throttle <rate>',
    'bytes per second that each broker may copy between its log directories, such as 50MiB (default: no limit)',
    rate,
  ),
  option('--rollback-file <file>', 'new file for a plan that undoes the change (default: beside the plan)'),
  BROKER_COMMAND_CONFIG,
  option('--dry-run', 'show what would change, change nothing'),
] as const;
type ExecuteOptions = OptionsOf<typeof EXECUTE>;

/** What a plan changes. */
interface Changes {
  readonly differences: readonly Difference[];
  readonly misplaced: readonly Misplaced[];
  /** For the misplaced replicas; null: there are none. */
  readonly job: PreparedJob | null;
}

export async function executeReassignment({ io, print }: CliContext, options: ExecuteOptions): Promise<void> {
  const file = options.reassignmentJsonFile;
  const plan = readReassignment(file, options);
  const dryRun = options.dryRun === true;
  await withAdmin(io, options, async (admin) => {
    const changes = await checkChanges(io, admin, options, plan);
    const { differences, misplaced, job } = changes;
    const lines = [
      ...(differences.length === 0 ? [] : differenceTable(differences)),
      ...(misplaced.length === 0 ? [] : directoryTable(misplaced)),
    ];
    const data = {
      changes: differences.map(({ topic, partition, from, to }) => ({ topic, partition, from, to })),
      ...(misplaced.length > 0 && {
        logDirChanges: misplaced.map(({ topic, partition, fromPath: from, toDirectory: { brokerId, path: to } }) => ({
          topic,
          partition,
          brokerId,
          from,
          to,
        })),
      }),
    };
    if (lines.length === 0 || dryRun) {
      const notes = job?.plan.notes.map((note) => `note: ${note}`) ?? [];
      print({ ...data, rollbackFile: null, dryRun }, () =>
        lines.length === 0 ? ['Every partition has these replicas already.'] : [...lines, ...notes],
      );
      return;
    }
    errLines(io, lines);
    const before = partitionsBefore(plan, changes);
    const moving = misplaced.flatMap(({ topic, partition, fromPath: path, toDirectory: { brokerId } }) =>
      path === null ? [] : { topic, partition, brokerId, path },
    );
    const copies = differences.reduce((sum, { copiedTo }) => sum + copiedTo.length, moving.length);
    const places = [...moving, ...(await leavingPlaces(diskRequests(io, admin, options), differences))];
    const what = `${before.length} partition(s) change, ${copies} replica(s) are copied`;
    await confirm(io, options, confirmationOf(what, job?.plan ?? null).what);

    const rollbackFile = options.rollbackFile ?? unusedFile(file);
    saveReassignment(rollbackFile, before, places);
    io.err(`note: to undo this: quorate partitions reassign execute --reassignment-json-file ${rollbackFile}\n`);
    const jobId = await startChanges(io, admin, options, changes);
    const names = differences.map(nameOf);
    print({ ...data, ...(jobId !== null && { jobId }), rollbackFile, dryRun }, () => [
      CURRENT_HEADING,
      '',
      reassignmentJson(before, places),
      '',
      'Save this to use as the --reassignment-json-file option during rollback',
      ...(names.length === 0
        ? []
        : [`Successfully started partition reassignment${names.length === 1 ? '' : 's'} for ${names.join(',')}`]),
      ...(jobId === null ? [] : [`Started the moves between log directories: ${stillRuns(jobId)}.`]),
    ]);
  });
}

async function checkChanges(io: CliIo, admin: Admin, options: ExecuteOptions, plan: Reassignment): Promise<Changes> {
  const sources: CheckSources = {
    admin,
    disksOf: diskRequests(io, admin, options),
    findDefaults: defaultsRequests(io, admin, options),
    notices: printedNotices(io),
  };
  const misplaced = await checkPlacements(sources.disksOf, plan.placements);
  const differences = await checkReassignment(sources, plan.partitions, {
    isAdditional: options.additional === true,
    allowsOtherFactor: options.disallowReplicationFactorChange !== true,
    misplaced,
  });
  if (misplaced.length === 0) return { differences, misplaced, job: null };
  const moves = misplaced.map((move) => diskMove(move, move.toDirectory, move.bytes));
  const throttle = options.replicaAlterLogDirsThrottle ?? 0;
  const makePlan = () => Promise.resolve({ moves, movesLeftOut: 0 });
  return { differences, misplaced, job: await prepareDiskJob(admin, 'reassign log directories', throttle, makePlan) };
}

/** The present replicas of the partitions that change. */
function partitionsBefore({ partitions }: Reassignment, { differences, misplaced }: Changes): PartitionReplicas[] {
  const before = differences.map(({ topic, partition, from }) => ({ topic, partition, replicas: from }));
  if (misplaced.length === 0) return before;
  const inPlace = new Set(misplaced.map(nameOf)).difference(new Set(differences.map(nameOf)));
  return [...before, ...partitions.filter((one) => inPlace.has(nameOf(one)))].sort(byName);
}

/**
 * The directories of the replicas that leave their brokers, as far as those report them. That of a broker with only one
 * is left out: it would change nothing, but the rollback would need a job, and all its brokers to respond.
 */
async function leavingPlaces(disksOf: DisksOf, differences: readonly Difference[]): Promise<readonly Placement[]> {
  const leaving = differences.flatMap(({ topic, partition, from, to }) =>
    from.flatMap((brokerId) => (to.includes(brokerId) ? [] : { topic, partition, brokerId })),
  );
  if (leaving.length === 0) return [];
  const byBroker = Map.groupBy(leaving, ({ brokerId }) => brokerId);
  const reports = await disksOf([...new Set(leaving.map(nameOf))], [...byBroker.keys()]);
  if (reports === null || typeof reports === 'string') return [];
  return reports
    .filter(({ directories }) => directories.length > 1)
    .flatMap(({ brokerId, directories, replicas }) =>
      (byBroker.get(brokerId) ?? []).flatMap((replica) => {
        const path = directories[replicas.get(nameOf(replica))?.directory ?? -1]?.path;
        return path === undefined ? [] : { ...replica, path };
      }),
    );
}

/** Returns the id of the job, or null. The job comes last, because it skips a replica that its broker does not have. */
async function startChanges(
  io: CliIo,
  admin: Admin,
  options: ExecuteOptions,
  { differences, misplaced, job }: Changes,
): Promise<number | null> {
  await announceNewReplicas(io, admin, options, misplaced);
  if (differences.length > 0)
    await startReassignment(admin, differences, options.disallowReplicationFactorChange !== true);
  return job === null || job.command === null ? null : startJob(admin, job.command, job.lastJobId);
}

/** A broker that knows the directory of a replica beforehand creates it there, and need not copy it twice. */
async function announceNewReplicas(
  io: CliIo,
  admin: Admin,
  options: ExecuteOptions,
  misplaced: readonly Misplaced[],
): Promise<void> {
  const coming = misplaced.filter(({ fromPath }) => fromPath === null);
  if (coming.length === 0) return;
  const brokerIds = [...new Set(coming.map(({ toDirectory }) => toDirectory.brokerId))];
  for (const broker of (await admin.execute({ kind: 'DescribeBrokers', brokerIds })).brokers.map(succeeded)) {
    const orders = coming.flatMap(({ topic, partition, toDirectory: { brokerId, path } }) =>
      brokerId === broker.brokerId ? { topic, partition, path } : [],
    );
    const problem = await sendDirectoryOrders(io, options, broker, orders);
    if (problem !== null)
      io.err(
        `warning: broker ${broker.brokerId} may create its new replicas in other directories, from which the job then moves them: ${problem}\n`,
      );
  }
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
