/** Finds the ACLs that a filter matches. */
import { eachInSteps, type Pausing } from '../../base/collections/steps.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { StoredAcl } from '../../metadata/security/acls.ts';
import { canonicalHost } from '../../metadata/security/host-pattern.ts';
import {
  ACL_PATTERN_TYPES,
  ACL_RESOURCE_TYPES,
  ACL_WILDCARD,
  type Acl,
  type AclPatternType,
  type AclResourceType,
} from '../../metadata/security/security-records.ts';
import type { AclFilter } from '../../schema/commands/commands.ts';

const RESOURCE_TYPES = Object.keys(ACL_RESOURCE_TYPES) as readonly AclResourceType[];
const PATTERN_TYPES = Object.keys(ACL_PATTERN_TYPES) as readonly AclPatternType[];

/** The ACLs with which the filters of one request must be compared. The state must not change meanwhile. */
export class AclCandidates {
  readonly #acls: ReadonlyState['acls'];
  /** The index of the state has no hosts, because no verdict needs them. */
  #byHost: Map<string, StoredAcl[]> | null = null;

  constructor(acls: ReadonlyState['acls']) {
    this.#acls = acls;
  }

  /** Lists that have each matching ACL once, and may have others. */
  *of(filter: AclFilter): Pausing<readonly Iterable<StoredAcl>[]> {
    const { resourceType, resourceName, patternType, principal, host } = filter;
    const { index } = this.#acls;
    if (resourceName !== null) {
      const types = resourceType === null ? RESOURCE_TYPES : [resourceType];
      if (patternType === 'MATCH')
        return types.flatMap<Iterable<StoredAcl>>((type) =>
          principal === null ? index.on(type, resourceName) : index.about(type, resourceName, principal),
        );
      const patterns = patternType === null ? PATTERN_TYPES : [patternType];
      return types.flatMap((type) => patterns.map((pattern) => index.at(type, pattern, resourceName, principal)));
    }
    if (principal !== null) return index.of(principal);
    if (host === null) return [this.#acls.values()];
    if (this.#byHost === null) {
      const byHost = new Map<string, StoredAcl[]>();
      yield* eachInSteps(this.#acls.values(), (acl) => byHost.getOrInsert(canonicalHost(acl.host), []).push(acl));
      this.#byHost = byHost;
    }
    return [this.#byHost.get(canonicalHost(host)) ?? []];
  }
}

/** Whether the filter matches this ACL. */
export function matchesFilter(filter: AclFilter, acl: Acl): boolean {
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
