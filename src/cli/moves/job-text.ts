/** Plans and move jobs as text. */
import { bytesText, durationText } from '../../base/text/amount-text.ts';
import { counted } from '../../base/text/sentences.ts';
import { textTable } from '../../base/text/text-table.ts';
import { timeText } from '../../base/text/time-text.ts';
import { pausedRetentionText } from '../../client/health/disks/move-leftovers.ts';
import type { BrokerChange, BrokerLoad } from '../../client/moves/broker-changes.ts';
import type { DirectoryChange } from '../../client/moves/disk-changes.ts';
import type { JobPlan } from '../../client/moves/plan-job.ts';
import { changedPartitions, stoppedCopyWarnings } from '../../client/moves/prepare-job.ts';
import { worstTopicLines } from '../../client/moves/worst-topic-text.ts';
import { nameOf } from '../../client/partitions/described-partitions.ts';
import { hasEnded } from '../../metadata/moves/move-tables.ts';
import type { HealingStatus, MoveJobDescription, PartitionMove } from '../../schema/commands/commands.ts';

export function planTable({ brokers, disks = [], copiedBytes, worstTopic }: JobPlan): readonly string[] {
  const change =
    (text: (load: BrokerLoad) => string | number) =>
    (broker: BrokerChange): string =>
      changeText(broker, text);
  const writes = {
    Writes: change(({ writtenBytesPerSecond }) => `${bytesText(writtenBytesPerSecond)}/s`),
    AsLeader: change(({ leaderBytesPerSecond }) => `${bytesText(leaderBytesPerSecond)}/s`),
  };
  const table = textTable(brokers, {
    Broker: ({ brokerId }) => brokerId,
    Rack: ({ rack }) => rack,
    Replicas: change(({ replicas }) => replicas),
    PreferredLeaders: change(({ preferredLeaders }) => preferredLeaders),
    Size: copiedBytes === null ? () => null : change(({ bytes }) => bytesText(bytes)),
    ...(brokers.some(({ before }) => before.writtenBytesPerSecond > 0) && writes),
  });
  return [...(brokers.length === 0 ? [] : table), ...diskTable(disks), ...worstTopicLines(worstTopic)];
}

function diskTable(disks: readonly DirectoryChange[]): readonly string[] {
  if (disks.length === 0) return [];
  return textTable(disks, {
    Broker: ({ brokerId }) => brokerId,
    Directory: ({ path }) => path,
    Replicas: (disk) => changeText(disk, ({ replicas }) => replicas),
    Size: (disk) => changeText(disk, ({ bytes }) => bytesText(bytes)),
    DiskUsed: (disk) => changeText(disk, ({ usedPercent }) => `${usedPercent}%`),
  });
}

function changeText<Load>(
  { before, after }: { readonly before: Load; readonly after: Load },
  text: (load: Load) => string | number,
): string {
  return text(before) === text(after) ? `${text(before)}` : `${text(before)} -> ${text(after)}`;
}

/** One sentence without its full stop. `throttle`: bytes per second; 0: none. */
export function planSummary(plan: JobPlan, throttle: number): string {
  const { copiedReplicas, copiedBytes } = plan;
  const changes = `The plan changes ${counted(changedPartitions(plan), 'partition')}`;
  if (copiedReplicas === 0) return `${changes} and copies nothing`;
  const size = copiedBytes === null ? '' : ` (${bytesText(copiedBytes)})`;
  const limit = throttle === 0 ? 'without a throttle of its own' : `at up to ${throttleText(throttle)}`;
  return `${changes} and copies ${counted(copiedReplicas, 'replica')}${size} ${limit}`;
}

export function throttleText(bytesPerSecond: number): string {
  return `${bytesText(bytesPerSecond)}/s per broker`;
}

export function jobTable(jobs: readonly MoveJobDescription[]): readonly string[] {
  return textTable(jobs, {
    Id: ({ jobId }) => jobId,
    State: ({ state }) => state.toLowerCase(),
    Started: ({ startTimestampMs }) => timeText(startTimestampMs),
    Moves: ({ completedMoves, plannedMoves }) => `${completedMoves}/${plannedMoves}`,
    Copied: copiedText,
    Reason: ({ reason }) => reason,
  });
}

