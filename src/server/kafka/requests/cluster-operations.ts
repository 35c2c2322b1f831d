/** The field `clusterAuthorizedOperations` of DescribeCluster, by which tools decide what they offer to their user. */
import { isFailure } from '../../../base/error.ts';
import { ACL_OPERATIONS, type AclOperation } from '../../../metadata/security/security-records.ts';
import type { RequestBody } from '../../../net/kafka/wire/apis.ts';
import { onCluster } from '../../../schema/commands/needs.ts';
import type { Caller } from '../../access/caller.ts';

const NOT_REPORTED = -(2 ** 31);
const ON_CLUSTER: readonly AclOperation[] = [
  'CREATE',
  'ALTER',
  'DESCRIBE',
  'CLUSTER_ACTION',
  'DESCRIBE_CONFIGS',
  'ALTER_CONFIGS',
  'IDEMPOTENT_WRITE',
];

/** One bit for each allowed operation. As in Kafka, a client that may not describe the cluster is shown none. */
export function clusterOperations(request: RequestBody<'DescribeCluster'>, caller: Caller | null): number {
  if (!request.includeClusterAuthorizedOperations || (caller !== null && isDecidedByRoles(caller))) return NOT_REPORTED;
  const allows = (operation: AclOperation): boolean => caller?.aclsAllow(onCluster(operation)) ?? true;
  if (!allows('DESCRIBE')) return 0;
  return ON_CLUSTER.filter(allows).reduce((bits, operation) => bits | (1 << ACL_OPERATIONS[operation]), 0);
}

/** Roles do not correspond to Kafka's operations. */
function isDecidedByRoles(caller: Caller): boolean {
  const client = caller.asClient();
  return !isFailure(client) && client.rules.kind === 'roles';
}
