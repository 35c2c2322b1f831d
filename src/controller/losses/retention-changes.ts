/**
 * Which topics get another retention or cleanup policy through a change of configs, and from what to what.
 *
 * A topic's effective value is the first of: its own, the value for the broker, for all brokers, in the broker's file,
 * and Kafka's default. Any broker may get a replica, so every broker counts, whether or not it has one now.
 *
 * Invariants:
 * 1. Effective values are compared, not texts. A deleted key changes nothing if the default is the same.
 * 2. If brokers differ, a change that shortens the retention on one of them is the one that is reported.
 * 3. A topic that the change does not name is looked at only if a default changes.
 */
import { itemsOf } from '../../base/settings/config-values.ts';
import { DEFAULT_BROKER_RESOURCE, resourceKey } from '../../metadata/configs.ts';
import type { ConfigRecord } from '../../metadata/records.ts';
import type { StateView } from '../../metadata/state-view.ts';
import { isRetentionConfig } from '../../schema/loss-text.ts';
import type { DefaultsInFile, FileDefaults } from '../configs/file-defaults.ts';
import { TOPIC_CONFIGS } from '../configs/topic-configs.ts';
import { wholeNumber } from '../configs/topic-conflicts.ts';

/** The configs of topics that decide which messages are deleted, each with the cleanup policy under which it does. */
const POLICY_OF = {
  'retention.ms': 'delete',
  'retention.bytes': 'delete',
  'min.compaction.lag.ms': 'compact',
  'delete.retention.ms': 'compact',
  'cleanup.policy': null,
} as const;
export type RetentionConfig = keyof typeof POLICY_OF;
const RETENTION_CONFIGS = Object.keys(POLICY_OF) as readonly RetentionConfig[];

/** The value of a retention without a limit. */
export const UNLIMITED = '-1';

export interface RetentionContext {
  readonly state: Pick<StateView, 'brokers' | 'configs' | 'topics'>;
  readonly fileDefaults: FileDefaults | null;
}

/** A new value of a config; null deletes it. A `ConfigRecord` is one. */
export interface ConfigWrite extends Omit<ConfigRecord, 'kind'> {
  /** The old value, if the state may have the new one already. */
  readonly before?: string | null;
}

/** A change of one effective value. */
export interface RetentionChange {
  readonly config: RetentionConfig;
  /** Both are normalized: a number without a sign, {@link UNLIMITED}, or the policies in ascending order. */
  readonly before: string;
  readonly after: string;
  /** Always false for cleanup.policy. */
  readonly isShorter: boolean;
  /** A broker on which this is the change; null: it is the same on all. */
  readonly brokerId: number | null;
  /** The value that is only Kafka's default, because no broker has reported its file; null: both are known. */
  readonly assumed: 'before' | 'after' | null;
}

/** null: Kafka's default must be assumed. */
type Value = string | null;
type Side = 'before' | 'after';

/** The brokers that have the same default before, and the same after. */
interface Defaults extends Readonly<Record<Side, Value>> {
  /** The first of them. */
  readonly brokerId: number;
}

/** Whether this config of a topic or a broker can change a retention or a cleanup policy. */
export function concernsRetention({ resourceType, name }: Pick<ConfigWrite, 'resourceType' | 'name'>): boolean {
  return isRetentionConfig(name) && (resourceType === 'TOPIC' || resourceType === 'BROKER');
}

/** What planned writes do to topics. The time for one topic does not depend on the number of topics. */
export class RetentionChanges {
  /** The topics whose own retention or cleanup policy is written. */
  readonly namedTopics = new Set<string>();
  readonly #context: RetentionContext;
  /** By the name of the config, and then by the key of the resource. */
  readonly #writes = new Map<string, Map<string, ConfigWrite>>();
  /** A broker that is not registered now may come back. */
  readonly #namedBrokers = new Set<number>();
  readonly #defaults = new Map<RetentionConfig, readonly Defaults[]>();

  constructor(context: RetentionContext, writes: Iterable<ConfigWrite> = []) {
    this.#context = context;
    for (const write of writes) this.add(write);
  }

  /** The write of a broker must come before the first query, because their defaults are remembered. */
  add(write: ConfigWrite): void {
    if (!concernsRetention(write)) return;
    const { resourceType, resourceName, name } = write;
    this.#writes.getOrInsertComputed(name, () => new Map()).set(resourceKey(resourceType, resourceName), write);
    if (resourceType === 'TOPIC') this.namedTopics.add(resourceName);
    else if (resourceName !== DEFAULT_BROKER_RESOURCE) this.#namedBrokers.add(Number(resourceName));
  }

