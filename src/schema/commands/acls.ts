/** Commands for ACLs, with Kafka's names and semantics. */

import type { Failure } from '../../base/error.ts';
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
  type Acl,
  type AclOperation,
  type AclPatternType,
  type AclPermissionType,
  type AclResourceType,
  aclKey,
} from '../../metadata/security/security-records.ts';
import { failed } from '../failures.ts';
import { absentAs, bool, enumOf, enumOrAny, optional, repeated, repeatedMessage, string } from '../fields.ts';
import { message } from '../message.ts';
import { change, done, query } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, type Query, type QueryReply, readFrom } from './query.ts';

const acl = message<Acl>({
  resourceType: [1, enumOf(ACL_RESOURCE_TYPES)],
  resourceName: [2, string],
  patternType: [3, enumOf(ACL_PATTERN_TYPES)],
  principal: [4, string],
  host: [5, string],
  operation: [6, enumOf(ACL_OPERATIONS)],
  permissionType: [7, enumOf(ACL_PERMISSION_TYPES)],
});

/** Selects the ACLs that match all fields. A field that is null matches any value. */
export interface AclFilter {
  readonly resourceType: AclResourceType | null;
  readonly resourceName: string | null;
  /** MATCH: all ACLs that apply to the resource of this name, including `*` and prefixes. */
  readonly patternType: AclPatternType | 'MATCH' | null;
  /** For example `User:alice`. */
  readonly principal: string | null;
  readonly host: string | null;
  readonly operation: AclOperation | null;
  readonly permissionType: AclPermissionType | null;
}

const aclFilter = message<AclFilter>({
  resourceType: [1, enumOrAny(ACL_RESOURCE_TYPES)],
  resourceName: [2, optional(string)],
  patternType: [
    3,
    enumOrAny({
      ...ACL_PATTERN_TYPES,
      /** Only in a filter: all ACLs that apply to the resource with this name. */
      MATCH: 2,
    }),
  ],
  principal: [4, optional(string)],
  host: [5, optional(string)],
  operation: [6, enumOrAny(ACL_OPERATIONS)],
  permissionType: [7, enumOrAny(ACL_PERMISSION_TYPES)],
});

export const ANYTHING: AclFilter = {
  resourceType: null,
  resourceName: null,
  patternType: null,
  principal: null,
  host: null,
  operation: null,
  permissionType: null,
};

/** Creates ACLs. */
export interface CreateAclsCommand {
  readonly kind: 'CreateAcls';
  readonly acls: readonly Acl[];
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
}

/** The reply to {@link CreateAclsCommand}. */
export interface CreateAclsReply {
  readonly kind: 'CreateAcls';
  /** In the order of the request. `failure` is null if the ACL was created, or existed already. */
  readonly results: readonly { readonly failure: Failure | null }[];
}

export const createAcls = change<CreateAclsCommand, CreateAclsReply>('CreateAcls', {
  field: 18,
  request: {
    acls: [1, repeated(acl)],
    validateOnly: [2, bool],
  },
  reply: {
    results: [1, repeatedMessage({ failure: [1, optional(failed)] })],
  },
  needs: () => [onCluster('ALTER')],
  changes: ({ results }) => ({
    event: 'acls-created',
    isCounted: true,
    items: results.values().map(({ failure }, at) => ({ name: `ACL ${at + 1}`, failure })),
  }),
});

/** Removes all ACLs that match any of the filters. */
export interface DeleteAclsCommand {
  readonly kind: 'DeleteAcls';
  readonly filters: readonly AclFilter[];
  /** Only returns the ACLs that match. */
  readonly validateOnly: boolean;
}

/** The reply to {@link DeleteAclsCommand}. */
export interface DeleteAclsReply {
  readonly kind: 'DeleteAcls';
  /** The ACLs that match each filter, in the order of the request. */
  readonly results: readonly {
    /** Those that the filter has matched. */
    readonly acls: readonly Acl[];
  }[];
}

export const deleteAcls = change<DeleteAclsCommand, DeleteAclsReply>('DeleteAcls', {
  field: 19,
  request: {
    filters: [1, repeated(aclFilter)],
    validateOnly: [2, bool],
  },
  reply: {
    results: [1, repeatedMessage({ acls: [1, repeated(acl)] })],
  },
  needs: () => [onCluster('ALTER')],
  changes: ({ results }) => ({
    event: 'acls-deleted',
    isCounted: true,
    items: distinctAcls(results).map(({ resourceName }) => done(resourceName)),
  }),
});

/** Lists the ACLs that match a filter. */
export interface DescribeAclsCommand extends Query {
  readonly kind: 'DescribeAcls';
  /** null: all ACLs. */
  readonly filter: AclFilter;
}

/** The reply to {@link DescribeAclsCommand}. */
export interface DescribeAclsReply extends QueryReply {
  readonly kind: 'DescribeAcls';
  /** Ordered by type, name and pattern of the resource, then by principal. */
  readonly acls: readonly Acl[];
}

export const describeAcls = query<DescribeAclsCommand, DescribeAclsReply>('DescribeAcls', {
  field: 20,
  servedBy: 'any controller',
  request: { filter: [1, absentAs<AclFilter, AclFilter>(ANYTHING, aclFilter)], consistency: [2, consistency] },
  reply: {
    acls: [1, repeated(acl)],
    readFrom: [2, readFrom],
  },
  needs: () => [onCluster('DESCRIBE')],
});

/** The removed ACLs, each once. Several filters may match the same ACL. */
export function* distinctAcls(results: DeleteAclsReply['results']): Generator<Acl, undefined, undefined> {
  const seen = new Set<string>();
  for (const { acls } of results) for (const acl of acls) if (seen.size < seen.add(aclKey(acl)).size) yield acl;
}
