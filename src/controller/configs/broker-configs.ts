/**
 * Configs of brokers. Like Kafka's controller, this one accepts any name, because only the broker knows its configs. It
 * checks values that are also defaults for topics, because the controller uses some of them. For Kafka's brokers, it
 * checks all known configs.
 */

import { EARLY_FAILOVER_TOPICS } from '../../base/brokers/early-gate.ts';
import { DISK_RESERVE, MAX_RESERVE_PERCENT, NO_DISK_CHECKS } from '../../base/disk-reserve.ts';
import { type Failure, failure } from '../../base/error.ts';
import { isTopicPattern, LOSSLESS_TOPICS } from '../../base/lossless-topics.ts';
import { isSecretConfig } from '../../base/secret-configs.ts';
import { ACCEPTED_RISKS, RISKS } from '../../base/settings/accepted-risks.ts';
import { itemsOf, wholeNumberOf } from '../../base/settings/config-values.ts';
import { KEEP_DELETED_TOPICS, MAX_KEPT_TOPICS } from '../../base/settings/kept-topics.ts';
import { isLeaderRackItem, LEADER_RACKS } from '../../base/settings/leader-racks.ts';
import { PROTECTED_TOPICS, UNPROTECTED_TOPICS } from '../../base/settings/protected-topics.ts';
import { didYouMean } from '../../base/text/closest-name.ts';
import { sortedByKey } from '../../base/text/text-order.ts';
import { isListenerPattern, UNCHECKED_LISTENERS } from '../../base/unchecked-listeners.ts';
import type { BrokerKind } from '../../schema/commands/commands.ts';
import { HEALING_ENABLED, HEALING_PAUSED } from '../../schema/commands/move-jobs.ts';
import { valueSizeProblem } from '../kafka-size.ts';
import { OWN_BROKER_CONFIGS, SINGLE_BROKER_CONFIGS } from './broker-config-definitions.ts';
import {
  BOOLEAN,
  both,
  type ConfigDefinitions,
  type ConfigValues,
  DISTINCT_LIST,
  defineConfig,
  int,
  listOf,
  long,
  missingValue,
  valueProblem,
} from './config-types.ts';
import { GROUP_CONFIGS } from './other-configs.ts';
import { isOwnConfig, onlyForCluster } from './own-configs.ts';
import { KAFKA_SEGMENT_BYTES, TOPIC_CONFIGS } from './topic-configs.ts';

/** The defaults for topics without a config of their own. */
const TOPIC_DEFAULTS: ConfigDefinitions = new Map(
  [...TOPIC_CONFIGS].flatMap(([name, { brokerConfig, values, defaultValue, what }]) => {
    if (brokerConfig === null) return [];
    return [[brokerConfig, defineConfig(values, defaultValue, { what: `For topics without ${name}: ${what}` })]];
  }),
);

/** All known configs. */
export const BROKER_CONFIGS: ConfigDefinitions = new Map(sortedByKey([...OWN_BROKER_CONFIGS, ...TOPIC_DEFAULTS]));

const TOPIC_PATTERNS: ConfigValues = {
  type: 'LIST',
  problemOf: (value) =>
    itemsOf(value).every(isTopicPattern) ? null : 'a list of topic names, each of which may end with *',
};

const LISTENER_PATTERNS: ConfigValues = {
  type: 'LIST',
  problemOf: (value) =>
    itemsOf(value).every(isListenerPattern)
      ? null
      : 'a list of listener names, such as EXTERNAL, or 3:EXTERNAL for one node',
};

const RACKS_OF_TOPICS: ConfigValues = {
  type: 'LIST',
  problemOf: (value) =>
    itemsOf(value).every(isLeaderRackItem)
      ? null
      : 'a list of racks, such as zone-a for all topics, or orders:zone-a and pay-*:zone-a for some',
};

/** Quorate's own configs, which are for the whole cluster. */
const CLUSTER_CONFIGS: ReadonlyMap<string, ConfigValues> = new Map([
  [ACCEPTED_RISKS, listOf(...RISKS)],
  [EARLY_FAILOVER_TOPICS, TOPIC_PATTERNS],
  [HEALING_ENABLED, BOOLEAN],
  [HEALING_PAUSED, BOOLEAN],
  [DISK_RESERVE, int(NO_DISK_CHECKS, MAX_RESERVE_PERCENT)],
  [KEEP_DELETED_TOPICS, long(0n)],
  [MAX_KEPT_TOPICS, int(1)],
  [LEADER_RACKS, RACKS_OF_TOPICS],
  [LOSSLESS_TOPICS, TOPIC_PATTERNS],
  [PROTECTED_TOPICS, TOPIC_PATTERNS],
  [UNPROTECTED_TOPICS, TOPIC_PATTERNS],
  [UNCHECKED_LISTENERS, LISTENER_PATTERNS],
]);

