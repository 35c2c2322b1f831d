/**
 * Checks whether Kafka's brokers can apply their configs together while they run. If a broker cannot, it applies none
 * of the configs for all brokers. Only stored configs are compared, not those in the brokers' files.
 */

import { type Failure, failure } from '../../base/error.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { ConfigRecord } from '../../metadata/records.ts';
import { THREADS } from './broker-config-definitions.ts';
import { BROKER_CONFIGS } from './broker-configs.ts';
import { TOPIC_CONFIGS } from './topic-configs.ts';
import { copyLagConflict, type InForce, localRetentionConflict, wholeNumber } from './topic-conflicts.ts';

const CLEANER_THREADS = 'log.cleaner.threads';
const CLEANER_BUFFER = 'log.cleaner.dedupe.buffer.size';
const BUFFER_PER_THREAD = 1_048_576n;

/** Returns why brokers cannot take these changes to the configs of `resourceName`, or null. */
export function brokerConfigConflict(
  { brokers, configs }: ReadonlyState,
  resourceName: string,
  changes: readonly ConfigRecord[],
): Failure | null {
  if (brokers.clusterKind() !== 'kafka') return null;
  const changed = new Map(changes.map(({ name, value }) => [name, value]));
  const stored = (name: string): string =>
    configs.valueOf('BROKER', resourceName, name) ?? configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, name) ?? '';
  const inForce: InForce = (name) => {
    const value = changed.get(name);
    if (value === undefined) return stored(name);
    return value ?? (resourceName === '' ? '' : (configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, name) ?? ''));
  };
  for (const { name, value } of changes) {
    if (value === null || BROKER_CONFIGS.get(name)?.values !== THREADS) continue;
    const [before, after] = [wholeNumber(stored(name), 0n), wholeNumber(value, 0n)];
    if (before === 0n || (after >= before / 2n && after <= before * 2n)) continue;
    const what = `'${name}' is ${before}, and a running broker accepts only a new value from ${before / 2n || 1n} to ${before * 2n}`;
    return failure('INVALID_CONFIG', `${what}; change it to ${after} in several steps`);
  }
  const [threads, buffer] = [wholeNumber(inForce(CLEANER_THREADS), 0n), wholeNumber(inForce(CLEANER_BUFFER), 0n)];
  if (threads > 0n && buffer > 0n && buffer / threads <= BUFFER_PER_THREAD) {
    const what = `${CLEANER_BUFFER} (${buffer}) must be more than 1 MiB for each of ${CLEANER_THREADS} (${threads})`;
    return failure('INVALID_CONFIG', `${what}; change one of them`);
  }
  const nameOf = (topicConfig: string): string => TOPIC_CONFIGS.get(topicConfig)?.brokerConfig ?? '';
  const ofBrokers: InForce = (topicConfig) => inForce(nameOf(topicConfig));
  const conflict = localRetentionConflict(ofBrokers) ?? copyLagConflict(ofBrokers);
  if (conflict === null) return null;
  const [name, other] = [nameOf(conflict.name), nameOf(conflict.other)];
  return failure(
    'INVALID_CONFIG',
    `${name} is ${inForce(name)}, but must be ${conflict.wanted} ${other} (${inForce(other)}); change one of them`,
  );
}
