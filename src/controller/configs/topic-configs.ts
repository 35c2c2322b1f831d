/** The settings of topics, and the values that each accepts. Names, ranges and defaults are those of Kafka 4.4. */
import { didYouMean } from '../../base/closest-name.ts';
import { type Failure, failure } from '../../base/error.ts';
import { valueSizeProblem } from '../kafka-size.ts';
import {
  BOOLEAN,
  int,
  intOf,
  listOf,
  long,
  missingValue,
  oneOf,
  RATIO,
  type Setting,
  type Settings,
  type SettingValues,
  setting,
  settingsOf,
  THROTTLED_REPLICAS,
  valueProblem,
} from './setting-types.ts';

export type TopicSetting = Setting;

const MAX_LONG = '9223372036854775807';

export const TOPIC_SETTINGS = settingsOf({
  'cleanup.policy': setting(listOf('compact', 'delete'), 'delete', {
    brokerSetting: 'log.cleanup.policy',
    what: 'What becomes of old records: delete removes whole segments by age or size, compact keeps the newest record of each key.',
  }),
  'compression.gzip.level': setting(intOf([-1, -1], [1, 9]), '-1', {
    brokerSetting: 'compression.gzip.level',
    what: 'How hard gzip tries, where compression.type is gzip; -1 leaves it to the library.',
  }),
  'compression.lz4.level': setting(int(1, 17), '9', {
    brokerSetting: 'compression.lz4.level',
    what: 'How hard lz4 tries, where compression.type is lz4.',
  }),
  'compression.type': setting(oneOf('uncompressed', 'zstd', 'lz4', 'snappy', 'gzip', 'producer'), 'producer', {
    brokerSetting: 'compression.type',
    what: 'How the brokers keep batches compressed; producer keeps them as they came.',
  }),
  'compression.zstd.level': setting(int(-131_072, 22), '3', {
    brokerSetting: 'compression.zstd.level',
    what: 'How hard zstd tries, where compression.type is zstd.',
  }),
  'delete.retention.ms': setting(long(0n), '86400000', {
    brokerSetting: 'log.cleaner.delete.retention.ms',
    what: 'How long a compacted topic keeps the markers of deleted keys, so that readers from the beginning see them.',
  }),
  'errors.deadletterqueue.group.enable': setting(BOOLEAN, 'false', {
    what: 'Whether share groups may use this topic for records that they could not process.',
  }),
  'file.delete.delay.ms': setting(long(0n), '60000', {
    brokerSetting: 'log.segment.delete.delay.ms',
    what: 'How long the files of a removed segment stay on disk.',
  }),
  'flush.messages': setting(long(1n), MAX_LONG, {
    brokerSetting: 'log.flush.interval.messages',
    what: 'After how many records a log is flushed to disk; by default the system decides.',
  }),
  'flush.ms': setting(long(0n), MAX_LONG, {
    brokerSetting: 'log.flush.interval.ms',
    what: 'After how long a log is flushed to disk; by default the system decides.',
  }),
  'follower.replication.throttled.replicas': setting(THROTTLED_REPLICAS, '', {
    what: 'Replicas whose copying is slowed down at the follower, as partition:broker; * is all.',
  }),
  'index.interval.bytes': setting(int(0), '4096', {
    brokerSetting: 'log.index.interval.bytes',
    what: 'After how many bytes of log there is an entry in the offset index.',
  }),
  'leader.replication.throttled.replicas': setting(THROTTLED_REPLICAS, '', {
    what: 'Replicas whose copying is slowed down at the leader, as partition:broker; * is all.',
  }),
  'local.retention.bytes': setting(long(-2n), '-2', {
    brokerSetting: 'log.local.retention.bytes',
    what: 'With tiered storage: how much of a partition stays on the broker; -2 is retention.bytes.',
  }),
  'local.retention.ms': setting(long(-2n), '-2', {
    brokerSetting: 'log.local.retention.ms',
    what: 'With tiered storage: how long records stay on the broker; -2 is retention.ms.',
  }),
  'max.compaction.lag.ms': setting(long(1n), MAX_LONG, {
    brokerSetting: 'log.cleaner.max.compaction.lag.ms',
    what: 'After how long at the latest a record is compacted.',
  }),
  'max.decompressed.message.bytes': setting(int(1, 2_147_483_639), '2147483639', {
    brokerSetting: 'max.decompressed.message.bytes',
    what: 'How large a batch may be once it is decompressed.',
  }),
  'max.message.bytes': setting(int(0), '1048588', {
    brokerSetting: 'message.max.bytes',
    what: 'How large a batch of records may be, compressed.',
  }),
  'message.timestamp.after.max.ms': setting(long(0n), '3600000', {
    brokerSetting: 'log.message.timestamp.after.max.ms',
    what: "How far a record's timestamp may lie in the future of the broker's clock.",
  }),
  'message.timestamp.before.max.ms': setting(long(0n), MAX_LONG, {
    brokerSetting: 'log.message.timestamp.before.max.ms',
    what: "How far a record's timestamp may lie in the past of the broker's clock.",
  }),
  'message.timestamp.type': setting(oneOf('CreateTime', 'LogAppendTime'), 'CreateTime', {
    brokerSetting: 'log.message.timestamp.type',
    what: 'Whose time a record has: that of the producer, or that at which the broker appended it.',
  }),
  'min.cleanable.dirty.ratio': setting(RATIO, '0.5', {
    brokerSetting: 'log.cleaner.min.cleanable.ratio',
    what: 'Which part of a log must be uncompacted before it is compacted again.',
  }),
  'min.compaction.lag.ms': setting(long(0n), '0', {
    brokerSetting: 'log.cleaner.min.compaction.lag.ms',
    what: 'How long a record stays uncompacted at least.',
  }),
  'min.insync.replicas': setting(int(1), '1', {
    brokerSetting: 'min.insync.replicas',
    what: 'How many replicas must be in sync for a write with acks=all to be taken.',
  }),
  preallocate: setting(BOOLEAN, 'false', {
    brokerSetting: 'log.preallocate',
    what: 'Whether a new segment takes its whole space on disk at once.',
  }),
  'remote.copy.lag.bytes': setting(long(-1n), '-1', {
    brokerSetting: 'log.remote.copy.lag.bytes',
    what: 'With tiered storage: how much may wait to be copied before deletion waits for it; -1 is no bound.',
  }),
  'remote.copy.lag.ms': setting(long(-1n), '0', {
    brokerSetting: 'log.remote.copy.lag.ms',
    what: 'With tiered storage: how long records may wait to be copied; -1 is no bound.',
  }),
  'remote.log.copy.disable': setting(BOOLEAN, 'false', {
    what: 'With tiered storage: whether nothing more is copied, and what is there stays readable.',
  }),
  'remote.log.delete.on.disable': setting(BOOLEAN, 'false', {
    what: 'Whether the remote log is deleted when tiered storage is turned off.',
  }),
  'remote.storage.enable': setting(BOOLEAN, 'false', { what: 'Whether older segments move to tiered storage.' }),
  'retention.bytes': setting(long(), '-1', {
    brokerSetting: 'log.retention.bytes',
    what: 'How large a partition may get before its oldest segments go; -1 is no bound. For cleanup.policy delete.',
  }),
  'retention.ms': setting(long(-1n), '604800000', {
    brokerSetting: 'log.retention.ms',
    what: 'How long records are kept; -1 is for ever. For cleanup.policy delete.',
  }),
  'segment.bytes': setting(int(14), '1073741824', {
    brokerSetting: 'log.segment.bytes',
    what: 'How large a segment of the log gets before the next one begins.',
  }),
  'segment.index.bytes': setting(int(4), '10485760', {
    brokerSetting: 'log.index.size.max.bytes',
    what: 'How large the index of a segment may get.',
  }),
  'segment.jitter.ms': setting(long(0n), '0', {
    brokerSetting: 'log.roll.jitter.ms',
    what: 'By how much, at random, segments end earlier than segment.ms, so that not all of them do at once.',
  }),
  'segment.ms': setting(long(1n), '604800000', {
    brokerSetting: 'log.roll.ms',
    what: 'After how long a segment ends though it is not full.',
  }),
  'unclean.leader.election.enable': setting(BOOLEAN, 'false', {
    brokerSetting: 'unclean.leader.election.enable',
    what: 'Whether a replica out of sync may lead when no other can: the topic stays available, and may lose records.',
  }),
});

