/** The changes that stop move jobs, or let them start again. */
import { throwFailure } from '../../../base/error.ts';
import { stoppedCopyWarnings } from '../../../client/moves/prepare-job.ts';
import { checkHealingSwitch, switchHealing } from '../../../client/moves/switch-healing.ts';
import { endsWith } from '../../../controller/operations/moves/client-cancellation.ts';
import type { ActiveMove } from '../../../metadata/moves/move-records.ts';
import { isDiskMove, runningJob } from '../../../metadata/moves/move-tables.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import { HEALING_PAUSED } from '../../../schema/commands/move-jobs.ts';
import type { ChangeResult } from '../api.ts';
import type { Change, ChangeContext } from '../change-context.ts';

export async function recommission(
  { brokerId, dryRun }: Change<'recommission'>,
  { execute, line }: ChangeContext,
): Promise<ChangeResult> {
  const { cancelledJobId } = await execute({ kind: 'RecommissionBroker', brokerId, validateOnly: dryRun });
  const job = cancelledJobId === 0 ? '' : `Job ${cancelledJobId} ${dryRun ? 'will be' : 'is being'} cancelled. `;
  return {
    command: line('brokers', 'recommission', String(brokerId)),
    message: `${job}Broker ${brokerId} ${dryRun ? 'will take' : 'takes'} replicas again. Those that have moved away come back only with a rebalance.`,
  };
}

export async function cancelJob(
  { jobId, dryRun }: Change<'cancel-job'>,
  { execute, line }: ChangeContext,
): Promise<ChangeResult> {
  const job = (await execute({ kind: 'DescribeMoveJobs' })).jobs.find((each) => each.jobId === jobId);
  await execute({ kind: 'CancelMoveJob', jobId, validateOnly: dryRun });
  const sentences = [
    `Job ${jobId} ${dryRun ? 'will be' : 'is being'} cancelled: moves in progress are undone, and finished ones stay.`,
    ...(job?.brokerIds ?? []).map((id) => `Broker ${id} stays decommissioned until you recommission it.`),
    ...(job?.type === 'HEALING' ? ['Healing tries again after its delay, unless you turn it off.'] : []),
    ...(job === undefined ? [] : stoppedCopyWarnings(job)),
  ];
  return { command: line('jobs', 'cancel', String(jobId)), message: sentences.join(' ') };
}

/** What becomes of the running job if this reassignment is cancelled, as sentences to append. */
export function effectOnJob(state: ReadonlyState, topic: string, partition: number): string {
  const job = runningJob(state);
  const isCancelled = (move: ActiveMove): boolean =>
    move.topic === topic && move.partition === partition && !isDiskMove(move);
  if (job?.state !== 'RUNNING' || !job.activeMoves.some(isCancelled)) return '';
  if (endsWith(state, job, isCancelled))
    return ` That also cancels job ${job.jobId} (${job.reason}), which has no other move in progress.`;
  return ` Job ${job.jobId} (${job.reason}) skips this partition. Its other moves go on unless you cancel the job.`;
}

export async function turnHealing(
  { enabled, dryRun }: Change<'switch-healing'>,
  context: ChangeContext,
): Promise<ChangeResult> {
  const { cancelledJobId, raisesQuorateVersion } = await checkHealingSwitch(context, enabled);
  if (!dryRun) await switchHealing(context, enabled);
  const state = enabled ? 'on' : 'off';
  const sentences = [
    `Healing ${dryRun ? 'will be' : 'is'} ${state}.`,
    ...(cancelledJobId === null ? [] : [`Its job ${cancelledJobId} ${dryRun ? 'will be' : 'is being'} cancelled.`]),
    ...(raisesQuorateVersion ? ['It raises quorate.version, which cannot be lowered again.'] : []),
  ];
  return { command: context.line('healing', state), message: sentences.join(' ') };
}

/** Only for programs that were written for release 0.4.0 or earlier. */
export async function pauseHealing(
  { paused, dryRun }: Change<'pause-healing'>,
  { execute, line }: ChangeContext,
): Promise<ChangeResult> {
  const configs = [
    { name: HEALING_PAUSED, operation: paused ? 'SET' : 'DELETE', value: paused ? 'true' : null },
  ] as const;
  const resources = [{ resourceType: 'BROKER', resourceName: '', configs }] as const;
  const reply = await execute({ kind: 'IncrementalAlterConfigs', resources, validateOnly: dryRun });
  throwFailure(reply.resources[0]?.failure);
  const flags = paused ? ['--add-config', `${HEALING_PAUSED}=true`] : ['--delete-config', HEALING_PAUSED];
  const effect = paused
    ? 'paused. It starts no job, and cancels its own if one is running'
    : 'resumed. It starts a job as soon as one is due';
  return {
    command: line('configs', 'alter', '--broker-defaults', ...flags),
    message: `Healing ${dryRun ? 'will be' : 'is'} ${effect}.`,
  };
}
