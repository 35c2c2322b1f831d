/**
 * Eligible leader replicas need one min.insync.replicas for all brokers. When they are turned on, the controllers store
 * their own value unless a cluster-wide one is set, and remove the values of single brokers. That could weaken
 * acks=all, because Kafka's brokers may have a higher value in their own files. So this finds the value that the
 * brokers use.
 */
import { isFailure, QuorateError, throwFailure } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import { type BrokerQueryOptions, kafkaBrokers, requestMinimums } from '../../client/broker-requests.ts';
import { MIN_INSYNC_REPLICAS } from '../../client/health/min-insync-replicas.ts';
import type { BrokerMinimum } from '../../client/health/stop-verdict.ts';
import { ELR_FEATURE } from '../../metadata/features.ts';
import type { CliIo } from '../cli-io.ts';

const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;

export interface CommonMinimum {
  readonly value: number;
  /** Whether it must be set first, because the controllers would store another value. */
  readonly mustBeSet: boolean;
}

/**
 * The value that all brokers get; null: the controllers do not show it. Prints a warning for brokers that cannot be
 * asked. Throws INVALID_UPDATE_VERSION if the brokers have different values.
 */
export async function findCommonMinimum(
  io: CliIo,
  admin: Admin,
  options: BrokerQueryOptions,
): Promise<CommonMinimum | null> {
  const resources = [{ ...ALL_BROKERS, names: [MIN_INSYNC_REPLICAS] }];
  const result = (await admin.execute({ kind: 'DescribeConfigs', resources })).resources[0]?.result;
  if (result === undefined || isFailure(result)) {
    warn(io, 'the brokers', "the controllers' value", result?.message ?? 'the controllers did not describe it');
    return null;
  }
  const ofControllers = Number(result.configs[0]?.value ?? 1);
  const brokers = await kafkaBrokers(admin, options);
  if (typeof brokers === 'string') {
    warn(io, 'the brokers', String(ofControllers), brokers);
    return { value: ofControllers, mustBeSet: false };
  }
  const values = await requestMinimums(io, admin, options, brokers);
  const known = brokersByValue(values.filter(([, value]) => typeof value === 'number'));
  if (known.size > 1) {
    const each = [...known].map(([value, ids]) => `${value} on ${brokersText(ids)}`).join('; ');
    throw new QuorateError(
      'INVALID_UPDATE_VERSION',
      `${ELR_FEATURE} needs the same ${MIN_INSYNC_REPLICAS} on all brokers, but it is ${each}. Choose one with --min-insync-replicas`,
    );
  }
  const value = Number([...known.keys()][0] ?? ofControllers);
  for (const [reason, ids] of brokersByValue(values.filter(([, each]) => typeof each === 'string')))
    warn(io, brokersText(ids), String(value), String(reason));
  return { value, mustBeSet: value !== ofControllers };
}

/** Sets the cluster-wide value. */
export async function setCommonMinimum(admin: Admin, minimum: number, validateOnly: boolean): Promise<void> {
  const configs = [{ name: MIN_INSYNC_REPLICAS, operation: 'SET', value: String(minimum) }] as const;
  const resources = [{ ...ALL_BROKERS, configs }];
  const reply = await admin.execute({ kind: 'IncrementalAlterConfigs', resources, validateOnly });
  throwFailure(reply.resources[0]?.failure);
}

function brokersByValue(values: readonly BrokerMinimum[]): ReadonlyMap<number | string, readonly number[]> {
  const groups = new Map<number | string, readonly number[]>();
  for (const [brokerId, value] of values) groups.set(value, [...(groups.get(value) ?? []), brokerId]);
  return groups;
}

function brokersText(ids: readonly number[]): string {
  return `${ids.length === 1 ? 'broker' : 'brokers'} ${ids.join(', ')}`;
}

function warn(io: CliIo, brokers: string, replacement: string, reason: string): void {
  io.err(`warning: ${MIN_INSYNC_REPLICAS} of ${brokers} is not known, and is replaced by ${replacement}: ${reason}
`);
}
