/**
 * Checks whether the configs of a topic, each valid by itself, are valid together. The rules are those of Kafka 4.4,
 * and some also hold for the brokers' defaults. If a broker finds a conflict, it applies no changes to the topic until
 * that is resolved.
 */

import { type Failure, failure } from '../../base/error.ts';
import { isTrue, itemsOf, parseLong } from '../../base/settings/config-values.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { ConfigRecord } from '../../metadata/records.ts';
import type { ControllerContext } from '../context.ts';
import type { DefaultsInFile } from './file-defaults.ts';
import { TOPIC_CONFIGS } from './topic-configs.ts';

/** Returns the effective value of a topic's config, or of the brokers' config that is its default. */
export type InForce = (topicConfig: string) => string;

/** A config that conflicts with another one. */
interface Conflict {
  /** Both are the names of topic configs. */
  readonly name: string;
  readonly other: string;
  /** What `name` must be, compared to `other`. */
  readonly wanted: string;
}

/** The value of local.retention.* that means: the same as retention.*. */
const AS_RETENTION = -2n;
const UNLIMITED = -1n;
const REMOTE_STORAGE = 'remote.storage.enable';

type Context = Pick<ControllerContext, 'options' | 'state' | 'fileDefaults'>;

/** A broker that has reported its file. */
interface KnownBroker {
  readonly brokerId: number;
  readonly file: DefaultsInFile;
}

type Changes = readonly Pick<ConfigRecord, 'name' | 'value'>[];

/**
 * Checks the topics of one request. They mostly have the same configs and get the same changes, which are then checked
 * once. That matters with tiered storage, where the file of each broker counts.
 */
export class TopicConflicts {
  readonly #context: Context;
  #valid: { readonly before: ReadonlyMap<string, string>; readonly changes: Changes } | null = null;

  constructor(context: Context) {
    this.#context = context;
  }

  /** Whether exactly this had no conflict the last time. */
  isKnownValid(before: ReadonlyMap<string, string>, changes: Changes): boolean {
    const valid = this.#valid;
    if (valid?.before !== before || valid.changes.length !== changes.length) return false;
    return valid.changes.every(({ name, value }, at) => name === changes[at]?.name && value === changes[at].value);
  }

  of(before: ReadonlyMap<string, string>, changes: Changes): Failure | null {
    const conflict = this.isKnownValid(before, changes) ? null : topicConfigConflict(this.#context, before, changes);
    if (conflict === null) this.#valid = { before, changes };
    return conflict;
  }
}

/**
 * Returns why these changes conflict with each other or with the topic's configs `before`, or null. Any broker may get
 * a replica, so they must fit the defaults of each one whose file is known.
 */
export function topicConfigConflict(
  context: Context,
  before: ReadonlyMap<string, string>,
  changes: Changes,
): Failure | null {
  const ownOf = (name: string): string | null | undefined => {
    const change = changes.findLast((each) => each.name === name);
    return change === undefined ? before.get(name) : change.value;
  };
  const conflictAt = (broker: KnownBroker | null): Failure | null =>
    conflictOf(context, before, (name) => ownOf(name) ?? defaultOf(context, broker, name));
  const { fileDefaults, options, state } = context;
  // Without tiered storage only the controller's own file counts, as on Kafka.
  if (fileDefaults === null || !options.remoteStorageEnable || state.brokers.clusterKind() !== 'kafka')
    return conflictAt(null);
  let unknown = '';
  let isAnyKnown = false;
  for (const broker of state.brokers.all()) {
    const { brokerId } = broker;
    const file = fileDefaults.get(broker);
    if (typeof file === 'string') {
      unknown = `, because the file of broker ${brokerId} is not known: ${file}`;
      continue;
    }
    isAnyKnown = true;
    const conflict = conflictAt({ brokerId, file });
    if (conflict !== null) return withSource(conflict, `the defaults of broker ${brokerId}`);
  }
  const conflict = isAnyKnown ? null : conflictAt(null);
  return conflict === null ? null : withSource(conflict, `the controller's defaults${unknown}`);
}

function withSource({ code, message }: Failure, defaults: string): Failure {
  return failure(code, `${message} (checked with ${defaults})`);
}

function conflictOf(context: Context, before: ReadonlyMap<string, string>, inForce: InForce): Failure | null {
  const conflict = compactionConflict(inForce);
  if (conflict !== null) return refusal(inForce, conflict);
  // Other brokers have their own ways of tiered storage.
  if (context.state.brokers.clusterKind() !== 'kafka') return null;
  if (isTrue(inForce(REMOTE_STORAGE))) return remoteStorageProblem(inForce, context.options.remoteStorageEnable);
  if (!isTrue(before.get(REMOTE_STORAGE)) || isTrue(inForce('remote.log.delete.on.disable'))) return null;
  return failure(
    'INVALID_CONFIG',
    `turning off ${REMOTE_STORAGE} deletes what is in tiered storage: set remote.log.delete.on.disable=true with it, ` +
      'or keep the records readable with remote.log.copy.disable=true instead',
  );
}

/**
 * The default for topics is the first of: the value for this broker, for all brokers, in its file, and Kafka's own.
 * Without a broker, the controller's file counts.
 */
function defaultOf({ state: { configs }, options }: Context, broker: KnownBroker | null, name: string): string {
  const { brokerConfig = null, defaultValue } = TOPIC_CONFIGS.get(name) ?? {};
  if (brokerConfig === null) return defaultValue ?? '';
  const ofBroker = broker === null ? null : configs.valueOf('BROKER', String(broker.brokerId), brokerConfig);
  const inLog = ofBroker ?? configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, brokerConfig);
  return inLog ?? (broker?.file ?? options.topicDefaults).get(brokerConfig) ?? defaultValue ?? '';
}

