/**
 * Decides by ACLs whether an operation is allowed, with Kafka's rules:
 *
 * 1. An ACL that denies wins over all that allow.
 * 2. Permission to read, write, delete or alter a resource includes describing it, and permission to alter its configs
 *    includes reading them. Denying one does not deny the other.
 * 3. What no ACL allows is denied.
 */
import type { ReadonlyAclIndex } from './acl-index.ts';
import { hostFits } from './host-pattern.ts';
import {
  type Acl,
  type AclOperation,
  type AclPermissionType,
  type AclResourceType,
  ALL_USERS,
} from './security-records.ts';

/** An operation that a client wants to do. */
export interface Attempt {
  /** For example `User:alice`. */
  readonly principal: string;
  /** The client's address. */
  readonly host: string;
  readonly operation: AclOperation;
  readonly resourceType: AclResourceType;
  readonly resourceName: string;
}

const IMPLY_DESCRIBE: readonly AclOperation[] = ['READ', 'WRITE', 'DELETE', 'ALTER'];

export function isAllowed(acls: ReadonlyAclIndex, attempt: Attempt): boolean {
  return verdictOn(acls, attempt) === 'ALLOW';
}

/** The decision of the ACLs, or null if none applies. */
export function verdictOn(acls: ReadonlyAclIndex, attempt: Attempt): AclPermissionType | null {
  const { resourceType, resourceName, principal } = attempt;
  let verdict: AclPermissionType | null = null;
  for (const who of namesOf(principal)) {
    for (const list of acls.about(resourceType, resourceName, who)) {
      for (const acl of list) {
        if (!appliesTo(acl, attempt)) continue;
        if (acl.permissionType === 'DENY') return 'DENY';
        verdict = 'ALLOW';
      }
    }
  }
  return verdict;
}

/** An ACL that denies the attempt, or null if there is none. */
export function denyingAcl(acls: ReadonlyAclIndex, attempt: Attempt): Acl | null {
  const { resourceType, resourceName, principal } = attempt;
  const candidates = namesOf(principal).flatMap((who) => acls.about(resourceType, resourceName, who).flat());
  return candidates.find((acl) => acl.permissionType === 'DENY' && appliesTo(acl, attempt)) ?? null;
}

/**
 * Whether an ACL allows, or denies, the operation on any resource of the type. Another ACL may decide otherwise there.
 */
export function hasAclForAnyResource(
  acls: ReadonlyAclIndex,
  attempt: Omit<Attempt, 'resourceName'>,
  permissionType: AclPermissionType,
): boolean {
  const matchesOperation = (acl: Acl): boolean =>
    acl.resourceType === attempt.resourceType && acl.permissionType === permissionType && appliesTo(acl, attempt);
  return namesOf(attempt.principal).some((who) => acls.of(who).some((list) => list.some(matchesOperation)));
}

function namesOf(principal: string): readonly string[] {
  return principal === ALL_USERS ? [ALL_USERS] : [principal, ALL_USERS];
}

/** Whether an ACL for this principal and resource also applies to this operation and host. */
export function appliesTo(
  { operation, permissionType, host }: Pick<Acl, 'operation' | 'permissionType' | 'host'>,
  attempt: Pick<Attempt, 'operation' | 'host'>,
): boolean {
  return covers(operation, permissionType === 'ALLOW', attempt.operation) && hostFits(host, attempt.host);
}

function covers(operation: AclOperation, allows: boolean, wanted: AclOperation): boolean {
  if (operation === 'ALL' || operation === wanted) return true;
  if (!allows) return false;
  return wanted === 'DESCRIBE'
    ? IMPLY_DESCRIBE.includes(operation)
    : wanted === 'DESCRIBE_CONFIGS' && operation === 'ALTER_CONFIGS';
}
