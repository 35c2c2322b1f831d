/** Checks whether the settings of a topic, each valid by itself, are valid together. The rules are those of Kafka 4.4. */
import { type Failure, failure } from '../base/error.ts';
import { DEFAULT_BROKER_RESOURCE } from '../metadata/configs.ts';
import type { ConfigRecord } from '../metadata/records.ts';
import type { ControllerContext } from './context.ts';
import {
  type Conflict,
  compactionConflict,
  copyLagConflict,
  type InForce,
  isTrue,
  localRetentionConflict,
  readOnlyConflict,
} from './retention-conflicts.ts';
import { itemsOf } from './setting-types.ts';
import { TOPIC_SETTINGS } from './topic-configs.ts';

const REMOTE_STORAGE = 'remote.storage.enable';

/** Returns why these changes conflict with each other or with the topic's settings `before`, or null. */
export function topicConfigConflict(
  context: Pick<ControllerContext, 'options' | 'state'>,
  before: ReadonlyMap<string, string>,
  changes: readonly Pick<ConfigRecord, 'name' | 'value'>[],
): Failure | null {
  const own = new Map<string, string | null>(before);
  for (const { name, value } of changes) own.set(name, value);
  const inForce: InForce = (name) => own.get(name) ?? defaultOf(context, name);
  const conflict = compactionConflict(inForce);
  if (conflict !== null) return refusal(inForce, conflict);
  // Other brokers have their own ways of tiered storage.
  if (context.state.brokers.clusterKind() !== 'kafka') return null;
  if (isTrue(inForce(REMOTE_STORAGE))) return remoteStorageProblem(inForce, context.options.remoteStorageEnable);
  if (!isTrue(before.get(REMOTE_STORAGE) ?? '') || isTrue(inForce('remote.log.delete.on.disable'))) return null;
  return failure(
    'INVALID_CONFIG',
    `turning off ${REMOTE_STORAGE} deletes what is in tiered storage: set remote.log.delete.on.disable=true with it, ` +
      'or keep the records readable with remote.log.copy.disable=true instead',
  );
}

/** The default for topics: the value set for all brokers, or Kafka's own default. */
function defaultOf({ state }: Pick<ControllerContext, 'state'>, name: string): string {
  const { brokerSetting = null, defaultValue } = TOPIC_SETTINGS.get(name) ?? {};
  const ofBrokers =
    brokerSetting === null ? null : state.configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, brokerSetting);
  return ofBrokers ?? defaultValue ?? '';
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
