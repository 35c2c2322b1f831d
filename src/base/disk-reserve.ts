/** The part of each broker's disk that copies of replicas never use. */

/** It is stored as a config of all brokers, which they ignore. */
export const DISK_RESERVE = 'quorate.disk.reserve.percent';
export const MAX_RESERVE_PERCENT = 90;
const DEFAULT_RESERVE_PERCENT = 10;
/** With this value, disk space is not checked. */
export const NO_DISK_CHECKS = -1;

/** null: disk space is not checked. Kafka and earlier releases store any text, so a bad one means the default. */
export function reservePercentOf(value: string | null | undefined): number | null {
  const percent = /^[-+]?\d+$/.test(value?.trim() ?? '') ? Number(value) : DEFAULT_RESERVE_PERCENT;
  if (percent === NO_DISK_CHECKS) return null;
  return percent >= 0 && percent <= MAX_RESERVE_PERCENT ? percent : DEFAULT_RESERVE_PERCENT;
}
