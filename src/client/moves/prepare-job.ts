/** The steps of a move job before and after the operator confirms it: plan and check it, then start it. */
import { QuorateError } from '../../base/error.ts';
import { counted } from '../../base/text/sentences.ts';
import { hasEnded } from '../../metadata/moves/move-tables.ts';
import type { StartMoveJobCommand } from '../../schema/commands/commands.ts';
import type { AdminClient } from '../admin-client.ts';
import { brokersForNewTopics, type ConfigsOf, internalTopicWarnings } from '../health/internal-topics.ts';
import type { FindDefaults } from '../minimums/find-minimums.ts';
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
const RAISES_VERSION = `the first job ${RAISES_LEVEL_FOR_JOBS}`;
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
  const notes = [
    ...plan.notes,
    ...refusedWritesNotes(plan.moves, minimums),
    ...(await plannedThrottleNotes(admin, plan.moves, throttle)),
    ...(request.type === 'DECOMMISSION' ? await internalTopicNotes(sources, request.brokerIds) : []),
    ...(raisesQuorateVersion ? [RAISES_VERSION] : []),
  ];
  return { plan: { ...plan, notes }, command, lastJobId };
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
  const notes = plan?.notes.filter((note) => note !== RAISES_VERSION) ?? [];
  return { what: plan?.notes.includes(RAISES_VERSION) ? `${what}. The job ${RAISES_LEVEL_FOR_JOBS}` : what, notes };
}

/** The sentence for a request that needs no job. */
export function nothingToDoText(request: JobRequest): string {
  if (request.type !== 'REPLICATION_FACTOR') return 'No move would make the brokers more even.';
  return `No partition needs a change to have ${counted(request.factor, 'replica')}.`;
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
