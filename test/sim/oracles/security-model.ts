/**
 * ACLs, quotas and passwords as plain lists, with Kafka's rules applied by checking every entry. This is slow, but
 * shares nothing with the tables and indexes of the product.
 */
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { Acl, AclOperation, QuotaEntity } from '../../../src/metadata/security/security-records.ts';

export interface ListedAcl extends Acl {
  readonly id: string;
}
export interface ListedQuota {
  readonly entity: string;
  readonly key: string;
  readonly value: number;
}
export interface ListedPassword {
  readonly name: string;
  readonly mechanism: string;
  readonly iterations: number;
  /** All fields as text. */
  readonly text: string;
}

/** The entries that were valid from a certain time on. They never change: later states have their own lists. */
export interface SecurityLists {
  readonly sinceMs: number;
  readonly acls: readonly ListedAcl[];
  readonly quotas: readonly ListedQuota[];
  readonly passwords: readonly ListedPassword[];
}

export const NO_SECURITY: SecurityLists = { sinceMs: 0, acls: [], quotas: [], passwords: [] };

export const SECURITY_RECORDS = [
  'AccessControlEntry',
  'RemoveAccessControlEntry',
  'ClientQuota',
  'UserScramCredential',
  'RemoveUserScramCredential',
] as const;
export type SecurityRecord = Extract<MetadataRecord, { kind: (typeof SECURITY_RECORDS)[number] }>;

/** The lists after a record. Returns a string with the reason if the record is invalid. */
export function after(lists: SecurityLists, record: SecurityRecord): SecurityLists | string {
  const { acls, quotas, passwords } = lists;
  switch (record.kind) {
    case 'AccessControlEntry': {
      const { kind: _, ...acl } = record;
      const same = acls.find((other) => aclText(other) === aclText(acl));
      return same === undefined ? { ...lists, acls: [...acls, acl] } : `the ACL ${same.id} says what ${acl.id} says`;
    }
    case 'RemoveAccessControlEntry': {
      const left = acls.filter(({ id }) => id !== record.id);
      return left.length < acls.length ? { ...lists, acls: left } : `there is no ACL ${record.id} to remove`;
    }
    case 'ClientQuota': {
      const { key, value } = record;
      const entity = entityText(record.entity);
      const isOther = (quota: ListedQuota): boolean => quota.entity !== entity || quota.key !== key;
      const before = quotas.find((quota) => !isOther(quota))?.value ?? null;
      if (before === value) return `${key} of ${entity} is ${value} already`;
      const problem = value === null ? null : quotaProblem(record.entity, key, value);
      if (problem !== null) return problem;
      const left = quotas.filter(isOther);
      return { ...lists, quotas: value === null ? left : [...left, { entity, key, value }] };
    }
    case 'UserScramCredential':
    case 'RemoveUserScramCredential': {
      const { name, mechanism } = record;
      const left = passwords.filter((other) => other.name !== name || other.mechanism !== mechanism);
      if (record.kind === 'RemoveUserScramCredential')
        return left.length < passwords.length
          ? { ...lists, passwords: left }
          : `${name} has no password for ${mechanism} to lose`;
      const { iterations } = record;
      if (!isSoundNumberOfIterations(iterations)) return `${name} has a password of ${iterations} iterations`;
      const { kind: _, ...credential } = record;
      return { ...lists, passwords: [...left, { name, mechanism, iterations, text: passwordText(credential) }] };
    }
  }
}

export function aclText(acl: Acl): string {
  const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = acl;
  return [resourceType, resourceName, patternType, principal, host, operation, permissionType].join(' | ');
}

/** The same text for any order of the parts. */
export function entityText(entity: QuotaEntity): string {
  return entity
    .map(({ type, name }) => `${type} ${name === null ? '(default)' : `'${name}'`}`)
    .sort()
    .join(', ');
}

export function passwordText(credential: object): string {
  return JSON.stringify(Object.entries(credential).sort(([a], [b]) => (a < b ? -1 : 1)));
}

export function isSoundNumberOfIterations(iterations: number): boolean {
  return iterations >= 4096 && iterations <= 16384;
}

const WHOLE = ['producer_byte_rate', 'consumer_byte_rate', 'connection_creation_rate'];
const OF_CLIENTS = ['producer_byte_rate', 'consumer_byte_rate', 'request_percentage', 'controller_mutation_rate'];

/** Why the quota is invalid; null: it is valid. */
export function quotaProblem(entity: QuotaEntity, key: string, value: number | null): string | null {
  const types = entity.map(({ type }) => type);
  const what = `${key} of ${entityText(entity)}`;
  if (types.length === 0 || new Set(types).size < types.length) return `${what}: it is nobody's`;
  if (types.includes('ip') && types.length > 1) return `${what}: addresses have quotas of their own`;
  // Removing a quota that does not exist is allowed.
  if (value === null) return null;
  if (!(types.includes('ip') ? ['connection_creation_rate'] : OF_CLIENTS).includes(key))
    return `${what}: no such limit`;
  if (!(value > 0 && value < Number.POSITIVE_INFINITY)) return `${what}: ${value} is no limit`;
  return WHOLE.includes(key) && !Number.isInteger(value) ? `${what}: ${value} is no whole number` : null;
}

/** An operation that a principal wants to perform on a topic. */
export interface AccessRequest {
  readonly principal: string;
  readonly host: string;
  readonly operation: AclOperation;
  readonly topic: string;
}

/** DENY takes precedence. Without a matching ALLOW, the operation is not allowed. */
export function allows(acls: readonly Acl[], request: AccessRequest): boolean {
  const about = acls.filter((acl) => isAbout(acl, request));
  if (about.some(({ permissionType }) => permissionType === 'DENY')) return false;
  return about.length > 0;
}

const SHOWS: Readonly<Record<string, readonly AclOperation[]>> = {
  DESCRIBE: ['READ', 'WRITE', 'DELETE', 'ALTER'],
  DESCRIBE_CONFIGS: ['ALTER_CONFIGS'],
};

function isAbout(acl: Acl, { principal, host, operation, topic }: AccessRequest): boolean {
  return appliesTo(acl, topic) && matches(acl, principal, host, operation);
}

/** Whether an ACL is for this client and operation, whatever its resource. */
export function matches(acl: Acl, principal: string, host: string, operation: AclOperation): boolean {
  if (acl.principal !== principal && acl.principal !== 'User:*') return false;
  if (!hostMeans(acl.host, host)) return false;
  if (acl.operation === 'ALL' || acl.operation === operation) return true;
  // Rights to read or change something include the right to describe it.
  return acl.permissionType === 'ALLOW' && (SHOWS[operation] ?? []).includes(acl.operation);
}

/** Whether an ACL applies to a topic with this name. */
export function appliesTo(acl: Acl, topic: string): boolean {
  return coversName(acl, 'TOPIC', topic);
}

export function coversName({ resourceType, resourceName, patternType }: Acl, type: string, name: string): boolean {
  if (resourceType !== type) return false;
  if (patternType === 'PREFIXED') return name.indexOf(resourceName) === 0;
  return resourceName === '*' || resourceName === name;
}

/** Ranges in the simulator end at a dot: `10.1.0.0/16`. */
function hostMeans(pattern: string, host: string): boolean {
  if (pattern === '*' || pattern === host) return true;
  const [address = '', bits] = pattern.split('/');
  if (bits === undefined) return false;
  const whole = Number(bits) / 8;
  return address.split('.').slice(0, whole).join('.') === host.split('.').slice(0, whole).join('.');
}
