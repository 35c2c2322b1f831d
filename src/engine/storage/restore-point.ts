/** The file in which a restored or recovered directory notes how old its metadata is. */
import { QuorateError } from '../../base/error.ts';
import { epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import type { RestorePoint } from '../../metadata/partitions/restored-partitions.ts';
import { replaceFileOps } from './atomic-file.ts';
import type { Disk } from './disk.ts';

export const RESTORE_POINT_FILE = 'restore-point.json';

export function writeRestorePoint(disk: Disk, { from, base }: RestorePoint): void {
  disk.runSync(replaceFileOps(RESTORE_POINT_FILE, `${JSON.stringify({ from, base })}\n`));
}

/** null: this directory was never restored. Throws CORRUPT. */
export function readRestorePoint(disk: Disk): RestorePoint | null {
  const size = disk.size(RESTORE_POINT_FILE);
  if (size === null) return null;
  const text = new TextDecoder().decode(disk.readSync(RESTORE_POINT_FILE, 0, size));
  try {
    const { from, base } = JSON.parse(text) as RestorePoint;
    return { from: checked(from), base: checked(base) };
  } catch (cause) {
    const todo = 'copy it from another voter, or remove it if all brokers have joined since the restore';
    throw new QuorateError('CORRUPT', `${RESTORE_POINT_FILE} is damaged: ${todo}`, { cause });
  }
}

function checked(position: OffsetAndEpoch): OffsetAndEpoch {
  return { offset: offset(position.offset), epoch: epoch(position.epoch) };
}
