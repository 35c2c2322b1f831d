/** ACLs, quotas, credentials and delegation tokens, as the log contains them. Names and numbers are Kafka's. */
import type { RecordOf } from '../records.ts';

/** Kafka's numbers for the types of resources. */
export const ACL_RESOURCE_TYPES = {
  TOPIC: 2,
  GROUP: 3,
  CLUSTER: 4,
  TRANSACTIONAL_ID: 5,
  DELEGATION_TOKEN: 6,
  USER: 7,
} as const;
export type AclResourceType = keyof typeof ACL_RESOURCE_TYPES;

/** Kafka's numbers: an exact name, or all names with a prefix. */
export const ACL_PATTERN_TYPES = { LITERAL: 3, PREFIXED: 4 } as const;
export type AclPatternType = keyof typeof ACL_PATTERN_TYPES;

/** Kafka's numbers for the operations on a resource. */
export const ACL_OPERATIONS = {
  ALL: 2,
  READ: 3,
  WRITE: 4,
  CREATE: 5,
  DELETE: 6,
  ALTER: 7,
  DESCRIBE: 8,
  CLUSTER_ACTION: 9,
  DESCRIBE_CONFIGS: 10,
  ALTER_CONFIGS: 11,
  IDEMPOTENT_WRITE: 12,
  CREATE_TOKENS: 13,
  DESCRIBE_TOKENS: 14,
  TWO_PHASE_COMMIT: 15,
} as const;
export type AclOperation = keyof typeof ACL_OPERATIONS;

/** Kafka's numbers for the permission types. */
export const ACL_PERMISSION_TYPES = { DENY: 2, ALLOW: 3 } as const;
export type AclPermissionType = keyof typeof ACL_PERMISSION_TYPES;

/** As the literal name of a resource: all resources of its type. As a host: all hosts. */
export const ACL_WILDCARD = '*';
/** The principal that includes all users. */
export const EVERYBODY = 'User:*';
/** The only resource of type CLUSTER. */
export const CLUSTER_RESOURCE = 'kafka-cluster';

/** Allows or denies an operation. */
export type Acl = Omit<RecordOf<'AccessControlEntry'>, 'kind' | 'id'>;

/** What identifies a client: its user, its client id, both, or its address. */
export const QUOTA_ENTITY_TYPES = ['user', 'client-id', 'ip'] as const;
export type QuotaEntityType = (typeof QUOTA_ENTITY_TYPES)[number];

export type QuotaEntity = RecordOf<'ClientQuota'>['entity'];

/** Kafka's numbers for the mechanisms with which users prove that they know their passwords. */
export const SCRAM_MECHANISMS = { 'SCRAM-SHA-256': 1, 'SCRAM-SHA-512': 2 } as const;
export type ScramMechanism = keyof typeof SCRAM_MECHANISMS;

/** The data to check a password. The three byte arrays are secrets, because they allow guessing passwords offline. */
export type ScramCredential = Omit<RecordOf<'UserScramCredential'>, 'kind'>;

/**
 * A token with which a client can act as its owner until it expires. Its secret is an HMAC of its id, with a key that brokers
 * and controllers have in their configuration. No record contains it.
 */
export type DelegationToken = Omit<RecordOf<'DelegationToken'>, 'kind'>;
