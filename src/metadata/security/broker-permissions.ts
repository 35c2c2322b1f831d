/** What a node with only a Kafka broker needs if it is no super user. docs/security.md has the same table. */
import { ACL_WILDCARD, type Acl, CLUSTER_RESOURCE } from './security-records.ts';

export type Permission = Pick<Acl, 'resourceType' | 'resourceName' | 'operation'>;

const CLUSTER = { resourceType: 'CLUSTER', resourceName: CLUSTER_RESOURCE } as const;

export const BROKER_PERMISSIONS: readonly Permission[] = [
  // The broker registers, follows the metadata, replicates and forwards requests. Its node sends reports.
  { ...CLUSTER, operation: 'CLUSTER_ACTION' },
  // The node watches the broker's registration, and compares its copy of the metadata with the quorum's.
  { ...CLUSTER, operation: 'DESCRIBE' },
  // After a failed start, the node corrects the stored configs in the broker's snapshot.
  { ...CLUSTER, operation: 'DESCRIBE_CONFIGS' },
  // A follower that is behind the start of the leader's log sends ListOffsets, for which ClusterAction does not count.
  { resourceType: 'TOPIC', resourceName: ACL_WILDCARD, operation: 'DESCRIBE' },
  // The broker creates the topics of its coordinators in its own name.
  { resourceType: 'TOPIC', resourceName: '__consumer_offsets', operation: 'CREATE' },
  { resourceType: 'TOPIC', resourceName: '__transaction_state', operation: 'CREATE' },
  { resourceType: 'TOPIC', resourceName: '__share_group_state', operation: 'CREATE' },
];
