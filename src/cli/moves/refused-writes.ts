/**
 * Finds the topics that refuse writes during a job. A broker caps min.insync.replicas at the number of replicas. A move
 * adds a replica that is not in sync yet, and so can raise the cap above what the partition has in sync.
 */
import { isFailure } from '../../base/error.ts';
import { NO_LEADER } from '../../metadata/records.ts';
import type { PartitionMove } from '../../schema/commands/commands.ts';
import { MIN_INSYNC_REPLICAS } from '../../server/brokers/min-insync-replicas.ts';
import type { CliIo } from '../cli-io.ts';
import type { Admin } from '../connection/admin.ts';
import type { BrokerQueryOptions } from '../connection/broker-queries.ts';
import { findMinIsr } from '../topics/min-isr.ts';

const MAX_NAMES = 10;

export async function refusedWritesNotes(
  io: CliIo,
  admin: Admin,
  options: BrokerQueryOptions,
  moves: readonly PartitionMove[],
): Promise<readonly string[]> {
  const fewestReplicas = new Map<string, number>();
  for (const { topic, from, to } of moves) {
    if (to.some((id) => !from.includes(id)))
      fewestReplicas.set(topic, Math.min(from.length, fewestReplicas.get(topic) ?? from.length));
  }
  if (fewestReplicas.size === 0) return [];
  const { resources } = await admin.execute({
    kind: 'DescribeConfigs',
    resources: [...fewestReplicas.keys()].map((resourceName) => ({
      resourceType: 'TOPIC',
      resourceName,
      names: [MIN_INSYNC_REPLICAS],
    })),
  });
  // The user may lack the right to see a topic's settings, and may move it all the same.
  const topics = resources.flatMap(({ resourceName, result }) => {
    if (isFailure(result)) return [];
    const own = result.configs.filter(({ source }) => source === 'DYNAMIC_TOPIC_CONFIG');
    return [{ name: resourceName, configs: own.map(({ name, value }) => ({ name, value: `${value}` })) }];
  });
  const minIsrOf = await findMinIsr(io, admin, options, topics);
  const names = topics
    .filter((topic) => (fewestReplicas.get(topic.name) ?? 0) < minIsrOf(topic, NO_LEADER))
    .map(({ name }) => name);
  if (names.length === 0) return [];
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
  return [
    `topic ${names.slice(0, MAX_NAMES).join(', ')}${more} has fewer replicas than ${MIN_INSYNC_REPLICAS}, so a partition refuses writes with acks=all while it is copied`,
  ];
}
