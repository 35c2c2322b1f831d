/**
 * Eligible leader replicas need one min.insync.replicas for all brokers. When they are turned on, the controllers store
 * their own value unless a cluster-wide one is set, and remove the values of single brokers. That could weaken
 * acks=all, because Kafka's brokers may have a higher value in their own files. So this finds the value that the
 * brokers use.
 */

import { isFailure, QuorateError, throwFailure } from '../../base/error.ts';
import { wholeNumberOf } from '../../base/settings/config-values.ts';
import { ELR_FEATURE } from '../../metadata/features.ts';
import { type BrokerMinimum, MIN_INSYNC_REPLICAS } from '../../metadata/min-isr.ts';
import type { UpdateFeaturesCommand } from '../../schema/commands/commands.ts';
import type { Admin } from '../admin.ts';
import { type BrokerClientAccess, type BrokerQueryOptions, kafkaBrokers, requestMinimums } from '../broker-requests.ts';

const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;

export interface FeatureUpdatePorts {
  readonly admin: Admin;
  readonly io: BrokerClientAccess;
  readonly options: BrokerQueryOptions;
  /** Takes a warning about brokers that cannot be asked, while others can. */
  warn(text: string): void;
}

interface CommonMinimum {
  readonly value: number;
  /** Whether it must be set first, because the controllers would store another value. */
  readonly mustBeSet: boolean;
}

export function mayTurnOnElr({ updates }: UpdateFeaturesCommand): boolean {
  return updates.some(({ feature, maxVersionLevel }) => feature === ELR_FEATURE && maxVersionLevel > 0);
}

/**
 * Updates the features. If that turns on eligible leader replicas, it returns the minimum that all brokers get: the
 * `requested` one, or else the one that they use. Throws INVALID_UPDATE_VERSION if they use different ones, or if
 * no broker's value is known.
 */
export async function updateFeatures(
  ports: FeatureUpdatePorts,
  command: UpdateFeaturesCommand,
  requested: number | null,
): Promise<number | null> {
  const { admin } = ports;
  let common: CommonMinimum | null = null;
  if (mayTurnOnElr(command) && !(await isElrOn(admin)))
    common = requested === null ? await findCommonMinimum(ports) : { value: requested, mustBeSet: true };
  if (common?.mustBeSet === true) {
    await admin.execute({ ...command, validateOnly: true });
    await setCommonMinimum(admin, common.value, command.validateOnly);
  }
  await admin.execute(command);
  return common?.value ?? null;
}

async function isElrOn(admin: Admin): Promise<boolean> {
  const { features } = await admin.execute({ kind: 'DescribeFeatures' });
  return features.some(({ name, level }) => name === ELR_FEATURE && level > 0);
}

async function findCommonMinimum(ports: FeatureUpdatePorts): Promise<CommonMinimum> {
  const { admin, io, options } = ports;
  const resources = [{ ...ALL_BROKERS, names: [MIN_INSYNC_REPLICAS] }];
  const result = (await admin.execute({ kind: 'DescribeConfigs', resources })).resources[0]?.result;
  if (result === undefined || isFailure(result))
    throw unknownMinimum(result?.message ?? 'the controllers did not describe it');
  const ofControllers = wholeNumberOf(result.configs[0]?.value ?? '1');
  const brokers = await kafkaBrokers(admin, options);
  if (typeof brokers === 'string') throw unknownMinimum(brokers);
  const values = await requestMinimums(io, admin, options, brokers);
  const known = brokersByValue(values.filter(([, value]) => typeof value === 'number'));
  if (known.size > 1) {
    const each = [...known].map(([value, ids]) => `${value} on ${brokersText(ids)}`).join('; ');
    throw new QuorateError(
      'INVALID_UPDATE_VERSION',
      `${ELR_FEATURE} needs the same ${MIN_INSYNC_REPLICAS} on all brokers, but it is ${each}. Choose one with --min-insync-replicas`,
    );
  }
  const unknown = [...brokersByValue(values.filter(([, each]) => typeof each === 'string'))];
  if (known.size === 0 && unknown.length > 0)
    throw unknownMinimum(unknown.map(([reason, ids]) => `${brokersText(ids)}: ${reason}`).join('; '));
  const value = Number([...known.keys()][0] ?? ofControllers);
  for (const [reason, ids] of unknown)
    ports.warn(`${MIN_INSYNC_REPLICAS} of ${brokersText(ids)} is not known, and is replaced by ${value}: ${reason}`);
  return { value, mustBeSet: value !== ofControllers };
}

function unknownMinimum(reason: string): QuorateError {
  return new QuorateError(
    'INVALID_UPDATE_VERSION',
    `${ELR_FEATURE} replaces the ${MIN_INSYNC_REPLICAS} of all brokers, but the value that they use is not known (${reason}). Give it with --min-insync-replicas`,
  );
}

/** Sets the cluster-wide value. No broker's file can conflict with it, so the brokers need not run. */
async function setCommonMinimum(admin: Admin, minimum: number, validateOnly: boolean): Promise<void> {
  const configs = [{ name: MIN_INSYNC_REPLICAS, operation: 'SET', value: String(minimum) }] as const;
  const resources = [{ ...ALL_BROKERS, configs }];
  const reply = await admin.execute({
    kind: 'IncrementalAlterConfigs',
    resources,
    validateOnly,
    skipBrokerCheck: true,
  });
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
