/** The operations that the command line adds ACLs for. As on Kafka, a controller stores any other one too. */
import type { Acl, AclOperation, AclResourceType } from './security-records.ts';

/** The operations on each type of resource. ALL exists for every type. */
export const OPERATIONS_OF: Readonly<Record<AclResourceType, readonly AclOperation[]>> = {
  TOPIC: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ALTER', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS'],
  GROUP: ['READ', 'DESCRIBE', 'DELETE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS'],
  CLUSTER: ['CREATE', 'CLUSTER_ACTION', 'DESCRIBE', 'ALTER', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'IDEMPOTENT_WRITE'],
  TRANSACTIONAL_ID: ['DESCRIBE', 'WRITE', 'TWO_PHASE_COMMIT'],
  DELEGATION_TOKEN: ['DESCRIBE'],
  USER: ['CREATE_TOKENS', 'DESCRIBE_TOKENS'],
};

export function hasUsualOperation({ resourceType, operation }: Pick<Acl, 'resourceType' | 'operation'>): boolean {
  return operation === 'ALL' || OPERATIONS_OF[resourceType].includes(operation);
}
