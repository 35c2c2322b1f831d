/** ACL requests in Kafka's protocol. */

import { must } from '../../../base/assert.ts';
import { mapInSteps } from '../../../base/collections/steps.ts';
import { ERROR_NUMBERS, type Failure, failure, isFailure } from '../../../base/error.ts';
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
  type Acl,
} from '../../../metadata/security/security-records.ts';
import type { RequestBody, ResponseFields } from '../../../net/kafka/wire/apis.ts';
import { converted } from '../../../net/kafka/wire/coder.ts';
import { nameOfNumber } from '../../../net/kafka/wire/schema.ts';
import type { AclFilter } from '../../../schema/commands/commands.ts';
import { problemOf } from '../errors.ts';
import { askForList, type Handler, handlerInSteps, run } from '../serving.ts';

/** Matches everything in a filter. */
const ANY = 1;
const FILTER_PATTERN_TYPES = { ...ACL_PATTERN_TYPES, MATCH: 2 } as const;

const SECURITY_DISABLED = {
  errorCode: 54,
  errorMessage:
    'the controllers have no authorizer: give them the authorizer.class.name of the brokers, or use quorate acls for brokers that enforce ACLs by themselves',
} as const;

type WireAcl = RequestBody<'CreateAcls'>['creations'][number];
type WireFilter = RequestBody<'DeleteAcls'>['filters'][number];

export const createAcls: Handler<'CreateAcls'> = handlerInSteps(function* ({ body }, context, respond) {
  if (!context.node.takesAcls) {
    respond({ results: body.creations.map(() => SECURITY_DISABLED) });
    return;
  }
  const read = yield* mapInSteps(body.creations, aclOf);
  const acls = read.filter((acl): acl is Acl => !isFailure(acl));
  run(context, { kind: 'CreateAcls', acls, validateOnly: false }, (reply, problem) => {
    const results = (reply?.results ?? acls.map(() => ({ failure: problem }))).values();
    respond({
      results: converted(read, (acl) =>
        problemOf(isFailure(acl) ? acl : must(results.next().value, 'each ACL has a result').failure),
      ),
    });
  });
});

export const deleteAcls: Handler<'DeleteAcls'> = handlerInSteps(function* ({ body }, context, respond) {
  if (!context.node.takesAcls) {
    respond({ filterResults: body.filters.map(() => ({ ...SECURITY_DISABLED, matchingAcls: [] })) });
    return;
  }
  const read = yield* mapInSteps(body.filters, filterOf);
  const filters = read.filter((filter): filter is AclFilter => !isFailure(filter));
  run(context, { kind: 'DeleteAcls', filters, validateOnly: false }, (reply, problem) => {
    const results = (reply?.results ?? []).values();
    respond({
      filterResults: converted(read, (filter) => {
        if (isFailure(filter)) return { ...problemOf(filter), matchingAcls: [] };
        if (reply === null) return { ...problemOf(problem), matchingAcls: [] };
        const { acls } = must(results.next().value, 'each filter has a result');
        return {
          errorCode: ERROR_NUMBERS.NONE,
          errorMessage: null,
          matchingAcls: converted(acls, (acl) => Object.assign(wireAcl(acl), problemOf(null))),
        };
      }),
    });
  });
});

export const describeAcls: Handler<'DescribeAcls'> = (request, context, respond) => {
  if (!context.node.takesAcls) {
    respond({ ...SECURITY_DISABLED, resources: [] });
    return;
  }
  const filter = filterOf(request.body);
  if (isFailure(filter)) {
    respond({ ...problemOf(filter), resources: [] });
    return;
  }
  askForList(
    request,
    'resources',
    context,
    { kind: 'DescribeAcls', filter },
    ({ acls }) => resourcesOf(acls),
    (list, problem) => respond({ ...problemOf(problem), resources: list.asField() }),
  );
};

type Described = ResponseFields<'DescribeAcls'>['resources'][number];

/**
 * Groups ACLs by resource. They are already in this order. A resource at the end of one part may appear again in the
 * next.
 */
function resourcesOf(acls: readonly Acl[]): readonly Described[] {
  const resources: (Omit<Described, 'acls'> & { readonly acls: Described['acls'][number][] })[] = [];
  for (const acl of acls) {
    const { resourceType, resourceName, patternType, ...entry } = wireAcl(acl);
    const last = resources.at(-1);
    const isSame =
      last?.resourceType === resourceType && last.resourceName === resourceName && last.patternType === patternType;
    if (isSame) last.acls.push(entry);
    else resources.push({ resourceType, resourceName, patternType, acls: [entry] });
  }
  return resources;
}

function wireAcl(acl: Acl): Required<Omit<Described, 'acls'>> & Described['acls'][number] {
  return {
    resourceName: acl.resourceName,
    principal: acl.principal,
    host: acl.host,
    resourceType: ACL_RESOURCE_TYPES[acl.resourceType],
    patternType: ACL_PATTERN_TYPES[acl.patternType],
    operation: ACL_OPERATIONS[acl.operation],
    permissionType: ACL_PERMISSION_TYPES[acl.permissionType],
  };
}

function aclOf(acl: WireAcl): Acl | Failure {
  const { resourceName, principal, host } = acl;
  const resourceType = nameOfNumber(ACL_RESOURCE_TYPES, acl.resourceType);
  const patternType = nameOfNumber(ACL_PATTERN_TYPES, acl.resourcePatternType);
  const operation = nameOfNumber(ACL_OPERATIONS, acl.operation);
  const permissionType = nameOfNumber(ACL_PERMISSION_TYPES, acl.permissionType);
  if (resourceType === undefined) return unknown('resource type', acl.resourceType);
  if (patternType === undefined) return unknown('pattern type', acl.resourcePatternType);
  if (operation === undefined) return unknown('operation', acl.operation);
  if (permissionType === undefined) return unknown('permission type', acl.permissionType);
  return { resourceType, resourceName, patternType, principal, host, operation, permissionType };
}

function filterOf(filter: WireFilter): AclFilter | Failure {
  const resourceType = nameOrAny(ACL_RESOURCE_TYPES, filter.resourceTypeFilter);
  const patternType = nameOrAny(FILTER_PATTERN_TYPES, filter.patternTypeFilter);
  const operation = nameOrAny(ACL_OPERATIONS, filter.operation);
  const permissionType = nameOrAny(ACL_PERMISSION_TYPES, filter.permissionType);
  if (resourceType === undefined) return unknown('resource type', filter.resourceTypeFilter);
  if (patternType === undefined) return unknown('pattern type', filter.patternTypeFilter);
  if (operation === undefined) return unknown('operation', filter.operation);
  if (permissionType === undefined) return unknown('permission type', filter.permissionType);
  const { resourceNameFilter: resourceName, principalFilter: principal, hostFilter: host } = filter;
  return { resourceType, resourceName, patternType, principal, host, operation, permissionType };
}

function unknown(what: string, number: number): Failure {
  return failure('INVALID_REQUEST', `an ACL cannot have the ${what} ${number}`);
}

/** null: any. Undefined: the number is unknown. */
function nameOrAny<Name extends string>(
  numbers: Readonly<Record<Name, number>>,
  number: number,
): Name | null | undefined {
  return number === ANY ? null : nameOfNumber(numbers, number);
}