function remoteStorageProblem(inForce: InForce, isEnabled: boolean): Failure | null {
  if (!isEnabled) {
    return failure(
      'INVALID_CONFIG',
      `the topic cannot have ${REMOTE_STORAGE}=true: the controllers are configured for brokers without tiered storage; ` +
        'if the brokers have it, set defaults.remoteStorageEnable (remote.log.storage.system.enable) for all controllers',
    );
  }
  const policies = itemsOf(inForce('cleanup.policy'));
  if (policies.some((policy) => policy !== 'delete')) {
    return failure(
      'INVALID_CONFIG',
      `a topic with ${REMOTE_STORAGE}=true cannot be compacted; set cleanup.policy=delete`,
    );
  }
  const conflict = localRetentionConflict(inForce) ?? copyLagConflict(inForce) ?? readOnlyConflict(inForce);
  return conflict === null ? null : refusal(inForce, conflict);
}

function refusal(inForce: InForce, { name, other, wanted }: Conflict): Failure {
  return failure(
    'INVALID_CONFIG',
    `${name} is ${inForce(name).trim()}, but must be ${wanted} ${other} (${inForce(other).trim()}); change one of them`,
  );
}

/** The value of a config as a number; `otherwise` if the stored text is not one, because it was not checked. */
export function wholeNumber(text: string, otherwise: bigint): bigint {
  return parseLong(text.trim()) ?? otherwise;
}

function compactionConflict(inForce: InForce): Conflict | null {
  const min = wholeNumber(inForce('min.compaction.lag.ms'), 0n);
  const max = wholeNumber(inForce('max.compaction.lag.ms'), min);
  if (min <= max) return null;
  return { name: 'min.compaction.lag.ms', other: 'max.compaction.lag.ms', wanted: 'at most' };
}

/** Whether brokers would keep more locally than the topic keeps in total. */
function localRetentionConflict(inForce: InForce): Conflict | null {
  for (const unit of ['bytes', 'ms'] as const) {
    const [name, other] = [`local.retention.${unit}`, `retention.${unit}`];
    const [local, whole] = [wholeNumber(inForce(name), AS_RETENTION), wholeNumber(inForce(other), UNLIMITED)];
    if (whole < 0n || local === AS_RETENTION) continue;
    if (local === UNLIMITED || local > whole) return { name, other, wanted: 'at most' };
  }
  return null;
}

/** Whether brokers could delete local segments before they are copied. */
function copyLagConflict(inForce: InForce): Conflict | null {
  for (const unit of ['bytes', 'ms'] as const) {
    const [name, local] = [`remote.copy.lag.${unit}`, `local.retention.${unit}`];
    const lag = wholeNumber(inForce(name), UNLIMITED);
    const isAsRetention = wholeNumber(inForce(local), AS_RETENTION) === AS_RETENTION;
    const other = isAsRetention ? `retention.${unit}` : local;
    const kept = wholeNumber(inForce(other), UNLIMITED);
    if (lag > 0n && kept >= 0n && lag > kept) return { name, other, wanted: 'at most' };
  }
  return null;
}

/** Whether a topic that no longer copies segments would keep less on the brokers than in total. */
function readOnlyConflict(inForce: InForce): Conflict | null {
  if (!isTrue(inForce('remote.log.copy.disable'))) return null;
  for (const unit of ['bytes', 'ms'] as const) {
    const [name, other] = [`local.retention.${unit}`, `retention.${unit}`];
    const local = wholeNumber(inForce(name), AS_RETENTION);
    if (local !== AS_RETENTION && local !== wholeNumber(inForce(other), local)) {
      return { name, other, wanted: 'with remote.log.copy.disable the same as' };
    }
  }
  return null;
}
