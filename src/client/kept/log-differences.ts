/** Compares what the brokers serve of a restored topic with what was kept. */
import { isFailure } from '../../base/error.ts';
import type { ServedLog } from '../../brokers/served-logs.ts';
import type { RestoredPartition, UncheckedTopic } from '../../schema/commands/kept-topics.ts';
import type { Admin } from '../admin.ts';
import type { LogRequests } from '../broker-requests.ts';

/**
 * Each difference is a clause. It asks every replica in the ISR, because any of them may lead next. A text: why the
 * brokers cannot be asked.
 */
export async function logDifferences(
  { admin, logs }: { readonly admin: Pick<Admin, 'execute'>; readonly logs: LogRequests },
  { topicId, partitions }: UncheckedTopic,
): Promise<readonly string[] | string> {
  const [topic] = (await admin.execute({ kind: 'DescribeTopics', topics: [{ topicId }] })).topics;
  if (topic === undefined || isFailure(topic)) return ['the topic does not exist any more'];
  const offline = topic.partitions.filter(({ leader }) => leader < 0);
  const replicas = partitions.flatMap((expected) => {
    const { partition } = expected;
    return (topic.partitions[partition]?.isr ?? []).map((brokerId) => ({ brokerId, partition, expected }));
  });
  const served = await logs({ topic: topic.name, replicas });
  if (typeof served === 'string') return served;
  const ofReplicas = replicas.flatMap(({ brokerId, partition, expected }, at) => {
    const difference = differenceOf(expected, served[at] ?? 'the broker has not responded');
    return difference === null ? [] : `partition ${partition} on broker ${brokerId} ${difference}`;
  });
  return [...offline.map(({ partition }) => `partition ${partition} has no leader`), ...ofReplicas];
}

function differenceOf(expected: RestoredPartition, served: ServedLog | string): string | null {
  if (typeof served === 'string') return `cannot be read: ${served}`;
  const { startOffset, endOffset, lastEpoch, isExpiring } = expected;
  if (served.endOffset < endOffset) return `ends at offset ${served.endOffset}, not at ${endOffset}`;
  if (isExpiring && served.startOffset > startOffset) return null;
  if (served.startOffset !== startOffset) return `starts at offset ${served.startOffset}, not at ${startOffset}`;
  // Producers may have filled an empty log beyond the old end.
  return startOffset < endOffset && served.startEpoch > lastEpoch ? 'has new messages in place of the old ones' : null;
}
