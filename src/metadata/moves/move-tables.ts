/** The tables of move jobs, their waiting moves, and decommissioned brokers. */
import type { MapView } from '../cow-map.ts';
import { EntityTable } from '../entity-tables.ts';
import type { BrokerDirectory, MoveJob, PartitionMove, PlannedMove, RemovePlannedMoveRecord } from './move-records.ts';

/** How many jobs are kept after they have ended. Readers of the log depend on this number, so it must not change. */
const ENDED_JOBS = 20;
const RUNNING_KEY = 'running';

type JobId = Pick<MoveJob, 'jobId' | 'state'>;
type MoveId = Pick<PlannedMove, 'topicId' | 'partition' | 'toDirectory'>;

export interface DecommissionedBroker {
  readonly brokerId: number;
}

export function hasEnded({ state }: Pick<MoveJob, 'state'>): boolean {
  return state !== 'RUNNING' && state !== 'CANCELLING';
}

/** At most one job runs. One that has ended takes the place of an old one. */
export class MoveJobTable extends EntityTable<MoveJob, JobId> {
  protected readonly keyOf = (job: JobId): string => (hasEnded(job) ? String(job.jobId % ENDED_JOBS) : RUNNING_KEY);
}

/** The brokers that have to copy the partition. */
export function gainedBy({ from, to }: PartitionMove): number[] {
  return to.filter((brokerId) => !from.includes(brokerId));
}

export function bytesOfMoves(moves: readonly PartitionMove[]): number {
  return moves.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** A move between the log directories of one broker. */
export type DiskMove<Move extends PartitionMove = PartitionMove> = Move & { readonly toDirectory: BrokerDirectory };

export function isDiskMove<Move extends PartitionMove>(move: Move): move is DiskMove<Move> {
  return move.toDirectory !== undefined;
}

/** Brokers and plans name a partition as `topic-partition`. */
export function splitPartitionName(name: string): Pick<PartitionMove, 'topic' | 'partition'> {
  const dash = name.lastIndexOf('-');
  return { topic: name.slice(0, dash), partition: Number(name.slice(dash + 1)) };
}

export function diskMove(
  { topic, partition }: Pick<PartitionMove, 'topic' | 'partition'>,
  toDirectory: BrokerDirectory,
  bytes: number,
): DiskMove {
  return { topic, partition, from: [], to: [], bytes, toDirectory };
}

/** A job has at most one move between brokers for a partition, and one between directories for each replica. */
export function moveKey({ topicId, partition, toDirectory }: MoveId): string {
  return toDirectory === undefined ? `${topicId} ${partition}` : `${topicId} ${partition} ${toDirectory.brokerId}`;
}

export function removalOf({ topicId, partition, toDirectory }: MoveId): RemovePlannedMoveRecord {
  return { kind: 'RemovePlannedMove', topicId, partition, ...(toDirectory && { toDirectory }) };
}

/** Below the level that introduced the count, a job's record must not have it. */
export function withWaitingDiskMoves({ waitingDiskMoves: _, ...job }: MoveJob, count: number): MoveJob {
  return count === 0 ? job : { ...job, waitingDiskMoves: count };
}

export class PlannedMoveTable extends EntityTable<PlannedMove, MoveId> {
  protected readonly keyOf = moveKey;
}

export class DecommissionedBrokerTable extends EntityTable<DecommissionedBroker, DecommissionedBroker> {
  protected readonly keyOf = ({ brokerId }: DecommissionedBroker): string => String(brokerId);
}

/** The job that has not ended, or null. */
export function runningJob({ moveJobs }: { readonly moveJobs: MapView<MoveJob> }): MoveJob | null {
  return moveJobs.size === 0 ? null : (moveJobs.get(RUNNING_KEY) ?? null);
}

/** The old job whose place this one takes when it ends. */
export function jobReplacedBy({ moveJobs }: { readonly moveJobs: MapView<MoveJob> }, jobId: number): MoveJob | null {
  return moveJobs.get(String(jobId % ENDED_JOBS)) ?? null;
}

export function jobsNewestFirst({ moveJobs }: { readonly moveJobs: MapView<MoveJob> }): MoveJob[] {
  return [...moveJobs.values()].sort((a, b) => b.jobId - a.jobId);
}

export interface DecommissionMarks {
  readonly decommissionedBrokers: MapView<DecommissionedBroker>;
}

export function isDecommissioned({ decommissionedBrokers }: DecommissionMarks, brokerId: number): boolean {
  return decommissionedBrokers.size > 0 && decommissionedBrokers.has(String(brokerId));
}

/** In ascending order. */
export function decommissionedBrokerIds({ decommissionedBrokers }: DecommissionMarks): number[] {
  return [...decommissionedBrokers.values()].map(({ brokerId }) => brokerId).sort((a, b) => a - b);
}

/** Why these brokers cannot all get a new replica, as text; null: none of them is decommissioned. */
export function decommissionProblem(state: DecommissionMarks, brokerIds: readonly number[]): string | null {
  const marked = brokerIds.find((brokerId) => isDecommissioned(state, brokerId));
  return marked === undefined ? null : decommissionedText(marked);
}

export function decommissionedText(brokerId: number): string {
  return `broker ${brokerId} is decommissioned; recommission it, or choose another`;
}
