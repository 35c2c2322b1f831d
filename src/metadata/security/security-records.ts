/** ACLs, quotas, credentials and delegation tokens, as the log contains them. Names and numbers are Kafka's. */

/** The types of resources that ACLs protect. */
export type AclResourceType = 'TOPIC' | 'GROUP' | 'CLUSTER' | 'TRANSACTIONAL_ID' | 'DELEGATION_TOKEN' | 'USER';

/** Kafka's numbers for the types of resources. */
export const ACL_RESOURCE_TYPES = {
  TOPIC: 2,
  GROUP: 3,
  CLUSTER: 4,
  TRANSACTIONAL_ID: 5,
  DELEGATION_TOKEN: 6,
  USER: 7,
} as const satisfies Record<AclResourceType, number>;

/** LITERAL: the resource with this name. PREFIXED: all resources whose names begin with it. */
export type AclPatternType = 'LITERAL' | 'PREFIXED';

/** Kafka's numbers: an exact name, or all names with a prefix. */
export const ACL_PATTERN_TYPES = {
  /** Exactly this name; "*" is every resource of the type. */
  LITERAL: 3,
  /** All names with this prefix. */
  PREFIXED: 4,
} as const satisfies Record<AclPatternType, number>;

/** The operations that ACLs allow or deny. */
export type AclOperation =
  | 'ALL'
  | 'READ'
  | 'WRITE'
  | 'CREATE'
  | 'DELETE'
  | 'ALTER'
  | 'DESCRIBE'
  | 'CLUSTER_ACTION'
  | 'DESCRIBE_CONFIGS'
  | 'ALTER_CONFIGS'
  | 'IDEMPOTENT_WRITE'
  | 'CREATE_TOKENS'
  | 'DESCRIBE_TOKENS'
  | 'TWO_PHASE_COMMIT';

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
} as const satisfies Record<AclOperation, number>;

/** If both apply to an operation, DENY wins. */
export type AclPermissionType = 'DENY' | 'ALLOW';

/** Kafka's numbers for the permission types. */
export const ACL_PERMISSION_TYPES = { DENY: 2, ALLOW: 3 } as const satisfies Record<AclPermissionType, number>;

/** As the literal name of a resource: all resources of its type. As a host: all hosts. */
export const ACL_WILDCARD = '*';
/** The principal that includes all users. */
export const ALL_USERS = 'User:*';
/** The only resource of type CLUSTER. */
export const CLUSTER_RESOURCE = 'kafka-cluster';

/** Allows or denies an operation on resources, for a principal and a host. */
export interface Acl {
  readonly resourceType: AclResourceType;
  /** With LITERAL, `*` means every resource of the type. The only CLUSTER is called `kafka-cluster`. */
  readonly resourceName: string;
  readonly patternType: AclPatternType;
  /** For example `User:alice`; `User:*` means all users. */
  readonly principal: string;
  /** The client's address, a range of addresses, or `*`. */
  readonly host: string;
  readonly operation: AclOperation;
  readonly permissionType: AclPermissionType;
}

/** What identifies a client: its user, its client id, both, or its address. */
export type QuotaEntityType = 'user' | 'client-id' | 'ip';
export const QUOTA_ENTITY_TYPES: readonly QuotaEntityType[] = ['user', 'client-id', 'ip'];

/** The clients to which a quota applies, for example `[{ type: 'user', name: 'alice' }]`. */
export type QuotaEntity = readonly QuotaEntityPart[];

/** The user, the client id or the address in a {@link QuotaEntity}. */
export interface QuotaEntityPart {
  readonly type: QuotaEntityType;
  /** null: all clients without a quota of their own. */
  readonly name: string | null;
}

/** The mechanisms for which the cluster stores passwords. */
export type ScramMechanism = 'SCRAM-SHA-256' | 'SCRAM-SHA-512';

/** Kafka's numbers for the mechanisms with which users prove that they know their passwords. */
export const SCRAM_MECHANISMS = { 'SCRAM-SHA-256': 1, 'SCRAM-SHA-512': 2 } as const satisfies Record<
  ScramMechanism,
  number
>;

/**
 * The data to check a password, as in RFC 5802. The three byte arrays are secrets, because they allow guessing
 * passwords offline.
 */
export interface ScramCredential {
  /** The user's name, without `User:`. */
  readonly name: string;
  readonly mechanism: ScramMechanism;
  readonly salt: Uint8Array;
  /** StoredKey of RFC 5802. */
  readonly storedKey: Uint8Array;
  /** ServerKey of RFC 5802. */
  readonly serverKey: Uint8Array;
  /** The number of iterations with which the keys were derived from the password. */
  readonly iterations: number;
}

/**
 * A token with which a client can act as its owner until it expires. Its secret is an HMAC of its id, with a key that
 * brokers and controllers have in their configuration. No record contains it.
 */
export interface DelegationToken {
  readonly tokenId: string;
  /** A principal, for example `User:alice`. */
  readonly owner: string;
  /** The principal that requested the token. */
  readonly requester: string;
  /** The principals that may renew it, besides its owner. */
  readonly renewers: readonly string[];
  /** When the token was created, in milliseconds since 1970. */
  readonly issueTimestampMs: number;
  /** When the token expires, unless it is renewed. */
  readonly expiryTimestampMs: number;
  /** When the token expires, even if it is renewed. */
  readonly maxTimestampMs: number;
}

/** A text that is the same for two ACLs exactly if their content is. */
export function aclKey(acl: Acl): string {
  const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = acl;
  return JSON.stringify([resourceType, resourceName, patternType, principal, host, operation, permissionType]);
}
