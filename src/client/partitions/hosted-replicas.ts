/** The replicas that are still assigned to a broker, which matter when it is unregistered. */

import { isFailure } from '../../base/error.ts';
import type { Admin } from '../admin.ts';
import { orWhy } from '../health/survey.ts';
import { allTopicsOf } from './all-topics.ts';
import { nameOf } from './described-partitions.ts';

export interface HostedReplicas {
  /** As `topic-partition`. */
  readonly replicas: readonly string[];
  /** Those of which no other broker is known to have every committed record. */
  readonly lastInSync: readonly string[];
}

/** A text: why the topics cannot be described. A broker must be removable even then. */
export function hostedReplicas(admin: Admin, brokerId: number): Promise<HostedReplicas | string> {
  return orWhy(async () => {
    const topics = allTopicsOf(await admin.execute({ kind: 'DescribeTopics', topics: null }));
    const hosted = topics.flatMap((topic) =>
      isFailure(topic)
        ? []
        : topic.partitions.flatMap((one) => (one.replicas.includes(brokerId) ? [{ ...one, topic: topic.name }] : [])),
    );
    const last = hosted.filter(({ isr, elr }) => [...isr, ...elr].every((id) => id === brokerId));
    return { replicas: hosted.map(nameOf), lastInSync: last.map(nameOf) };
  });
}
