/** The settings of topics, and the values that each accepts. Names, ranges and defaults are those of Kafka 4.4. */
import { didYouMean } from '../../base/closest-name.ts';
import { type Failure, failure } from '../../base/error.ts';
import { valueSizeProblem } from '../kafka-size.ts';
import {
  BOOLEAN,
  type ConfigDefinition,
  type ConfigDefinitions,
  type ConfigValues,
  defineConfig,
  definitionsOf,
  int,
  intOf,
  listOf,
  long,
  missingValue,
  oneOf,
  RATIO,
  THROTTLED_REPLICAS,
  valueProblem,
} from './config-types.ts';

export type TopicConfigDefinition = ConfigDefinition;

const MAX_LONG = '9223372036854775807';

export const TOPIC_CONFIGS = definitionsOf({
  'cleanup.policy': defineConfig(listOf('compact', 'delete'), 'delete', {
    brokerConfig: 'log.cleanup.policy',
    what: 'What becomes of old records: delete removes whole segments by age or size, compact keeps the newest record of each key.',
  }),
  'compression.gzip.level': defineConfig(intOf([-1, -1], [1, 9]), '-1', {
    brokerConfig: 'compression.gzip.level',
    what: 'How hard gzip tries, where compression.type is gzip; -1 leaves it to the library.',
  }),
  'compression.lz4.level': defineConfig(int(1, 17), '9', {
    brokerConfig: 'compression.lz4.level',
    what: 'How hard lz4 tries, where compression.type is lz4.',
  }),
  'compression.type': defineConfig(oneOf('uncompressed', 'zstd', 'lz4', 'snappy', 'gzip', 'producer'), 'producer', {
    brokerConfig: 'compression.type',
    what: 'How the brokers keep batches compressed; producer keeps them as they came.',
  }),
  'compression.zstd.level': defineConfig(int(-131_072, 22), '3', {
    brokerConfig: 'compression.zstd.level',
    what: 'How hard zstd tries, where compression.type is zstd.',
  }),
  'delete.retention.ms': defineConfig(long(0n), '86400000', {
    brokerConfig: 'log.cleaner.delete.retention.ms',
    what: 'How long a compacted topic keeps the markers of deleted keys, so that readers from the beginning see them.',
  }),
  'errors.deadletterqueue.group.enable': defineConfig(BOOLEAN, 'false', {
    what: 'Whether share groups may use this topic for records that they could not process.',
  }),
  'file.delete.delay.ms': defineConfig(long(0n), '60000', {
    brokerConfig: 'log.segment.delete.delay.ms',
    what: 'How long the files of a removed segment stay on disk.',
  }),
  'flush.messages': defineConfig(long(1n), MAX_LONG, {
    brokerConfig: 'log.flush.interval.messages',
    what: 'After how many records a log is flushed to disk; by default the system decides.',
  }),
  'flush.ms': defineConfig(long(0n), MAX_LONG, {
    brokerConfig: 'log.flush.interval.ms',
    what: 'After how long a log is flushed to disk; by default the system decides.',
  }),
  'follower.replication.throttled.replicas': defineConfig(THROTTLED_REPLICAS, '', {
    what: 'Replicas whose copying is slowed down at the follower, as partition:broker; * is all.',
  }),
  'index.interval.bytes': defineConfig(int(0), '4096', {
    brokerConfig: 'log.index.interval.bytes',
    what: 'After how many bytes of log there is an entry in the offset index.',
  }),
  'leader.replication.throttled.replicas': defineConfig(THROTTLED_REPLICAS, '', {
    what: 'Replicas whose copying is slowed down at the leader, as partition:broker; * is all.',
  }),
  'local.retention.bytes': defineConfig(long(-2n), '-2', {
    brokerConfig: 'log.local.retention.bytes',
    what: 'With tiered storage: how much of a partition stays on the broker; -2 is retention.bytes.',
  }),
  'local.retention.ms': defineConfig(long(-2n), '-2', {
    brokerConfig: 'log.local.retention.ms',
    what: 'With tiered storage: how long records stay on the broker; -2 is retention.ms.',
  }),
  'max.compaction.lag.ms': defineConfig(long(1n), MAX_LONG, {
    brokerConfig: 'log.cleaner.max.compaction.lag.ms',
    what: 'After how long at the latest a record is compacted.',
  }),
  'max.decompressed.message.bytes': defineConfig(int(1, 2_147_483_639), '2147483639', {
    brokerConfig: 'max.decompressed.message.bytes',
    what: 'How large a batch may be once it is decompressed.',
  }),
  'max.message.bytes': defineConfig(int(0), '1048588', {
    brokerConfig: 'message.max.bytes',
    what: 'How large a batch of records may be, compressed.',
  }),
  'message.timestamp.after.max.ms': defineConfig(long(0n), '3600000', {
    brokerConfig: 'log.message.timestamp.after.max.ms',
    what: "How far a record's timestamp may lie in the future of the broker's clock.",
  }),
  'message.timestamp.before.max.ms': defineConfig(long(0n), MAX_LONG, {
    brokerConfig: 'log.message.timestamp.before.max.ms',
    what: "How far a record's timestamp may lie in the past of the broker's clock.",
  }),
  'message.timestamp.type': defineConfig(oneOf('CreateTime', 'LogAppendTime'), 'CreateTime', {
    brokerConfig: 'log.message.timestamp.type',
    what: 'Whose time a record has: that of the producer, or that at which the broker appended it.',
  }),
  'min.cleanable.dirty.ratio': defineConfig(RATIO, '0.5', {
    brokerConfig: 'log.cleaner.min.cleanable.ratio',
    what: 'Which part of a log must be uncompacted before it is compacted again.',
  }),
  'min.compaction.lag.ms': defineConfig(long(0n), '0', {
    brokerConfig: 'log.cleaner.min.compaction.lag.ms',
    what: 'How long a record stays uncompacted at least.',
  }),
  'min.insync.replicas': defineConfig(int(1), '1', {
    brokerConfig: 'min.insync.replicas',
    what: 'How many replicas must be in sync for a write with acks=all to be taken.',
  }),
  preallocate: defineConfig(BOOLEAN, 'false', {
    brokerConfig: 'log.preallocate',
    what: 'Whether a new segment takes its whole space on disk at once.',
  }),
  'remote.copy.lag.bytes': defineConfig(long(-1n), '-1', {
    brokerConfig: 'log.remote.copy.lag.bytes',
    what: 'With tiered storage: how much may wait to be copied before deletion waits for it; -1 is no bound.',
  }),
  'remote.copy.lag.ms': defineConfig(long(-1n), '0', {
    brokerConfig: 'log.remote.copy.lag.ms',
    what: 'With tiered storage: how long records may wait to be copied; -1 is no bound.',
  }),
  'remote.log.copy.disable': defineConfig(BOOLEAN, 'false', {
    what: 'With tiered storage: whether nothing more is copied, and what is there stays readable.',
  }),
  'remote.log.delete.on.disable': defineConfig(BOOLEAN, 'false', {
    what: 'Whether the remote log is deleted when tiered storage is turned off.',
  }),
  'remote.storage.enable': defineConfig(BOOLEAN, 'false', { what: 'Whether older segments move to tiered storage.' }),
  'retention.bytes': defineConfig(long(), '-1', {
    brokerConfig: 'log.retention.bytes',
    what: 'How large a partition may get before its oldest segments go; -1 is no bound. For cleanup.policy delete.',
  }),
  'retention.ms': defineConfig(long(-1n), '604800000', {
    brokerConfig: 'log.retention.ms',
    what: 'How long records are kept; -1 is for ever. For cleanup.policy delete.',
  }),
  'segment.bytes': defineConfig(int(14), '1073741824', {
    brokerConfig: 'log.segment.bytes',
    what: 'How large a segment of the log gets before the next one begins.',
  }),
  'segment.index.bytes': defineConfig(int(4), '10485760', {
    brokerConfig: 'log.index.size.max.bytes',
    what: 'How large the index of a segment may get.',
  }),
  'segment.jitter.ms': defineConfig(long(0n), '0', {
    brokerConfig: 'log.roll.jitter.ms',
    what: 'By how much, at random, segments end earlier than segment.ms, so that not all of them do at once.',
  }),
  'segment.ms': defineConfig(long(1n), '604800000', {
    brokerConfig: 'log.roll.ms',
    what: 'After how long a segment ends though it is not full.',
  }),
  'unclean.leader.election.enable': defineConfig(BOOLEAN, 'false', {
    brokerConfig: 'unclean.leader.election.enable',
    what: 'Whether a replica out of sync may lead when no other can: the topic stays available, and may lose records.',
  }),
});

/** Valid topic settings that are not listed. Kafka's own tests use this one to create small segments. */
const UNLISTED: ReadonlyMap<string, ConfigValues> = new Map([['internal.segment.bytes', int()]]);

/** Why this setting cannot be stored for a topic, or null if it can. `configs`: the available ones. */
export function topicConfigProblem(
  name: string,
  value: string | null,
  configs: ConfigDefinitions = TOPIC_CONFIGS,
): Failure | null {
  const known = configs.get(name)?.values ?? UNLISTED.get(name);
  if (known === undefined) {
    const hint = didYouMean(name, configs.keys()) || "; describe a topic's settings to see which there are";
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
