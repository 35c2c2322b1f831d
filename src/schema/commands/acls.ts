/** Commands for ACLs, with Kafka's names and semantics. */
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
  type Acl,
} from '../../metadata/security/security-records.ts';
import { absentAs, bool, enumOf, enumOrAny, failed, optional, repeated, repeatedMessage, string } from '../fields.ts';
import { message } from '../message.ts';
import type { ValueOf } from '../shape.ts';
import { type CommandOf, change, done, query, type ReplyOf } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, readFrom } from './query.ts';

const acl = message<Acl>({
  resourceType: [1, enumOf(ACL_RESOURCE_TYPES)],
  resourceName: [2, string],
  patternType: [3, enumOf(ACL_PATTERN_TYPES)],
  principal: [4, string],
  host: [5, string],
  operation: [6, enumOf(ACL_OPERATIONS)],
  permissionType: [7, enumOf(ACL_PERMISSION_TYPES)],
});

const aclFilter = message({
  resourceType: [1, enumOrAny(ACL_RESOURCE_TYPES)],
  resourceName: [2, optional(string)],
  /** MATCH: all ACLs that apply to the resource of this name, including `*` and prefixes. */
  patternType: [3, enumOrAny({ ...ACL_PATTERN_TYPES, MATCH: 2 })],
  principal: [4, optional(string)],
  host: [5, optional(string)],
  operation: [6, enumOrAny(ACL_OPERATIONS)],
  permissionType: [7, enumOrAny(ACL_PERMISSION_TYPES)],
});
/** Selects ACLs; null: any value. */
export interface AclFilter extends ValueOf<typeof aclFilter> {}

const ANYTHING: AclFilter = {
  resourceType: null,
  resourceName: null,
  patternType: null,
  principal: null,
  host: null,
  operation: null,
  permissionType: null,
};

export const createAcls = change('CreateAcls', {
  field: 18,
  request: {
    acls: [1, repeated(acl)],
    /** Checks everything, writes nothing. */
    validateOnly: [2, bool],
  },
  reply: {
    /** In the order of the request; null: the ACL was created, or existed already. */
    results: [1, repeatedMessage({ failure: [1, optional(failed)] })],
  },
  needs: () => [onCluster('ALTER')],
  changes: ({ results }) => ({
    event: 'acls-created',
    isCounted: true,
    items: results.map(({ failure }, at) => ({ name: `ACL ${at + 1}`, failure })),
  }),
});
export type CreateAclsCommand = CommandOf<typeof createAcls>;
export type CreateAclsReply = ReplyOf<typeof createAcls>;

/** Removes all ACLs that match any of the filters. */
export const deleteAcls = change('DeleteAcls', {
  field: 19,
  request: {
    filters: [1, repeated(aclFilter)],
    /** Only returns the ACLs that match. */
    validateOnly: [2, bool],
  },
  reply: {
    /** The ACLs that match each filter, in the order of the request. */
    results: [1, repeatedMessage({ acls: [1, repeated(acl)] })],
  },
  needs: () => [onCluster('ALTER')],
  changes: ({ results }) => ({
    event: 'acls-deleted',
    isCounted: true,
    // Several filters may match the same ACL.
    items: [...new Set(results.flatMap(({ acls }) => acls.map((each) => JSON.stringify(each))))].map(done),
  }),
});
export type DeleteAclsCommand = CommandOf<typeof deleteAcls>;
export type DeleteAclsReply = ReplyOf<typeof deleteAcls>;

export const describeAcls = query('DescribeAcls', {
  field: 20,
  request: { filter: [1, absentAs<AclFilter, AclFilter>(ANYTHING, aclFilter)], consistency: [2, consistency] },
  reply: {
    /** Ordered by type, name and pattern of the resource, then by principal. */
    acls: [1, repeated(acl)],
    readFrom: [2, readFrom],
  },
  needs: () => [onCluster('DESCRIBE')],
});
export type DescribeAclsCommand = CommandOf<typeof describeAcls>;
export type DescribeAclsReply = ReplyOf<typeof describeAcls>;
