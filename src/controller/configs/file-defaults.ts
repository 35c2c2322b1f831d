/** The defaults for topics in the files of Kafka's brokers, as far as they delete messages or can conflict. */
import type { FileValues } from './file-values.ts';

/** By the name of the broker's config. */
export type DefaultsInFile = ReadonlyMap<string, string>;
export type FileDefaults = Pick<FileValues<DefaultsInFile>, 'get'>;

const RETENTION = 'log.retention.ms';
/** The first of these that is set counts. */
const RETENTION_UNITS_MS: ReadonlyMap<string, bigint> = new Map([
  [RETENTION, 1n],
  ['log.retention.minutes', 60_000n],
  ['log.retention.hours', 3_600_000n],
]);

/** The configs to request from a broker. */
export const FILE_DEFAULT_NAMES: readonly string[] = [
  ...RETENTION_UNITS_MS.keys(),
  'log.retention.bytes',
  'log.local.retention.ms',
  'log.local.retention.bytes',
  'log.remote.copy.lag.ms',
  'log.remote.copy.lag.bytes',
  'log.cleanup.policy',
  'log.cleaner.delete.retention.ms',
  'log.cleaner.min.compaction.lag.ms',
  'log.cleaner.max.compaction.lag.ms',
];

/** Adds log.retention.ms, if the file has the retention in another unit. Throws if that is not a number. */
export function withRetentionMs(reported: DefaultsInFile): DefaultsInFile {
  for (const [name, unitMs] of RETENTION_UNITS_MS) {
    const text = reported.get(name);
    if (text === undefined) continue;
    const ms = BigInt(text) * unitMs;
    return new Map(reported).set(RETENTION, String(ms < 0n ? -1n : ms));
  }
  return reported;
}
