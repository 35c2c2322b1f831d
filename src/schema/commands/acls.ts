/** Commands for ACLs, with Kafka's names and semantics. */
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
  type Acl,
} from '../../metadata/security/security-records.ts';
import { failed, flag, leftOut, list, listOf, oneOf, oneOfOrAny, optional, text } from '../fields.ts';
import { message } from '../message.ts';
import type { ValueOf } from '../shape.ts';
import { type CommandOf, change, done, question, type ReplyOf } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, readFrom } from './question.ts';

const acl = message<Acl>({
  resourceType: [1, oneOf(ACL_RESOURCE_TYPES)],
  resourceName: [2, text],
  patternType: [3, oneOf(ACL_PATTERN_TYPES)],
  principal: [4, text],
  host: [5, text],
  operation: [6, oneOf(ACL_OPERATIONS)],
  permissionType: [7, oneOf(ACL_PERMISSION_TYPES)],
});

const aclFilter = message({
  resourceType: [1, oneOfOrAny(ACL_RESOURCE_TYPES)],
  resourceName: [2, optional(text)],
  /** MATCH: all ACLs that apply to the resource of this name, including `*` and prefixes. */
  patternType: [3, oneOfOrAny({ ...ACL_PATTERN_TYPES, MATCH: 2 })],
  principal: [4, optional(text)],
  host: [5, optional(text)],
  operation: [6, oneOfOrAny(ACL_OPERATIONS)],
  permissionType: [7, oneOfOrAny(ACL_PERMISSION_TYPES)],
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
    acls: [1, list(acl)],
    /** Checks everything, writes nothing. */
    validateOnly: [2, flag],
  },
  reply: {
    /** In the order of the request; null: the ACL was created, or existed already. */
    results: [1, listOf({ failure: [1, optional(failed)] })],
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
    filters: [1, list(aclFilter)],
    /** Only returns the ACLs that match. */
    validateOnly: [2, flag],
  },
  reply: {
    /** The ACLs that match each filter, in the order of the request. */
    results: [1, listOf({ acls: [1, list(acl)] })],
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

export const describeAcls = question('DescribeAcls', {
  field: 20,
  request: { filter: [1, leftOut<AclFilter, AclFilter>(ANYTHING, aclFilter)], consistency: [2, consistency] },
  reply: {
    /** Ordered by type, name and pattern of the resource, then by principal. */
    acls: [1, list(acl)],
    readFrom: [2, readFrom],
  },
  needs: () => [onCluster('DESCRIBE')],
});
export type DescribeAclsCommand = CommandOf<typeof describeAcls>;
export type DescribeAclsReply = ReplyOf<typeof describeAcls>;