/** The first problem of the newest job, unless it has none. */
export function newestProblemLines([job]: readonly MoveJobDescription[]): readonly string[] {
  const problem = job?.problems[0];
  if (job === undefined || problem === undefined) return [];
  const more = job.problems.length === 1 ? '' : ` For the others, run: quorate jobs describe ${job.jobId}`;
  return [`Job ${job.jobId} has not moved ${nameOf(problem)}: ${problem.reason}.${more}`];
}

/** Nothing if healing is off, or its state is not known. */
export function healingLines(healing: HealingStatus | null): readonly string[] {
  if (healing?.enabled !== true) return [];
  const waits = healing.waitReason === null ? '' : `, and waits: ${healing.waitReason}`;
  return [`Healing is ${healing.paused ? 'paused' : 'on'}${waits}.`];
}

function copiedText({ completedBytes, plannedBytes }: MoveJobDescription): string | null {
  return plannedBytes === 0 ? null : `${bytesText(completedBytes)} of ${bytesText(plannedBytes)}`;
}

export function jobLines(job: MoveJobDescription, notes: readonly string[]): readonly string[] {
  return [
    `Id:        ${job.jobId}`,
    `Reason:    ${job.reason}`,
    `State:     ${job.state.toLowerCase()}`,
    `Started:   ${timeText(job.startTimestampMs)}`,
    ...(hasEnded(job) ? [`Ended:     ${timeText(job.endTimestampMs)}`] : []),
    `Throttle:  ${job.throttleBytesPerSecond === 0 ? 'none of its own' : throttleText(job.throttleBytesPerSecond)}`,
    `Moves:     ${job.completedMoves} of ${job.plannedMoves} done, ${job.skippedMoves} skipped`,
    `Copied:    ${copiedText(job) ?? '-'}`,
    ...job.movesInProgress.map((move) => `Moving:    ${nameOf(move)} ${routeText(move)}`),
    ...problemLines(job),
    ...notes.map((note) => `Note:      ${note}`),
  ];
}

function routeText({ from, to, toDirectory }: PartitionMove): string {
  if (toDirectory === undefined) return `from ${from.join()} to ${to.join()}`;
  return `to ${toDirectory.path} on broker ${toDirectory.brokerId}`;
}

function problemLines({ problems, pausedRetentionBrokerIds = [] }: MoveJobDescription): readonly string[] {
  const skipped = problems.map((problem) => `${nameOf(problem)}: ${problem.reason}`);
  return [...skipped, ...pausedRetentionBrokerIds.map(pausedRetentionText)].map((text) => `Problem:   ${text}`);
}

/** `verb`: such as "is being". */
export function cancellationLines(job: MoveJobDescription, verb: string): readonly string[] {
  const { jobId, type, brokerIds } = job;
  return [
    `Job ${jobId} ${verb} cancelled.`,
    ...brokerIds.map((id) => `Broker ${id} stays decommissioned until you run: quorate brokers recommission ${id}`),
    ...(type === 'HEALING' ? ['Healing tries again after its delay, unless you pause it.'] : []),
    ...stoppedCopyWarnings(job),
  ];
}

/** How a job has ended. */
export function endLines(job: MoveJobDescription): readonly string[] {
  const { jobId, state, completedMoves, plannedMoves, completedBytes, replicasLeft, brokerIds } = job;
  const time = durationText(job.endTimestampMs - job.startTimestampMs);
  const size = completedBytes === 0 ? '' : ` (${bytesText(completedBytes)})`;
  const done = `${completedMoves} of ${counted(plannedMoves, 'move')}${size} in ${time}`;
  const left = `Left on broker ${brokerIds.join(', ')}: ${counted(replicasLeft, 'replica')}. Solve these problems, and run the command again.`;
  if (state === 'CANCELLED') return [`Job ${jobId} was cancelled after ${done}.`, ...problemLines(job)];
  if (state === 'COMPLETED') {
    const emptied = brokerIds.map((id) => `Broker ${id} has no replicas, and can be stopped and unregistered.`);
    return [`Job ${jobId} is complete: ${done}.`, ...problemLines({ ...job, problems: [] }), ...emptied];
  }
  return [`Job ${jobId} is incomplete: ${done}.`, ...problemLines(job), ...(replicasLeft === 0 ? [] : [left])];
}
