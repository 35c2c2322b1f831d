/** The steps of a move job before and after the operator confirms it: plan and check it, then start it. */
import { QuorateError } from '../../base/error.ts';
import { counted } from '../../base/text/sentences.ts';
import { bytesOfMoves, hasEnded, isDiskMove } from '../../metadata/moves/move-tables.ts';
import type { MoveJobDescription, StartMoveJobCommand } from '../../schema/commands/commands.ts';
import type { AdminClient } from '../admin-client.ts';
import { brokersForNewTopics, type ConfigsOf, internalTopicWarnings } from '../health/internal-topics.ts';
import type { FindDefaults } from '../minimums/find-minimums.ts';
import { nameOf } from '../partitions/described-partitions.ts';
import { checkCopyPace } from './check-copy-pace.ts';
import type { SizesOf } from './cluster-layout.ts';
import type { DisksOf } from './cluster-space.ts';
import { markedBrokers } from './marked-brokers.ts';
import { plannedThrottleNotes } from './other-throttles.ts';
import { type JobPlan, type JobRequest, planJob } from './plan-job.ts';
import { findTopicMinimums, refusedWritesNotes, rejectIfBelowMinIsr } from './refused-writes.ts';
import type { WriteMeter } from './write-rates.ts';

/** Follows a subject. */
export const RAISES_LEVEL_FOR_JOBS =
  'raises quorate.version for good, so releases of Quorate before 0.2.0 can no longer run this cluster';
const RAISES_LEVEL_FOR_DISKS =
  'raises quorate.version to 4 for good, so releases of Quorate up to 0.8.0 can no longer run this cluster';
/** The note of a plan that raises the level, and how the question to the operator says it. */
const LEVEL_NOTES = {
  jobs: { note: `the first job ${RAISES_LEVEL_FOR_JOBS}`, effect: RAISES_LEVEL_FOR_JOBS },
  disks: { note: `the first move between disks ${RAISES_LEVEL_FOR_DISKS}`, effect: RAISES_LEVEL_FOR_DISKS },
} as const;
const MAX_REASON_LENGTH = 200;

type Admin = Pick<AdminClient, 'execute'>;

/** Who is asked: the controllers, and the brokers for what only they know. */
export interface JobSources {
  readonly admin: Admin;
  readonly sizesOf: SizesOf;
  readonly disksOf: DisksOf;
  readonly configsOf: ConfigsOf;
  readonly meter: WriteMeter;
  readonly findDefaults: FindDefaults;
}

export interface PreparedJob {
  readonly plan: JobPlan;
  /** null: there is nothing to do. */
  readonly command: StartMoveJobCommand | null;
  /** The newest job when the plan was made; 0: there was none. */
  readonly lastJobId: number;
}

/** Changes nothing. `throttle`: bytes per second; 0: none. */
export async function prepareJob(sources: JobSources, request: JobRequest, throttle: number): Promise<PreparedJob> {
  const { admin } = sources;
  const lastJobId = await rejectIfJobRuns(admin);
  const plan = await planJob(admin, request, sources.sizesOf, sources.disksOf, sources.meter);
  // A decommission also marks its brokers.
  if (plan.moves.length === 0 && request.type !== 'DECOMMISSION') return { plan, command: null, lastJobId };
  const minimums = await findTopicMinimums(admin, sources.findDefaults, plan.moves);
  if (request.type === 'REPLICATION_FACTOR') rejectIfBelowMinIsr(request.factor, minimums);
  const command: StartMoveJobCommand = {
    kind: 'StartMoveJob',
    type: request.type,
    reason: reasonOf(request).slice(0, MAX_REASON_LENGTH),
    brokerIds: request.type === 'DECOMMISSION' ? request.brokerIds : [],
    throttleBytesPerSecond: throttle,
    moves: plan.moves,
    validateOnly: false,
  };
  const { raisesQuorateVersion } = await admin.execute({ ...command, validateOnly: true });
  // The plan has said already that it measures the writes.
  const meter = { ...sources.meter, onStart: () => {} };
  const notes = [
    ...plan.notes,
    ...(await checkCopyPace({ ...sources, meter }, plan.moves, throttle)),
    ...refusedWritesNotes(plan.moves, minimums),
    ...(await plannedThrottleNotes(admin, plan.moves, throttle)),
    ...(request.type === 'DECOMMISSION' ? await internalTopicNotes(sources, request.brokerIds) : []),
    ...(raisesQuorateVersion ? [LEVEL_NOTES[plan.moves.some(isDiskMove) ? 'disks' : 'jobs'].note] : []),
  ];
  return { plan: { ...plan, notes }, command, lastJobId };
}

