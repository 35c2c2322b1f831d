/** Converts the flags of Kafka's ACL tool into ACLs or filters. */

import { usageError } from '../../base/common-errors.ts';
import { hasUsualOperation, OPERATIONS_OF } from '../../metadata/security/acl-operations.ts';
import { BROKER_PERMISSIONS } from '../../metadata/security/broker-permissions.ts';
import {
  ACL_OPERATIONS,
  ACL_WILDCARD,
  type Acl,
  type AclOperation,
  type AclPatternType,
  type AclResourceType,
  CLUSTER_RESOURCE,
} from '../../metadata/security/security-records.ts';
import type { AclFilter } from '../../schema/commands/commands.ts';
import type { OptionsOf } from '../command.ts';
import { gather, option } from '../options.ts';

/** `match` and `any` are only for filters. */
const PATTERN_CHOICES = ['literal', 'prefixed', 'match', 'any'] as const;

export const RESOURCE = [
  option('--topic <name>', "a topic, or '*' for all topics; repeat an option to name several resources", gather),
  option('--group <name>', 'a consumer group', gather),
  option('--cluster', 'the cluster itself'),
  option('--transactional-id <id>', 'a transactional id', gather),
  option('--delegation-token <id>', 'a delegation token', gather),
  option('--user-principal <User:name>', 'a user whose tokens others may create or describe', gather),
  option(
    '--resource-pattern-type <type>',
    'literal: exactly this name; prefixed: all names that begin with it. The commands list and remove also take ' +
      'match (all ACLs that apply to this name) and any (ACLs with exactly this name, whether literal or prefixed)',
  ).choices(PATTERN_CHOICES),
] as const;
type ResourceOptions = OptionsOf<typeof RESOURCE>;

export const ENTRY = [
  ...RESOURCE,
  option('--allow-principal <User:name>', 'principal to allow; User:* is everyone', gather),
  option('--deny-principal <User:name>', 'principal to deny, whatever other ACLs allow', gather),
  option('--allow-host <address>', 'address to allow (default: all)', gather),
  option('--deny-host <address>', 'address to deny (default: all)', gather),
  option('--operation <name>', 'operation, such as Read (default: All)', gather),
  option('--producer', 'all that a producer needs: Write, Describe and Create on topics'),
  option('--consumer', 'all that a consumer needs: Read and Describe on topics, Read on groups'),
  option('--broker', 'all that a node with only a broker needs, instead of being a super user; takes no resource'),
  option('--idempotent', 'with --producer: also IdempotentWrite on the cluster, for old brokers'),
] as const;
type EntryOptions = OptionsOf<typeof ENTRY>;

type Resource = Pick<Acl, 'resourceType' | 'resourceName'>;
type Entry = Pick<Acl, 'principal' | 'host' | 'operation' | 'permissionType'>;

/** The ACLs that the flags describe; empty: no principal or no resource is given. */
export function aclsOf(options: EntryOptions): readonly Acl[] {
  const patternType = options.resourcePatternType ?? 'literal';
  if (patternType !== 'literal' && patternType !== 'prefixed') {
    throw usageError(`'${patternType}' only works with list and remove: use literal or prefixed`);
  }
  const acls = entriesOf(options).map(([resource, entry]) => ({
    ...resource,
    ...entry,
    patternType: upper(patternType),
  }));
  const unusual = acls.find((acl) => !hasUsualOperation(acl));
  if (unusual === undefined) return acls;
  const { operation, resourceType } = unusual;
  throw usageError(
    `${operation} is not an operation on a ${resourceType}; allowed: ALL, ${OPERATIONS_OF[resourceType].join(', ')}`,
  );
}

/** Filters for the ACLs to remove. They may have any operation, because other clients can add such ACLs. */
export function removalsOf(options: EntryOptions): readonly AclFilter[] {
  const patternType = filterPattern(options);
  const entries = entriesOf(options);
  if (entries.length > 0) return entries.map(([resource, entry]) => ({ ...resource, ...entry, patternType }));
  const resources = resourcesOf(options);
  if (resources.length === 0) throw usageError('name a resource: --topic, --group, --cluster, …');
  return resources.map((resource) => ({ ...MATCH_ALL, ...resource, patternType }));
}

/** Filters for the ACLs to list. */
export function filtersOf(options: ResourceOptions, principals: readonly string[]): readonly AclFilter[] {
  const resources = resourcesOf(options);
  const patternType = filterPattern(options);
  const about = resources.length === 0 ? [{ resourceType: null, resourceName: null }] : resources;
  const whose = principals.length === 0 ? [null] : principals;
  return about.flatMap((resource) => whose.map((principal) => ({ ...MATCH_ALL, ...resource, patternType, principal })));
}

const MATCH_ALL = { principal: null, host: null, operation: null, permissionType: null } as const;

/** Without a pattern type, a named resource selects only literal ACLs, as in Kafka's tool. */
function filterPattern(options: ResourceOptions): AclFilter['patternType'] {
  const choice = options.resourcePatternType ?? (resourcesOf(options).length === 0 ? 'any' : 'literal');
  return choice === 'any' ? null : choice === 'match' ? 'MATCH' : upper(choice);
}

