/** Finds the operators who see no topic, for the check before an upgrade from 0.9.0, where they saw all. */
import { appliesTo } from './authorize.ts';
import { type Acl, type AclOperation, type AclResourceType, ALL_USERS } from './security-records.ts';

/** The principals that an ACL allows to alter the cluster, and none to describe a topic. */
export function operatorsWithoutTopics(acls: Iterable<Acl>, superUsers: readonly string[]): readonly string[] {
  const allowing = [...acls].filter(({ permissionType }) => permissionType === 'ALLOW');
  const holdersOf = (operation: AclOperation, type: AclResourceType): ReadonlySet<string> =>
    new Set(
      allowing
        .filter((acl) => acl.resourceType === type && appliesTo({ ...acl, host: '*' }, { operation, host: '' }))
        .map(({ principal }) => principal),
    );
  const readers = holdersOf('DESCRIBE', 'TOPIC');
  if (readers.has(ALL_USERS)) return [];
  return [...holdersOf('ALTER', 'CLUSTER').difference(readers).difference(new Set(superUsers))].sort();
}