  /** The topics that may change (invariant 3). */
  *candidates(): Generator<string, void, void> {
    if (this.ofDefaults().length === 0) yield* this.namedTopics;
    else for (const { name } of this.#context.state.topics.all()) yield name;
  }

  /** The changes for a topic without configs of its own. */
  ofDefaults(): readonly RetentionChange[] {
    // No topic has an empty name.
    return this.ofTopic('');
  }

  /** At most one change for each config. */
  ofTopic(topic: string): readonly RetentionChange[] {
    const changes: RetentionChange[] = [];
    for (const config of RETENTION_CONFIGS) {
      const isWritten = this.#writes.has(config) || this.#writes.has(brokerConfigOf(config));
      const change = isWritten ? this.#changeOf(topic, config) : null;
      if (change !== null) changes.push(change);
    }
    return changes;
  }

  /** Whether the topic has its own value afterwards, or had one before. */
  hasOwn(topic: string, config: RetentionConfig): boolean {
    return (this.#stored('before', 'TOPIC', topic, config) ?? this.#stored('after', 'TOPIC', topic, config)) !== null;
  }

  /** Whether a broker may apply this config of the topic afterwards. It ignores those of another cleanup policy. */
  applies(topic: string, config: RetentionConfig): boolean {
    const [needed, own] = [POLICY_OF[config], this.#stored('after', 'TOPIC', topic, 'cleanup.policy')];
    const policies = own === null ? this.defaults('cleanup.policy') : [own];
    return needed === null || policies.some((policy) => itemsOf(policy).includes(needed));
  }

  /** The brokers' values afterwards, for a topic without its own. One that is not known is Kafka's default. */
  defaults(config: RetentionConfig): readonly string[] {
    return this.#defaultsOf(config).map(({ after }) => after ?? kafkaDefaultOf(config));
  }

  #changeOf(topic: string, config: RetentionConfig): RetentionChange | null {
    const before = this.#stored('before', 'TOPIC', topic, config);
    const after = this.#stored('after', 'TOPIC', topic, config);
    if (before !== null && after !== null) return compared(config, before, after);
    const defaults = this.#defaultsOf(config);
    const changes = defaults.map((each) => compared(config, before ?? each.before, after ?? each.after));
    const shorter = changes.findIndex((change) => change?.isShorter === true); // invariant 2
    const at = shorter >= 0 ? shorter : changes.findIndex((change) => change !== null);
    const change = changes[at] ?? null;
    if (change === null) return null;
    const isOnAll = changes.every((other) => other?.before === change.before && other.after === change.after);
    return isOnAll ? change : { ...change, brokerId: defaults[at]?.brokerId ?? null };
  }

  #stored(side: Side, resourceType: 'TOPIC' | 'BROKER', resourceName: string, name: string): string | null {
    const write = this.#writes.get(name)?.get(resourceKey(resourceType, resourceName));
    const written = side === 'after' ? write?.value : write?.before;
    return written === undefined ? this.#context.state.configs.valueOf(resourceType, resourceName, name) : written;
  }

  #defaultsOf(config: RetentionConfig): readonly Defaults[] {
    const known = this.#defaults.get(config);
    if (known !== undefined) return known;
    const name = brokerConfigOf(config);
    const distinct = new Map<string, Defaults>();
    for (const [brokerId, file] of this.#files()) {
      const inFile = file === null ? null : (file.get(name) ?? kafkaDefaultOf(config));
      const on = (side: Side): Value =>
        this.#stored(side, 'BROKER', String(brokerId), name) ??
        this.#stored(side, 'BROKER', DEFAULT_BROKER_RESOURCE, name) ??
        inFile;
      const defaults = { brokerId, before: on('before'), after: on('after') };
      const key = `${defaults.before}/${defaults.after}`;
      if (!distinct.has(key)) distinct.set(key, defaults);
    }
    const all = [...distinct.values()];
    this.#defaults.set(config, all);
    return all;
  }

  /** By broker id. A broker that has not reported its file is taken to have that of another; null: none has. */
  #files(): ReadonlyMap<number, DefaultsInFile | null> {
    const { state, fileDefaults } = this.#context;
    const reported = new Map<number, DefaultsInFile>();
    const ids: number[] = [];
    for (const broker of state.brokers.all()) {
      ids.push(broker.brokerId);
      const file = fileDefaults?.get(broker);
      if (typeof file === 'object') reported.set(broker.brokerId, file);
    }
    // Only Kafka's brokers have such files.
    const unreported = state.brokers.clusterKind() === 'kafka' ? null : new Map<string, string>();
    const [firstReported] = reported.values();
    const other = firstReported ?? unreported;
    // Without brokers, the defaults are those of one that has yet to register.
    const all = [...(ids.length === 0 ? [-1] : ids), ...this.#namedBrokers];
    return new Map(all.map((brokerId) => [brokerId, reported.get(brokerId) ?? other]));
  }
}

/** null: nothing changes (invariant 1). An assumed value may differ from the other one, even if it looks the same. */
function compared(config: RetentionConfig, old: Value, wanted: Value): RetentionChange | null {
  if (old === wanted) return null;
  const assumed = old === null ? 'before' : wanted === null ? 'after' : null;
  const before = normalized(config, old ?? kafkaDefaultOf(config));
  const after = normalized(config, wanted ?? kafkaDefaultOf(config));
  if (before === after && assumed === null) return null;
  const isShorter =
    config !== 'cleanup.policy' && after !== UNLIMITED && (before === UNLIMITED || BigInt(after) < BigInt(before));
  return { config, before, after, isShorter, brokerId: null, assumed };
}

function normalized(config: RetentionConfig, text: string): string {
  if (config === 'cleanup.policy') return [...new Set(itemsOf(text))].sort().join(',');
  const number = wholeNumber(text, -1n);
  return number < 0n ? UNLIMITED : String(number);
}

function brokerConfigOf(config: RetentionConfig): string {
  return TOPIC_CONFIGS.get(config)?.brokerConfig ?? config;
}

function kafkaDefaultOf(config: RetentionConfig): string {
  return TOPIC_CONFIGS.get(config)?.defaultValue ?? '';
}
