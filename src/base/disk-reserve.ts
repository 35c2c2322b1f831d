/** The part of each broker's disk that should stay free. Copies never use it, and a disk that does is nearly full. */
import { wholeNumberOf } from './settings/config-values.ts';

/** It is stored as a config of all brokers, which they ignore. */
export const DISK_RESERVE = 'quorate.disk.reserve.percent';
export const MAX_RESERVE_PERCENT = 90;
const DEFAULT_RESERVE_PERCENT = 10;
/** With this value, disk space is not checked. */
export const NO_DISK_CHECKS = -1;
/** A rebalance evens out the disks of a broker if the used parts of two differ by more than this. */
export const UNEVEN_PERCENT = 10;
/** A broker deletes the files of a replica about a minute after it has moved away. */
export const DELETION_MS = 180_000;

/** null: disk space is not checked. Kafka and earlier releases store any text, so a bad one means the default. */
export function reservePercentOf(value: string | null | undefined): number | null {
  const percent = wholeNumberOf(value);
  if (percent === NO_DISK_CHECKS) return null;
  return percent >= 0 && percent <= MAX_RESERVE_PERCENT ? percent : DEFAULT_RESERVE_PERCENT;
}

export interface DiskSize {
  readonly totalBytes: number;
  readonly freeBytes: number;
}

/** The free bytes above the reserve. Negative if the disk has less than that. */
export function spareBytesOf({ totalBytes, freeBytes }: DiskSize, reservePercent: number): number {
  return freeBytes - Math.ceil((totalBytes * reservePercent) / 100);
}

/** `reservePercent` null: disk space is not checked. */
export function isNearlyFull(disk: DiskSize, reservePercent: number | null): boolean {
  return reservePercent !== null && spareBytesOf(disk, reservePercent) < 0;
}
