/** The replicas that are still assigned to a broker, which matter when it is unregistered. */

import type { Admin } from '../admin.ts';
import { orWhy } from '../health/survey.ts';
import { allTopics } from './all-topics.ts';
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
    const hosted = { replicas: [] as string[], lastInSync: [] as string[] };
    for await (const { name: topic, partitions } of allTopics(admin, { brokerId })) {
      for (const { partition, isr, elr } of partitions) {
        const name = nameOf({ topic, partition });
        hosted.replicas.push(name);
        if ([...isr, ...elr].every((id) => id === brokerId)) hosted.lastInSync.push(name);
      }
    }
    return hosted;
  });
}
