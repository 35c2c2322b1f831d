/**
 * The oracle's own model of ACLs: Kafka's rules, applied to a plain list by looking at every entry. It shares no code
 * with the product.
 */
import type { Acl, AclOperation, AclResourceType } from '../../../src/metadata/security/security-records.ts';
import { coversName, matches } from '../oracles/security-model.ts';
import type { User } from './users.ts';

export interface Right {
  readonly operation: AclOperation;
  readonly resourceType: AclResourceType;
  readonly resourceName: string;
  /** If no ACL on the resource applies to the client, the same operation on the cluster is enough. */
  readonly orOnCluster?: true;
}

export interface Rules {
  readonly acls: readonly Acl[];
  /** allow.everyone.if.no.acl.found */
  readonly allowsEveryone: boolean;
}

const OF_MEMBERS: readonly AclOperation[] = ['CLUSTER_ACTION', 'DESCRIBE', 'DESCRIBE_CONFIGS'];

export function cluster(operation: AclOperation): Right {
  return { operation, resourceType: 'CLUSTER', resourceName: 'kafka-cluster' };
}

export function topic(operation: AclOperation, resourceName: string): Right {
  return { operation, resourceType: 'TOPIC', resourceName };
}

export function topicOrCluster(operation: AclOperation, resourceName: string): Right {
  return { ...topic(operation, resourceName), orOnCluster: true };
}

export function has(rules: Rules, user: User, right: Right): boolean {
  const isOfMember = OF_MEMBERS.includes(right.operation);
  // No plan denies ClusterAction to a controller, which would end its membership.
  if (user.isSuper || (user.role === 'controller' && isOfMember)) return true;
  const onResource = rules.acls.filter((acl) => coversName(acl, right.resourceType, right.resourceName));
  const own = onResource.filter((acl) => matches(acl, user.name, user.host, right.operation));
  if (own.length > 0) return own.every(({ permissionType }) => permissionType === 'ALLOW');
  if (user.role === 'broker' && isOfMember) return true;
  if (rules.allowsEveryone && onResource.length === 0) return true;
  return right.orOnCluster === true && has(rules, user, cluster(right.operation));
}

/** Whether an ACL denies it, which is more than that none allows it. */
export function isDeniedByAcl(rules: Rules, user: User, right: Right): boolean {
  const denials = rules.acls.filter(({ permissionType }) => permissionType === 'DENY');
  return denials.some(
    (acl) =>
      coversName(acl, right.resourceType, right.resourceName) && matches(acl, user.name, user.host, right.operation),
  );
}

export function rightText({ operation, resourceType, resourceName }: Right): string {
  return `${operation} on ${resourceType} ${resourceName}`;
}
