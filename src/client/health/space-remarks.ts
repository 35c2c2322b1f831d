/**
 * Remarks on the disk space of brokers. Pure. A nearly full disk is no problem of health: it still works, and a script
 * that waits for a healthy cluster between two restarts would wait forever.
 */
import { DELETION_MS, DISK_RESERVE, NO_DISK_CHECKS } from '../../base/disk-reserve.ts';
import { counted } from '../../base/text/sentences.ts';
import { hasEnded } from '../../metadata/moves/move-tables.ts';
import type { BrokerDescription, DescribeMoveJobsReply } from '../../schema/commands/commands.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import { otherDiskRemedy, SPACE_REMEDY, spaceWarning } from '../../schema/disk-space-text.ts';
import { msSince } from './voter-states.ts';

/** How many brokers get a remark of their own. */
const MAX_NAMED = 5;

/** Why it is too early to advise a move, or null. */
export function recentMoveRemark(
  jobs: DescribeMoveJobsReply | undefined,
  quorum: QuorumDescription | string,
): string | null {
  if (typeof quorum === 'string') return null;
  const moved = jobs?.jobs.find((job) => (hasEnded(job) ? job.completedBytes : job.plannedBytes) > 0);
  if (moved === undefined) return null;
  const { jobId, endTimestampMs } = moved;
  if (!hasEnded(moved)) return `job ${jobId} is moving replicas; see: quorate jobs follow ${jobId}`;
  if ((msSince(endTimestampMs, quorum) ?? DELETION_MS) >= DELETION_MS) return null;
  return `job ${jobId} has just moved replicas, and brokers delete the old logs about a minute later; check again in a few minutes`;
}

/** `recentMove` takes the place of the advice to move replicas to another disk of the broker. */
export function spaceRemarks(brokers: readonly BrokerDescription[], recentMove: string | null = null): string[] {
  const warnings = brokers.flatMap(({ brokerId, diskSpace }) => {
    const warning = diskSpace === undefined ? null : spaceWarning(diskSpace);
    if (diskSpace === undefined || warning === null) return [];
    return { text: `broker ${brokerId} ${warning}`, remedy: otherDiskRemedy(brokerId, diskSpace) };
  });
  const more = warnings.length - MAX_NAMED;
  return [
    ...warnings
      .slice(0, MAX_NAMED)
      .map(({ text, remedy }) => (remedy === null ? text : `${text}; but ${recentMove ?? remedy}`)),
    ...(more > 0 ? [`quorate brokers list shows ${counted(more, 'more broker')} with too little space`] : []),
    ...(warnings.some(({ remedy }) => remedy === null)
      ? [`a broker stops when its disk is full, so ${SPACE_REMEDY}`]
      : []),
    ...unknownRemarks(brokers),
  ];
}

function unknownRemarks(brokers: readonly BrokerDescription[]): string[] {
  const [first, ...others] = brokers.filter(
    ({ diskSpace }) => diskSpace?.requestFailed === true && diskSpace.reservePercent !== null,
  );
  if (first === undefined) return [];
  const who = `broker ${first.brokerId}${others.length === 0 ? '' : ` and ${counted(others.length, 'other')}`}`;
  const remedy = `correct that, or do without checks of disk space by setting ${DISK_RESERVE}=${NO_DISK_CHECKS}`;
  return [`the free space of ${who} is not known (${first.diskSpace?.problem}); ${remedy}`];
}
