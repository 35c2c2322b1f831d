/**
 * Remarks on the disk space of brokers. Pure. A nearly full disk is no problem of health: it still works, and a script
 * that waits for a healthy cluster between two restarts would wait forever.
 */
import { DISK_RESERVE, NO_DISK_CHECKS } from '../../base/disk-reserve.ts';
import { counted } from '../../base/text/sentences.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import { otherDiskRemedy, SPACE_REMEDY, spaceWarning } from '../../schema/disk-space-text.ts';

/** How many brokers get a remark of their own. */
const MAX_NAMED = 5;

export function spaceRemarks(brokers: readonly BrokerDescription[]): string[] {
  const warnings = brokers.flatMap(({ brokerId, diskSpace }) => {
    const warning = diskSpace === undefined ? null : spaceWarning(diskSpace);
    if (diskSpace === undefined || warning === null) return [];
    return { text: `broker ${brokerId} ${warning}`, remedy: otherDiskRemedy(brokerId, diskSpace) };
  });
  const more = warnings.length - MAX_NAMED;
  return [
    ...warnings.slice(0, MAX_NAMED).map(({ text, remedy }) => (remedy === null ? text : `${text}; but ${remedy}`)),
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
