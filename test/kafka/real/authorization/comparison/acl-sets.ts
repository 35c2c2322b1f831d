/** Generates sets of ACLs for the resources that the requests name. */
import { type Acl, CLUSTER_RESOURCE } from '../../../../../src/metadata/security/security-records.ts';
import type { Dice } from '../../random-log/write/dice.ts';
import { BY_ID, DOOMED, GROUPS, MISSING, MOVING, TOKEN_OWNER, TOPICS } from '../requests.ts';

export const CLIENTS = ['alice', 'bob'] as const;
export const OWN_HOST = '127.0.0.1';
/** The address that an Envelope gives for its client. Nothing connects to it. */
export const FORWARDED_HOST = '127.0.0.9';

interface Choices {
  readonly names: readonly string[];
  readonly prefixes: readonly string[];
  readonly operations: readonly Acl['operation'][];
}

const OF_CONFIGS = ['DESCRIBE_CONFIGS', 'ALTER_CONFIGS'] as const;
const CHANGES = ['ALL', 'CREATE', 'DELETE', 'ALTER', 'DESCRIBE', ...OF_CONFIGS] as const;
const CHOICES = {
  CLUSTER: {
    names: [CLUSTER_RESOURCE],
    prefixes: [CLUSTER_RESOURCE],
    operations: [...CHANGES, 'DESCRIBE', 'ALTER', 'CLUSTER_ACTION', 'IDEMPOTENT_WRITE'],
  },
  TOPIC: {
    names: [...TOPICS, ...DOOMED, ...MISSING, BY_ID, MOVING, 'new'],
    prefixes: ['alice-', 'a', 'pay', 'payroll', 'payroll-', 'by', 'do', 'new', '*'],
    operations: [...CHANGES, 'ALL', 'DELETE', 'DESCRIBE', 'READ', 'WRITE'],
  },
  GROUP: { names: GROUPS, prefixes: ['alice-'], operations: ['ALL', 'READ', ...OF_CONFIGS] },
  USER: { names: [`User:${TOKEN_OWNER}`, TOKEN_OWNER], prefixes: ['User:'], operations: ['ALL', 'CREATE_TOKENS'] },
} as const satisfies Readonly<Record<string, Choices>>;

/** Without duplicates. Some sets are small, so that some resources have no ACL at all. */
export function randomAcls(dice: Dice): readonly Acl[] {
  const acls = Array.from({ length: dice.pick([2, 6, 12, 20, 30]) }, () => randomAcl(dice));
  return [...new Map(acls.map((acl) => [aclText(acl), acl])).values()];
}

function randomAcl(dice: Dice): Acl {
  const resourceType = dice.chance(85)
    ? dice.chance(40)
      ? 'CLUSTER'
      : 'TOPIC'
    : dice.pick(['GROUP', 'USER'] as const);
  const { names, prefixes, operations }: Choices = CHOICES[resourceType];
  const isPrefixed = dice.chance(30);
  // Kafka accepts no other name for the cluster.
  const isWildcard = resourceType !== 'CLUSTER' && dice.chance(20);
  return {
    resourceType,
    resourceName: isPrefixed ? dice.pick(prefixes) : isWildcard ? '*' : dice.pick(names),
    patternType: isPrefixed ? 'PREFIXED' : 'LITERAL',
    principal: `User:${dice.pick([...CLIENTS, '*'])}`,
    host: dice.chance(70) ? '*' : dice.pick([OWN_HOST, FORWARDED_HOST]),
    operation: dice.pick(operations),
    permissionType: dice.chance(resourceType === 'TOPIC' ? 40 : 15) ? 'DENY' : 'ALLOW',
  };
}

export function aclText(acl: Acl): string {
  const { permissionType, principal, host, operation, resourceType, patternType, resourceName } = acl;
  return `${permissionType} ${principal} at ${host} ${operation} on ${resourceType} ${patternType} ${resourceName}`;
}

/**
 * Returns whether an ACL denies the user an operation on a topic, or else on the cluster. Kafka's responses do not
 * distinguish that from a missing ACL.
 */
export function aclDenials(acls: readonly Acl[], user: string, host: string) {
  const own = aclsOf(acls, user, host).filter((acl) => acl.permissionType === 'DENY');
  return (operation: Acl['operation'], topic?: string): boolean =>
    own.some((acl) => ['ALL', operation].includes(acl.operation) && isAbout(acl, topic));
}

/** No response of Kafka shows this right by itself. */
export function allowsDeleteOnCluster(
  acls: readonly Acl[],
  user: string,
  host: string,
  allowsIfNoAcl: boolean,
): boolean {
  const onCluster = acls.filter((acl) => isAbout(acl, undefined));
  if (onCluster.length === 0) return allowsIfNoAcl;
  const own = aclsOf(onCluster, user, host).filter(({ operation }) => operation === 'ALL' || operation === 'DELETE');
  return own.length > 0 && own.every(({ permissionType }) => permissionType === 'ALLOW');
}

function aclsOf(acls: readonly Acl[], user: string, host: string): readonly Acl[] {
  return acls.filter((acl) => ['User:*', `User:${user}`].includes(acl.principal) && ['*', host].includes(acl.host));
}

function isAbout({ resourceType, patternType, resourceName }: Acl, topic: string | undefined): boolean {
  if (topic === undefined) return resourceType === 'CLUSTER';
  if (resourceType !== 'TOPIC') return false;
  return patternType === 'PREFIXED' ? topic.startsWith(resourceName) : ['*', topic].includes(resourceName);
}
