/** The configs of topics, and the values that each accepts. Names, ranges and defaults are those of Kafka 4.4. */

import { type Failure, failure } from '../../base/error.ts';
import { APPLICATION_PREFIX, isApplicationConfig } from '../../base/settings/application-prefix.ts';
import { wholeNumberOf } from '../../base/settings/config-values.ts';
import { didYouMean } from '../../base/text/closest-name.ts';
import { valueSizeProblem } from '../kafka-size.ts';
import { applicationConfigProblem } from './application-configs.ts';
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
import { isOwnConfig, onlyForCluster } from './own-configs.ts';
import { unknownConfig } from './unknown-config.ts';

export type TopicConfigDefinition = ConfigDefinition;

const MAX_LONG = '9223372036854775807';

export const TOPIC_CONFIGS = definitionsOf({
  'cleanup.policy': defineConfig(listOf('compact', 'delete'), 'delete', {
    brokerConfig: 'log.cleanup.policy',
    what: 'What happens to old records: delete removes whole segments by age or size, compact keeps the newest record of each key.',
  }),
  'compression.gzip.level': defineConfig(intOf([-1, -1], [1, 9]), '-1', {
    brokerConfig: 'compression.gzip.level',
    what: "The compression level if compression.type is gzip; -1 is the library's default.",
  }),
  'compression.lz4.level': defineConfig(int(1, 17), '9', {
    brokerConfig: 'compression.lz4.level',
    what: 'The compression level if compression.type is lz4.',
  }),
  'compression.type': defineConfig(oneOf('uncompressed', 'zstd', 'lz4', 'snappy', 'gzip', 'producer'), 'producer', {
    brokerConfig: 'compression.type',
    what: "How brokers compress stored batches; producer keeps the producer's compression.",
  }),
  'compression.zstd.level': defineConfig(int(-131_072, 22), '3', {
    brokerConfig: 'compression.zstd.level',
    what: 'The compression level if compression.type is zstd.',
  }),
  'delete.retention.ms': defineConfig(long(0n), '86400000', {
    brokerConfig: 'log.cleaner.delete.retention.ms',
    what: 'How long a compacted topic keeps tombstones, so that consumers that read from the beginning see them.',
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
    what: 'Replicas that are throttled on the follower side, as partition:broker; * means all.',
  }),
  'index.interval.bytes': defineConfig(int(0), '4096', {
    brokerConfig: 'log.index.interval.bytes',
    what: 'The number of log bytes between two entries of the offset index.',
  }),
  'leader.replication.throttled.replicas': defineConfig(THROTTLED_REPLICAS, '', {
    what: 'Replicas that are throttled on the leader side, as partition:broker; * means all.',
  }),
  'local.retention.bytes': defineConfig(long(-2n), '-2', {
    brokerConfig: 'log.local.retention.bytes',
    what: 'With tiered storage: how much of a partition stays on the broker; -2 means retention.bytes.',
  }),
  'local.retention.ms': defineConfig(long(-2n), '-2', {
    brokerConfig: 'log.local.retention.ms',
    what: 'With tiered storage: how long records stay on the broker; -2 means retention.ms.',
  }),
  'max.compaction.lag.ms': defineConfig(long(1n), MAX_LONG, {
    brokerConfig: 'log.cleaner.max.compaction.lag.ms',
    what: 'The maximum time that a record stays uncompacted.',
  }),
  'max.decompressed.message.bytes': defineConfig(int(1, 2_147_483_639), '2147483639', {
    brokerConfig: 'max.decompressed.message.bytes',
    what: 'How large a batch may be once it is decompressed.',
  }),
  'max.message.bytes': defineConfig(int(0), '1048588', {
    brokerConfig: 'message.max.bytes',
    what: 'The maximum size of a record batch, after compression.',
  }),
  'message.timestamp.after.max.ms': defineConfig(long(0n), '3600000', {
    brokerConfig: 'log.message.timestamp.after.max.ms',
    what: "How far a record's timestamp may be ahead of the broker's clock.",
  }),
  'message.timestamp.before.max.ms': defineConfig(long(0n), MAX_LONG, {
    brokerConfig: 'log.message.timestamp.before.max.ms',
    what: "How far a record's timestamp may be behind the broker's clock.",
  }),
  'message.timestamp.type': defineConfig(oneOf('CreateTime', 'LogAppendTime'), 'CreateTime', {
    brokerConfig: 'log.message.timestamp.type',
    what: "Whether a record's timestamp is the producer's time or the broker's append time.",
  }),
  'min.cleanable.dirty.ratio': defineConfig(RATIO, '0.5', {
    brokerConfig: 'log.cleaner.min.cleanable.ratio',
    what: 'The fraction of a log that must be uncompacted before it is compacted again.',
  }),
  'min.compaction.lag.ms': defineConfig(long(0n), '0', {
    brokerConfig: 'log.cleaner.min.compaction.lag.ms',
    what: 'The minimum time that a record stays uncompacted.',
  }),
  'min.insync.replicas': defineConfig(int(1), '1', {
    brokerConfig: 'min.insync.replicas',
    what: 'How many replicas must be in sync for a write with acks=all to be accepted.',
  }),
  preallocate: defineConfig(BOOLEAN, 'false', {
    brokerConfig: 'log.preallocate',
    what: 'Whether the disk space of a new segment is preallocated.',
  }),
  'remote.copy.lag.bytes': defineConfig(long(-1n), '-1', {
    brokerConfig: 'log.remote.copy.lag.bytes',
    what: 'With tiered storage: how much may wait to be copied before deletion waits for it; -1 means no limit.',
  }),
  'remote.copy.lag.ms': defineConfig(long(-1n), '0', {
    brokerConfig: 'log.remote.copy.lag.ms',
    what: 'With tiered storage: how long records may wait to be copied; -1 means no limit.',
  }),
  'remote.log.copy.disable': defineConfig(BOOLEAN, 'false', {
    what: 'With tiered storage: whether uploads stop, while the remote data stays readable.',
  }),
  'remote.log.delete.on.disable': defineConfig(BOOLEAN, 'false', {
    what: 'Whether the remote log is deleted when tiered storage is turned off.',
  }),
  'remote.storage.enable': defineConfig(BOOLEAN, 'false', { what: 'Whether older segments move to tiered storage.' }),
  'retention.bytes': defineConfig(long(), '-1', {
    brokerConfig: 'log.retention.bytes',
    what: 'How large a partition may get before its oldest segments are deleted; -1 means no limit. For cleanup.policy delete.',
  }),
  'retention.ms': defineConfig(long(-1n), '604800000', {
    brokerConfig: 'log.retention.ms',
    what: 'How long records are kept; -1 means forever. For cleanup.policy delete.',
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
    what: 'The maximum random jitter subtracted from segment.ms, so that segments do not all roll at once.',
  }),
  'segment.ms': defineConfig(long(1n), '604800000', {
    brokerConfig: 'log.roll.ms',
    what: 'The time after which a segment rolls even if it is not full.',
  }),
  'unclean.leader.election.enable': defineConfig(BOOLEAN, 'false', {
    brokerConfig: 'unclean.leader.election.enable',
    what: 'Whether a replica out of sync may lead when no other can: the topic stays available, and may lose records.',
  }),
});