/** The same for a job that only moves replicas between directories. `makePlan` is not called while a job runs. */
export async function prepareDiskJob(
  admin: Admin,
  reason: string,
  throttle: number,
  makePlan: () => Promise<Pick<JobPlan, 'moves' | 'movesLeftOut' | 'disks'>>,
): Promise<PreparedJob> {
  const lastJobId = await rejectIfJobRuns(admin);
  const planned = await makePlan();
  const { moves } = planned;
  const sizes = { copiedReplicas: moves.length, copiedBytes: bytesOfMoves(moves) };
  const plan = { ...planned, ...sizes, brokers: [], worstTopic: { before: null, after: null }, notes: [] };
  if (moves.length === 0) return { plan, command: null, lastJobId };
  const command: StartMoveJobCommand = {
    kind: 'StartMoveJob',
    type: 'LOG_DIRS',
    reason: reason.slice(0, MAX_REASON_LENGTH),
    brokerIds: [],
    throttleBytesPerSecond: throttle,
    moves,
    validateOnly: false,
  };
  const { raisesQuorateVersion } = await admin.execute({ ...command, validateOnly: true });
  return { plan: { ...plan, notes: raisesQuorateVersion ? [LEVEL_NOTES.disks.note] : [] }, command, lastJobId };
}

/** A partition can have several moves if some are between directories. */
export function changedPartitions({ moves }: JobPlan): number {
  return moves.some(isDiskMove) ? new Set(moves.map(nameOf)).size : moves.length;
}

/** A topic that exists stops a plan that leaves too few brokers. One that does not exist yet would fail only later. */
async function internalTopicNotes(
  { admin, configsOf }: JobSources,
  leaving: readonly number[],
): Promise<readonly string[]> {
  const staying = (await markedBrokers(admin, null)).filter(({ brokerId }) => !leaving.includes(brokerId));
  return internalTopicWarnings(admin, brokersForNewTopics(staying), configsOf);
}

/** Returns the job's id. If a fail-over swallows the reply, the list of jobs shows whether the job has started. */
export async function startJob(admin: Admin, command: StartMoveJobCommand, lastJobId: number): Promise<number> {
  if ((await rejectIfJobRuns(admin)) !== lastJobId)
    throw new QuorateError('INVALID_REQUEST', 'another job has moved replicas since the plan was made: plan again');
  try {
    return (await admin.execute(command)).jobId;
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || thrown.code !== 'OUTCOME_UNKNOWN') throw thrown;
    const { jobs } = await admin.execute({ kind: 'DescribeMoveJobs' });
    const started = jobs.find(({ jobId, reason }) => jobId > lastJobId && reason === command.reason);
    if (started === undefined) throw thrown;
    return started.jobId;
  }
}

/**
 * What cannot be undone belongs in the question to the operator. Returns `what` with that, and the plan's other notes.
 */
export function confirmationOf(what: string, plan: JobPlan | null): { what: string; notes: readonly string[] } {
  const raised = Object.values(LEVEL_NOTES).find(({ note }) => plan?.notes.includes(note));
  const notes = plan?.notes.filter((note) => note !== raised?.note) ?? [];
  return { what: raised === undefined ? what : `${what}. The job ${raised.effect}`, notes };
}

/** The sentence for a request that needs no job. */
export function nothingToDoText(request: JobRequest): string {
  if (request.type !== 'REPLICATION_FACTOR') return 'No move would make the brokers more even.';
  return `No partition needs a change to have ${counted(request.factor, 'replica')}.`;
}

/** Sentences for the cancellation of a job. */
export function stoppedCopyWarnings({ movesInProgress }: MoveJobDescription): readonly string[] {
  const brokerIds = new Set(movesInProgress.flatMap(({ toDirectory }) => toDirectory?.brokerId ?? []));
  if (brokerIds.size === 0) return [];
  return [
    `If broker ${[...brokerIds].join(', ')} runs Kafka 4.1 or older, restart it afterwards. Until then, it applies neither retention nor compaction to the replicas whose move between disks was stopped, and quorate cluster health names it.`,
  ];
}

export function stillRuns(jobId: number): string {
  return `job ${jobId} keeps running. Follow it with 'quorate jobs follow ${jobId}', or stop it with 'quorate jobs cancel ${jobId}'`;
}

/** A plan made beside a running job would be wrong. Returns the id of the last job; 0: there was none. */
async function rejectIfJobRuns(admin: Admin): Promise<number> {
  const [job] = (await admin.execute({ kind: 'DescribeMoveJobs' })).jobs;
  if (job === undefined || hasEnded(job)) return job?.jobId ?? 0;
  const message = `only one job runs at a time (now: ${job.reason}), and ${stillRuns(job.jobId)}`;
  throw new QuorateError('REASSIGNMENT_IN_PROGRESS', message);
}

/** For the list of jobs. */
function reasonOf(request: JobRequest): string {
  if (request.type === 'REBALANCE') return 'rebalance';
  if (request.type === 'DECOMMISSION') return `decommission broker ${request.brokerIds.join(', ')}`;
  const { factor, topics } = request;
  return `replication factor ${factor} for ${topics.length === 1 ? `topic ${topics[0]}` : `${topics.length} topics`}`;
}
