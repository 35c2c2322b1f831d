/** The words for the free space of a broker. Commands, health, explanations and the console share them. */
import { DISK_RESERVE, type DiskSize, UNEVEN_PERCENT } from '../base/disk-reserve.ts';
import { bytesText, durationText } from '../base/text/amount-text.ts';
import type { DirectorySpace, DiskSpace } from './commands/disk-space.ts';

const HOUR_MS = 3_600_000;
/** A disk that will be full within this time gets a warning. */
export const FULL_SOON_MS: number = 24 * HOUR_MS;

/** What to do about a disk that has a warning, as part of a sentence. */
export const SPACE_REMEDY = `lower the retention of large topics, enlarge the disk, or add a broker and run quorate partitions rebalance; ${DISK_RESERVE} sets how much should stay free`;

/** For example "8.0 GiB (8%)". */
export function freeText({ freeBytes, totalBytes }: DiskSize): string {
  return `${bytesText(freeBytes)} (${Math.floor((100 * freeBytes) / totalBytes)}%)`;
}

/** For example "about 5 h". An estimate is too rough for smaller units. */
function untilFullText(ms: number): string {
  if (ms < 2 * HOUR_MS) return `about ${durationText(ms)}`;
  return ms < 48 * HOUR_MS ? `about ${Math.round(ms / HOUR_MS)} h` : `about ${Math.round(ms / HOUR_MS / 24)} days`;
}

/** What follows the free space, such as ", nearly full, full in about 5 h". May be empty. */
export function outlookText({ isNearlyFull, msUntilFull }: DirectorySpace): string {
  return `${isNearlyFull ? ', nearly full' : ''}${msUntilFull === null ? '' : `, full in ${untilFullText(msUntilFull)}`}`;
}

/** For example "8.0 GiB (8%) free in /data, nearly full, full in about 5 h". */
export function directoryText(directory: DirectorySpace): string {
  return `${freeText(directory)} free in ${directory.path}${outlookText(directory)}`;
}

/** Whether the disk is nearly full, or will be full soon. */
export function needsSpace({ isNearlyFull, msUntilFull }: DirectorySpace): boolean {
  return isNearlyFull || (msUntilFull !== null && msUntilFull <= FULL_SOON_MS);
}

/** The directory to show if only one is shown: one that needs space, else the fullest. */
export function tightestDirectory({ directories }: DiskSpace): DirectorySpace | undefined {
  const freePart = ({ freeBytes, totalBytes }: DirectorySpace): number => freeBytes / totalBytes;
  return directories.toSorted((a, b) => Number(needsSpace(b)) - Number(needsSpace(a)) || freePart(a) - freePart(b))[0];
}

/** Continues "the broker …"; null: no disk needs space, or the checks are turned off. */
export function spaceWarning({ directories, reservePercent }: DiskSpace): string | null {
  const short = reservePercent === null ? [] : directories.filter(needsSpace);
  return short.length === 0 ? null : `is running out of disk space: ${short.map(directoryText).join('; ')}`;
}

/** What to do if the broker has a disk that can relieve all those that need space, or null. */
export function otherDiskRemedy(brokerId: number, { directories }: DiskSpace): string | null {
  const freePercent = ({ freeBytes, totalBytes }: DirectorySpace): number => (100 * freeBytes) / totalBytes;
  const [other] = directories
    .filter((directory) => !needsSpace(directory) && directory.isCordoned !== true)
    .sort((a, b) => freePercent(b) - freePercent(a));
  const short = directories.filter(needsSpace);
  if (other === undefined || short.some((one) => freePercent(other) - freePercent(one) <= UNEVEN_PERCENT)) return null;
  return `broker ${brokerId} has ${freeText(other)} free in ${other.path}; to move replicas there, run: quorate partitions rebalance`;
}