/** A config of one listener, such as listener.name.internal.max.connections. */
const LISTENER_CONFIG = /^listener\.name\.[^.]*\.(.+)$/;
/** The listener configs that can be set for all brokers at once. */
const LISTENER_LIMITS: readonly string[] = ['max.connection.creation.rate', 'max.connections', 'num.network.threads'];
const KEY_FILES = /^ssl\.(key\.password|(key|trust)store\..+)$/;
/** Configs that brokers read only when they start, and equivalent ones that they also read later. */
const IN_MILLISECONDS: ReadonlyMap<string, string> = new Map([
  ['log.retention.hours', 'log.retention.ms'],
  ['log.retention.minutes', 'log.retention.ms'],
  ['log.roll.hours', 'log.roll.ms'],
  ['log.roll.jitter.hours', 'log.roll.jitter.ms'],
]);

/** Configs for which Kafka's brokers accept other values than topics do. */
const KAFKA_VALUES: ReadonlyMap<string, ConfigValues> = new Map([
  ['log.cleanup.policy', both(listOf('compact', 'delete'), DISTINCT_LIST)],
  ['log.flush.interval.ms', long()],
  [
    'log.retention.ms',
    both(long(), { type: 'LONG', problemOf: (value) => (wholeNumberOf(value) === 0 ? 'at least 1, or -1' : null) }),
  ],
  ['log.segment.bytes', int(KAFKA_SEGMENT_BYTES)],
]);

/** The names of a config at other places, where this config of brokers is its default or overrides it. */
export function otherNamesOf(name: string): readonly string[] {
  const ofTopics = [...TOPIC_CONFIGS].flatMap(([own, { brokerConfig }]) => (brokerConfig === name ? own : []));
  const ofGroups = /^group\.(.+)$/.exec(name)?.[1] ?? '';
  return [
    ...ofTopics,
    ...(GROUP_CONFIGS.has(ofGroups) ? [ofGroups] : []),
    ...(LISTENER_CONFIG.exec(name)?.slice(1) ?? []),
  ];
}

/**
 * Returns why this value cannot be stored for brokers of this kind, or null. `isForAll`: it is set for all brokers at
 * once. The brokers' own files are not known here, so only values that no broker could accept are rejected.
 */
export function brokerConfigProblem(
  kind: BrokerKind | null,
  name: string,
  value: string | null,
  isForAll: boolean,
): Failure | null {
  if (name === '') return failure('INVALID_REQUEST', 'the config name is empty');
  if (value === null) return missingValue(name, 'delete it');
  const isKafka = kind === 'kafka';
  const ofCluster = CLUSTER_CONFIGS.get(name);
  if (ofCluster !== undefined) {
    if (isForAll) return (isKafka ? valueSizeProblem(name, value) : null) ?? valueProblem(name, value, ofCluster);
    return onlyForCluster(name);
  }
  // Brokers take any unknown name, so a mistyped protection would be stored without effect.
  const hint = isOwnConfig(name) ? didYouMean(name, CLUSTER_CONFIGS.keys()) : '';
  if (hint !== '') return failure('INVALID_CONFIG', `'${name}' is not a config of Quorate${hint}`);
  const base = (isKafka ? LISTENER_CONFIG.exec(name)?.[1] : undefined) ?? name;
  const unread = isKafka ? (valueSizeProblem(name, value) ?? placeProblem(name, base, isForAll)) : null;
  const known = BROKER_CONFIGS.get(base);
  if (unread !== null || known === undefined || !(isKafka || TOPIC_DEFAULTS.has(name))) return unread;
  const values = (isKafka ? KAFKA_VALUES.get(base) : undefined) ?? known.values;
  return isSecretConfig(name) ? null : valueProblem(name, value, values);
}

/**
 * Returns why Kafka's brokers would ignore a config at this place, or null. `base`: its name without the prefix of a
 * listener.
 */
function placeProblem(name: string, base: string, isForAll: boolean): Failure | null {
  const inMs = IN_MILLISECONDS.get(name);
  if (inMs !== undefined) {
    return failure(
      'INVALID_CONFIG',
      `brokers read '${name}' only from their own files; set '${inMs}' instead, in milliseconds`,
    );
  }
  const isOfListener = name !== base;
  if (!isOfListener && KEY_FILES.test(name)) {
    return failure('INVALID_CONFIG', `'${name}' is a per-listener config: set 'listener.name.NAME.${name}'`);
  }
  const isForSingleBrokers = isOfListener ? !LISTENER_LIMITS.includes(base) : SINGLE_BROKER_CONFIGS.has(name);
  if (!isForAll || !isForSingleBrokers) return null;
  return failure('INVALID_CONFIG', `'${name}' is a per-broker config: set it for each broker by id`);
}
