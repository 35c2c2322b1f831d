/** Creates, deletes and describes ACLs, by Kafka's rules. */
import { type Failure, failure } from '../../base/error.ts';
import { sortedByKey } from '../../base/text/text-order.ts';
import { randomUuid, type Uuid } from '../../base/uuid.ts';
import { ADDRESS_RANGES } from '../../metadata/features.ts';
import { canonicalHost, rangeProblem } from '../../metadata/security/host-pattern.ts';
import {
  ACL_RESOURCE_TYPES,
  ACL_WILDCARD,
  type Acl,
  CLUSTER_RESOURCE,
} from '../../metadata/security/security-records.ts';
import type {
  AclFilter,
  CreateAclsCommand,
  CreateAclsReply,
  DeleteAclsCommand,
  DeleteAclsReply,
  DescribeAclsCommand,
} from '../../schema/commands/commands.ts';
import type { Decision } from '../context.ts';
import { accessLossByAcls, isOnCluster } from '../losses/access-losses.ts';
import { checkedUnit, failed, inBatches, type Outcome, type Records, unit } from '../outcome.ts';
import { inParts, type QuerySteps, type ReadContext } from '../query-steps.ts';
import { listed } from '../values-in-order.ts';

/** How many ACLs one step processes. */
const ACLS_PER_STEP = 1_000;
/** Texts in Kafka's records have at most 32,767 bytes, and a character takes up to three. */
const MAX_LETTERS = 10_000;
/** How many comparisons with a filter one step makes. */
const COMPARISONS_PER_STEP = 50_000;
/** As in Kafka. A filter that matches more is probably wider than it was meant to be. */
const MAX_REMOVED = 10_000;
const TOO_MANY_REMOVED = failure(
  'INVALID_REQUEST',
  `one request may remove at most ${MAX_REMOVED} ACLs, and this one matches more, so none was removed; remove them in several requests, such as one for each principal or resource`,
);

/** One record for each new ACL. An error in one does not affect the others, but a loss of access fails them all. */
export function createAcls(decision: Decision, { acls, validateOnly }: CreateAclsCommand): Outcome {
  const { state, options, random } = decision;
  const onCluster = acls
    .filter(isOnCluster)
    .map((acl) => ({ ...acl, host: canonicalHost(acl.host) }))
    .filter((acl) => aclProblem(acl, state.features.metadataVersion) === null);
  const accessLoss =
    onCluster.length === 0
      ? null
      : accessLossByAcls(decision, [...state.acls.values(), ...onCluster].filter(isOnCluster));
  if (accessLoss !== null) return failed(accessLoss);
  const results: CreateAclsReply['results'][number][] = [];
  function* records(): Records {
    const added = new Set<string>();
    for (const [at, given] of acls.entries()) {
      if ((at + 1) % ACLS_PER_STEP === 0) yield null;
      const { resourceType, resourceName, patternType, principal, operation, permissionType } = given;
      const host = canonicalHost(given.host);
      const acl = { resourceType, resourceName, patternType, principal, host, operation, permissionType };
      const problem = aclProblem(acl, state.features.metadataVersion);
      results.push({ failure: problem });
      if (problem !== null || validateOnly || state.acls.index.find(acl) !== null) continue;
      const text = JSON.stringify(acl);
      if (added.has(text)) continue;
      added.add(text);
      yield { kind: 'AccessControlEntry', id: randomUuid(random), ...acl };
    }
  }
  return unit('new ACLs', inBatches(options, records()), () => ({ kind: 'CreateAcls', results }));
}

/** Why the ACL is not valid, or null. */
function aclProblem(acl: Acl, metadataVersion: number): Failure | null {
  const { resourceType, resourceName, principal, host } = acl;
  const invalid = (what: string): Failure => failure('INVALID_REQUEST', what);
  if (resourceName === '') return invalid('the resource name is empty; use * for every resource of the type');
  if (resourceType === 'CLUSTER' && resourceName !== CLUSTER_RESOURCE) {
    return invalid(`the only resource of type CLUSTER is ${CLUSTER_RESOURCE}, not '${resourceName}'`);
  }
  if (!principal.includes(':')) return invalid(`the principal '${principal}' has no type; write User:${principal}`);
  if (host === '') return invalid('the host is empty; use * for every host');
  for (const text of [resourceName, principal, host]) {
    if (text.length > MAX_LETTERS)
      return invalid(`a name in the ACL has ${text.length} characters; at most ${MAX_LETTERS} are allowed`);
  }
  if (host.includes('/')) return addressesProblem(host, metadataVersion);
  return null;
}

