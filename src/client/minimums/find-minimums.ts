/**
 * Finds the min.insync.replicas of Kafka's brokers, for a client. The controller reports it. Only if the controller
 * does not know it, because it has no login or is of an earlier release, the client asks the broker with its own login.
 */

import { type Failure, isFailure, succeeded } from '../../base/error.ts';
import { wholeNumberOf } from '../../base/settings/config-values.ts';
import type { ConfigReport } from '../../brokers/config-reader.ts';
import { isDynamic } from '../../brokers/effective-configs.ts';
import {
  type BrokerMinimum,
  type DefaultMinimums,
  defaultMinimums,
  MIN_INSYNC_REPLICAS,
  unknownMinimumTexts,
} from '../../metadata/min-isr.ts';
import type { BrokerDescription, ConfigDescription, ConfigResource, Query } from '../../schema/commands/commands.ts';
import type { HealthAdmin } from '../health/health-admin.ts';

/** Each broker describes only itself, and a client sends a limited number of queries at a time. */
const MAX_PARALLEL_QUERIES = 10;

type Admin = Pick<HealthAdmin, 'execute'>;

/** Requests the configs of a resource from these brokers. A text says why that failed. */
export type RequestReports = (
  resource: ConfigResource,
  brokers: readonly BrokerDescription[],
) => Promise<readonly ConfigReport[] | string>;

export interface FoundDefaults {
  readonly defaults: DefaultMinimums;
  /** Which values are only assumed, and why. */
  readonly warnings: readonly string[];
}

/** Finds the minimums of topics without their own. `topic` is one of them. */
export type FindDefaults = (topic: string) => Promise<FoundDefaults>;

export async function findMinimums(
  admin: Admin,
  brokers: readonly BrokerDescription[],
  requestReports: RequestReports,
): Promise<readonly BrokerMinimum[]> {
  const minimumOf = async (broker: BrokerDescription): Promise<BrokerMinimum> => {
    const { brokerId } = broker;
    const known = broker.minInsyncReplicas?.value ?? null;
    if (known !== null) return [brokerId, known];
    const resource = { resourceType: 'BROKER', resourceName: String(brokerId) } as const;
    const stored = await storedMinimum(admin, resource);
    // A value that is set in the cluster overrides the broker's file, and the broker may not have applied it yet.
    if (stored !== undefined && !isFailure(stored) && isDynamic(stored)) return [brokerId, wholeNumberOf(stored.value)];
    return [brokerId, reportedMinimum(await requestReports(resource, [broker]), brokerId)];
  };
  const minimums: BrokerMinimum[] = [];
  for (let from = 0; from < brokers.length; from += MAX_PARALLEL_QUERIES)
    minimums.push(...(await Promise.all(brokers.slice(from, from + MAX_PARALLEL_QUERIES).map(minimumOf))));
  return minimums;
}

/**
 * Like {@link findMinimums}, but asks about a topic without a value of its own, which takes fewer rights. `brokers`:
 * Kafka's, or why the controller does not list them.
 */
export async function findDefaults(
  admin: Admin,
  topic: string,
  brokers: readonly BrokerDescription[] | string,
  requestReports: RequestReports,
  query: Query = {},
): Promise<FoundDefaults> {
  const resource = { resourceType: 'TOPIC', resourceName: topic } as const;
  const described = await storedMinimum(admin, resource, query);
  const stored = described && succeeded(described);
  const unfenced = typeof brokers === 'string' ? [] : brokers.filter(({ fenced }) => !fenced);
  const unknown = unfenced.filter(({ minInsyncReplicas }) => (minInsyncReplicas?.value ?? null) === null);
  const reports = unknown.length === 0 ? [] : await requestReports(resource, unknown);
  const minimums = unfenced.map(
    ({ brokerId, minInsyncReplicas }): BrokerMinimum => [
      brokerId,
      minInsyncReplicas?.value ?? reportedMinimum(reports, brokerId),
    ],
  );
  const defaults = defaultMinimums(minimums, wholeNumberOf(stored?.value ?? '1'));
  if (stored !== undefined && isDynamic(stored)) return { defaults, warnings: [] };
  const problems =
    typeof brokers === 'string'
      ? [`${MIN_INSYNC_REPLICAS} of the brokers is not known: ${brokers}`]
      : unknownMinimumTexts(minimums);
  return { defaults, warnings: problems.map((problem) => `${problem}; ${defaults.highest} is assumed`) };
}

async function storedMinimum(
  admin: Admin,
  resource: ConfigResource,
  query: Query = {},
): Promise<ConfigDescription | Failure | undefined> {
  const resources = [{ ...resource, names: [MIN_INSYNC_REPLICAS] }];
  const reply = await admin.execute({ kind: 'DescribeConfigs', resources, ...query });
  const result = reply.resources[0]?.result;
  return result === undefined || isFailure(result) ? result : result.configs[0];
}

function reportedMinimum(reports: readonly ConfigReport[] | string, brokerId: number): number | string {
  if (typeof reports === 'string') return reports;
  const configs = reports.find((report) => report.brokerId === brokerId)?.resources[0];
  const value = configs?.find(({ name }) => name === MIN_INSYNC_REPLICAS)?.value;
  return value ? Number(value) : 'it did not report the value';
}
