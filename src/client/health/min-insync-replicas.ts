/**
 * Finds the min.insync.replicas that each Kafka broker uses. It may come from the broker's own file, which controllers
 * cannot read.
 */
import { isFailure } from '../../base/error.ts';
import type { ConfigReport } from '../../brokers/config-reader.ts';
import { isDynamic } from '../../brokers/effective-configs.ts';
import type { BrokerDescription, ConfigResource } from '../../schema/commands/commands.ts';
import type { HealthAdmin } from './health-admin.ts';
import type { BrokerMinimum } from './stop-verdict.ts';

export const MIN_INSYNC_REPLICAS = 'min.insync.replicas';
/** Each broker describes only itself, and only a limited number of queries may run at a time. */
const MAX_PARALLEL_QUERIES = 10;

/** Requests the configs of a resource from its broker. A text says why that failed. */
type RequestReports = (
  resource: ConfigResource,
  broker: BrokerDescription,
) => Promise<readonly ConfigReport[] | string>;

export async function findMinimums(
  admin: Pick<HealthAdmin, 'execute'>,
  brokers: readonly BrokerDescription[],
  requestReports: RequestReports,
): Promise<readonly BrokerMinimum[]> {
  const minimumOf = async (broker: BrokerDescription): Promise<BrokerMinimum> => {
    const { brokerId } = broker;
    const resource = { resourceType: 'BROKER', resourceName: String(brokerId) } as const;
    const reply = await admin.execute({
      kind: 'DescribeConfigs',
      resources: [{ ...resource, names: [MIN_INSYNC_REPLICAS] }],
    });
    const stored = reply.resources.flatMap(({ result }) => (isFailure(result) ? [] : result.configs))[0];
    // A value that is set in the cluster overrides the broker's file, and the broker may not have applied it yet.
    if (stored !== undefined && isDynamic(stored)) return [brokerId, Number(stored.value)];
    const reports = await requestReports(resource, broker);
    if (typeof reports === 'string') return [brokerId, reports];
    const reported = reports[0]?.resources[0]?.find(({ name }) => name === MIN_INSYNC_REPLICAS);
    return [brokerId, reported?.value ? Number(reported.value) : 'the response did not contain it'];
  };
  const minimums: BrokerMinimum[] = [];
  for (let from = 0; from < brokers.length; from += MAX_PARALLEL_QUERIES)
    minimums.push(...(await Promise.all(brokers.slice(from, from + MAX_PARALLEL_QUERIES).map(minimumOf))));
  return minimums;
}
