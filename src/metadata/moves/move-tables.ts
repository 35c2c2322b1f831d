/** The tables of move jobs, their waiting moves, and decommissioned brokers. */
import type { MapView } from '../cow-map.ts';
import { EntityTable } from '../entity-tables.ts';
import type { MoveJob, PartitionMove, PlannedMove } from './move-records.ts';

/** How many jobs are kept after they have ended. Readers of the log depend on this number, so it must not change. */
const ENDED_JOBS = 20;
const RUNNING_KEY = 'running';

type JobId = Pick<MoveJob, 'jobId' | 'state'>;
type MoveId = Pick<PlannedMove, 'topicId' | 'partition'>;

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

export function moveKey({ topicId, partition }: MoveId): string {
  return `${topicId} ${partition}`;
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
