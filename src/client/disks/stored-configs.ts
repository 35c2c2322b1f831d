/** The stored configs of a broker that `disk-objections.ts` needs: its cordon, and its retention. */
import { succeeded } from '../../base/error.ts';
import { CORDONED_LOG_DIRS, DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { Admin } from '../admin.ts';
import type { DiskFacts } from './disk-objections.ts';

/** How the names of the broker's configs begin that decide what it deletes. */
export const RETENTION_PREFIXES: readonly string[] = ['log.retention.', 'log.local.retention.', 'log.cleanup.policy'];

export interface BrokerConfig {
  /** The broker's id, or empty for all brokers. */
  readonly resourceName: string;
  readonly name: string;
  /** null: it is deleted. */
  readonly value: string | null;
}

/** The cordon and the retention that the controllers have stored for this broker, and for all brokers. */
export async function storedBrokerConfigs(
  admin: Pick<Admin, 'execute'>,
  brokerId: number,
): Promise<readonly BrokerConfig[]> {
  const sources = [
    [String(brokerId), 'DYNAMIC_BROKER_CONFIG'],
    [DEFAULT_BROKER_RESOURCE, 'DYNAMIC_DEFAULT_BROKER_CONFIG'],
  ] as const;
  const resources = sources.map(([resourceName]) => ({ resourceType: 'BROKER', resourceName, names: null }) as const);
  const reply = await admin.execute({ kind: 'DescribeConfigs', resources });
  return reply.resources.flatMap(({ resourceName, result }) => {
    const wanted = sources.find(([name]) => name === resourceName)?.[1];
    return succeeded(result)
      .configs.filter(({ name, source }) => source === wanted && isDiskConfig(name))
      .map(({ name, value }) => ({ resourceName, name, value }));
  });
}

export function isDiskConfig(name: string): boolean {
  return name === CORDONED_LOG_DIRS || RETENTION_PREFIXES.some((prefix) => name.startsWith(prefix));
}

/** `configs`: stored ones, for which {@link isDiskConfig} holds. */
export function configFacts(configs: readonly BrokerConfig[]): Pick<DiskFacts, 'cordon' | 'retentionConfigs'> {
  const isCordon = ({ name }: BrokerConfig): boolean => name === CORDONED_LOG_DIRS;
  return {
    cordon:
      configs.find((config) => isCordon(config) && config.resourceName !== DEFAULT_BROKER_RESOURCE)?.value ?? null,
    retentionConfigs: [...new Set(configs.filter((config) => !isCordon(config)).map(({ name }) => name))].sort(),
  };
}
