/** Asks the controllers for the facts of `disk-objections.ts`, for a running broker whose directories are to go. */
import { succeeded } from '../../base/error.ts';
import { isReservedDirectoryId } from '../../base/uuid.ts';
import { CORDONED_LOG_DIRS, DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { DiskReport, StoredReplica } from '../../planner/broker-space.ts';
import type { Admin } from '../admin.ts';
import { describedPartitions } from '../partitions/described-partitions.ts';
import type { DiskFacts, GoneDirectory } from './disk-objections.ts';

/** How the names of the broker's configs begin that decide what it deletes. */
export const RETENTION_PREFIXES: readonly string[] = ['log.retention.', 'log.local.retention.', 'log.cleanup.policy'];

export interface BrokerConfig {
  /** The broker's id, or empty for all brokers. */
  readonly resourceName: string;
  readonly name: string;
  /** null: it is deleted. */
  readonly value: string | null;
}

/**
 * The facts if the broker were started without `paths`, which are spelled as in its report. `voterLogDir`: the
 * directory with the log of its node's controller; null: there is none, or that is not known.
 */
export async function factsWithout(
  admin: Pick<Admin, 'execute'>,
  report: DiskReport,
  paths: readonly string[],
  voterLogDir: string | null,
): Promise<DiskFacts> {
  const { brokerId } = report;
  const pathOf = ({ directory }: StoredReplica): string => report.directories[directory]?.path ?? '';
  const held = [...report.replicas].filter(([, stored]) => paths.includes(pathOf(stored)));
  const topics = held.map(([name]) => name.slice(0, name.lastIndexOf('-')));
  const partitions = await describedPartitions(admin, topics, true);
  const gone = paths.map((path): GoneDirectory => {
    const replicas = held.flatMap(([name, stored]) => {
      const partition = pathOf(stored) === path ? partitions.get(name) : undefined;
      return partition?.replicas.includes(brokerId) ? [{ ...partition, name }] : [];
    });
    // The broker names only paths, and the metadata only ids. Right after a move, the two can disagree.
    const ids = new Set(replicas.flatMap((one) => one.directories[one.replicas.indexOf(brokerId)] ?? []));
    const [id = null] = ids.size === 1 ? [...ids].filter((each) => !isReservedDirectoryId(each)) : [];
    return { path, id, replicas, hasVoterLog: path === voterLogDir };
  });
  const logDirs = report.directories.map(({ path }) => path).filter((path) => !paths.includes(path));
  const configs = await storedBrokerConfigs(admin, brokerId);
  return { brokerId, logDirs, gone, hasChanged: true, ...configFacts(configs), accepted: [] };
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