/** Valid topic configs that are not listed. Kafka's own tests use this one to create small segments. */
const UNLISTED: ReadonlyMap<string, ConfigValues> = new Map([['internal.segment.bytes', int()]]);

/** Why this config cannot be stored for a topic, or null if it can. `configs`: the available ones. */
export function topicConfigProblem(
  name: string,
  value: string | null,
  configs: ConfigDefinitions = TOPIC_CONFIGS,
): Failure | null {
  const known = configs.get(name)?.values ?? UNLISTED.get(name);
  if (known === undefined) return unknownConfig(unknownName(name, configs));
  return value === null ? missingValue(name, 'leave it out') : valueProblem(name, value, known);
}

/** The same for a cluster with this kind of brokers. */
export function newTopicConfigProblem(
  kind: 'native' | 'kafka' | null,
  name: string,
  value: string | null,
  configs: ConfigDefinitions,
): Failure | null {
  if (isOwnConfig(name)) return onlyForCluster(name);
  if (kind !== 'kafka' && isApplicationConfig(name)) return applicationConfigProblem(name, value);
  if (kind === 'native' && !configs.has(name) && !UNLISTED.has(name)) {
    const own = `For a value of your own application, name it '${APPLICATION_PREFIX}${name}'`;
    return failure('INVALID_CONFIG', `${unknownName(name, configs)}. ${own}`);
  }
  return topicConfigProblem(name, value, configs) ?? brokersProblem(kind, name, value);
}

function unknownName(name: string, configs: ConfigDefinitions): string {
  const hint = didYouMean(name, configs.keys()) || "; describe a topic's configs to see the valid names";
  return `'${name}' is not a topic config${hint}`;
}

/** The minimum that Kafka's brokers accept since 4.0. */
export const KAFKA_SEGMENT_BYTES = 1_048_576;

/** Why the cluster's brokers could not use an otherwise valid value, or null. */
export function brokersProblem(kind: 'native' | 'kafka' | null, name: string, value: string | null): Failure | null {
  if (kind !== 'kafka') return null;
  if (name !== 'segment.bytes' || wholeNumberOf(value) >= KAFKA_SEGMENT_BYTES) return valueSizeProblem(name, value);
  return failure(
    'INVALID_CONFIG',
    `'${value}' is not a valid value for '${name}': Kafka's brokers need at least ${KAFKA_SEGMENT_BYTES}`,
  );
}
