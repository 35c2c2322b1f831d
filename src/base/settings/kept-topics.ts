import { wholeNumberOf } from './config-values.ts';

/** The config of the cluster that says how long the nodes keep the files of a deleted topic. 0: they keep nothing. */
export const KEEP_DELETED_TOPICS = 'quorate.keep.deleted.topics.ms';
/** The config of the cluster that says how many deleted topics the nodes keep. Each takes memory on every node. */
export const MAX_KEPT_TOPICS = 'quorate.keep.deleted.topics.max';

const DEFAULT_KEEP_MS = 6 * 3_600_000;
const DEFAULT_MAX_TOPICS = 20_000;

export function keepMsOf(value: string | null | undefined): number {
  return numberIn(value) ?? DEFAULT_KEEP_MS;
}

export function maxKeptTopicsOf(value: string | null | undefined): number {
  return numberIn(value) || DEFAULT_MAX_TOPICS;
}

/** Kafka and earlier releases store any text, so a bad one means the default. */
function numberIn(value: string | null | undefined): number | null {
  const number = wholeNumberOf(value);
  return number >= 0 ? Math.min(number, Number.MAX_SAFE_INTEGER) : null;
}
