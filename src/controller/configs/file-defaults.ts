/** The defaults for topics in the files of Kafka's brokers, and in the controller's own file. */
import { parseLong } from '../../base/settings/config-values.ts';
import type { FileValues } from './file-values.ts';
import { TOPIC_CONFIGS } from './topic-configs.ts';

/** By the name of the broker's config. */
export type DefaultsInFile = ReadonlyMap<string, string>;
export type FileDefaults = Pick<FileValues<DefaultsInFile>, 'get'>;

const RETENTION = 'log.retention.ms';
const HOUR_MS = 3_600_000n;
/** Keys that a file may have in place of a config, with their units in milliseconds. The first that is set counts. */
const OTHER_KEYS: Readonly<Record<string, Readonly<Record<string, bigint>>>> = {
  [RETENTION]: { 'log.retention.minutes': 60_000n, 'log.retention.hours': HOUR_MS },
  'log.roll.ms': { 'log.roll.hours': HOUR_MS },
  'log.roll.jitter.ms': { 'log.roll.jitter.hours': HOUR_MS },
  'log.flush.interval.ms': { 'log.flush.scheduler.interval.ms': 1n },
};

/** The configs to request from a broker: those that delete messages, or can conflict. */
export const FILE_DEFAULT_NAMES: readonly string[] = [
  RETENTION,
  ...Object.keys(OTHER_KEYS[RETENTION] ?? {}),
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
  const text = textIn((key) => reported.get(key) ?? null, RETENTION);
  return text === null ? reported : new Map(reported).set(RETENTION, BigInt(text) < 0n ? '-1' : text);
}

/** The defaults in the file that `read` reads. An invalid value is left out: the broker's own check reports it. */
export function topicDefaultsIn(read: (key: string) => string | null): DefaultsInFile {
  const defaults = new Map<string, string>();
  for (const { brokerConfig, values } of TOPIC_CONFIGS.values()) {
    if (brokerConfig === null) continue;
    const text = textIn(read, brokerConfig);
    if (text !== null && values.problemOf(text) === null) defaults.set(brokerConfig, text);
  }
  return defaults;
}

/** The value of a broker's config, converted from another key if need be; null: it is not set. */
function textIn(read: (key: string) => string | null, name: string): string | null {
  const own = read(name);
  if (own !== null) return own;
  for (const [key, unitMs] of Object.entries(OTHER_KEYS[name] ?? {})) {
    const text = read(key);
    if (text === null) continue;
    const count = parseLong(text);
    return count === null ? text : String(count < 0n ? -1n : count * unitMs);
  }
  return null;
}