function upper(choice: 'literal' | 'prefixed'): AclPatternType {
  return choice === 'literal' ? 'LITERAL' : 'PREFIXED';
}

function resourcesOf(options: ResourceOptions): readonly Resource[] {
  const named = (resourceType: AclResourceType, names: readonly string[] = []): readonly Resource[] =>
    names.map((resourceName) => ({ resourceType, resourceName }));
  return [
    ...named('TOPIC', options.topic),
    ...named('GROUP', options.group),
    ...named('CLUSTER', options.cluster === true ? [CLUSTER_RESOURCE] : []),
    ...named('TRANSACTIONAL_ID', options.transactionalId),
    ...named('DELEGATION_TOKEN', options.delegationToken),
    ...named('USER', options.userPrincipal),
  ];
}

function entriesOf(options: EntryOptions): readonly (readonly [Resource, Entry])[] {
  if (options.broker === true) return entriesOfBroker(options);
  const { producer, consumer, idempotent, topic, group, cluster, transactionalId, operation = [] } = options;
  if (idempotent === true && producer !== true) throw usageError('--idempotent needs --producer');
  if (producer === true && topic === undefined) throw usageError('--producer needs --topic');
  const isConsumer = topic !== undefined && group !== undefined && cluster !== true && transactionalId === undefined;
  if (consumer === true && producer !== true && !isConsumer) {
    throw usageError('--consumer needs --topic and --group, and no other resource');
  }
  if ((producer === true || consumer === true) && operation.length > 0) {
    throw usageError('--operation cannot be used with --producer or --consumer');
  }
  const principals = principalsOf(options);
  const operations = operation.length === 0 ? (['ALL'] as const) : operation.map(operationOf);
  const wanted =
    producer === true || consumer === true
      ? convenient(options)
      : resourcesOf(options).flatMap((resource) => operations.map((each) => [resource, each] as const));
  return wanted.flatMap(([resource, each]) =>
    principals.map((who) => [resource, { ...who, operation: each }] as const),
  );
}

function entriesOfBroker(options: EntryOptions): readonly (readonly [Resource, Entry])[] {
  const { producer, consumer, idempotent, operation, resourcePatternType } = options;
  const others = [producer, consumer, idempotent, operation, resourcePatternType, ...resourcesOf(options)];
  if (others.some((each) => each !== undefined))
    throw usageError('--broker chooses the resources and operations itself; give only principals and hosts with it');
  const principals = principalsOf(options);
  if (principals.length === 0) throw usageError("--broker needs the broker's principal; give --allow-principal");
  return BROKER_PERMISSIONS.flatMap(({ operation: each, ...resource }) =>
    principals.map((who) => [resource, { ...who, operation: each }] as const),
  );
}

function principalsOf(options: EntryOptions): readonly Omit<Entry, 'operation'>[] {
  return [
    ...whoOf('ALLOW', options.allowPrincipal, options.allowHost, 'allow'),
    ...whoOf('DENY', options.denyPrincipal, options.denyHost, 'deny'),
  ];
}

/** The operations that a producer or a consumer needs. */
function convenient(options: EntryOptions): readonly (readonly [Resource, AclOperation])[] {
  const { producer, consumer, idempotent } = options;
  const topic: readonly AclOperation[] = [
    ...(producer === true ? (['WRITE', 'DESCRIBE', 'CREATE'] as const) : []),
    ...(consumer === true ? (['READ', 'DESCRIBE'] as const) : []),
  ];
  const needed: Partial<Record<AclResourceType, readonly AclOperation[]>> = {
    TOPIC: [...new Set(topic)],
    GROUP: consumer === true ? ['READ'] : [],
    TRANSACTIONAL_ID: producer === true ? ['WRITE', 'DESCRIBE'] : [],
  };
  const cluster = { resourceType: 'CLUSTER', resourceName: CLUSTER_RESOURCE } as const;
  return [
    ...resourcesOf(options).flatMap((resource) =>
      (needed[resource.resourceType] ?? []).map((operation) => [resource, operation] as const),
    ),
    ...(idempotent === true ? [[cluster, 'IDEMPOTENT_WRITE'] as const] : []),
  ];
}

function whoOf(
  permissionType: Entry['permissionType'],
  principals: readonly string[] = [],
  hosts: readonly string[] | undefined,
  flag: string,
): readonly Omit<Entry, 'operation'>[] {
  if (principals.length === 0 && hosts !== undefined) throw usageError(`--${flag}-host needs --${flag}-principal`);
  return principals.flatMap((principal) =>
    (hosts ?? [ACL_WILDCARD]).map((host) => ({ principal, host, permissionType })),
  );
}

/** Accepts `DescribeConfigs`, `describe-configs` and `DESCRIBE_CONFIGS`. */
function operationOf(text: string): AclOperation {
  const plain = text.replaceAll(/[-_ ]/g, '').toLowerCase();
  const names = Object.keys(ACL_OPERATIONS) as AclOperation[];
  const found = names.find((name) => name.replaceAll('_', '').toLowerCase() === plain);
  if (found === undefined) throw usageError(`there is no operation '${text}'; allowed: ${names.join(', ')}`);
  return found;
}
