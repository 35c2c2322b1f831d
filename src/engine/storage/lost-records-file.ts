/** The file that keeps a controller held back after a restart, when the leader that lacked its records may be gone. */
import { QuorateError } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { LOST_RECORDS_PAGE, type LostRecords } from '../../raft/identity/lost-records.ts';
import { lostRecords } from '../../schema/descriptions.ts';
import { replaceFileOps } from './atomic-file.ts';
import type { Disk, DiskOp, DiskReader } from './disk.ts';
import { FLUSH_LOG_DIRECTORY, LOST_RECORDS } from './layout.ts';

export function lostRecordsOps(lost: LostRecords): DiskOp[] {
  return replaceFileOps(LOST_RECORDS, `${JSON.stringify(lost)}\n`);
}

/** Why a controller that starts is held back. Removes a note that release 0.7.0 has written for a broker's position. */
export function recoverLostRecords(disk: Disk, log: Log): LostRecords | null {
  const lost = readLostRecords(disk);
  if (lost === null || lost.witness === 'controller') return lost;
  disk.runSync([{ kind: 'remove', path: LOST_RECORDS }, FLUSH_LOG_DIRECTORY]);
  log('warn', 'hold-ended', { brokerId: lost.witnessId, endOffset: lost.endOffset, epoch: lost.epoch });
  return null;
}

/** null: the controller is not held back. Throws CORRUPT. */
export function readLostRecords(disk: DiskReader): LostRecords | null {
  const size = disk.size(LOST_RECORDS);
  if (size === null) return null;
  const text = new TextDecoder().decode(disk.readSync(LOST_RECORDS, 0, size));
  try {
    // The codec checks every field.
    return lostRecords.decode(lostRecords.encode(JSON.parse(text) as LostRecords));
  } catch (cause) {
    const what = `this controller had stopped voting, because committed records were lost. See ${LOST_RECORDS_PAGE}`;
    throw new QuorateError('CORRUPT', `${LOST_RECORDS} cannot be read: ${what}`, { cause });
  }
}
