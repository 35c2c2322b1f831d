/** Has a Kafka broker move replicas between its log directories. */
import { ERROR_NUMBERS } from '../base/error.ts';
import type { DirectoryOrder, OrdersReport } from '../planner/broker-space.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { byTopic } from './by-topic.ts';
import { errorNameOf } from './core/error-name.ts';
import { diskReport } from './size-reader.ts';

/** The broker does not have the replica yet. It remembers the directory, and will create the replica there. */
const REPLICA_NOT_AVAILABLE = 9;

/** For the one broker of the login. It responds when the copies have begun, so the report shows them. */
export async function orderDirectories(
  { first: broker }: BrokerConnections,
  orders: readonly DirectoryOrder[],
): Promise<OrdersReport> {
  const dirs = [...new Set(orders.map(({ path }) => path))].map((path) => ({
    path,
    topics: byTopic(orders.filter((order) => order.path === path)).map(([{ topic: name }, all]) => ({
      name,
      partitions: all.map(({ partition }) => partition),
    })),
  }));
  const { results } = await broker.request('AlterReplicaLogDirs', { dirs });
  const rejections = new Map<string, string>();
  for (const { topicName, partitions } of results) {
    for (const { partitionIndex, errorCode } of partitions)
      if (errorCode !== ERROR_NUMBERS.NONE && errorCode !== REPLICA_NOT_AVAILABLE)
        rejections.set(`${topicName}-${partitionIndex}`, errorNameOf(errorCode));
  }
  return { ...(await diskReport(broker, null)), rejections };
}
