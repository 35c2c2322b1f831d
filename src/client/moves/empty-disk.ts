/** Plans the job that moves all replicas out of some log directories, into the other ones of their broker. */

import { QuorateError, succeeded } from '../../base/error.ts';
import { inTurns } from '../../base/io/in-turns.ts';
import { reportedPath } from '../../brokers/directory-names.ts';
import { type DiskReport, shortageText } from '../../planner/broker-space.ts';
import type { DirectoryMove } from '../../planner/disk-draft.ts';
import { brokerObstacle, planEmptying, unknownDirectoryText } from '../../planner/plan-disks.ts';
import { MAX_MOVES_PER_JOB } from '../../schema/commands/move-jobs.ts';
import type { AdminClient } from '../admin-client.ts';
import { checkCopyPace, type PaceSources } from './check-copy-pace.ts';
import { type DisksOf, readReserve } from './cluster-space.ts';
import { type Cordon, planCordon, storeCordon } from './cordon.ts';
import { directoryChanges, jobMovesOf } from './disk-changes.ts';
import { runningCopyText } from './even-disks.ts';
import { type PreparedJob, prepareDiskJob } from './prepare-job.ts';

type Admin = Pick<AdminClient, 'execute'>;

export interface DiskSources {
  readonly admin: Admin;
  readonly disksOf: DisksOf;
}

export interface Emptying {
  readonly brokerId: number;
  readonly paths: readonly string[];
  readonly prepared: PreparedJob;
  /** null: the brokers have no cordons. */
  readonly cordon: Cordon | null;
}

/** Changes nothing. `throttle`: bytes per second; 0: none. */
export async function prepareEmptying(
  sources: PaceSources,
  brokerId: number,
  given: readonly string[],
  throttle: number,
): Promise<Emptying> {
  const { admin } = sources;
  const report = await readDisks(sources, brokerId);
  const paths = [...new Set(given.map((path) => reportedPath(report.directories, path)))];
  const reason = `empty ${paths.join(', ')} of broker ${brokerId}`;
  const prepared = await prepareDiskJob(admin, reason, throttle, async () => {
    const moves = await planMovesOut(admin, report, paths);
    const first = moves.slice(0, MAX_MOVES_PER_JOB);
    return {
      moves: jobMovesOf(first),
      disks: directoryChanges(report, first),
      movesLeftOut: moves.length - first.length,
    };
  });
  const notes = [...prepared.plan.notes, ...(await checkCopyPace(sources, prepared.plan.moves, throttle))];
  const cordon = await planCordon(admin, report, paths);
  await storeCordon(admin, cordon, true);
  return { brokerId, paths, prepared: { ...prepared, plan: { ...prepared.plan, notes } }, cordon };
}

/** What one broker reports now, with all its replicas. */
export async function readDisks({ admin, disksOf }: DiskSources, brokerId: number): Promise<DiskReport> {
  const [broker] = (await admin.execute({ kind: 'DescribeBrokers', brokerIds: [brokerId] })).brokers.map(succeeded);
  if (broker?.fenced === true)
    throw new QuorateError('BROKER_NOT_AVAILABLE', `broker ${brokerId} is fenced; see: quorate cluster health`);
  const reports = await disksOf(null, [brokerId]);
  if (reports === null) {
    const message = `broker ${brokerId} is a native broker, and does not report its disks; to empty it as a whole, run: quorate brokers decommission ${brokerId}`;
    throw new QuorateError('INVALID_REQUEST', message);
  }
  const report = typeof reports === 'string' ? undefined : reports.find((each) => each.brokerId === brokerId);
  if (report !== undefined) return report;
  const why = typeof reports === 'string' ? reports : 'it does not respond; try again';
  throw new QuorateError('BROKER_NOT_AVAILABLE', `the disks of broker ${brokerId} are not known: ${why}`);
}

async function planMovesOut(
  admin: Admin,
  report: DiskReport,
  paths: readonly string[],
): Promise<readonly DirectoryMove[]> {
  const { brokerId, directories } = report;
  const unknown = paths.find((path) => directories.every((directory) => directory.path !== path));
  const problem =
    brokerObstacle(report) ?? (unknown === undefined ? runningCopyText(report) : unknownDirectoryText(report, unknown));
  if (problem !== null) throw new QuorateError('INVALID_REQUEST', problem);
  const reservePercent = (await readReserve(admin)) ?? 0;
  const plan = await inTurns(planEmptying(report, paths, reservePercent));
  if (plan === null) {
    const message = `broker ${brokerId} has no other log directory that is not cordoned; add one, or move its replicas to other brokers with: quorate brokers decommission ${brokerId}`;
    throw new QuorateError('INVALID_REPLICA_ASSIGNMENT', message);
  }
  if (plan.shortages.length === 0) return plan.moves;
  const message = `the replicas do not fit on the broker's other disks: ${shortageText(plan.shortages, reservePercent)}. You can also move some of them to other brokers first, with quorate partitions reassign`;
  throw new QuorateError('INVALID_REPLICA_ASSIGNMENT', message);
}
