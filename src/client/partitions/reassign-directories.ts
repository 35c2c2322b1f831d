/** The log_dirs of a reassignment: finds the replicas that are not where the plan wants them. */
import { QuorateError } from '../../base/error.ts';
import { reportedPath } from '../../brokers/directory-names.ts';
import type { BrokerDirectory } from '../../metadata/moves/move-records.ts';
import { type DiskMove, diskMove, hasEnded } from '../../metadata/moves/move-tables.ts';
import { type DiskReport, sizeIn } from '../../planner/broker-space.ts';
import { runningCopies } from '../../planner/copy-pace.ts';
import { directoryObstacle } from '../../planner/plan-disks.ts';
import type { DisksOf } from '../moves/cluster-space.ts';
import type { DiskSources } from '../moves/empty-disk.ts';
import { nameOf, type TopicPartition } from './described-partitions.ts';

/** A replica, and the directory that a plan names for it. */
export interface Placement extends TopicPartition, BrokerDirectory {}

export interface Misplaced extends DiskMove {
  /** Where the replica is; null: its broker does not have it yet. */
  readonly fromPath: string | null;
  /** Where it is being copied to; null: nowhere. */
  readonly futurePath: string | null;
}

/** Throws if a broker would not move a replica there. */
export async function checkPlacements(disksOf: DisksOf, placements: readonly Placement[]): Promise<Misplaced[]> {
  const reports = await readReports(disksOf, placements);
  const misplaced = misplacedIn(reports, placements);
  for (const move of misplaced) {
    const { futurePath, toDirectory } = move;
    const isElsewhere = futurePath !== null && futurePath !== toDirectory.path;
    const problem = isElsewhere
      ? `broker ${toDirectory.brokerId} is already moving it to ${futurePath}; wait for that, or cancel it`
      : directoryObstacle(reportOf(reports, toDirectory.brokerId), toDirectory.path);
    if (problem !== null) throw new QuorateError('INVALID_REPLICA_ASSIGNMENT', `partition ${nameOf(move)}: ${problem}`);
  }
  return misplaced;
}

/** By `topic-partition`: a replica that is in another directory, and whether it is on its way to the right one. */
export async function verifyPlacements(
  { admin, disksOf }: DiskSources,
  placements: readonly Placement[],
): Promise<ReadonlyMap<string, Misplaced & { readonly isMoving: boolean }>> {
  if (placements.length === 0) return new Map();
  // In this order, a job that ends meanwhile is not taken for one that has left a replica behind.
  const [job] = (await admin.execute({ kind: 'DescribeMoveJobs' })).jobs;
  const hasJob = job?.type === 'LOG_DIRS' && !hasEnded(job);
  const misplaced = misplacedIn(await readReports(disksOf, placements), placements);
  return new Map(misplaced.map((one) => [nameOf(one), { ...one, isMoving: hasJob || one.futurePath !== null }]));
}

async function readReports(disksOf: DisksOf, placements: readonly Placement[]): Promise<readonly DiskReport[]> {
  if (placements.length === 0) return [];
  const reports = await disksOf(placements.map(nameOf));
  if (reports !== null && typeof reports !== 'string') return reports;
  const why = reports ?? 'native brokers do not report their directories';
  throw new QuorateError('INVALID_REQUEST', `the plan has log_dirs, but ${why}. ${WAY_OUT}`);
}

const WAY_OUT = 'If only the brokers matter, give --ignore-log-dirs';

function reportOf(reports: readonly DiskReport[], brokerId: number): DiskReport {
  const report = reports.find((each) => each.brokerId === brokerId);
  if (report !== undefined) return report;
  const message = `the plan has log_dirs for broker ${brokerId}, which does not report its directories; start it. ${WAY_OUT}`;
  throw new QuorateError('BROKER_NOT_AVAILABLE', message);
}

function misplacedIn(reports: readonly DiskReport[], placements: readonly Placement[]): Misplaced[] {
  const copies = new Map(reports.map((report) => [report.brokerId, runningCopies(report)]));
  return placements.flatMap((placement) => {
    const { brokerId } = placement;
    const name = nameOf(placement);
    const { directories, replicas } = reportOf(reports, brokerId);
    const path = reportedPath(directories, placement.path);
    const fromPath = directories[replicas.get(name)?.directory ?? -1]?.path ?? null;
    const futurePath = copies.get(brokerId)?.get(name)?.target.path ?? null;
    if (fromPath === path && futurePath === null) return [];
    return { ...diskMove(placement, { brokerId, path }, sizeIn(reports, name) ?? 0), fromPath, futurePath };
  });
}
