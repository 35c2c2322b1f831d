/** Listing, adding and removing ACLs. */
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
  type Acl,
} from '../../../src/metadata/security/security-records.ts';
import type { RequestFields } from '../../../src/net/kafka/wire/apis.ts';
import type { AclFilter } from '../../../src/schema/commands/commands.ts';
import { batches } from '../batches.ts';
import { about, type Case } from '../case.ts';
import type { SizedCluster } from '../cluster/sized-cluster.ts';
import { command } from '../command.ts';
import { change, kafka, library, page } from '../interfaces.ts';
import { sumOf } from '../results.ts';
import { aclCount, totalOf } from './counts.ts';

/** In Kafka's protocol, this number matches every value. */
const ANY = 1;
/** Both kinds of controllers remove at most so many ACLs for one request. */
const MAX_REMOVED = 10_000;
const ALL: AclFilter = {
  ...{ resourceType: null, resourceName: null, patternType: null },
  ...{ principal: null, host: null, operation: null, permissionType: null },
};
const EXTRA: Acl = {
  ...{ resourceType: 'TOPIC', resourceName: 'extra', patternType: 'LITERAL' },
  ...{ principal: 'User:extra', host: '*', operation: 'READ', permissionType: 'ALLOW' },
};
const EXTRA_OPTIONS = '--topic extra --allow-principal User:extra --operation read';

const all = ({ content }: SizedCluster): readonly Acl[] => content.acls;
const everyFiftieth = ({ content }: SizedCluster): readonly Acl[] => content.acls.filter((_, n) => n % 50 === 5);

function aclLists(cluster: SizedCluster, acls: readonly Acl[]): readonly (readonly Acl[])[] {
  return batches(cluster, acls, ({ resourceName, principal }) => ({
    bytes: resourceName.length + principal.length + 40,
  }));
}

function principalFilters(cluster: SizedCluster): readonly (readonly AclFilter[])[] {
  const groups = Map.groupBy(cluster.content.acls, ({ principal }) => principal);
  return batches({ maxRecords: MAX_REMOVED }, groups, ([, acls]) => ({ bytes: 50, records: acls.length })).map((some) =>
    some.map(([principal]) => ({ ...ALL, principal })),
  );
}

function kafkaFilter(filter: AclFilter): RequestFields<'DescribeAcls'> {
  const { resourceType, patternType, operation, permissionType } = filter;
  return {
    resourceTypeFilter: resourceType === null ? ANY : ACL_RESOURCE_TYPES[resourceType],
    resourceNameFilter: filter.resourceName,
    patternTypeFilter: patternType === null ? ANY : { ...ACL_PATTERN_TYPES, MATCH: 2 }[patternType],
    principalFilter: filter.principal,
    hostFilter: filter.host,
    operation: operation === null ? ANY : ACL_OPERATIONS[operation],
    permissionType: permissionType === null ? ANY : ACL_PERMISSION_TYPES[permissionType],
  };
}

function kafkaAcl(acl: Acl): RequestFields<'CreateAcls'>['creations'][number] {
  return {
    ...acl,
    resourceType: ACL_RESOURCE_TYPES[acl.resourceType],
    resourcePatternType: ACL_PATTERN_TYPES[acl.patternType],
    operation: ACL_OPERATIONS[acl.operation],
    permissionType: ACL_PERMISSION_TYPES[acl.permissionType],
  };
}

/** Removes these ACLs by these filters and adds them again, through each of the two protocols. */
function removeAndAdd(
  [removed, added]: readonly [string, string],
  state: 'noAcls' | 'fewerAcls',
  aclsOf: typeof all,
  filtersOf: typeof principalFilters,
): readonly Case[] {
  const count = (cluster: SizedCluster): number => aclsOf(cluster).length;
  const [removes, adds] = [
    { what: removed, to: state },
    { what: added, from: state, to: 'filled' },
  ] as const;
  const lists = (cluster: SizedCluster): readonly (readonly Acl[])[] => aclLists(cluster, aclsOf(cluster));
  return [
    kafka('DeleteAcls', (cluster) => filtersOf(cluster).map((some) => ({ filters: some.map(kafkaFilter) })), {
      ...removes,
      expects: [count, ({ filterResults }) => sumOf(filterResults, ({ matchingAcls }) => matchingAcls.length)],
    }),
    kafka('CreateAcls', (cluster) => lists(cluster).map((some) => ({ creations: some.map(kafkaAcl) })), adds),
    library('DeleteAcls', (cluster) => filtersOf(cluster).map((filters) => ({ filters, validateOnly: false })), {
      ...removes,
      expects: [count, ({ results }) => sumOf(results, ({ acls }) => acls.length)],
    }),
    library('CreateAcls', (cluster) => lists(cluster).map((acls) => ({ acls, validateOnly: false })), adds),
  ];
}

export const ACLS: readonly Case[] = about(
  ['acls'],
  [
    kafka('DescribeAcls', () => [kafkaFilter(ALL)], {
      what: 'all',
      expects: [aclCount, ({ resources }) => sumOf(resources, ({ acls }) => acls.length)],
    }),
    kafka(
      'DescribeAcls',
      ({ topic }) => [kafkaFilter({ ...ALL, resourceType: 'TOPIC', resourceName: topic, patternType: 'MATCH' })],
      {
        what: 'that match a topic',
      },
    ),
    library('DescribeAcls', () => [{ filter: ALL }], { what: 'all', expects: [aclCount, ({ acls }) => acls.length] }),
    command('acls list', { prints: ['User:', aclCount] }),
    command('acls list -o yaml', { prints: ['User:', aclCount] }),
    page('/api/acls', { expects: [aclCount, totalOf] }),
    page('/api/acls?text=service-1'),
    command(`acls add ${EXTRA_OPTIONS}`, { to: 'extraAcl' }),
    command(`acls remove ${EXTRA_OPTIONS} --yes`, { from: 'extraAcl', to: 'filled' }),
    change('add-acl', () => ({ acl: EXTRA }), { to: 'extraAcl' }),
    change('remove-acl', () => ({ acl: EXTRA }), { from: 'extraAcl', to: 'filled' }),
    ...removeAndAdd(['every fiftieth', 'every fiftieth'], 'fewerAcls', everyFiftieth, (cluster) =>
      aclLists(cluster, everyFiftieth(cluster)),
    ),
    ...removeAndAdd(['all, by principal', 'all'], 'noAcls', all, principalFilters),
  ],
);
