/** The replicas that are still assigned to a broker, for the command that unregisters it. */
import { isFailure } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import { orWhy } from '../../client/health/survey.ts';
import { nameOf } from '../topics/described-partitions.ts';

/** Maximum number of partitions that a sentence names. */
const MAX_NAMES = 10;

export interface HostedReplicas {
  /** As `topic-partition`. */
  readonly replicas: readonly string[];
  /** Those of which no other broker is known to have every committed record. */
  readonly lastInSync: readonly string[];
}

/** A text: why the topics cannot be described. A broker must be removable even then. */
export function hostedReplicas(admin: Admin, brokerId: number): Promise<HostedReplicas | string> {
  return orWhy(async () => {
    const { topics } = await admin.execute({ kind: 'DescribeTopics', topics: null });
    const hosted = topics.flatMap((topic) =>
      isFailure(topic)
        ? []
        : topic.partitions.flatMap((one) => (one.replicas.includes(brokerId) ? [{ ...one, topic: topic.name }] : [])),
    );
    const last = hosted.filter(({ isr, elr }) => [...isr, ...elr].every((id) => id === brokerId));
    return { replicas: hosted.map(nameOf), lastInSync: last.map(nameOf) };
  });
}

/** What unregistering the broker means for its replicas; empty if it has none. */
export function hostedLines(brokerId: number, hosted: HostedReplicas | string): readonly string[] {
  if (typeof hosted === 'string') return [`it is not known whether broker ${brokerId} still has replicas: ${hosted}`];
  const { replicas, lastInSync } = hosted;
  if (replicas.length === 0) return [];
  return [
    `broker ${brokerId} still has ${replicas.length} replica(s): ${listed(replicas)}`,
    `they stay assigned to it, and out of sync, until you move them with quorate brokers decommission ${brokerId}`,
    ...(lastInSync.length === 0
      ? []
      : [
          `${lastInSync.length} partition(s) have no other replica in sync, and are offline without it: ${listed(lastInSync)}`,
        ]),
  ];
}

function listed(names: readonly string[]): string {
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
  return `${names.slice(0, MAX_NAMES).join(', ')}${more}`;
}
