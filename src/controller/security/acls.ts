/** Creates, deletes and describes ACLs, by Kafka's rules. */

import { eachInSteps, PAUSE } from '../../base/collections/steps.ts';
import { type Failure, failure } from '../../base/error.ts';
import { randomUuid, type Uuid } from '../../base/uuid.ts';
import { ADDRESS_RANGES } from '../../metadata/features.ts';
import type { StoredAcl } from '../../metadata/security/acls.ts';
import { canonicalHost, rangeProblem } from '../../metadata/security/host-pattern.ts';
import { ACL_RESOURCE_TYPES, type Acl, aclKey, CLUSTER_RESOURCE } from '../../metadata/security/security-records.ts';
import type {
  CreateAclsCommand,
  CreateAclsReply,
  DeleteAclsCommand,
  DeleteAclsReply,
  DescribeAclsCommand,
} from '../../schema/commands/commands.ts';
import type { Decision } from '../context.ts';
import { accessLossByAcls } from '../losses/access-losses.ts';
import { checkedUnit, type Deciding, inBatches, type Outcome } from '../outcome.ts';
import { inParts, type QuerySteps, type ReadContext, StepWork } from '../query-steps.ts';
import { listed, sortedInSteps } from '../values-in-order.ts';
import { AclCandidates, matchesFilter } from './acl-filters.ts';

/** Texts in Kafka's records have at most 32,767 bytes, and a character takes up to three. */
const MAX_LETTERS = 10_000;
/** How many comparisons with a filter one step makes. A filter, and an ACL that it matches, count as several. */
const COMPARISONS_PER_STEP = 20_000;
const COMPARISONS_PER_RESULT = 20;
/** As in Kafka. A filter that matches more is probably wider than it was meant to be. */
const MAX_REMOVED = 10_000;
const TOO_MANY_REMOVED = failure(
  'INVALID_REQUEST',
  `one request may remove at most ${MAX_REMOVED} ACLs, and this one matches more, so none was removed; remove them in several requests, such as one for each principal or resource`,
);

/** One record for each new ACL. An error in one does not affect the others, but a loss of access fails them all. */
export function createAcls(decision: Decision, command: CreateAclsCommand): Outcome {
  return checkedUnit('new ACLs', creation(decision, command));
}

function* creation(decision: Decision, { acls, validateOnly }: CreateAclsCommand): Deciding {
  const { state, options, random } = decision;
  const results: CreateAclsReply['results'][number][] = [];
  const added = new Map<string, Acl>();
  const onCluster: Acl[] = [];
  yield* eachInSteps(acls, (given) => {
    const acl = contentOf(given, canonicalHost(given.host));
    const problem = aclProblem(acl, state.features.metadataVersion);
    results.push({ failure: problem });
    if (problem !== null) return;
    if (isOnCluster(acl)) onCluster.push(acl);
    if (!validateOnly && state.acls.index.find(acl) === null) added.set(aclKey(acl), acl);
  });
  const accessLoss = onCluster.length === 0 ? null : accessLossByAcls(decision, [...clusterAcls(state), ...onCluster]);
  if (accessLoss !== null) return accessLoss;
  const records = added
    .values()
    .map((acl) => ({ kind: 'AccessControlEntry', id: randomUuid(random), ...acl }) as const);
  yield* inBatches(options, records);
  return { kind: 'CreateAcls', results };
}

/** Only the fields of an ACL, without an id. */
function contentOf(acl: Acl, host: string = acl.host): Acl {
  const { resourceType, resourceName, patternType, principal, operation, permissionType } = acl;
  return { resourceType, resourceName, patternType, principal, host, operation, permissionType };
}

/** No other ACL can lock out. */
function clusterAcls({ acls }: Decision['state']): readonly StoredAcl[] {
  return acls.index.on('CLUSTER', CLUSTER_RESOURCE).flatMap((set) => [...set]);
}

function isOnCluster({ resourceType }: Acl): boolean {
  return resourceType === 'CLUSTER';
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
export function deleteAcls(decision: Decision, command: DeleteAclsCommand): Outcome {
  return checkedUnit('removal of ACLs', removal(decision, command));
}

function* removal(decision: Decision, { filters, validateOnly }: DeleteAclsCommand): Deciding {
  const { state, options } = decision;
  const candidates = new AclCandidates(state.acls);
  const results: DeleteAclsReply['results'][number][] = [];
  const removed = new Set<Uuid>();
  const work = new StepWork({ maxScanRowsPerStep: COMPARISONS_PER_STEP });
  for (const filter of filters) {
    if (work.spend(COMPARISONS_PER_RESULT)) yield PAUSE;
    const matching: StoredAcl[] = [];
    for (const list of yield* candidates.of(filter)) {
      for (const acl of list) {
        const isMatch = matchesFilter(filter, acl);
        if (isMatch && matching.push(acl) > MAX_REMOVED) return TOO_MANY_REMOVED;
        if (work.spend(isMatch ? COMPARISONS_PER_RESULT : 1)) yield PAUSE;
      }
    }
    // The order of the index depends on the history of this controller.
    const inOrder =
      matching.length < 2 ? matching : yield* sortedInSteps(matching, (acl) => `${sortKey(acl)}\0${acl.id}`);
    for (const { id } of inOrder) removed.add(id);
    if (removed.size > MAX_REMOVED) return TOO_MANY_REMOVED;
    results.push({ acls: inOrder.map((acl) => contentOf(acl)) });
  }
  const before = clusterAcls(state);
  const after = before.filter(({ id }) => !removed.has(id));
  const accessLoss = after.length === before.length ? null : accessLossByAcls(decision, after);
  if (accessLoss !== null) return accessLoss;
  const records = removed.values().map((id) => ({ kind: 'RemoveAccessControlEntry', id }) as const);
  if (!validateOnly) yield* inBatches(options, records);
  return { kind: 'DeleteAcls', results };
}

export function describeAcls(context: ReadContext, { filter }: DescribeAclsCommand): QuerySteps {
  const items = listed(context, {
    values: context.state.acls.values(),
    isWanted: (acl) => matchesFilter(filter, acl),
    keyOf: sortKey,
    textsOf: ({ resourceName, principal, host }) => [resourceName, principal, host],
    itemOf: (acl) => contentOf(acl),
    cost: 1_000,
  });
  return inParts(items, (acls) => ({ kind: 'DescribeAcls', acls }));
}

/** Sorts by type, name and pattern of the resource, then by principal. The order is the same on every controller. */
function sortKey(acl: Acl): string {
  const { resourceType, resourceName, patternType, principal, permissionType, operation, host } = acl;
  const type = String.fromCharCode(ACL_RESOURCE_TYPES[resourceType]);
  return [type, resourceName, patternType, principal, permissionType, operation, host].join('\0');
}
