/** A denied action, with the facts that Kafka's authorizer logs. The event also reaches `kafka-authorizer.log`. */
import type { Log } from '../../base/log.ts';
import type { ReadonlyAclIndex } from '../../metadata/security/acl-index.ts';
import { type Attempt, denyingAcl } from '../../metadata/security/authorize.ts';

export interface Denial extends Attempt {
  /** Kafka's name of the request, such as `CreatePartitions`, or else the kind of the command. */
  readonly request: string;
  /** The result of {@link aclRule}, or the class of a plug-in. */
  readonly rule: string;
  /** How often the request names the resource. Default: 1. */
  readonly count?: number;
}

/** In the order of Kafka's class StandardAcl. */
const ACL_FIELDS = [
  'resourceType',
  'resourceName',
  'patternType',
  'principal',
  'host',
  'operation',
  'permissionType',
] as const;

/** Call this for each denied action that a client has requested, but not for what a list leaves out. */
export function logDenial(log: Log, denial: Denial): void {
  const { principal, host, operation, resourceType, resourceName, request, rule, count = 1 } = denial;
  log('debug', 'access-denied', { principal, host, operation, resourceType, resourceName, request, rule, count });
}

/** Why the ACLs deny an attempt, in Kafka's words. */
export function aclRule(acls: ReadonlyAclIndex, attempt: Attempt): string {
  const acl = denyingAcl(acls, attempt);
  if (acl === null) return 'DefaultDeny';
  return `MatchingAcl(acl=StandardAcl[${ACL_FIELDS.map((field) => `${field}=${acl[field]}`).join(', ')}])`;
}
