/**
 * The steps that remove a node: its replicas, its vote and its registration. They follow from the cluster's state
 * alone, so a removal that was interrupted goes on where it is.
 *
 * Invariants:
 * 1. Nothing changes before the controller has accepted the job and the removal of the vote in dry runs.
 * 2. A running voter keeps its vote until its broker is empty. A silent one loses it first, because it only raises the
 *    majority that the others need.
 * 3. A broker is unregistered only when a job has found it empty, it is still decommissioned, and it has stopped. If it
 *    ran, it would register again at its next start, and get new replicas.
 */
import { QuorateError } from '../../base/error.ts';
import { hasEnded } from '../../metadata/moves/move-tables.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import type { Admin } from '../admin.ts';
import { isRunning } from '../health/broker-life.ts';
import { voterStates } from '../health/voter-states.ts';
import { hostedReplicas } from '../partitions/hosted-replicas.ts';
import { fewVotersWarning, removeVoter } from '../voter-changes.ts';
import { type MarkedBroker, markedBrokers } from './marked-brokers.ts';
import { type JobSources, type PreparedJob, prepareJob } from './prepare-job.ts';

export type RemovalStep = 'move-replicas' | 'remove-vote' | 'await-stop' | 'unregister';

export interface NodeRemoval {
  readonly nodeId: number;
  /** In order. Empty: the node has been removed, or it is only an observer. */
  readonly steps: readonly RemovalStep[];
  /** The job to start, or the id of the one that is emptying the broker already; null: there is no broker. */
  readonly job: PreparedJob | number | null;
  readonly voterIds: readonly number[];
  readonly warning: string | null;
}

export interface RemovalRequest {
  readonly nodeId: number;
  readonly ignoresRacks: boolean;
  /** Bytes per second; 0: none. */
  readonly throttle: number;
  /** An id that the cluster does not know is no error. */
  readonly ifExists: boolean;
}

/** The whole removal is confirmed at its beginning. */
const confirm = async (): Promise<void> => {};

/** Changes nothing. Throws if a step would be rejected (invariant 1). */
export async function planRemoval(admin: Admin, sources: JobSources, request: RemovalRequest): Promise<NodeRemoval> {
  const { nodeId } = request;
  const quorum = await admin.describeQuorum();
  const voter = voterStates(quorum).find(({ id }) => id === nodeId);
  if (voter !== undefined) await removeVoter(admin, nodeId, undefined, { dryRun: true, confirm });
  const broker = await brokerOf(admin, nodeId);
  const job = broker !== undefined || (await mayHaveReplicas(admin, nodeId)) ? await jobOf(sources, request) : null;

  const steps: RemovalStep[] = job === null ? [] : ['move-replicas'];
  if (voter?.state === 'silent') steps.unshift('remove-vote');
  else if (voter !== undefined) steps.push('remove-vote');
  if (broker !== undefined && isRunning(broker)) steps.push('await-stop');
  if (broker !== undefined) steps.push('unregister');
  if (steps.length === 0 && !request.ifExists) await rejectIfUnknown(admin, quorum, nodeId);
  const warning = voter === undefined ? null : fewVotersWarning(quorum);
  return { nodeId, steps, job, voterIds: voterIdsOf(quorum), warning };
}

/** A mistyped id must not look like a success. A finished removal has left a removed voter, or a job. */
async function rejectIfUnknown(admin: Admin, quorum: QuorumDescription, nodeId: number): Promise<void> {
  if (quorum.removedVoterIds?.includes(nodeId) || quorum.observers.some(({ id }) => id === nodeId)) return;
  const { jobs } = await admin.execute({ kind: 'DescribeMoveJobs' });
  if (jobs.some(({ brokerIds }) => brokerIds.includes(nodeId))) return;
  const brokerIds = (await markedBrokers(admin, null)).map(({ brokerId }) => brokerId);
  const ids = [...new Set([...voterIdsOf(quorum), ...brokerIds])].sort((a, b) => a - b);
  const what = `there is no node ${nodeId}, and no recent removal of it is known; the nodes are ${ids.join(', ')}`;
  throw new QuorateError('RESOURCE_NOT_FOUND', `${what}. Check the id, or add --if-exists`);
}

/** Moving the replicas can take hours, and the operator has agreed only to the quorum that the plan has shown. */
export async function removeVote(admin: Admin, { nodeId, voterIds }: NodeRemoval): Promise<void> {
  if (voterIdsOf(await admin.describeQuorum()).join() !== voterIds.join())
    throw new QuorateError(
      'UNSAFE_VOTER_CHANGE',
      'the voters have changed since the plan was made: run the command again',
    );
  await removeVoter(admin, nodeId, undefined, { dryRun: false, confirm });
}

export async function hasStopped(admin: Admin, nodeId: number): Promise<boolean> {
  const broker = await brokerOf(admin, nodeId);
  return broker === undefined || !isRunning(broker);
}

/** Call this after the job has completed (invariant 3). */
export async function unregisterEmptied(admin: Admin, nodeId: number): Promise<void> {
  const broker = await brokerOf(admin, nodeId);
  if (broker === undefined) return;
  if (!broker.decommissioned || isRunning(broker)) {
    const why = broker.decommissioned ? 'is running again' : 'was recommissioned';
    throw new QuorateError(
      'INVALID_REQUEST',
      `broker ${nodeId} ${why}, so it stays; to remove it, run the command again`,
    );
  }
  await admin.execute({ kind: 'UnregisterBroker', brokerId: nodeId });
}

/** A broker that seems empty gets a job too: the job marks it, and counts the replicas of all topics. */
async function jobOf(sources: JobSources, request: RemovalRequest): Promise<PreparedJob | number> {
  const { nodeId, ignoresRacks, throttle } = request;
  const [job] = (await sources.admin.execute({ kind: 'DescribeMoveJobs' })).jobs;
  if (job !== undefined && !hasEnded(job) && job.brokerIds.includes(nodeId)) return job.jobId;
  return prepareJob(sources, { type: 'DECOMMISSION', brokerIds: [nodeId], ignoresRacks }, throttle);
}

/** A broker that was unregistered keeps its replicas. */
async function mayHaveReplicas(admin: Admin, brokerId: number): Promise<boolean> {
  const hosted = await hostedReplicas(admin, brokerId);
  return typeof hosted === 'string' || hosted.replicas.length > 0;
}

async function brokerOf(admin: Admin, nodeId: number): Promise<MarkedBroker | undefined> {
  return (await markedBrokers(admin, null)).find(({ brokerId }) => brokerId === nodeId);
}

function voterIdsOf({ voters }: QuorumDescription): readonly number[] {
  return voters.map(({ id }) => id);
}
