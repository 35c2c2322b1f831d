/** Plans the first part of a rebalance: the moves that even out the disks of each broker. */

import { DELETION_MS } from '../../base/disk-reserve.ts';
import { QuorateError } from '../../base/error.ts';
import { inTurns } from '../../base/io/in-turns.ts';
import type { DiskReport } from '../../planner/broker-space.ts';
import { runningCopies } from '../../planner/copy-pace.ts';
import type { DirectoryMove } from '../../planner/disk-draft.ts';
import { brokerObstacle, hasUnevenDisks, planEvenDisks } from '../../planner/plan-disks.ts';
import type { PartitionMove } from '../../schema/commands/commands.ts';
import { MAX_MOVES_PER_JOB } from '../../schema/commands/move-jobs.ts';
import type { AdminClient } from '../admin-client.ts';
import type { ClusterSpace, DisksOf } from './cluster-space.ts';
import { type DirectoryChange, directoryChanges, jobMovesOf } from './disk-changes.ts';

/** The rest of a job is for moves between brokers. */
const MAX_MOVES = MAX_MOVES_PER_JOB / 2;
const BROKERS_PER_READING = 5;

type Admin = Pick<AdminClient, 'execute'>;

export interface EvenDisks {
  readonly moves: readonly PartitionMove[];
  readonly changes: readonly DirectoryChange[];
  readonly notes: readonly string[];
}

export const NO_DISK_MOVES: EvenDisks = { moves: [], changes: [], notes: [] };

/** Books the copies in `space`. `brokerIds`: those that may get copies. */
export async function evenDisks(
  admin: Admin,
  disksOf: DisksOf,
  space: ClusterSpace,
  brokerIds: readonly number[],
): Promise<EvenDisks> {
  const { reservePercent } = space;
  const candidates = space.reports.filter(
    (report) => brokerIds.includes(report.brokerId) && hasUnevenDisks(report, { reservePercent, isSettling: false }),
  );
  if (candidates.length === 0) return NO_DISK_MOVES;
  const options = { reservePercent, isSettling: await haveReplicasJustMoved(admin) };
  const notes: string[] = [];
  const changes: DirectoryChange[] = [];
  let planned: readonly DirectoryMove[] = [];
  for await (const report of fullReports(disksOf, candidates)) {
    if (typeof report === 'string') return withoutMoves(report);
    if (planned.length === MAX_MOVES) {
      notes.push('the disks of further brokers must wait for another rebalance');
      break;
    }
    const before = candidates.find(({ brokerId }) => brokerId === report.brokerId);
    // `space` has only the directories of the first report.
    if (before?.directories.length !== report.directories.length) continue;
    const obstacle = brokerObstacle(report) ?? runningCopyText(report);
    if (obstacle !== null) {
      notes.push(`the disks of broker ${report.brokerId} stay uneven: ${obstacle}`);
      continue;
    }
    const plan = await inTurns(planEvenDisks(report, options));
    const own = plan.moves.slice(0, MAX_MOVES - planned.length);
    planned = planned.concat(own);
    changes.push(...directoryChanges(report, own));
    if (plan.lacksSpace || own.length < plan.moves.length)
      notes.push(`a later rebalance can make the disks of broker ${report.brokerId} more even than this one`);
    else if (options.isSettling && own.length === 0 && hasUnevenDisks(report, { ...options, isSettling: false }))
      notes.push(
        `the disks of broker ${report.brokerId} may look uneven only because it has not deleted the logs that the last job has moved; if they stay so, rebalance again in a few minutes`,
      );
  }
  const moves = jobMovesOf(planned);
  const rejection = moves.length === 0 ? null : await rejectionOf(admin, moves);
  if (rejection !== null) return withoutMoves(rejection);
  for (const { brokerId, fromPath, toPath, bytes } of planned) space.of(brokerId)?.bookIn(toPath, bytes, fromPath);
  return { moves, changes, notes };
}

/** With all replicas, so only a few are in memory at a time. A text: why there are no more. */
async function* fullReports(disksOf: DisksOf, brokers: readonly DiskReport[]): AsyncGenerator<DiskReport | string> {
  for (let at = 0; at < brokers.length; at += BROKERS_PER_READING) {
    const brokerIds = brokers.slice(at, at + BROKERS_PER_READING).map(({ brokerId }) => brokerId);
    const reports = (await disksOf(null, brokerIds)) ?? 'the brokers do not report their replicas';
    yield* typeof reports === 'string' ? [reports] : reports;
  }
}

/** Why a plan must wait for the copies between the broker's directories; null: there are none. */
export function runningCopyText(report: DiskReport): string | null {
  if (runningCopies(report).size === 0) return null;
  const { brokerId } = report;
  return `broker ${brokerId} is already moving replicas between its directories; wait until quorate brokers disks ${brokerId} shows no such move, or stop a copy that stands still with Kafka's kafka-reassign-partitions.sh --cancel`;
}

function withoutMoves(why: string): EvenDisks {
  return { ...NO_DISK_MOVES, notes: [`the plan does not even out the disks of each broker: ${why}`] };
}

async function haveReplicasJustMoved(admin: Admin): Promise<boolean> {
  const { jobs } = await admin.execute({ kind: 'DescribeMoveJobs' });
  return jobs.some(
    ({ completedBytes, endTimestampMs }) => completedBytes > 0 && Date.now() - endTimestampMs < DELETION_MS,
  );
}

/** The rest of a rebalance also works during an upgrade, and where the controllers have no login at the brokers. */
async function rejectionOf(admin: Admin, moves: readonly PartitionMove[]): Promise<string | null> {
  const job = { type: 'REBALANCE', reason: '', brokerIds: [], throttleBytesPerSecond: 0, moves } as const;
  try {
    await admin.execute({ kind: 'StartMoveJob', ...job, validateOnly: true });
    return null;
  } catch (thrown) {
    const codes = ['UNSUPPORTED_VERSION', 'INVALID_REPLICA_ASSIGNMENT', 'UNKNOWN_TOPIC_OR_PARTITION'];
    if (!(thrown instanceof QuorateError)) throw thrown;
    if (codes.includes(thrown.code)) return thrown.message;
    // Brokers also report the topics that the controllers hide from this user.
    if (thrown.code === 'TOPIC_AUTHORIZATION_FAILED') return 'you need Alter on all topics for that';
    throw thrown;
  }
}
