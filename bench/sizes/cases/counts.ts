/** How many items a complete result has. */
import type { Page } from '../../../src/server/console/api.ts';
import type { CopiedPartition } from '../cluster/metadata-copy.ts';
import type { SizedCluster } from '../cluster/sized-cluster.ts';
import { VISIBLE_PREFIX } from '../shapes.ts';

export const one = (): number => 1;
export const topicCount = ({ copy }: SizedCluster): number => copy.topics.size;
export const partitionCount = ({ copy }: SizedCluster): number => copy.partitionCount;
export const brokerCount = ({ brokers }: SizedCluster): number => brokers.all.length;
export const aclCount = ({ content }: SizedCluster): number => content.acls.length;
export const userCount = ({ content }: SizedCluster): number => content.users.length;
export const replicaCount = (cluster: SizedCluster): number => replicasOfBroker(cluster).length;

export function visibleTopicCount({ content }: SizedCluster): number {
  return content.topics.filter(({ name }) => name.startsWith(VISIBLE_PREFIX)).length;
}

export function replicasOfBroker({ copy, broker }: SizedCluster): readonly CopiedPartition[] {
  return copy.partitionsWhere(({ replicas }) => replicas.includes(broker.id));
}

export function totalOf({ total }: Page<unknown>): number {
  return total;
}