function addressesProblem(host: string, metadataVersion: number): Failure | null {
  const problem = rangeProblem(host);
  if (problem !== null) return failure('INVALID_REQUEST', problem);
  if (metadataVersion >= ADDRESS_RANGES) return null;
  const what = `the address range '${host}' needs metadata.version ${ADDRESS_RANGES}, but the cluster has ${metadataVersion}`;
  return failure('UNSUPPORTED_VERSION', `${what}; name single addresses, or *`);
}

/** Removes each ACL that matches any of the filters, once. It finds them all before it removes the first. */
export function deleteAcls(decision: Decision, { filters, validateOnly }: DeleteAclsCommand): Outcome {
  const { state, options } = decision;
  const results: DeleteAclsReply['results'][number][] = [];
  let problem: Failure | null = null;
  function* records(): Records {
    const removed = new Set<Uuid>();
    const all = [...state.acls.values()];
    let compared = 0;
    for (const filter of filters) {
      const intended = all.filter((acl) => matchesFilter(filter, acl));
      for (const { id } of intended) removed.add(id);
      if (removed.size > MAX_REMOVED) {
        problem = TOO_MANY_REMOVED;
        return;
      }
      const inOrder = sortedByKey(intended.map(({ id: _, ...acl }) => [sortKey(acl), acl] as const));
      results.push({ acls: inOrder.map(([, acl]) => acl) });
      compared += all.length;
      if (compared >= COMPARISONS_PER_STEP) {
        compared = 0;
        yield null;
      }
    }
    const before = all.filter(isOnCluster);
    const after = before.filter(({ id }) => !removed.has(id));
    problem = after.length === before.length ? null : accessLossByAcls(decision, after);
    if (problem !== null || validateOnly) return;
    for (const id of removed) yield { kind: 'RemoveAccessControlEntry', id };
  }
  return checkedUnit(
    'removal of ACLs',
    inBatches(options, records()),
    () => problem ?? { kind: 'DeleteAcls', results },
  );
}

export function describeAcls(context: ReadContext, { filter }: DescribeAclsCommand): QuerySteps {
  const items = listed(context, {
    values: context.state.acls.values(),
    isWanted: (acl) => matchesFilter(filter, acl),
    keyOf: sortKey,
    textsOf: ({ resourceName, principal, host }) => [resourceName, principal, host],
    itemOf: ({ id: _, ...acl }) => acl,
    cost: 1_000,
  });
  return inParts(items, (acls) => ({ kind: 'DescribeAcls', acls }));
}

/** Whether the filter matches this ACL. */
function matchesFilter(filter: AclFilter, acl: Acl): boolean {
  return (
    fits(filter.resourceType, acl.resourceType) &&
    nameFits(filter, acl) &&
    fits(filter.principal, acl.principal) &&
    (filter.host === null || canonicalHost(filter.host) === canonicalHost(acl.host)) &&
    fits(filter.operation, acl.operation) &&
    fits(filter.permissionType, acl.permissionType)
  );
}

function fits(wanted: string | null, present: string): boolean {
  return wanted === null || wanted === present;
}

function nameFits({ resourceName: name, patternType }: AclFilter, acl: Acl): boolean {
  if (patternType !== 'MATCH') return fits(patternType, acl.patternType) && fits(name, acl.resourceName);
  if (name === null || name === acl.resourceName) return true;
  return acl.patternType === 'PREFIXED' ? name.startsWith(acl.resourceName) : acl.resourceName === ACL_WILDCARD;
}

/** Sorts by type, name and pattern of the resource, then by principal. The order is the same on every controller. */
function sortKey(acl: Acl): string {
  const { resourceType, resourceName, patternType, principal, permissionType, operation, host } = acl;
  const type = String.fromCharCode(ACL_RESOURCE_TYPES[resourceType]);
  return [type, resourceName, patternType, principal, permissionType, operation, host].join('\0');
}
