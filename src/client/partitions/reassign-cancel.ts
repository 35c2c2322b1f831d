/** Cancels reassignments, and the job that would start more of them. */
import { type Failure, QuorateError } from '../../base/error.ts';
import { hasEnded, isDiskMove } from '../../metadata/moves/move-tables.ts';
import type { MoveJobDescription } from '../../schema/commands/commands.ts';
import type { Admin } from '../admin.ts';
import { knowsJobs } from '../moves/marked-brokers.ts';
import { stillRuns } from '../moves/prepare-job.ts';
import {
  type Difference,
  describedPartitions,
  movingPartitions,
  nameOf,
  type ReassignResult,
  reassign,
  settledReplicas,
  type TopicPartition,
} from './described-partitions.ts';
import type { Notices } from './notices.ts';
import { checkCancellations } from './reassign-checks.ts';

const POLL_MS = 200;

export type IsWanted = (partition: TopicPartition) => boolean;

export interface CancelSources {
  readonly admin: Admin;
  readonly notices: Notices;
  pause(ms: number): Promise<void>;
}

export interface Cancellation {
  readonly isWanted: IsWanted;
  /** What changes for each wanted partition that is being moved. */
  readonly moves: readonly Difference[];
  /** The job that is cancelled with them. */
  readonly job: MoveJobDescription | null;
  /** Why the controller would reject some of the moves, by `topic-partition`. */
  readonly problems: ReadonlyMap<string, Failure>;
}

/** Changes nothing. `includesJob`: the running job is cancelled even if some of its reassignments are not wanted. */
export async function planCancellation(
  { admin, notices }: CancelSources,
  isWanted: IsWanted,
  includesJob: boolean,
): Promise<Cancellation> {
  const moving = await reversals(admin);
  const moves = moving.filter(isWanted);
  const running = await runningJob(admin);
  const job = running !== null && (includesJob || coversJob(running, moving, isWanted)) ? running : null;
  if (running?.state === 'RUNNING' && job === null) notices.note(stillRuns(running.jobId));
  const problems = moves.length === 0 ? new Map<string, Failure>() : await checkCancellations(admin, notices, moves);
  return { isWanted, moves, job, problems };
}

/** The job ends first, so that it starts nothing more. It undoes its own moves, with their order of replicas. */
export async function carryOutCancellation(
  sources: CancelSources,
  { isWanted, moves, job }: Cancellation,
  onJobCancelled: (job: MoveJobDescription) => void,
): Promise<readonly ReassignResult[]> {
  const { admin } = sources;
  if (job === null) return cancelMoves(admin, moves);
  if (await tryCancelJob(sources, job.jobId)) onJobCancelled(job);
  else sources.notices.note(`job ${job.jobId} has ended meanwhile`);
  const now = await describedPartitions(admin, moves, true);
  const moving = (await reversals(admin)).filter(isWanted);
  const movingNames = new Set(moving.map(nameOf));
  const isUndone = (move: Difference): boolean =>
    now.get(nameOf(move))?.replicas.toSorted().join() === move.to.toSorted().join();
  const ended = moves.filter((move) => !movingNames.has(nameOf(move)));
  // For a move that has completed meanwhile, the controller says that nothing can be cancelled.
  const others = await cancelMoves(admin, [...moving, ...ended.filter((move) => !isUndone(move))]);
  return [...ended.filter(isUndone).map(({ topic, partition }) => ({ topic, partition, failure: null })), ...others];
}

/** Waits until the job has ended. False: it had ended already. */
async function tryCancelJob({ admin, pause }: CancelSources, jobId: number): Promise<boolean> {
  try {
    await admin.execute({ kind: 'CancelMoveJob', jobId, validateOnly: false });
  } catch (thrown) {
    if (thrown instanceof QuorateError && thrown.code === 'NO_REASSIGNMENT_IN_PROGRESS') return false;
    throw thrown;
  }
  while ((await runningJob(admin))?.jobId === jobId) await pause(POLL_MS);
  return true;
}

async function cancelMoves(admin: Admin, moves: readonly TopicPartition[]): Promise<readonly ReassignResult[]> {
  const cancelled = moves.map(({ topic, partition }) => ({ topic, partition, replicas: null }));
  return moves.length === 0 ? [] : reassign(admin, cancelled, true);
}

/** What a cancellation would change, for each partition that is being moved. */
async function reversals(admin: Admin): Promise<readonly Difference[]> {
  return (await movingPartitions(admin)).map((move) => ({
    topic: move.topic,
    partition: move.partition,
    from: move.replicas,
    to: settledReplicas(move),
    copiedTo: [],
    removedFrom: move.addingReplicas,
  }));
}

async function runningJob(admin: Admin): Promise<MoveJobDescription | null> {
  if (!(await knowsJobs(admin, {}))) return null;
  return (await admin.execute({ kind: 'DescribeMoveJobs' })).jobs.find((job) => !hasEnded(job)) ?? null;
}

/** Whether all that the job has in progress is cancelled. Otherwise its next moves would take their place. */
function coversJob(job: MoveJobDescription, moving: readonly TopicPartition[], isWanted: IsWanted): boolean {
  const names = new Set(job.movesInProgress.map(nameOf));
  const started = [...moving.filter((move) => names.has(nameOf(move))), ...job.movesInProgress.filter(isDiskMove)];
  return started.length > 0 && started.every(isWanted);
}