/** Valid topic settings that are not listed. Kafka's own tests use this one to create small segments. */
const UNLISTED: ReadonlyMap<string, SettingValues> = new Map([['internal.segment.bytes', int()]]);

/** Why this setting cannot be stored for a topic, or null if it can. `settings`: the available ones. */
export function topicConfigProblem(
  name: string,
  value: string | null,
  settings: Settings = TOPIC_SETTINGS,
): Failure | null {
  const known = settings.get(name)?.values ?? UNLISTED.get(name);
  if (known === undefined) {
    const hint = didYouMean(name, settings.keys()) || "; describe a topic's settings to see which there are";
    return failure('INVALID_CONFIG', `'${name}' is not a topic setting${hint}`);
  }
  return value === null ? missingValue(name, 'leave it out') : valueProblem(name, value, known);
}

/** The minimum that Kafka's brokers accept since 4.0. */
export const KAFKA_SEGMENT_BYTES = 1_048_576;

/** Why the cluster's brokers could not use an otherwise valid value, or null. */
export function brokersProblem(kind: 'native' | 'kafka' | null, name: string, value: string | null): Failure | null {
  if (kind !== 'kafka') return null;
  if (name !== 'segment.bytes' || Number(value) >= KAFKA_SEGMENT_BYTES) return valueSizeProblem(name, value);
  return failure(
    'INVALID_CONFIG',
    `'${value}' is no value for '${name}': Kafka's brokers need ${KAFKA_SEGMENT_BYTES} at least`,
  );
}
