import { isFailure } from '../../src/base/error.ts';
import { AdminClient } from '../../src/client/admin-client.ts';
import type { PartitionDescription } from '../../src/schema/commands/commands.ts';
import { until } from './until.ts';

/** Waits until the condition holds for all partitions of a topic. Polling with a command would keep a core busy. */
export async function untilPartitions(
  bootstrap: readonly string[],
  name: string,
  condition: (partition: PartitionDescription) => boolean,
  what: string,
): Promise<void> {
  const admin = AdminClient.connect({ bootstrap });
  try {
    await until(async () => {
      const { topics } = await admin.execute({ kind: 'DescribeTopics', topics: [{ name }] });
      return topics.some((topic) => !isFailure(topic) && topic.partitions.every(condition));
    }, what);
  } finally {
    await admin.close();
  }
}
